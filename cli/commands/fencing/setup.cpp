// The order of the steps matters. The third vote comes before the devices and the watchdogs, whose safety depends on
// it. Fencing is enabled last, when each device has answered a query from a node that would use it.
#include "cli/commands/fencing/setup.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/resource/run_procedure.hpp"
#include "cli/admin/sbd/checks.hpp"
#include "cli/admin/sbd/confirm.hpp"
#include "cli/admin/sbd/devices.hpp"
#include "cli/admin/sbd/enable.hpp"
#include "cli/admin/sbd/report.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "cli/admin/witness/files.hpp"
#include "cli/admin/witness/setup.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/commands/fencing/reboot_test.hpp"
#include "cli/commands/fencing/setup_requests.hpp"
#include "cli/diagnosis/doctor/agents.hpp"
#include "cli/plans/fencing/cloud.hpp"
#include "cli/plans/fencing/edits.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/quorum_device.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/fencing_change.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/sbd/io/config_file.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/doctor/fence_race.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/explain/fencing_exemptions.hpp"
#include "resmgr/model/stored_secret.hpp"
#include "resmgr/procedure/sequence.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"

namespace relevo::cli::fencing {
namespace {

/// One run of the setup.
class Setup {
 public:
  Setup(const SetupOptions& options, sbd_admin::Cluster cluster, session::Session session)
      : options_(options),
        root_(cluster.root),
        cluster_(std::move(cluster)),
        nodes_(cluster_.node_names()),
        session_(std::move(session)),
        before_(session_.document().clone()) {}

  Status run() {
    for (const auto check : {&Setup::examine, &Setup::keep_existing, &Setup::plan_delays, &Setup::check_new_devices,
                             &Setup::check_new_disk})
      if (auto passed = (this->*check)(); !passed) return passed;
    pauses_ = fencing_plan::plan_pause_protection(situation_, plan_.arrangement, cluster_.file.text, before_,
                                                  io::local_now().at);
    print_plan();
    if (options_.plan) return {};
    if (auto confirmed = confirm(); !confirmed) return confirmed;
    procedure::Sequence steps(&msg::fencing_setup::reverted, &msg::fencing_setup::revert_failed);
    const auto part = [this](Status (Setup::*step)()) {
      return procedure::action([this, step] { return (this->*step)(); });
    };
    steps.add(part(&Setup::add_arbiter), part(&Setup::remove_arbiter));
    steps.add(part(&Setup::add_witness), part(&Setup::remove_witness));
    steps.add(part(&Setup::check_arbiter));
    steps.add(part(&Setup::raise_token), part(&Setup::restore_token));
    steps.add(part(&Setup::try_devices));
    steps.add(part(&Setup::add_devices), part(&Setup::revert_devices));
    steps.add(part(&Setup::query_all_devices));
    steps.add(part(&Setup::add_watchdogs), part(&Setup::revert_watchdogs));
    steps.add(part(&Setup::enable), part(&Setup::revert_fencing));
    steps.add(procedure::checkpoint());
    if (auto done = perform(steps); !done) return done;
    // The test asks questions and waits for a reboot, so Ctrl-C ends it at once and leaves fencing enabled.
    if (auto tested = reboot_other_nodes(); !tested) {
      if (!shows_broken_fencing(tested.error())) return tested;
      steps.revert(tested.error());
      return perform(steps);
    }
    if (auto removed = edit_cib(fencing_plan::remove_stale_devices); !removed) return removed;
    return report();
  }

 private:
  /// Every failure after the confirmation has the same exit code.
  Status perform(procedure::Sequence& steps) {
    const auto done = resource_admin::run_procedure(
        session_, steps, {.client = "relevo", .interrupt_notice = msg::fencing_setup::interrupted()});
    return done ? done : fail(done.error().reason);
  }

  Status edit_cib(const cib_admin::EditFunction& verb) {
    cib_admin::EditOptions target;
    target.client = "relevo";
    target.json = true;  // The setup prints its own summary.
    return session_.refresh().and_then([&] { return cib_admin::run_edit(session_, target, verb); });
  }

