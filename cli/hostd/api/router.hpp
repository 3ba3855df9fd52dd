// The request router of the web UI.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "cli/hostd/api/authenticator.hpp"
#include "cli/hostd/api/idempotency.hpp"
#include "cli/hostd/api/latency_sampler.hpp"
#include "cli/hostd/api/response_channel.hpp"
#include "cli/hostd/api/user_view.hpp"
#include "cli/hostd/daemon/web_ui.hpp"

namespace relevo::cli::hostd::api {

struct Call;

/// Serves the static files, and passes each API request to its handler after authentication.
class Router {
 public:
  explicit Router(DaemonServices services)
      : services_(std::move(services)),
        authenticator_(services_),
        idempotent_requests_(services_),
        shared_view_(services_, authenticator_, "") {}

  void handle(const io::HttpRequest& request, const ResponseChannel& channel);
  /// Returns the size limit for the body of a request, based on its headers.
  [[nodiscard]] std::size_t max_body_size(const io::HttpRequest& request) const;

 private:
  static void serve_file(const io::HttpRequest& request, const ResponseChannel& channel, const std::string& path);
  /// Handles the routes that need no login.
  void handle_public(const Call& call);
  /// Applies the request's Idempotency-Key, and then calls dispatch().
  void handle_authorized(const AuthenticatedUser& caller, const std::shared_ptr<const Call>& call);
  /// Calls the handler of the route. The caller has the route's role and ACL right.
  void dispatch(const AuthenticatedUser& caller, const Call& call);
  /// Returns the view through which the caller may read and change the cluster.
  UserView& view_of(const AuthenticatedUser& caller);
  /// Creates, lists or revokes API tokens.
  template <class Op>
  void serve_token_request(const AuthenticatedUser& caller, const Call& call, const Op& operation);
  void start_or_stop_cluster(const AuthenticatedUser& caller, const Call& call);
  void get_hosts(const AuthenticatedUser& caller, const ResponseChannel& channel);
  void create_join_token(const AuthenticatedUser& caller, const Call& call);
  /// Executes an administrative request. `done` receives a successful answer. An error is sent to the browser instead.
  template <class Op>
  void run_admin_request(
      const AuthenticatedUser& caller, const ResponseChannel& channel, const Op& operation,
      const typename Op::Request& request,
      std::function<nlohmann::json(const typename Op::Answer&)> to_body = encode<typename Op::Answer>);
  void get_current_user(const AuthenticatedUser& caller, const Call& call);

  const DaemonServices services_;
  Authenticator authenticator_;
  IdempotentRequests idempotent_requests_;
  LatencySampler latency_{services_};
  UserView shared_view_;
  /// By account. A view is never removed, because it can have a pending second step of a change.
  std::map<std::string, UserView> filtered_views_;
};

}  // namespace relevo::cli::hostd::api
