// The request router of the web UI.
#pragma once

#include <functional>
#include <string>

#include "cli/hostd/api/authenticator.hpp"
#include "cli/hostd/api/change_handler.hpp"
#include "cli/hostd/api/response_channel.hpp"
#include "cli/hostd/api/state_publisher.hpp"
#include "cli/hostd/daemon/web_ui.hpp"

namespace relevo::cli::hostd::api {

struct Call;

/// Serves the static files, and passes each API request to its handler after authentication.
class Router {
 public:
  explicit Router(DaemonServices services)
      : services_(std::move(services)),
        authenticator_(services_),
        publisher_(services_, authenticator_,
                   [this](SharedText journal, auto done) {
                     change_handler_.build_events(std::move(journal), {}, std::move(done));
                   }),
        change_handler_(services_, authenticator_, publisher_) {}

  void handle(const io::HttpRequest& request, const ResponseChannel& channel);
  /// Returns the size limit for the body of a request, based on its headers.
  [[nodiscard]] std::size_t max_body_size(const io::HttpRequest& request) const;

 private:
  static void serve_file(const io::HttpRequest& request, const ResponseChannel& channel, const std::string& path);
  /// Handles the routes that need no login.
  void handle_public(const Call& call);
  /// Handles the routes of an authenticated user who has the route's minimum role.
  void handle_authenticated(const AuthenticatedUser& caller, const Call& call);
  void start_or_stop_cluster(const AuthenticatedUser& caller, const Call& call);
  void get_hosts(const AuthenticatedUser& caller, const ResponseChannel& channel);
  void create_join_token(const AuthenticatedUser& caller, const Call& call);
  /// Executes an administrative request. `done` receives a successful answer. An error is sent to the browser instead.
  void run_admin_request(const AuthenticatedUser& caller, const ResponseChannel& channel, const std::string& operation,
                         const nlohmann::json& args, std::function<void(const nlohmann::json&)> done);
  void get_current_user(const AuthenticatedUser& caller, const Call& call);
  void get_state(const Call& call);
  void get_events(const Call& call);

  const DaemonServices services_;
  Authenticator authenticator_;
  StatePublisher publisher_;
  ChangeHandler change_handler_;
};

}  // namespace relevo::cli::hostd::api