  Status examine() {
    if (auto clean = fencing_plan::check_nothing_to_fence(before_, io::local_now().at); !clean) return clean;
    auto hosts = examine_hosts(root_, nodes_);
    const auto settings = cluster_.is_enabled() ? sbd::read_config(root_) : sbd::Config{};
    if (!hosts || !settings) return pass(hosts ? settings.error() : hosts.error());
    disks_ = settings->devices;
    situation_ = {cluster_.config,       std::move(*hosts), sbd_admin::fence_devices(before_).other,
                  cluster_.is_enabled(), !disks_.empty(),   cib::text_option(before_, "no-quorum-policy") == "ignore"};
    read_existing_devices();
    for (const auto& [node, host] : situation_.hosts) say("{}: {}", node, fencing_plan::describe(host));
    auto plan = make_plan(root_, situation_, options_);
    if (!plan) return pass(plan.error());
    plan_ = std::move(*plan);
    return {};
  }

  void read_existing_devices() {
    situation_.existing = fencing_plan::existing_devices(before_);
    situation_.nodes_without_device = fencing_plan::nodes_without_device(before_, io::local_now().at);
    for (auto& device : situation_.existing) {
      if (device.is_stale) std::erase(situation_.devices, device.id);
      if (device.is_disabled && !device.is_stale) plan_enabling(device);
      const auto name = fencing_plan::password_parameter(*device.type, device.parameters);
      if (device.is_stale || !model::needs_decryption(edit::value_or(device.parameters, name))) continue;
      const auto password = session::read_secret(root_, before_, device.id, name);
      if (!password) print_warning(msg::fencing_change::password_unreadable(device.id, password.error().reason));
      device.parameters = edit::merged_pairs(device.parameters, {{name, password.value_or("")}});
    }
  }

  /// Enabling needs a confirmation. A script that cannot give one must not fail while the node has other fencing.
  void plan_enabling(const fencing_plan::ExistingDevice& device) {
    if (!options_.yes && !options_.plan && ::isatty(STDIN_FILENO) != 1 && fencer::can_fence(before_, device.node))
      return print_warning(msg::fencing_change::device_stays_disabled(device.id, device.node));
    enabled_.push_back(device.id);
    situation_.devices.push_back(device.id);
  }

  /// Returns the parameters that change, or nothing for a new device.
  [[nodiscard]] std::optional<std::vector<std::string>> changes_of(const fencing_plan::Access& access) const {
    const auto device = std::ranges::find(situation_.existing, access.node, &fencing_plan::ExistingDevice::node);
    if (device == situation_.existing.end()) return std::nullopt;
    return fencing_plan::differences(*device, plan_.devices, access);
  }

  [[nodiscard]] bool creates_device() const {
    return std::ranges::any_of(plan_.devices.nodes, [&](const auto& access) { return !changes_of(access); });
  }

  /// Removes from the plan what the cluster already has, so that the same command can run again.
  Status keep_existing() {
    auto& arrangement = plan_.arrangement;
    device_warnings_ = fencing_plan::device_warnings(plan_.devices, situation_.hosts);
    std::erase_if(plan_.devices.nodes, [&](const auto& access) {
      const auto changes = changes_of(access);
      return changes && changes->empty();
    });
    if (plan_.devices.nodes.empty()) arrangement.device = nullptr;
    if (arrangement.disk && situation_.has_disk && std::ranges::count(disks_, plan_.disk) == 0)
      return fail(ErrorKind::exists, msg::fencing_setup::disk_exists(join(disks_, ", ")));
    arrangement.disk = arrangement.disk && !situation_.has_disk;
    arrangement.arbiter = arrangement.arbiter && !cluster_.config.quorum.device.configured;
    // Without devices, watchdogs that are in use need no change. With devices, they can still become the fallback.
    // A new node gets that fallback if the other nodes have it.
    const bool has_fallback =
        !before_.section("fencing-topology").find_child_by_attribute("devices", "watchdog").empty();
    if (situation_.uses_watchdog)
      arrangement.watchdog =
          situation_.devices.empty() ? creates_device() : arrangement.watchdog || (has_fallback && creates_device());
    arrangement.softdog = arrangement.softdog && !situation_.uses_watchdog;
    return {};
  }

