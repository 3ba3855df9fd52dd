// The shell's loop and the performing of outputs. The membership side is in daemon_membership.cpp.
#include "resmgr/daemon/daemon.hpp"

#include <elf.h>
#include <sodium.h>
#include <sys/reboot.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <nlohmann/json.hpp>

#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/local_time.hpp"
#include "common/log/background.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/daemon/acl_marker.hpp"
#include "resmgr/daemon/actives_file.hpp"
#include "resmgr/daemon/mirror_watch.hpp"
#include "resmgr/daemon/unit_keeper.hpp"
#include "resmgr/model/run_standing.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::resmgr {
namespace {

std::uint64_t random_number() {
  std::uint64_t number = 0;
  ::randombytes_buf(&number, sizeof number);
  return number;
}

std::string native_ipaddr2() { return io::installation().agents + "/resource.d/heartbeat/IPaddr2"; }

/// Returns false if the administrator has removed the built-in agent, or has replaced it with a script.
bool uses_native_ipaddr2() {
  const auto agent = find_agent(default_ocf_folders(), "heartbeat", "IPaddr2");
  return agent.executable && agent.path == native_ipaddr2() && std::ifstream(agent.path).get() == ELFMAG0;
}

std::string host_name() {
  std::array<char, 256> name{};
  if (::gethostname(name.data(), name.size() - 1) != 0) return "localhost";
  return name.data();
}

/// Returns whether `relevo run` has started this process.
bool is_foreground_mode() { return std::getenv("RELEVO_SHORT_LIFETIMES") != nullptr; }

}  // namespace

Daemon::Daemon(io::Loop& loop, io::Root root)
    : loop_(loop),
      root_(std::move(root)),
      store_(root_.cib_file()),
      event_log_(loop, fmt::format("{}/{}", root_.state_dir(), events::file_name)),
      clients_(loop, root_, controller_, temporary_settings_,
               [this](controller::Input input) { feed(std::move(input)); }),
      alerts_(loop, root_),
      step_alarm_(loop, [this] { tick(); }),
      connect_timer_(loop),
      send_timer_(loop),
      end_timer_(loop) {}

Daemon::~Daemon() = default;

Status Daemon::listen() {
  if (::sodium_init() < 0) return fail(msg::resmgrd::libsodium_failed());
  for (const auto& folder : {root_.run_dir(), root_.state_dir()})
    if (auto made = io::make_directories(folder); !made) return made;
  clients_.add_query("health", [this](const auto& request, const auto& respond) {
    health_requests_.serve(request, membership_.get(), respond);
  });
  clients_.add_query("statistics", [this](const auto&, const auto& respond) {
    auto reply = statistics_.to_json(loop_.now());
    reply["cib_hash"] = std::hash<std::string>{}(controller_.snapshot().cib);  // a scrape fetches the CIB only if this changes
    respond(std::move(reply));
  });
  return clients_.listen(root_.resmgr_socket());
}

void Daemon::start() {
  if (const auto native = native_ipaddr2(); !io::file_exists(native))
    log::write(Level::warning, msg::resmgrd::native_ipaddr2_missing(native));
  auto stored = store_.load();
  log::write(stored.notes);
  if (auto text = io::read_file(root_.cib_file())) event_log_.set_baseline(std::move(*text));
  controller::Started started;
  started.cib = std::move(stored.cib);
  started.lineage = stored.lineage;
  started.trail = std::move(stored.trail);
  started.proven = stored.proven;
  started.unranked_epochs = stored.unranked_epochs;
  started.device_trust = std::move(stored.device_trust);
  started.absent_copies = std::move(stored.absent_copies);
  started.damage = std::move(stored.damage);
  started.instance = random_number();
  started.utc_offset = io::utc_offset(loop_.wall());
  started.boot_id = io::boot_id();
  if (auto keys = secrets::load_keys(root_))
    started.secret_keys = std::move(*keys);
  else
    log::write(Level::error, keys.error().reason);
  load_reported_reset();
  make_unit_keeper();
  mirrors_ = std::make_unique<MirrorWatch>(loop_, controller_, [this](controller::Input one) { feed(std::move(one)); });
  take_over(started);
  feed(std::move(started));
  alerts_.on_errors_changed([this](const UserMessage& errors) { feed(controller::AlertTrouble{errors}); });
  auto links = LinkWatch::start(loop_, [this](const auto& up) { on_links(up); });
  if (links)
    links_ = std::move(*links);
  else
    log::write(Level::warning, links.error().reason);
  connect();
}

