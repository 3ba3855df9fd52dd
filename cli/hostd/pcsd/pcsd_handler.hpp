// The pcsd-compatible API, which maps the requests of the original pcs client to operations of this daemon. It is
// disabled unless /etc/relevo/hostd.conf enables it, because that client does not verify certificates.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "cli/hostd/core/resmgr_connection.hpp"
#include "cli/hostd/daemon/web_ui.hpp"
#include "cli/hostd/pcsd/routes.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "common/log/log.hpp"

namespace relevo::cli::hostd::pcsd {

/// Returns whether a request target belongs to this API.
[[nodiscard]] bool is_pcsd_path(std::string_view target);

/// The HTTP handler for the paths under /remote/.
class PcsdHandler {
 public:
  /// Sends a request to the privileged helper (helper.hpp).
  using HelperCall =
      std::function<void(const std::string& operation, const nlohmann::json& args, std::function<void(Reply)>)>;
  PcsdHandler(DaemonServices services, HelperCall call_helper)
      : services_(std::move(services)), call_helper_(std::move(call_helper)), settings_(services_.root) {}

  using Respond = std::function<void(io::HttpResponse)>;
  /// Authenticates and executes a request. Answers 404 while the API is disabled.
  void handle(const io::HttpRequest& request, const Respond& respond);

 private:
  void log_in(const io::HttpRequest& request, const Form& form, const Respond& respond);
  /// Checks the ACLs of a user who has the role for the route, and then calls serve().
  void serve_if_allowed(const Route& route, const std::string& user, const Form& form, const Respond& respond);
  void serve(const Route& route, const std::string& user, const Form& form, const Respond& respond);
  /// Runs a cluster command on this host. `done` is the response text after success.
  void run_cluster_command(const hostd::Operation<ClusterCommand, Nothing>& verb, std::string done,
                           const Respond& respond, bool keeps_membership = false);
  template <class Op>
  void ask_helper(const Op& operation, const typename Op::Request& request, OnReply<Op> done) {
    call_helper_(operation.wire.name, operation.arguments(request), responder_for<Op>(std::move(done)).end);
  }
  void check_peer_hosts(const std::string& user, const nlohmann::json& hosts, const Respond& respond);
  void put_files(const nlohmann::json& files, const Respond& respond);
  void store_known_hosts(const nlohmann::json& sent, const Respond& respond);
  void get_known_hosts(const std::string& cluster, const Respond& respond);
  void reload(const Respond& respond);
  void remove_nodes(const std::vector<std::string>& names, const Respond& respond);
  void get_node_status(const Respond& respond);

  const DaemonServices services_;
  const HelperCall call_helper_;
  LiveSettings settings_;
  log::RateLimit disabled_log_limit_{std::chrono::minutes(10)};  ///< limits the log messages about the disabled API
  std::unique_ptr<ResmgrConnection> resmgr_;                     ///< created at the first request for the node status
};

}  // namespace relevo::cli::hostd::pcsd
