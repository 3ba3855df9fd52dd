// The membership daemon's shell: wait, read the clock once, make the input, step, perform the output. Decides nothing.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "common/io/alarm.hpp"
#include "common/io/echo.hpp"
#include "common/io/loop.hpp"
#include "common/io/readable.hpp"
#include "common/io/udp.hpp"
#include "membership/daemon/arbiter_link.hpp"
#include "membership/daemon/carrier_check.hpp"
#include "membership/daemon/cmap.hpp"
#include "membership/daemon/meeting_file.hpp"
#include "membership/daemon/misses.hpp"
#include "membership/daemon/neighbor_resolver.hpp"
#include "membership/daemon/outbox.hpp"
#include "membership/daemon/reload.hpp"
#include "membership/daemon/report.hpp"
#include "membership/daemon/ring_store.hpp"
#include "membership/daemon/sessions.hpp"
#include "membership/daemon/setup.hpp"
#include "membership/daemon/witness_link.hpp"
#include "membership/stack/disk_gate.hpp"
#include "membership/stack/stack.hpp"

namespace relevo::watchdog {
class Service;
}

namespace relevo::membership {

/// One run of the daemon.
class Daemon {
 public:
  /// Errors: an address or the local socket is taken, the state folder cannot be made, the core refuses the
  /// configuration.
  static Result<std::unique_ptr<Daemon>> create(io::Loop& loop, Setup setup, stack::Random& random);
  ~Daemon();

  /// The first step: from now on packets leave. Errors: the ring number cannot be stored.
  Status start();
  /// Leaves the ring, tells the others, ends the loop.
  void stop(const UserMessage& why);
  /// Reads the configuration again and asks the whole cluster to run by it: all nodes or none. `reply` is called once,
  /// now or later, with what came of it.
  void reload(Reply reply);
  /// The disk failed where nothing else than an end was safe.
  [[nodiscard]] bool failed() const { return failed_; }
  /// Somebody wanted the end: whoever watches this process need not start it again.
  [[nodiscard]] bool was_stopped() const { return stopping_ || stop_when_written_; }
  /// Called with each new one, from the loop. Before start().
  void on_quorum(std::function<void(const QuorumView&)> handler) { on_quorum_ = std::move(handler); }
  /// Sets the handler that receives the grace period at the start and after each reload.
  void on_grace_period(std::function<void(Duration)> handler) { on_grace_period_ = std::move(handler); }

 private:
  Daemon(io::Loop& loop, Setup setup);
  Status open_sockets();
  Welcome welcome() const;
  /// What the operator's request was refused for, if it was.
  std::optional<Error> step(const stack::Input& input);
  /// Now, or when the disk has taken a ring number that it or an earlier one follows from.
  void perform(stack::Output output);
  /// Performs the parts of a new output that do not wait for the disk, and passes the rest to perform().
  void perform_step(stack::Output output, Instant now);
  void act(stack::Output output);
  /// Notes a loss of quorum for the status report, and tells the service manager.
  void record_quorum(const QuorumView& quorum);
  /// Whether the ring number of this output has yet to be written: that begins then.
  [[nodiscard]] bool must_wait(stack::Output& output);
  void on_durable(const Status& written);
  void give_up(const Error& error);
  /// Tells the stack if the reserved ring numbers have changed.
  void report_reservation();
  void after_steps();
  void send_later();
  void breathe();
  /// When the core is due next; never once this node ends. Looks at every path, so it is asked once a turn.
  [[nodiscard]] std::optional<Instant> next_tick() const;
  void arm_timer(std::optional<Instant> next);
  void on_alarm();
  // hosts.cpp: the kernels of the peers' hosts
  void ask_hosts(const std::vector<links::AskHost>& hosts);
  void hear_hosts();
  void await_echoes(LinkId link);
  void tick();
  void on_packets(LinkId link, const std::vector<io::Datagram>& batch);
  bool has_ring() const;
  void watch_path(LinkId link, io::UdpSocket& socket);
  [[nodiscard]] std::unique_ptr<io::UdpSocket> listen_on(LinkId link, std::unique_ptr<io::UdpSocket> socket);
  /// Reads who may use the local socket, on the disk thread. `done` is called when the result is in force.
  void load_access(std::function<void()> done);
  // reload.cpp
  [[nodiscard]] stack::SettingsPtr settings() const;
  /// A file as it would be, with what it changes of what is in force.
  struct Candidate {
    std::string text;
    config::ClusterConfig config;
    std::vector<UserMessage> changed;
  };
  [[nodiscard]] Result<Candidate> compared(std::string text) const;
  /// Reads the configuration file on the disk thread, and passes its text to `next`, unless it refuses the request.
  void read_config_file(const Reply& reply, std::function<void(Result<std::string>)> next);
  void propose(Candidate wanted, Reply reply);
  /// Passes the proposal to the stack. While a sync is running, it tries again until `deadline`.
  void submit(const Candidate& wanted, const Reply& reply, Instant deadline);
  void look_for_moved_hosts(Candidate same, Reply reply);
  void nothing_to_change(const Reply& reply);
  void change_votes(NodeId node, std::uint32_t votes, Reply reply);
  bool control_votes(const std::string& command, const Reply& reply);
  static void refuse(const Error& error, const Reply& reply);
  /// The same, and what came of it stays in last_reload_.
  [[nodiscard]] Reply remembered(Reply reply);
  void on_reload_event(const stack::ReloadEvent& event);
  void look(const std::string& text, std::optional<reload::Id> attempt, std::function<stack::Input(const Looked&)> make);
  void answer_look(Looked& looked, std::optional<reload::Id> attempt, const std::function<stack::Input(const Looked&)>& make);
  void on_check(const reload::Check& check);
  void on_take_over(const reload::TakeOver& newer);
  void on_applied(const stack::Applied& applied);
  void write_file(std::function<void()> done);
  void mend_file(const Reply& reply);
  void answer(const reload::Id& id, const Result<UserMessage>& words);
  void stand_aside(const UserMessage& words);
  // name_cache.cpp
  void keep_names();
  void look_for_names();
  void names_are_back(NodeAddresses found);
  // watchdog.cpp
  void start_watchdog();
  void drive_watchdog();
  // libraries.cpp
  [[nodiscard]] std::string library_report() const;
  /// Rejects a join through libcpg and returns true, if the kernel has a lockspace that the watchdog does not protect yet.
  [[nodiscard]] bool refuse_unprotected_lockspace(const stack::Input& input);
  // keys.cpp
  void perform_keys(const stack::Output& output);
  bool control_keys(const std::string& command, const Reply& reply);
  [[nodiscard]] std::string keys_report() const;
  Result<std::string> report(const std::string& what) const;
  // tools.cpp: what only the tools ask for
  [[nodiscard]] ShellFacts shell_facts() const;
  /// What the log is to be now: as the configuration says, with the operator's word for this run above it.
  [[nodiscard]] log::LogConfig log_now() const;
  /// Such a word from now on; empty = as the configuration says. A log file that cannot be opened is only told.
  void log_with(const std::string& debug);
  Result<std::string> reopen_logs();
  Result<std::string> clear_statistics(const std::string& which);
  Result<std::string> set_debug(const std::string& word);
  void set_access(bool admit, const std::string& kind, const std::string& number, const Reply& reply);
  void control(const std::string& command, const Reply& reply);
  [[nodiscard]] bool refuse_aside(const std::string& command, const Reply& reply) const;
  Result<std::string> control_now(const std::string& command);