/// Reads what the previous process left behind, and kills the agents that it was running.
void Daemon::take_over(controller::Started& started) {
  const bool has_no_files = restart_files_.is_first_of_boot();
  started.goes_on = restart_files_.open(alerts_.restore_sequence());
  started.is_first_of_boot = has_no_files && !started.goes_on;  // old releases do not create those files
  killed_agents_ = std::make_unique<KilledAgents>(loop_, restart_files_.agents_directory());
  crashes_ = std::make_unique<CrashRecorder>(restart_files_.crashes_path(), controller_);
  started.crash_loop = crashes_->crash_loop();
  if (auto previous = restart_files_.load())
    started.previous = std::move(*previous);
  else
    log::write(Level::error, msg::resmgrd::restart_state_lost(previous.error().reason));
  started.lone_record = restart_files_.load_lone_record();
  if (auto kept = restart_files_.take_kept_attributes(); kept && !started.previous.attributes)
    started.previous.attributes = std::move(kept);
  // `relevo run` probes its addresses before this process starts, and the first plan must know the result.
  if (auto taken = io::read_file(model::run_attribute_path(root_.run_dir(), model::taken_attribute)); taken && !taken->empty()) {
    if (!started.previous.attributes) started.previous.attributes.emplace();
    started.previous.attributes->insert_or_assign(model::taken_attribute, std::move(*taken));
  }
  const auto path = restart_files_.current_actives_path(root_);
  auto actives = load_actives(path);
  // After a power failure the main file may be damaged too, but then nothing is running.
  if (!actives && (started.goes_on || path != actives_path(root_)))
    create_empty_file(restart_files_.unknown_actives_path());
  started.may_run_anything = io::file_exists(restart_files_.unknown_actives_path());
  if (!actives) {
    log::write(Level::error, msg::resmgrd::active_list_lost(actives.error().reason));
    actives = Actives{};
  }
  const auto& unsettled = started.previous.unsettled;
  if (actives->operations.empty() && unsettled.empty()) return;
  started.node_name = actives->node;
  make_executor(actives->node.empty() ? host_name() : actives->node, "");
  // No probe tells the executor the parameters with which these resources were started, and their stop needs them.
  auto unprobed = actives->operations;
  std::erase_if(unprobed, [&](const auto& active) {
    return std::ranges::find(unsettled, active.resource, &executor::Operation::resource) == unsettled.end();
  });
  runner_->restore(unprobed);
  started.remembered = std::move(actives->operations);
}

void Daemon::make_unit_keeper() {
  // A cluster below another root directory does not own the units of this host.
  if (!systemd::is_running() || !root_.prefix.empty()) return;
  units_ = std::make_unique<UnitKeeper>(
      loop_, controller_,
      UnitKeeper::Hooks{[this](controller::Input input) { feed(std::move(input)); },
                        [this] { return actives_.resources(); },
                        [this](const std::string& resource, const UserMessage& event) {
                          if (runner_ && !ending_) runner_->trigger_monitor(resource, event);
                        }});
}

void Daemon::on_links(const controller::LinksUp& up) {
  links_up_ = up.interfaces;
  if (leases_) (*leases_)->set_links(up.interfaces);
  feed(up);
  networks_up_ = up.networks;
  report_carrier();
}

/// An address on an interface without a carrier is of no use to anybody. Its agent says so when it is asked, and that
/// is now, not at the next monitor.
void Daemon::ask_agent(const std::string& resource) {
  for (auto& monitor : runner_->recurring(resource)) {
    monitor.start_delay = {};
    runner_->execute(std::move(monitor));
  }
}

