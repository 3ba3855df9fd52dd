// relevo-resmgrd: binds the controller to the membership daemon, the executor, the disk and the local socket.
// Wait, read the clock once, step, perform the output top to bottom. It decides nothing.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "common/io/alarm.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "membership/client/client.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/daemon/actives_store.hpp"
#include "resmgr/daemon/address_announcer.hpp"
#include "resmgr/daemon/address_assigner.hpp"
#include "resmgr/daemon/address_takeovers.hpp"
#include "resmgr/daemon/agent_records.hpp"
#include "resmgr/daemon/agent_runner.hpp"
#include "resmgr/daemon/alert_runner.hpp"
#include "resmgr/daemon/check_logger.hpp"
#include "resmgr/daemon/cib_store.hpp"
#include "resmgr/daemon/clients.hpp"
#include "resmgr/daemon/crash_recorder.hpp"
#include "resmgr/daemon/event_log_queue.hpp"
#include "resmgr/daemon/health_requests.hpp"
#include "resmgr/daemon/killed_agents.hpp"
#include "resmgr/daemon/lease_backup.hpp"
#include "resmgr/daemon/lease_guard.hpp"
#include "resmgr/daemon/lease_keeper.hpp"
#include "resmgr/daemon/link_watch.hpp"
#include "resmgr/daemon/notifier_runner.hpp"
#include "resmgr/daemon/operation_statistics.hpp"
#include "resmgr/daemon/restart_files.hpp"
#include "resmgr/daemon/rollback_runner.hpp"
#include "resmgr/daemon/route_watch.hpp"
#include "resmgr/daemon/stall_cleanup.hpp"

namespace relevo::resmgr {

class MirrorWatch;
class UnitKeeper;

class Daemon {
 public:
  Daemon(io::Loop& loop, io::Root root);
  ~Daemon();

  /// Opens the local socket. Errors: the socket is taken, folders cannot be made.
  Status listen();
  /// Loads what the disk has and begins to look for the membership daemon. This evaluates the configuration and may
  /// hang on it, so the watchdog must be running. Call it after listen() and before the loop runs.
  void start();
  /// Hands over and ends the loop when done.
  void stop();
  /// After the loop's end: 0, `fenced_exit_code`, or `left_something` when resources are not known to be stopped.
  [[nodiscard]] int exit_code() const { return exit_code_; }
  static constexpr int left_something = 4;
  /// The exit code after this node was fenced. Neither systemd nor the supervisor restarts the process then.
  static constexpr int fenced_exit_code = 5;
  /// Called from the loop when the membership layer says something new of ring and quorum, or is gone. Before start().
  void on_state(std::function<void(const std::string&)> handler) { on_state_ = std::move(handler); }
  /// Sets the handler that receives the grace period whenever the membership daemon reports it.
  void on_grace_period(std::function<void(Duration)> handler) { on_grace_period_ = std::move(handler); }

 private:
  void take_over(controller::Started& started);
  void feed(controller::Input input);
  void drain();
  controller::Output step(controller::Input input);
  void perform(controller::Output& output);
  void perform(const controller::ExecutorCommand& command);
  void carry_out(const controller::ExecutorCommand& command);
  void carry_out_held();
  void arm_timer();
  void tick();

  void connect();
  void connect_later();
  void on_welcome(const membership::Welcome& welcome);
  membership::Handlers handlers();
  void send_waiting();
  /// Asks the membership daemon for the tenure that belongs to this quorum.
  void ask_tenure(const QuorumView& quorum);
  /// Performs the requests to the membership daemon that must precede the multicasts.
  void perform_requests(const controller::Output& output);
  /// Tells the controller whether any cluster link has a carrier.
  void report_carrier();
  void load_reported_reset();
  void on_watchdog(BytesView payload);
  void perform_watchdog(const controller::Output& output);
  void persist(controller::Persist what);
  void write_down(const controller::Output& output);
  void remember(const controller::ActiveChanges& changes);
  void on_actives_written();
  void confirm_records();
  void resume_waiting_runs();
  [[nodiscard]] RunConditions run_conditions();
  void update_waiting_starts(const controller::Output& output);
  void make_executor(const std::string& node_name, const std::string& node_id);
  /// Asks for proof that every node has received this process's departure from the group.
  void confirm_departure();
  void finish();
  void exit_after_departure(Instant limit);
  void make_unit_keeper();
  void make_lease_keeper();
  void make_assigner(const AgentRunnerOptions& options);
  void on_links(const controller::LinksUp& up);
  void ask_agent(const std::string& resource);