  io::Loop& loop_;
  std::optional<RingId> had_quorum_in_, lost_quorum_in_;  ///< the last Totem ring in which that happened
  std::function<void(const QuorumView&)> on_quorum_ = [](const QuorumView&) {};
  std::function<void(Duration)> on_grace_period_ = [](Duration) {};
  Setup setup_;
  MeetingFile meeting_{setup_.root.run_dir()};
  RingStore store_;
  stack::RingNumbersReserved reported_reservation_;
  stack::DiskGate gate_;
  std::unique_ptr<stack::Stack> stack_;
  Sockets sockets_;
  Sockets opened_;                      ///< for a configuration that is not in force yet; the stack tells what comes of it
  std::optional<reload::Id> opened_for_;  ///< the attempt that wants them; none when they are for a take-over
  std::optional<reload::Id> kept_for_;  ///< the newest attempt: its text is kept beside the file, or will be
  std::map<reload::Id, Reply> replies_; ///< to those who asked for a change here
  bool restart_needed_ = false;         ///< a reload has changed an option that takes effect only after a restart
  std::vector<std::string> restart_;    ///< of the configuration looked at last: keys that need a new start
  UserMessage file_trouble_;            ///< why the active configuration could not be saved
  std::string left_in_file_;            ///< what stands there instead
  unsigned writing_ = 0;                ///< writes of that file that are under way
  std::optional<UserMessage> stop_when_written_;            ///< why: what this node says last must not be kept back
  UserMessage aside_;                                       ///< why this node left the cluster and does not come back
  bool is_removal_unsaved_ = false;  ///< this node was removed, but cluster.conf still lists it
  std::map<LinkId, std::optional<io::EchoSocket>> echoes_;  ///< made when first wanted; none: not possible here
  std::map<LinkId, std::unique_ptr<io::Readable>> echo_waits_;  ///< wake the daemon for echo replies during a watch
  Outbox outbox_;
  bool in_turn_ = false;      ///< after_steps() comes, and sends what waits
  bool send_posted_ = false;
  bool still_ = false;        ///< standing still for local programs that read too slowly
  std::unique_ptr<Sessions> sessions_;
  NeighborResolver neighbors_;
  ArbiterLink arbiter_;
  WitnessLink witness_{loop_, setup_.root, [this](const stack::Input& input) {
                         step(input);
                         after_steps();
                       }};
  CarrierCheck carrier_{loop_, [this](bool is_up) {
                          step(stack::Carrier{is_up});
                          after_steps();
                        }};
  std::unique_ptr<watchdog::Service> watchdog_;
  std::vector<std::pair<NodeId, Bytes>> watchdog_packets_;  ///< received in this turn
  io::Timer breath_;
  io::Timer disk_limit_;  ///< for a ring number that is being written
  io::Timer names_timer_;
  io::Timer sync_wait_{loop_};
  bool is_proposal_waiting_ = false;  ///< for `sync_wait_`
  io::Alarm alarm_;  ///< rings when the core is due
  std::optional<Instant> armed_;
  Cmap cleared_;  ///< the statistics when they were cleared last
  Misses misses_;
  Joins joins_;
  std::string debug_;              ///< the operator's word for logging.debug until the next reload; empty = as the file says
  config::AccessConfig admitted_;  ///< who may use the socket until the next start, besides those of the file
  std::optional<UserMessage> last_reload_;      ///< why the last one asked for here changed nothing; empty = it did
  std::map<std::uint64_t, Reply> key_replies_;  ///< to those who asked for another key here
  std::uint64_t key_requests_ = 0;
  bool started_ = false;
  bool stopping_ = false;
  bool failed_ = false;
};

}  // namespace relevo::membership