void Daemon::stop() { feed(controller::ShutdownRequested{}); }

void Daemon::feed(controller::Input input) {
  inputs_.push_back(std::move(input));
  if (!draining_) drain();
}

void Daemon::drain() {
  // Nothing is stepped from inside performing an output: what comes meanwhile waits in the queue.
  draining_ = true;
  while (!inputs_.empty() && !ending_) {
    auto input = std::move(inputs_.front());
    inputs_.pop_front();
    const CrashRecorder::Step watched;
    auto output = step(std::move(input));
    perform(output);
  }
  draining_ = false;
  if (!ending_) arm_timer();
}

controller::Output Daemon::step(controller::Input input) {
  if (lease_backup_) lease_backup_->begin_step();
  auto output = controller_.step(std::move(input), loop_.now(), loop_.wall());
  if (!lease_backup_) return output;
  const auto* quorum = membership_ && membership_->quorum() ? &*membership_->quorum() : nullptr;
  lease_backup_->end_step(quorum);
  (*leases_)->set_contact(quorum != nullptr ? contact_of(*quorum) : ClusterContact::quorate);
  if (output.join || output.persist) lease_backup_->set_takeover_time(controller_.earliest_takeover());
  return output;
}

void Daemon::arm_timer() {
  if (const auto due = controller_.next_deadline()) step_alarm_.set(*due);
}

void Daemon::tick() { feed(controller::Tick{io::utc_offset(loop_.wall())}); }

void Daemon::perform(controller::Output& output) {
  write_down(output);
  // fence-reaction=panic. Nothing is synced, because a fenced node must not write to shared storage any more.
  if (output.panic) log::flush(std::chrono::milliseconds(20));
  if (output.panic && ::reboot(RB_AUTOBOOT) != 0)
    log::write(Level::error, msg::resmgrd::panic_failed(io::errno_text(errno)));
  // The marker is written first, so that it is in place when the change is acknowledged.
  if (std::exchange(acl_marker_change_, output.change_number) != output.change_number)
    update_acl_marker(loop_, root_, controller_.document());
  if (output.persist) persist(std::move(*output.persist));
  if (!output.remember.empty()) remember(output.remember);
  awaited_records_.insert(output.awaited_records.begin(), output.awaited_records.end());
  confirm_records();
  if (output.restart_state)
    if (auto saved = restart_files_.save(*output.restart_state); !saved) log::write(Level::error, saved.error().reason);
  if (output.lone_record)
    if (auto saved = restart_files_.save(*output.lone_record); !saved) log::write(Level::error, saved.error().reason);
  if (output.kept_attributes)
    if (auto kept = restart_files_.keep_attributes(*output.kept_attributes); !kept) log::write(Level::error, kept.error().reason);
  if (output.found_all_resources) ::unlink(restart_files_.unknown_actives_path().c_str());
  const auto* quorum = membership_ && membership_->quorum() ? &*membership_->quorum() : nullptr;
  if (assigner_) assigner_->observe(output, quorum);
  if (takeovers_) takeovers_->observe(output, controller_.document(), quorum != nullptr && quorum->quorate);
  if (output.secret_keys && runner_) runner_->set_secret_keys(std::move(*output.secret_keys));
  if (output.left_safe_mode) crashes_->reset_count();
  perform_watchdog(output);
  perform_requests(output);
  if (output.join && membership_) membership_->join(controller::group_name);
  if (output.ping && membership_) membership_->ping([this] { feed(controller::PingAnswered{}); });
  for (auto& multicast : output.multicasts) waiting_.push_back(std::move(multicast));
  send_waiting();
  if (output.cut_off_rule) cut_off_rule_ = std::move(*output.cut_off_rule);
  if (output.cut_off_rule && leases_) (*leases_)->set_cut_off_rule({cut_off_rule_, root_.membership_socket()});
  update_waiting_starts(output);
  if (output.drop_addresses && leases_) (*leases_)->drop_addresses();
  if (units_) units_->observe(output.change_number, had_quorum_, node_name_);
  if (mirrors_) mirrors_->observe(output.change_number, node_name_);
  for (const auto& command : output.commands) perform(command);
  if (claims_)
    for (const auto& claim : output.claims) claims_->announce_claim(claim);
  notifiers_.observe(output);
  if (output.alert_programs) alerts_.set_agents(std::move(*output.alert_programs));
  alerts_.run(std::move(output.alerts));
  rollback_.observe(output);
  temporary_settings_.observe(output);
  stall_cleanup_.observe(output);
  check_logger_.observe();
  for (auto& reply : output.replies) clients_.answer(std::move(reply));
  clients_.push(output.pushes);
  if (output.unmanaged && runner_) runner_->set_unmanaged(*output.unmanaged);
  if (output.unmanaged && leases_) (*leases_)->set_unmanaged(std::move(*output.unmanaged));
  if (leases_) (*leases_)->set_extension(output.lease_extension);
  if (leases_) (*leases_)->allow(output.may_renew_leases);
  if (output.leave && membership_) membership_->leave(controller::group_name);
  if (!output.left_running.empty()) exit_code_ = left_something;
  // This takes precedence: a restarted process would rejoin and unfence the node, even if a stop has failed.
  if (output.was_fenced) exit_code_ = fenced_exit_code;
  if (output.leave && output.exit) confirm_departure();
  if (output.exit) finish();
}

