// The membership daemon's shell: sockets, clock, disk and local programs around the pure stack.
#include "membership/daemon/daemon.hpp"

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/report.hpp"
#include "membership/watchdog/host/service.hpp"

namespace relevo::membership {

Daemon::Daemon(io::Loop& loop, Setup setup)
    : loop_(loop),
      setup_(std::move(setup)),
      store_(loop, setup_.root.state_dir(), setup_.self, setup_.root.run_dir()),
      neighbors_(loop),
      arbiter_(loop, neighbors_, setup_.root.config_dir() + "/arbiter.token",
               [this](const stack::Input& input) {
                 step(input);
                 after_steps();
               }),
      breath_(loop),
      disk_limit_(loop),
      names_timer_(loop),
      alarm_(loop, [this] { on_alarm(); }) {
  store_.on_reservation([this] { after_steps(); });
}

Daemon::~Daemon() {
  if (watchdog_) watchdog_->stop();
}

Result<std::unique_ptr<Daemon>> Daemon::create(io::Loop& loop, Setup setup, stack::Random& random) {
  std::unique_ptr<Daemon> daemon(new Daemon(loop, std::move(setup)));
  const auto& s = daemon->setup_;
  auto stack = stack::Stack::create({s.self, s.config, s.addresses, s.key, s.config_text, daemon->witness_.load()}, random);
  if (!stack) return in_context(stack.error(), s.config_path);
  daemon->stack_ = std::move(*stack);
  if (auto made = io::make_directories(s.root.state_dir(), 0750); !made) return pass(made.error());
  if (auto made = io::make_directories(s.root.run_dir()); !made) return pass(made.error());
  SessionHooks hooks;
  hooks.step = [d = daemon.get()](const stack::Input& input) {
    if (d->refuse_unprotected_lockspace(input)) return;
    d->step(input);
    d->arm_timer(d->next_tick());
    d->breathe();
  };
  hooks.has_ring = [d = daemon.get()] { return d->has_ring(); };
  hooks.report = [d = daemon.get()](const std::string& what) { return d->report(what); };
  hooks.control = [d = daemon.get()](const std::string& command, const Reply& reply) { d->control(command, reply); };
  // The others start what this node has once its links are down for them and the guard time is over: who hears nothing
  // from here has to have stopped it by then.
  hooks.patience = [d = daemon.get()] {
    return shortest_link_timeout(d->setup_.config.totem) + std::chrono::milliseconds(100);
  };
  daemon->sessions_ = std::make_unique<Sessions>(daemon->welcome(), std::move(hooks));
  Notes notes;
  daemon->sessions_->set_access(Access::load(s.config.access, s.root, notes));
  log::write(notes);
  // The socket first: its lock keeps a second daemon of the same root from touching anything else.
  if (auto up = daemon->sessions_->listen(loop, s.root.membership_socket()); !up) return pass(up.error());
  if (auto open = daemon->open_sockets(); !open) return pass(open.error());
  return daemon;
}

Status Daemon::open_sockets() {
  const auto& local = setup_.addresses.at(setup_.self);
  for (std::size_t i = 0; i < local.size(); ++i) {
    if (!config::has_link(setup_.config, i)) continue;
    const LinkId link(static_cast<std::uint8_t>(i));
    auto socket = io::UdpSocket::bind(loop_, local[i]);
    if (!socket) return in_context(socket.error(), msg::membership::link(link));
    sockets_[link] = listen_on(link, std::move(*socket));
  }
  return {};
}

std::unique_ptr<io::UdpSocket> Daemon::listen_on(LinkId link, std::unique_ptr<io::UdpSocket> socket) {
  socket->receive([this, link](const auto& batch) { on_packets(link, batch); });
  watch_path(link, *socket);
  return socket;
}

Welcome Daemon::welcome() const {
  Welcome out;
  out.local = setup_.self;
  out.cluster_name = setup_.config.totem.cluster_name;
  for (const auto& node : setup_.config.nodes) out.nodes.push_back({node.id, node.name, config::link_addresses(node), node.votes});
  return out;
}

Status Daemon::start() {
  on_grace_period_(setup_.config.totem.failure_grace.total);
  Notes notes = setup_.config.notes;
  const auto stored = store_.load(notes);
  // Without a stored number the clock gives one beyond any that an earlier life of this node can have reached.
  const auto floor = static_cast<std::uint64_t>(std::max<std::int64_t>(loop_.wall().seconds, 1)) * 1000;
  if (stored == 0) notes.push_back({Level::notice, msg::membership::no_stored_ring_number(fmt::format("{:x}", floor))});
  log::write(notes);
  if (auto refused = step(stack::Start{stored, floor}))
    return fail(refused->kind, msg::membership::ring_number_unusable(refused->reason, setup_.root.state_dir()));
  started_ = true;
  start_watchdog();
  arbiter_.configure(setup_.config.quorum.device);
  if (failed_) return fail(msg::membership::first_ring_not_stored(setup_.root.state_dir()));
  after_steps();
  keep_names();
  return {};
}

void Daemon::on_packets(LinkId link, const std::vector<io::Datagram>& batch) {
  in_turn_ = true;
  for (const auto& packet : batch) step(stack::Datagram{link, packet.from, packet.bytes});
  after_steps();
}

std::optional<Error> Daemon::step(const stack::Input& input) {
  if (failed_ || stopping_) return std::nullopt;
  const auto now = loop_.now();
  if (misses_.is_news(armed_, now, setup_.config.totem.link_timeout / 3)) misses_.add(*armed_, now, std::chrono::system_clock::now());
  auto output = stack_->step(input, now);
  auto refused = std::move(output.refused);
  perform_step(std::move(output), now);
  return refused;
}

void Daemon::perform_step(stack::Output output, Instant now) {
  if (const auto done = witness_.perform(output.witness, stack_->witness_store()); !done) {
    log::write(Level::error, done.error().reason);
    failed_ = true;
    loop_.stop();
  }
  if (output.closed_witness) witness_.close(output.closed_witness->first, output.closed_witness->second);
  for (auto& packet : output.watchdog_packets) watchdog_packets_.push_back(std::move(packet));
  // A node is lost just when a ring number is written, and a slow disk must not hide that it is still running.
  for (const auto& sign : output.signs) sessions_->deliver(sign, now);
  if (output.is_dropped_by_peer) sessions_->report_drop_by_peer();
  for (const auto& path : output.silent_paths) neighbors_.resolve({path.local, path.remote});
  // Only a quorum device uses the answer.
  if (!output.silent_paths.empty() && setup_.config.quorum.device.configured) carrier_.start(setup_.addresses.at(setup_.self));
  perform(std::move(output));
  if (started_) store_.expect(stack_->greatest_ring_seq());
}

void Daemon::record_quorum(const QuorumView& quorum) {
  if (quorum.quorate || quorum.in_doubt)
    had_quorum_in_ = quorum.ring;
  else if (had_quorum_in_ == quorum.ring)
    lost_quorum_in_ = quorum.ring;
  on_quorum_(quorum);
}

void Daemon::act(stack::Output output) {
  if (failed_) return log::write(output.notes);
  for (const auto& event : output.reload) on_reload_event(event);
  outbox_.add(std::move(output.sends));
  if (!in_turn_) send_later();
  ask_hosts(output.hosts);
  for (const auto& event : output.events) {
    if (const auto* configuration = std::get_if<Configuration>(&event.body)) {
      joins_.take(*configuration, loop_.now());
      if (event.all) meeting_.on_configuration(*configuration);
    }
    if (const auto* quorum = std::get_if<QuorumView>(&event.body); quorum != nullptr && event.all) record_quorum(*quorum);
    sessions_->deliver(event);
  }
  if (!output.reload.empty() || std::ranges::any_of(output.events, &stack::ClientEvent::all)) sessions_->publish_cmap();
  log::write(output.notes);
  perform_keys(output);
  arbiter_.perform(output.arbiter);
  if (output.asked_to_leave) {
    // Not now: a step is being performed, and what it says must reach the others first.
    loop_.post([this, by = *output.asked_to_leave] { stop(msg::membership::requested_by_node(by)); });
  }
}

void Daemon::after_steps() {
  in_turn_ = true;
  report_reservation();
  sessions_->retry();
  sessions_->send_heartbeats_early();
  // What became due by the steps of this turn, a heartbeat that answers one above all, leaves with them: arming the
  // timer for it would cost another turn of the loop.
  auto next = next_tick();
  if (next && *next <= loop_.now()) {
    tick();
    next = next_tick();
  }
  drive_watchdog();
  in_turn_ = false;
  outbox_.flush(sockets_);
  arm_timer(next);
  breathe();
}

/// A local program that reads too slowly would be cut off in the end. Before that the node, and with it the ring, waits
/// for it a little: on a busy host it may be this very process that keeps the program from its processor.
void Daemon::breathe() {
  // Far below the silence that the others take for death.
  const auto most = shortest_link_timeout(setup_.config.totem) / 8;
  const auto pause = still_ || stopping_ || failed_ ? Duration{} : sessions_->breath(most);
  if (pause == Duration{}) return;
  const auto stand = [this](bool still) {
    still_ = still;
    sessions_->stand_still(still || gate_.is_closed());
    for (auto& [link, socket] : sockets_) socket->hold(still);
  };
  stand(true);
  breath_.after(pause, [this, stand] {
    stand(false);
    after_steps();
  });
}

/// At the end of this turn of the loop: what local programs ask for in one turn leaves together.
void Daemon::send_later() {
  if (send_posted_ || outbox_.empty()) return;
  send_posted_ = true;
  loop_.post([this] {
    send_posted_ = false;
    outbox_.flush(sockets_);
  });
}

std::optional<Instant> Daemon::next_tick() const {
  return stopping_ || failed_ ? std::nullopt : stack_->next_deadline();
}

void Daemon::arm_timer(std::optional<Instant> next) {
  if (next == armed_) return;
  armed_ = next;
  if (next) alarm_.set(*next);
  else alarm_.clear();
}

void Daemon::on_alarm() {
  in_turn_ = true;
  tick();
  armed_.reset();
  after_steps();
}

bool Daemon::has_ring() const { return !stopping_ && stack_->has_ring(); }

void Daemon::stop(const UserMessage& why) {
  if (stopping_) return;
  if (gate_.is_closed() && !failed_) {
    stop_when_written_ = why;
    return;
  }
  log::write(Level::notice, msg::membership::stopping(why));
  step(stack::Leave{});
  outbox_.flush(sockets_);
  stopping_ = true;
  // After a stop, an administrator may start the other node alone. Only an arbiter would notice that.
  if (!setup_.config.quorum.device.configured) meeting_.on_stop(loop_.now());
  if (!meeting_.is_renewing(loop_.now())) witness_.on_stop();
  alarm_.clear();
  if (watchdog_) watchdog_->stop();
  sessions_->close();
  loop_.stop();
}

Result<std::string> Daemon::report(const std::string& what) const {
  if (what == "keys") return keys_report();
  if (what == "watchdog") return std::string(as_text(watchdog::encode(watchdog_->state())));
  if (what == ipc::library_report) return library_report();
  if (what == "tenure") return std::to_string(stack_->tenure(meeting_.number()));
  if (what == "groups") return groups_report(*stack_);
  if (what == "cmap") return cmap_report(configuration_map(stack_->status(), setup_.config, {joins_, last_reload_, debug_, admitted_}));
  if (what == "cmap-stats") return cmap_report(since_cleared(statistics_map(stack_->status(), shell_facts()), cleared_));
  if (what == "status") return status_report(stack_->status(), setup_.config, shell_facts());
  if (what == "blackbox") return blackbox_report(log::black_box());
  return fail(ErrorKind::invalid, msg::membership::unknown_report(what));
}

/// A node that has left the cluster for good cannot do what takes a ring; without this it would say yes, or nothing.
bool Daemon::refuse_aside(const std::string& command, const Reply& reply) const {
  const auto parts = words(command);
  if (aside_.empty() || parts.empty()) return false;
  for (const auto* own : {"shutdown", "reopen-logs", "clear-statistics", "debug"})
    if (parts[0] == own) return false;
  reply(fail(ErrorKind::not_connected, msg::membership::restart_needed(aside_)));
  return true;
}

void Daemon::control(const std::string& command, const Reply& reply) {
  if (const auto parsed = watchdog::parse_command(command)) return watchdog_->execute(*parsed, reply);
  if (refuse_aside(command, reply)) return;
  if (trim(command) == "reload") return reload(reply);
  if (control_votes(command, reply) || control_keys(command, reply)) return;
  if (const auto parts = words(command); parts.size() == 3 && (parts[0] == "admit" || parts[0] == "dismiss"))
    return set_access(parts[0] == "admit", parts[1], parts[2], reply);
  reply(control_now(command));
}

Result<std::string> Daemon::control_now(const std::string& command) {
  const auto parts = words(command);
  const auto decide = [this](const stack::Input& input) -> Result<std::string> {
    if (auto refused = step(input)) return pass(std::move(*refused));
    arm_timer(next_tick());
    return "";
  };
  if (parts == std::vector<std::string>{"reopen-logs"}) return reopen_logs();
  if (parts.size() == 2 && parts[0] == "clear-statistics") return clear_statistics(parts[1]);
  if (parts.size() == 2 && parts[0] == "debug") return set_debug(parts[1]);
  if (parts.size() >= 2 && parts[0] == "leave-node") {
    const auto id = parse_uint(parts[1]);
    if (!id || *id == 0 || *id > UINT32_MAX)
      return fail(ErrorKind::invalid, msg::membership::invalid_leave_node(parts[1]));
    if (const std::vector reason(parts.begin() + 2, parts.end()); !reason.empty())
      log::write(Level::notice, msg::membership::leave_reason(*id, join(reason, " ")));
    return decide(stack::AskToLeave{NodeId(static_cast<std::uint32_t>(*id))});
  }
  if (parts == std::vector<std::string>{"cancel-wait-for-all"}) return decide(stack::CancelWaitForAll{});
  if (parts == std::vector<std::string>{"witness-check"}) return decide(stack::CheckWitness{});
  if (parts == std::vector<std::string>{"witness-unblock"}) return decide(stack::UnblockWitness{});
  if (const auto report = witness::parse_manager_report(command)) return decide(*report);
  if (parts.size() == 1 && (parts[0] == "check-renewal" || parts[0] == "expect-renewal")) {
    if (stack_->tenure(meeting_.number()) == 0) return fail(ErrorKind::unsupported, msg::membership::no_tenure());
    if (parts[0] == "expect-renewal") meeting_.expect_renewal(loop_.now());
    return "";
  }
  if (parts == std::vector<std::string>{"shutdown"}) {
    loop_.post([this] { stop(msg::membership::requested_by_client()); });
    return "";
  }
  if (parts.size() == 2 && parts[0] == "expected-votes") {
    const auto votes = parse_uint(parts[1]);
    if (!votes || *votes == 0 || *votes > 65535) {
      return fail(ErrorKind::invalid, msg::membership::invalid_expected_votes(parts[1]));
    }
    return decide(stack::SetExpectedVotes{static_cast<std::uint32_t>(*votes)});
  }
  return fail(ErrorKind::invalid, msg::membership::unknown_command(command));
}

}  // namespace relevo::membership