  /// Validates the devices, and selects the winner of a fence race unless the existing delays do.
  Status plan_delays() {
    const auto now = io::local_now().at;
    const auto placeholder = [](pugi::xml_node, const std::string&) -> Result<std::string> { return "lrm://"; };
    const auto preview = fencing_plan::add_devices({before_}, {plan_.devices, placeholder, "", {}, enabled_}, now);
    if (!preview.errors.empty()) return fail(ErrorKind::invalid, join_messages(preview.errors, "\n"));
    const auto after = cib::apply(before_, {preview.operations, "", "", "", now});
    if (!after) return pass(after.error());
    // With a third node, quorum decides a split, and the delay would only slow down a failover.
    if (nodes_.size() > 2 && creates_device()) obsolete_delays_ = fencing_plan::delayed_devices(before_);
    if (plan_.preferred_node.empty() && fencing_plan::has_fence_race(situation_, plan_.arrangement) &&
        (situation_.devices.empty() ||
         relevo::doctor::can_fence_each_other(after->document, scheduler::read_cluster_state(after->document, now))))
      plan_.preferred_node = relevo::doctor::busiest_node(before_, now);
    return {};
  }

  Status check_new_devices() {
    for (auto& access : plan_.devices.nodes) {
      // The cluster trusts the power status of a Redfish device only if the device names its system.
      const auto systems =
          doctor::candidate_redfish_systems(root_, query_of(plan_.devices, access), doctor::Clock::now() + 60s);
      if (systems.size() > 1)
        return in_context(Error(msg::fencing_setup::several_redfish_systems(join(systems, ", "))), access.address);
      if (!systems.empty()) access.system = systems.front();
      // A host often cannot reach its own BMC or hypervisor. Another node queries that device later.
      if (access.node == cluster_.live->local_node) continue;
      if (auto answered =
              doctor::query_fence_device(root_, query_of(plan_.devices, access), doctor::Clock::now() + 60s);
          !answered)
        return fail(plan_.devices.type->is_cloud
                        ? msg::cloud::device_failed(plan_.devices.type->agent, access.machine, answered.error().reason)
                        : msg::fencing_setup::device_unreachable(plan_.devices.type->agent, access.address,
                                                                 answered.error().reason));
    }
    return {};
  }

  Status check_new_disk() {
    if (!plan_.arrangement.disk) return {};
    const auto has_header = check_disk(root_, nodes_, plan_.disk);
    if (!has_header) return pass(has_header.error());
    overwrites_disk_ = !*has_header;
    return {};
  }

  void print_plan() const {
    say("\n{}", fencing_plan::describe(situation_, plan_.arrangement));
    for (const auto& access : plan_.devices.nodes) {
      say("  Device {} fences {} through {}{}.", access.id, access.node,
          plan_.devices.type->is_cloud ? std::string(plan_.devices.type->agent) : access.address,
          access.machine.empty() ? "" : ", as the virtual machine " + fencing_plan::describe_machine(access));
      if (const auto changes = changes_of(access)) say("    These settings change: {}.", join(*changes, ", "));
    }
    for (const auto& device : situation_.existing) {
      if (device.is_stale)
        say("  Device {} is deleted, because {} is not a node.", device.id, device.node);
      else if (!device.has_location)
        say("  Device {} gets a constraint, so that a node other than {} monitors it.", device.id, device.node);
    }
    for (const auto& id : enabled_) say("  Device {} is enabled again.", id);
    for (const auto& id : obsolete_delays_) say("  Device {} loses its delay, which only two nodes need.", id);
    if (plan_.arrangement.disk)
      say("  The disk {} {}.", plan_.disk, overwrites_disk_ ? "is overwritten" : "already has an SBD header");
    if (plan_.arrangement.arbiter) say("  The arbiter runs on {}.", plan_.arbiter);
    if (plan_.arrangement.witness) say("  The witness is {}.", plan_.witness.config.location);
    if (!plan_.preferred_node.empty())
      say("  If the nodes lose contact, {} continues, because the other node must wait before it fences.",
          plan_.preferred_node);
    if (pauses_.token)
      say("  The token timeout rises to {} ms, so that a paused instance is not fenced.", to_ms(*pauses_.token));
    for (const auto& warning : pauses_.warnings) print_warning(warning);
    for (const auto& limit : fencing_plan::limits_of(situation_, plan_.arrangement)) print_warning(limit);
    for (const auto& warning : device_warnings_) print_warning(warning);
    // An earlier test may have disabled the device, and a status query cannot show that it now controls the node.
    for (const auto& device : situation_.existing)
      if (std::ranges::count(enabled_, device.id) != 0 &&
          (!options_.reboots || device.node == cluster_.live->local_node))
        print_warning(msg::fencing_change::device_enabled_untested(device.id, device.node));
  }