/// What follows a stop that waits keeps its place behind it. What is urgent waits for nobody.
void Daemon::perform(const controller::ExecutorCommand& command) {
  const auto* execute = std::get_if<controller::Execute>(&command);
  const bool is_urgent = execute != nullptr && execute->urgent;
  const bool is_stop = execute != nullptr && execute->operation.task == "stop";
  if (is_urgent) carry_out_held();
  if (!is_urgent && (!held_.empty() || (is_stop && clients_.warn([this] { carry_out_held(); }))))
    held_.push_back(command);
  else
    carry_out(command);
}

void Daemon::carry_out_held() {
  for (const auto& command : std::exchange(held_, {})) carry_out(command);
}

void Daemon::carry_out(const controller::ExecutorCommand& command) {
  if (!runner_) return;  // only a node that never met the cluster has none, and it is asked for nothing
  if (const auto* execute = std::get_if<controller::Execute>(&command)) {
    const auto& operation = execute->operation;
    assigner_->on_operation(operation);
    runner_->execute(operation, execute->urgent, takeovers_->on_operation(operation, controller_.document()));
    if (operation.task == "start" && model::is_address_agent(operation.klass, operation.provider, operation.type))
      (*leases_)->expect_address();
  } else if (const auto* cancel = std::get_if<controller::CancelRecurring>(&command)) {
    runner_->cancel(cancel->resource, cancel->task, cancel->interval);
  } else if (const auto* calls = std::get_if<controller::CancelFenceCalls>(&command)) {
    runner_->cancel_fence_calls(calls->transition_key, calls->kill_running);
  } else if (const auto* migration = std::get_if<controller::AbortMigration>(&command)) {
    runner_->abort_migration(migration->resource);
  }
}

