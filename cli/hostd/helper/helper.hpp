// Privilege separation in relevo-hostd. A small helper process runs as root and performs a fixed set of operations for
// the unprivileged network process. The helper never accepts a path or a command line.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "cli/hostd/core/host_metrics.hpp"
#include "cli/hostd/helper/coordinated_stop.hpp"
#include "cli/hostd/helper/doctor_runner.hpp"
#include "cli/hostd/helper/file_catch_up.hpp"
#include "cli/hostd/helper/history_requests.hpp"
#include "cli/hostd/helper/report_jobs.hpp"
#include "cli/hostd/helper/staging.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/child.hpp"
#include "common/io/root.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd {

/// The privileged helper. Accepts requests on a Unix socket from root and from the user `client_uid`.
class Helper {
 public:
  Helper(io::Loop& loop, io::Root root, uid_t client_uid);
  /// Creates the socket. Errors: exists, if another helper is listening on it.
  Status listen();
  /// Resumes a committed setup or a coordinated stop that a crash interrupted. On the first call after boot, also
  /// starts the cluster if it is enabled and systemd does not manage it.
  void start();

 private:
  void add_cluster_handlers();
  void add_setup_handlers();
  void add_status_handlers();
  void add_pcsd_handlers();
  /// Decodes one request, and passes it to its handler or to a child process.
  void on_frame(const std::shared_ptr<io::Connection>& from, const io::Frame& frame);
  /// Runs `relevo cluster VERB`. `verb` points to a member of `ops`.
  void run_cluster_command(const OperationRow* verb, const ClusterCommand& request, Responder responder);
  void report_node_state(const NodeQuery& query, const Respond<NodeState>& respond);
  /// Runs a child process. The reply has its standard output in `text`, even if the exit code is not 0.
  void run(io::ChildSpec spec, Responder responder);
  void run_child(const ChildRequest& request, Responder responder);
  /// Stops the local daemons when the coordinator of a coordinated stop has not sent `stop` (see coordinated_stop.hpp).
  void stop_without_coordinator();
  void check_account(const Account& account, const Responder& responder);
  /// Sends the delayed replies to rejected passwords that are due.
  void send_due_rejections();
  [[nodiscard]] NodeState describe(const std::vector<UdpPort>& ports) const;
  /// Returns the node names, node addresses and virtual IPs of the cluster, for the web certificate.
  [[nodiscard]] std::vector<std::string> cluster_names() const;
  /// Destroys the existing cluster on this host, if there is one. Blocks until it has stopped.
  [[nodiscard]] Status destroy_existing_cluster() const;

  io::Loop& loop_;
  io::Root root_;
  uid_t client_uid_;
  Staging staging_;
  CoordinatedStop coordinated_stop_;
  DoctorRunner doctor_;
  FileCatchUp file_catch_up_;
  ReportJobs reports_;
  HostMetrics metrics_{loop_, root_};
  HistoryRequests history_{loop_, root_};
  std::unique_ptr<io::UnixServer> server_;
  std::map<std::uint64_t, std::unique_ptr<io::Child>> children_;
  std::map<std::uint64_t, std::shared_ptr<io::Connection>> clients_;
  std::uint64_t last_id_ = 0;
  std::deque<std::pair<Instant, std::function<void()>>> rejections_;  ///< delayed login failures, ordered by due time
  io::Timer rejection_timer_;
  Handlers handlers_;
};

}  // namespace relevo::cli::hostd
