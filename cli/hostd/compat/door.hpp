// The pcsd-compatible API, which maps the requests of the original pcs client to operations of this daemon. It is
// disabled unless /etc/relevo/hostd.conf enables it, because that client does not verify certificates.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "cli/hostd/compat/table.hpp"
#include "cli/hostd/page/cluster_link.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/hostd/site.hpp"
#include "cli/hostd/talk.hpp"
#include "common/log/log.hpp"

namespace relevo::cli::hostd::compat {

/// Returns whether a request target belongs to this API.
[[nodiscard]] bool is_for_door(std::string_view target);

/// The HTTP handler for the paths under /remote/.
class Door {
 public:
  /// Sends a request to the privileged helper (helper.hpp).
  using Hand = std::function<void(const std::string& what, const nlohmann::json& words, std::function<void(Reply)>)>;
  Door(SiteSurroundings around, Hand hand)
      : around_(std::move(around)), hand_(std::move(hand)), settings_(around_.root) {}

  using Answer = std::function<void(io::HttpResponse)>;
  /// Authenticates and executes a request. Answers 404 while the API is disabled.
  void handle(const io::HttpRequest& request, const Answer& answer);

 private:
  void log_in(const io::HttpRequest& request, const Form& form, const Answer& answer);
  void serve(const Route& route, const std::string& user, const Form& form, const Answer& answer);
  /// Runs a cluster command on this host. `done` is the response text after success.
  void order(const std::string& verb, std::string done, const Answer& answer);
  void know_hosts(const std::string& user, const nlohmann::json& hosts, const Answer& answer);
  void put_files(const nlohmann::json& files, const Answer& answer);
  void keep_client_hosts(const nlohmann::json& sent, const Answer& answer);
  void tell_client_hosts(const std::string& cluster, const Answer& answer);
  void reload(const Answer& answer);
  void forget_nodes(const std::vector<std::string>& names, const Answer& answer);
  void tell_node(const Answer& answer);

  const SiteSurroundings around_;
  const Hand hand_;
  LiveSettings settings_;
  log::RateLimit closed_{std::chrono::minutes(10)};  ///< limits the log messages about the disabled API
  std::unique_ptr<page::ClusterLink> link_;          ///< created at the first request for the node status
};

}  // namespace relevo::cli::hostd::compat