void Daemon::make_executor(const std::string& node_name, const std::string& node_id) {
  node_name_ = node_name;
  AgentRunnerOptions options;
  options.root = root_;
  options.node_name = node_name;
  options.node_id = node_id;
  options.batches_addresses = uses_native_ipaddr2();
  options.on_run_ended = [this](const auto& operation, Instant started) { statistics_.add(operation, started, loop_.now()); };
  options.watch_directory = restart_files_.services_directory();
  options.run_child = [this](io::Loop& loop, io::ChildSpec spec, std::function<void(io::ChildResult)> on_done) {
    return agent_records_.run(loop, std::move(spec), std::move(on_done));
  };
  options.conditions = run_conditions();
  if (units_) options.unit_table = units_->table();
  runner_ = std::make_unique<AgentRunner>(loop_, options);
  make_assigner(options);
  killed_agents_->on_gone([this] { runner_->check_conditions(); });
  runner_->on_result([this](const executor::OperationResult& result) {
    stall_cleanup_.on_result(result, node_name_, runner_->state_folder());
    assigner_->on_result(result);
    takeovers_->on_result(result);
    feed(result);
  });
  runner_->on_note([](const Note& n) { log::write(n); });
  claims_ = std::make_unique<AddressAnnouncer>(loop_, runner_->state_folder());
  takeovers_ = std::make_unique<AddressTakeovers>(
      loop_, node_name, runner_->state_folder(), options.lease, *claims_,
      [this](const std::string& resource, const UserMessage& reason) { runner_->observe(resource, model::ocf_error, reason); },
      [this](const std::vector<std::string>& to_cancel) {
        for (const auto& resource : to_cancel) runner_->cancel_blocked_start(resource);
        resume_waiting_runs();
      });
  if (is_foreground_mode()) takeovers_->use_foreground_mode();
  route_watch_ = std::make_unique<RouteWatch>(loop_, native_ipaddr2(), runner_->state_folder());
  make_lease_keeper();
}

void Daemon::make_lease_keeper() {
  lease::KeeperOptions options;
  // Killing a container also kills the guard.
  if (is_foreground_mode()) options.guarded_margin = 1;
  lease_guard_ = std::make_unique<LeaseGuard>(native_ipaddr2(), runner_->state_folder());
  leases_ = std::make_unique<LeaseKeeper>(loop_, runner_->state_folder(), options, lease_guard_.get());
  leases_->handlers = {
      .on_lost = [this](const auto& resource, const auto& reason) { runner_->observe(resource, model::ocf_not_running, reason); },
      .on_stranded = [this](const std::string& resource) { ask_agent(resource); },
      .on_note = [](const Note& note) { log::write(note); }};
  (*leases_)->set_cut_off_rule({cut_off_rule_, root_.membership_socket()});
  if (links_up_) (*leases_)->set_links(*links_up_);
  lease_backup_ = std::make_unique<LeaseBackup>(root_.membership_socket(), leases_->core());
}

void Daemon::make_assigner(const AgentRunnerOptions& options) {
  AddressAssigner::Callbacks callbacks{
      .run_child = options.run_child,
      .feed = [this](controller::Input input) { feed(std::move(input)); },
      // This exit code makes the cluster try another node.
      .fail_resource = [this](const std::string& resource,
                              const UserMessage& reason) { runner_->observe(resource, model::ocf_no_permission, reason); },
      .report =
          [this](controller::Output event) {
            write_down(event);
            alerts_.run(std::move(event.alerts));
          }};
  assigner_ = std::make_unique<AddressAssigner>(loop_, root_, node_name_, controller_, std::move(callbacks));
}

void Daemon::persist(controller::Persist what) {
  struct Job {
    controller::Persist what;
    UserMessage error;
  };
  auto job = std::make_shared<Job>(Job{std::move(what), {}});
  loop_.offload(
      [job, store = store_, root = root_] {
        auto saved = secrets::save_keys(root, job->what.secret_keys);
        if (saved) saved = store.save(job->what);
        if (!saved) job->error = saved.error().reason;
      },
      [this, job, at = loop_.wall()] {
        auto& write = job->what;
        if (job->error.empty()) {
          for (auto& earlier : write.superseded) event_log_.add_configuration(std::move(earlier), at);
          event_log_.add_configuration({std::move(write.cib), write.is_single_change, write.change_number}, at);
        }
        event_log_.release_events(write.change_number);
        // Clients that change the configuration faster than the history can record it have to wait.
        event_log_.when_ready([this, stored = controller::Stored{write.ticket, job->error}] { feed(stored); });
      });
}