  io::Loop& loop_;
  io::Root root_;
  std::function<void(const std::string&)> on_state_ = [](const std::string&) {};
  std::function<void(Duration)> on_grace_period_ = [](Duration) {};
  CibStore store_;
  EventLogQueue event_log_;
  controller::Controller controller_;
  TemporarySettings temporary_settings_{loop_, controller_, [this](controller::Input input) { feed(std::move(input)); },
                                        [this](const controller::Output& event) { write_down(event); }};
  Clients clients_;
  HealthRequests health_requests_{loop_, controller_};
  OperationStatistics statistics_;
  std::optional<std::uint64_t> acl_marker_change_;  ///< the Output::change_number that the ACL marker reflects
  std::unique_ptr<membership::Client> membership_;
  ActivesStore actives_{loop_, actives_path(root_), RestartFiles(root_).spare_actives_path(),
                        [this] { on_actives_written(); }};
  std::set<std::string> awaited_records_;  ///< see controller::Output::awaited_records
  StallCleanup stall_cleanup_{loop_, [this](controller::Input input) { feed(std::move(input)); }};
  CheckLogger check_logger_{loop_, controller_, [this](controller::Input input) { feed(std::move(input)); }};
  bool had_quorum_ = false, could_renew_leases_ = false;  ///< at the previous step
  bool is_reset_reported_ = false;                        ///< the self-reset that ended the previous boot
  RestartFiles restart_files_{root_};
  AgentRecords agent_records_{restart_files_.agents_directory(), [this](std::string path, AgentRecord record) {
                                killed_agents_->add(std::move(path), std::move(record));
                              }};
  std::unique_ptr<KilledAgents> killed_agents_;
  std::unique_ptr<CrashRecorder> crashes_;
  std::unique_ptr<AgentRunner> runner_;
  std::unique_ptr<UnitKeeper> units_;  ///< null on a host without systemd
  std::unique_ptr<MirrorWatch> mirrors_;
  AlertRunner alerts_;
  NotifierRunner notifiers_{loop_, root_, controller_, alerts_};
  RollbackRunner rollback_{loop_, controller_, [this](controller::Input input) { feed(std::move(input)); },
                           [this](const controller::Output& event) { write_down(event); }};
  CutOffRule cut_off_rule_;  ///< for a guard that is created later
  std::unique_ptr<LeaseGuard> lease_guard_;
  std::unique_ptr<LeaseKeeper> leases_;
  std::unique_ptr<LeaseBackup> lease_backup_;
  std::unique_ptr<RouteWatch> route_watch_;
  std::unique_ptr<AddressAnnouncer> claims_;
  std::unique_ptr<AddressAssigner> assigner_;
  std::unique_ptr<AddressTakeovers> takeovers_;
  std::unique_ptr<LinkWatch> links_;
  std::optional<std::set<std::string>> links_up_;
  std::optional<std::set<std::string>> networks_up_;  ///< see controller::LinksUp
  std::set<std::string> cluster_addresses_;           ///< this node's end of each cluster link
  std::string node_name_;

  std::deque<controller::ExecutorCommand> held_;  ///< until it is told that resources go

  std::deque<controller::Input> inputs_;
  bool draining_ = false;
  std::deque<controller::Multicast> waiting_;  ///< not yet taken by the membership daemon
  io::Alarm step_alarm_;
  io::Timer connect_timer_, send_timer_, end_timer_;
  bool told_unreachable_ = false, ending_ = false;
  bool is_departure_unconfirmed_ = false;
  int exit_code_ = 0;
};

}  // namespace relevo::resmgr
