// Privilege separation in relevo-hostd. A small helper process runs as root and performs a fixed set of operations for
// the unprivileged network process. The helper never accepts a path or a command line.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "cli/hostd/core/reply.hpp"
#include "cli/hostd/helper/coordinated_stop.hpp"
#include "cli/hostd/helper/doctor_runner.hpp"
#include "cli/hostd/helper/history_requests.hpp"
#include "cli/hostd/helper/host_metrics.hpp"
#include "cli/hostd/helper/report_jobs.hpp"
#include "cli/hostd/helper/staging.hpp"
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
  /// Decodes one request and passes it to serve().
  void on_frame(const std::shared_ptr<io::Connection>& from, const io::Frame& frame);
  void serve(const std::string& operation, const nlohmann::json& args, Responder responder);
  /// Runs `relevo cluster VERB`. In `args`, `wait` is the timeout of a start in seconds; 0 selects the default.
  /// A stop checks quorum only with `check_quorum`, because the coordinator has checked all stopping nodes together.
  /// With `force`, it ignores DLM lockspaces. With `keep_membership`, a node that has any stops only its resources.
  void run_cluster_command(const std::string& verb, Responder responder,
                           const nlohmann::json& args = nlohmann::json::object());
  /// Replies to a `node` request. With `dlm` in `args`, `dlm_error` says why a stop would leave DLM lockspaces.
  void serve_node_request(const nlohmann::json& args, const Responder& responder);
  /// Runs a child process. The reply has its standard output in `text`.
  void run(io::ChildSpec spec, Responder responder);
  /// Stops the local daemons when the coordinator of a coordinated stop has not sent `stop` (see coordinated_stop.hpp).
  void stop_without_coordinator();
  void check_account(const nlohmann::json& args, const Responder& responder);
  /// Sends the delayed replies to rejected passwords that are due.
  void send_due_rejections();
  /// Handles the requests of the pcsd-compatible API. Returns false if `operation` is not one of them, or if its
  /// arguments are invalid.
  bool serve_pcsd_request(const std::string& operation, const nlohmann::json& args, const Responder& responder);
  /// Returns the state of this host for a `node` request. `ports` lists the UDP addresses and ports of a planned
  /// cluster. The reply lists those ports that are in use in `taken`.
  [[nodiscard]] Reply describe(const nlohmann::json& ports) const;
  /// Returns the node names, node addresses and virtual IPs of the cluster, for the web certificate.
  [[nodiscard]] std::vector<std::string> cluster_names() const;
  /// Returns a digest of a host's public key, keyed with the cluster key. Only a holder of the cluster key can compute
  /// it. Returns an empty string if the cluster key cannot be read.
  [[nodiscard]] std::string cluster_key_proof(const std::string& key) const;
  /// Destroys the existing cluster on this host, if there is one. Blocks until it has stopped.
  [[nodiscard]] Status destroy_existing_cluster() const;

  io::Loop& loop_;
  io::Root root_;
  uid_t client_uid_;
  Staging staging_;
  CoordinatedStop coordinated_stop_;
  DoctorRunner doctor_;
  ReportJobs reports_;
  HostMetrics metrics_{loop_, root_};
  HistoryRequests history_{loop_, root_};
  std::unique_ptr<io::UnixServer> server_;
  std::map<std::uint64_t, std::unique_ptr<io::Child>> children_;
  std::map<std::uint64_t, std::shared_ptr<io::Connection>> clients_;
  std::uint64_t last_id_ = 0;
  std::deque<std::pair<Instant, std::function<void()>>> rejections_;  ///< delayed login failures, ordered by due time
  io::Timer rejection_timer_;
};

/// The client through which the network process sends requests to the helper.
class HelperClient {
 public:
  HelperClient(io::Loop& loop, std::string path) : loop_(loop), path_(std::move(path)) {}
  /// Sends one request on a new connection. Ends `responder` with 503 if the helper is unreachable or exits.
  void request(const std::string& operation, const nlohmann::json& args, Responder responder);

 private:
  io::Loop& loop_;
  std::string path_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, std::unique_ptr<io::Connection>> connections_;
};

}  // namespace relevo::cli::hostd