  Status confirm() const {
    const bool is_complete =
        plan_.arrangement == fencing_plan::Arrangement{} && plan_.preferred_node.empty() && enabled_.empty() &&
        cib::bool_option(before_, "stonith-enabled") &&
        std::ranges::all_of(situation_.existing, [](const auto& one) { return one.has_location && !one.is_stale; });
    if (is_complete && !options_.reboots) return {};
    const auto warning = options_.reboots ? msg::fencing_setup::confirm_with_reboot() : msg::fencing_setup::confirm();
    return sbd_admin::confirm(warning, options_.yes, "--yes");
  }

  /// An arbiter that is already configured may be left over from an interrupted setup, so its vote is checked too.
  Status check_arbiter() {
    const auto& configured = cluster_.config.quorum.device;
    if (configured.witness) return witness_admin::check_ready(root_);
    if (!plan_.arrangement.arbiter && !configured.configured) return {};
    Status voted;
    if (!wait_until([&] { return (voted = check_arbiter_vote(root_, nodes_)).has_value(); }, 20s, 500ms))
      return fail(configured.configured
                      ? msg::fencing_setup::existing_arbiter_failed(configured.host, voted.error().reason)
                      : msg::fencing_setup::arbiter_failed(plan_.arbiter, voted.error().reason));
    say("Every node has the vote of the arbiter.");
    return {};
  }

  Status add_arbiter() {
    if (!plan_.arrangement.arbiter) return {};
    const auto added = config::add_device(cluster_.file.text, cluster_.file.path,
                                          {.device = {}, .net = {{"host", plan_.arbiter}, {"algorithm", "ffsplit"}}});
    auto done = added ? store_arbiter_token(root_, nodes_, plan_.arbiter_token) : pass(added.error());
    if (done) done = sbd_admin::reload_with(cluster_, added->text);
    if (done) removed_options_ = added->removed;
    return done;
  }

  Status remove_arbiter() { return plan_.arrangement.arbiter ? remove_quorum_device() : Status(); }

  Status add_witness() {
    if (!plan_.arrangement.witness) return {};
    return witness_admin::add_witness(root_, plan_.witness, true).map([this](const auto& removed) {
      removed_options_ = removed;
    });
  }

  /// An existing witness keeps its new credentials, which have passed the tests.
  Status remove_witness() {
    if (!plan_.arrangement.witness || !plan_.witness.is_new) return {};
    return remove_quorum_device().map([this] { witness_admin::delete_files(root_, nodes_); });
  }

  Status remove_quorum_device() {
    const auto now = sbd_admin::read_cluster(root_);
    auto text = now ? config::remove_device(now->file.text, now->file.path) : pass(now.error());
    for (const auto& line : removed_options_)
      if (const auto parts = split(line, ':'); text && parts.size() == 2)
        text = config::set_options(*text, "quorum", {{parts[0], std::string(trim(parts[1]))}});
    return text ? sbd_admin::reload_with(*now, text) : pass(text.error());
  }

  /// An empty value removes the option.
  Status set_token(const std::string& value) {
    const auto now = sbd_admin::read_cluster(root_);
    return now ? sbd_admin::reload_with(*now, config::set_options(now->file.text, "totem", {{"token", value}}))
               : pass(now.error());
  }

  Status raise_token() { return pauses_.token ? set_token(std::to_string(to_ms(*pauses_.token))) : Status(); }

  Status restore_token() {
    if (!pauses_.token) return {};
    const auto& before = cluster_.config.raw;
    return set_token(before.contains("totem.token") ? before.at("totem.token") : "");
  }

  fencing_plan::DeviceChange device_change() {
    const auto encrypt = [this](pugi::xml_node device, const std::string& password) {
      return session::encrypt_secret(session_, root_, device, fencing_plan::password_parameter(plan_.devices),
                                     password);
    };
    return {plan_.devices, encrypt, plan_.preferred_node, obsolete_delays_, enabled_};
  }