/// Logs the notes. Those of level `notice` and above are also in Output::told, in the same order, and enter the history.
void Daemon::write_down(const controller::Output& output) {
  if (output.told.empty()) return log::write(output.notes);
  const auto now_ms = to_ms(std::chrono::system_clock::now().time_since_epoch());
  auto told = output.told.begin();
  for (const auto& note : output.notes) {
    if (note.level < Level::notice || told == output.told.end()) {
      log::write(note);
      continue;
    }
    const auto& one = *told++;
    auto entry = events::event_entry({now_ms / 1000}, {one.message});
    entry.ms = now_ms % 1000;
    entry.event_id = one.mark;
    entry.duration_ms = one.took.count();
    entry.placement_reason = one.choice;
    if (!one.by_all) entry.origin = node_name_.empty() ? host_name() : node_name_;
    event_log_.logger().log_event(note.level, entry, output.change_number);
    event_log_.add_event(std::move(entry), output.change_number);
  }
  event_log_.release_events_soon();
}

void Daemon::on_actives_written() {
  if (ending_) return;
  stall_cleanup_.on_disk_answered(node_name_);
  resume_waiting_runs();
}

void Daemon::resume_waiting_runs() {
  if (ending_) return;
  // The controller steps first. After a pause of this process, it must get the chance to cancel the waiting starts.
  tick();
  if (runner_ && !ending_) runner_->check_conditions();
}

/// Runs after each step, which includes the one that follows a write.
void Daemon::confirm_records() {
  std::erase_if(awaited_records_, [this](const std::string& resource) {
    if (!actives_.is_stored(resource)) return false;
    feed(controller::ResourceRecorded{resource});
    return true;
  });
}

RunConditions Daemon::run_conditions() {
  return {
      .has_killed_processes = [this](const std::string& resource) { return killed_agents_->has_processes(resource); },
      // `relevo run` removes the addresses of a killed process without that list, and must fail over with a stalled disk.
      .is_being_recorded = [this, needs_record = !is_foreground_mode()](const std::string& resource) {
        return needs_record && actives_.is_being_added(resource);
      },
      .is_address_held = [this](const std::string& resource) { return takeovers_->is_held(resource); },
      // The DC gives up on an operation after its timeout plus cluster-delay, and a start must have ended by then.
      .longest_record_wait = [this] { return cib::duration_option(controller_.document(), "cluster-delay") / 2; },
      .on_record_timeout = [this](const std::string& resource) { stall_cleanup_.add(resource); }};
}

/// A start was planned for a node with quorum. If it ran after that has changed, the resource could be active twice.
void Daemon::update_waiting_starts(const controller::Output& output) {
  const auto* quorum = membership_ && membership_->quorum() ? &*membership_->quorum() : nullptr;
  // With no-quorum-policy=freeze, leases are renewed without quorum, but nothing may start.
  const bool has_quorum = quorum != nullptr && (quorum->quorate || quorum->in_doubt);
  const bool has_lost_quorum = std::exchange(had_quorum_, has_quorum) && !has_quorum;
  const bool has_lost_leases = std::exchange(could_renew_leases_, output.may_renew_leases) && !output.may_renew_leases;
  if (runner_ && (has_lost_quorum || has_lost_leases || output.exit)) runner_->cancel_waiting_starts();
}

void Daemon::remember(const controller::ActiveChanges& changes) {
  actives_.save(node_name_, changes);
  if (!leases_) return;
  // Copying the whole list for each start would take longer than the start.
  for (const auto& [resource, operation] : changes) {
    (*leases_)->set_active(resource, operation.has_value());
    if (operation) route_watch_->on_active(resource);
  }
}

void Daemon::finish() {
  ending_ = true;
  event_log_.release_events(UINT64_MAX);
  restart_files_.clear();
  clients_.close();
  // The ring tolerates a stall as long as its timeouts, and then forms again. Either way the confirmation arrives.
  constexpr auto departure_limit = std::chrono::seconds(60);
  exit_after_departure(loop_.now() + departure_limit);
}

void Daemon::exit_after_departure(Instant limit) {
  // What was handed to the membership daemon and to clients still has to leave this process.
  end_timer_.after(std::chrono::milliseconds(100), [this, limit] {
    if (is_departure_unconfirmed_ && loop_.now() < limit) return exit_after_departure(limit);
    alerts_.finish([this] { loop_.stop(); });
  });
}

}  // namespace relevo::resmgr
