// Privilege separation in relevo-hostd. A small helper process runs as root and performs a fixed set of operations for
// the unprivileged network process. The helper never accepts a path or a command line.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "cli/hostd/leaving.hpp"
#include "cli/hostd/staging.hpp"
#include "cli/hostd/talk.hpp"
#include "common/io/child.hpp"
#include "common/io/root.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd {

/// The privileged helper. Accepts requests on a Unix socket from root and from the user `served`.
class Helper {
 public:
  Helper(io::Loop& loop, io::Root root, uid_t served);
  /// Creates the socket. Errors: exists, if another helper is listening on it.
  Status listen();
  /// Resumes a committed setup or a coordinated stop that a crash interrupted. On the first call after boot, also
  /// starts the cluster if it is enabled and systemd does not manage it.
  void begin();

 private:
  /// Decodes one request and passes it to serve().
  void take(const std::shared_ptr<io::Connection>& from, const io::Frame& frame);
  void serve(const std::string& what, const nlohmann::json& words, Talk talk);
  /// Runs `relevo cluster VERB`. `wait` is the timeout of a start in seconds; 0 selects the default.
  void run_cluster_verb(const std::string& verb, Talk talk, std::uint64_t wait = 0);
  /// Runs a child process. The reply has its standard output in `text`.
  void run(io::ChildSpec spec, Talk talk);
  /// Stops the local daemons when the coordinator of a coordinated stop has not sent `stop` (see leaving.hpp).
  void stop_alone();
  void check_account(const nlohmann::json& words, const Talk& talk);
  /// Sends the delayed replies to rejected passwords that are due.
  void refuse_in_time();
  /// Handles the requests of the pcsd-compatible API. Returns false if `what` is not one of them, or if its arguments
  /// are invalid.
  bool serve_old_client(const std::string& what, const nlohmann::json& words, const Talk& talk);
  /// Returns the state of this host for a `node` request. `ports` lists the UDP addresses and ports of a planned
  /// cluster. The reply lists those ports that are in use in `taken`.
  [[nodiscard]] Reply describe(const nlohmann::json& ports) const;
  /// Returns the node names, node addresses and virtual IPs of the cluster, for the web certificate.
  [[nodiscard]] std::vector<std::string> cluster_names() const;
  /// Returns a digest of a host's public key, keyed with the cluster key. Only a holder of the cluster key can compute
  /// it. Returns an empty string if the cluster key cannot be read.
  [[nodiscard]] std::string vouch_for(const std::string& key) const;
  /// Destroys the existing cluster on this host, if there is one. Blocks until it has stopped.
  [[nodiscard]] Status clear_old() const;

  io::Loop& loop_;
  io::Root root_;
  uid_t served_;
  Staging staging_;
  Leaving leaving_;
  std::unique_ptr<io::UnixServer> server_;
  std::map<std::uint64_t, std::unique_ptr<io::Child>> children_;
  std::map<std::uint64_t, std::shared_ptr<io::Connection>> clients_;
  std::uint64_t last_ = 0;
  std::deque<std::pair<Instant, std::function<void()>>> refusals_;  ///< delayed login failures, ordered by due time
  io::Timer refusal_timer_;
};

/// The client through which the network process sends requests to the helper.
class Hands {
 public:
  Hands(io::Loop& loop, std::string path) : loop_(loop), path_(std::move(path)) {}
  /// Sends one request on a new connection. Ends `talk` with 503 if the helper is unreachable or exits.
  void ask(const std::string& what, const nlohmann::json& words, Talk talk);

 private:
  io::Loop& loop_;
  std::string path_;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, std::unique_ptr<io::Connection>> open_;
};

}  // namespace relevo::cli::hostd