  /// While fencing is enabled, the cluster can use a device at any time. Another node therefore tests it beforehand.
  Status try_devices() {
    if (plan_.devices.nodes.empty() || !cib::bool_option(before_, "stonith-enabled")) return {};
    auto done =
        edit_cib([&](const auto& context) { return fencing_plan::add_trial_devices(context, device_change()); });
    if (!done) return done;
    (void)session_.client().wait_idle(2min);
    const auto runners = fencing_plan::select_runners(before_, io::local_now().at);
    for (const auto& access : plan_.devices.nodes) {
      const auto& other = nodes_.front() == access.node ? nodes_.back() : nodes_.front();
      const auto& runner = runners && runners->contains(access.node) ? runners->at(access.node) : other;
      if (const auto answered = query_devices(root_, {{fencing_plan::trial_of(access).node, runner}}); !answered) {
        done = fail(msg::fencing_change::trial_failed(access.node, answered.error().reason));
        break;
      }
    }
    const auto removed =
        edit_cib([&](const auto& context) { return fencing_plan::remove_trial_devices(context, plan_.devices); });
    return done ? removed : done;
  }

  Status add_devices() {
    const auto change = device_change();
    return edit_cib(
        [&](const auto& context) { return fencing_plan::add_devices(context, change, io::local_now().at); });
  }

  Status revert_devices() {
    auto devices = plan_.devices;
    const auto kept =
        fencing_plan::nodes_that_keep_new_machine(situation_.existing, devices, unaffected_node_, tested_);
    std::erase_if(devices.nodes, [&](const auto& access) {
      const bool is_kept = cib::bool_option(before_, "stonith-enabled") && kept.contains(access.node);
      if (is_kept) print_warning(msg::fencing_change::machine_kept(access.id, access.node));
      return is_kept;
    });
    return edit_cib([&](const auto& context) { return fencing_plan::revert_devices(context, before_, devices); })
        .and_then([&] { return disable_disproved_device(devices); });
  }

  /// A device that has rebooted the wrong machine would report a successful fence for a node that keeps running.
  Status disable_disproved_device(const fencing_plan::Devices& reverted) {
    const auto device = std::ranges::find(situation_.existing, unaffected_node_, &fencing_plan::ExistingDevice::node);
    const auto with_other_machine = fencing_plan::nodes_that_keep_new_machine(situation_.existing, reverted, "");
    if (device == situation_.existing.end() || with_other_machine.contains(unaffected_node_)) return {};
    auto disabled = edit_cib(
        [&](const auto& context) { return edit::disable({context.document, true, context.live}, {device->id}); });
    if (disabled) print_warning(msg::fencing_change::device_disabled(device->id, unaffected_node_));
    return disabled;
  }

  Status query_all_devices() {
    if (plan_.arrangement.device == nullptr && situation_.devices.empty()) return {};
    // Some devices allow only one session, so the queries wait for the start of the devices.
    (void)session_.client().wait_idle(2min);
    const auto runners = session_.refresh().and_then(
        [this] { return fencing_plan::select_runners(session_.document(), io::local_now().at); });
    if (auto answered = runners ? query_devices(root_, *runners) : pass(runners.error()); !answered) return answered;
    say("Each node's device answers another node, and reports that the machine is on.");
    return {};
  }

  [[nodiscard]] bool changes_watchdogs() const {
    return situation_.uses_watchdog ? plan_.arrangement.disk : plan_.arrangement.watchdog;
  }

  Status add_watchdogs() {
    if (!changes_watchdogs()) return {};
    const auto cluster = sbd_admin::read_cluster(root_);
    if (!cluster) return pass(cluster.error());
    if (overwrites_disk_) {
      sbd::Timeouts timeouts;
      timeouts.watchdog =
          std::max(timeouts.watchdog, watchdog::recommended_timeout(watchdog::timers_of(cluster->config.totem)));
      timeouts.msgwait = 2 * timeouts.watchdog;
      auto written = sbd_admin::initialize_devices({plan_.disk}, timeouts);
      const auto shared = written ? check_disk(root_, nodes_, plan_.disk) : pass(written.error());
      if (!shared) return pass(shared.error());
    }
    auto variables = situation_.uses_watchdog ? sbd::Variables{} : sbd_admin::default_variables(cluster->config);
    variables["SBD_DEVICE"] = plan_.arrangement.disk ? plan_.disk : "";
    const auto level = plan_.arrangement.softdog ? sbd_admin::Inspection::softdog : sbd_admin::Inspection::probe;
    auto reports = sbd_admin::activate_changes(*cluster, sbd_admin::for_nodes(nodes_, variables), level);
    if (!reports) return pass(reports.error());
    watchdogs_ = std::move(*reports);
    say("Every node has loaded the watchdog settings.");
    return {};
  }

  Status revert_watchdogs() {
    if (!changes_watchdogs()) return {};
    const auto now = sbd_admin::read_cluster(root_);
    if (!now) return pass(now.error());
    if (!situation_.uses_watchdog) return sbd_admin::disable_everywhere(*now);
    const auto restored = sbd_admin::activate_changes(*now, sbd_admin::for_nodes(nodes_, {{"SBD_DEVICE", ""}}));
    return restored ? Status() : pass(restored.error());
  }

  Status enable() {
    return edit_cib([&](const auto& context) {
      return fencing_plan::enable_fencing(context, plan_.arrangement.watchdog, io::local_now().at);
    });
  }

  Status revert_fencing() {
    return edit_cib([this](const auto& context) { return fencing_plan::revert_fencing(context, before_); });
  }

  Status reboot_other_nodes() {
    for (const auto& node : nodes_) {
      const bool may_ask = !options_.yes && ::isatty(STDIN_FILENO) == 1;
      const auto question =
          fmt::format("Test fencing now? This moves the resources off {0}, and reboots {0}. [y/N] ", node);
      if (node == cluster_.live->local_node || (!options_.reboots && !(may_ask && says_yes(question)))) {
        untested_.push_back(node);
        continue;
      }
      auto tested = test_by_reboot(root_, node);
      if (tested) {
        tested_.insert(node);
        continue;
      }
      if (!tested.error().reason.find(msg::fencing_setup::still_running).empty()) unaffected_node_ = node;
      return tested;
    }
    return {};
  }

  Status report() {
    const auto cluster = sbd_admin::read_cluster(root_);
    auto current = cluster ? session_.refresh() : pass(cluster.error());
    if (!current) return current;
    say("\nFencing is enabled.");
    if (fencing_plan::cloud_of(situation_.hosts) != nullptr &&
        (plan_.arrangement.device != nullptr || !situation_.devices.empty()))
      say("A takeover takes about {} s, plus any fence delay and the time to power the node off.",
          config::tolerated_pause(cluster->config.totem, true) / 1s);
    if (cluster->live) sbd_admin::print_node_table(*cluster, session_.document());
    if (!watchdogs_.empty())
      for (const auto& warning : sbd_admin::warnings_about(cluster->config, session_.document(), watchdogs_))
        if (!warning.is(msg::sbd_command::best_effort) ||
            (situation_.devices.empty() && plan_.arrangement.device == nullptr))
          print_warning(warning);
    // The change that enabled fencing has named the other exempt resources.
    if (const auto exempt = relevo::explain::fencing_exemptions(session_.document()).addresses; !exempt.empty())
      print_warning(relevo::explain::exemption_warning(exempt));
    for (const auto& node : untested_)
      say("{0} was not rebooted as a test. To test it, run 'relevo fencing test {0}' on another node.", node);
    return {};
  }

  const SetupOptions& options_;
  io::Root root_;
  sbd_admin::Cluster cluster_;  ///< as it was at the start
  std::vector<std::string> nodes_;
  session::Session session_;
  cib::Document before_;
  std::vector<std::string> disks_;  ///< the SBD disks that were in use at the start
  fencing_plan::Situation situation_;
  SetupPlan plan_;
  fencing_plan::PauseProtection pauses_;
  std::vector<UserMessage> device_warnings_;
  std::vector<std::string> obsolete_delays_;
  std::vector<std::string> enabled_;  ///< the disabled devices that the setup enables
  std::set<std::string> tested_;      ///< the nodes that have passed the reboot test
  std::string unaffected_node_;       ///< the node that kept running after its device reported a reboot
  bool overwrites_disk_ = false;
  sbd_admin::NodeReports watchdogs_;
  std::vector<std::string> removed_options_;  ///< the quorum options that conflicted with the new quorum device
  std::vector<std::string> untested_;
};

}  // namespace

Status set_up_fencing(const SetupOptions& options) {
  auto cluster = read_complete_cluster(io::find_root(options.root));
  auto session = cluster ? session::Session::open_for_tool(cluster->root.prefix, "") : pass(cluster.error());
  if (!session) return pass(session.error());
  return Setup(options, std::move(*cluster), std::move(*session)).run();
}

}  // namespace relevo::cli::fencing
