// Authentication and authorization for the web UI: logins, sessions and roles. Each request is authenticated
// separately, and its handler receives the result as a value.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "cli/hostd/api/response_channel.hpp"
#include "cli/hostd/api/role_cache.hpp"
#include "cli/hostd/api/session.hpp"
#include "cli/hostd/daemon/api_tokens.hpp"
#include "cli/hostd/daemon/web_ui.hpp"
#include "cli/hostd/schema/route_table.hpp"
#include "cli/hostd/settings/settings.hpp"

namespace relevo::cli::hostd::api {

/// The authenticated user of a request.
struct AuthenticatedUser {
  Session session;  ///< for an API token, only `user` (`token:NAME`) and `id` are set
  Role role = Role::none;
  std::optional<ApiToken> token{};

  /// Returns the system account whose ACLs apply.
  [[nodiscard]] const std::string& account() const { return token ? token->created_by : session.user; }
  /// Returns the client name that the history records for a change.
  [[nodiscard]] std::string client_name() const;
};

/// The authenticator of the web UI.
class Authenticator {
 public:
  explicit Authenticator(const DaemonServices& services) : services_(services), settings_(services.root) {}

  /// Returns the session of a request. Returns nothing if the cookie or the matching `X-Relevo-Key` header is missing
  /// or invalid, or if the session has expired or was logged out.
  [[nodiscard]] std::optional<Session> session_of(const io::HttpRequest& request) const;
  /// Returns whether a session has neither expired nor been logged out.
  [[nodiscard]] bool is_valid(const Session& session) const;
  /// Returns whether the session or the token of an earlier request is still valid.
  [[nodiscard]] bool is_valid(const AuthenticatedUser& caller) const;
  /// Returns whether a request has a valid session or token. Does not check the account, and records nothing.
  [[nodiscard]] bool has_credential(const io::HttpRequest& request) const;
  using OnAuthorized = std::function<void(const AuthenticatedUser&)>;
  /// Calls `on_authorized`, possibly later, if the request has a valid session or token, the route's role, and the
  /// route's ACL right. Otherwise sends the error response.
  void authorize(const io::HttpRequest& request, const ResponseChannel& channel, const Route& route,
                 OnAuthorized on_authorized);
  /// Returns the role of a user. The role is cached briefly, so a locked or removed account is noticed within seconds.
  /// Errors: the account cannot be checked, and the last result is missing or more than a minute old.
  void lookup_role(const std::string& user, const std::function<void(Result<Role>)>& done);
  /// Returns the role of a token, which is at most the current role of its creator.
  void lookup_token_role(const ApiToken& token, const std::function<void(Result<Role>)>& done);

  void log_in(const io::HttpRequest& request, const ResponseChannel& channel, const nlohmann::json& body);
  /// Checks the password again, and allows the session to make changes again.
  void confirm(const AuthenticatedUser& caller, const io::HttpRequest& request, const ResponseChannel& channel,
               const nlohmann::json& body);
  /// Revokes the session on all hosts.
  void log_out(const AuthenticatedUser& caller, const ResponseChannel& channel);
  /// Extends the period in which the session may make changes, after user activity. An expired period is not extended.
  void extend_session(const AuthenticatedUser& caller, const ResponseChannel& channel);

  /// Responds with the explicitly assigned roles. Other users get a role from their groups.
  void list_roles(const ResponseChannel& channel) const;
  /// Assigns a role on all hosts. An empty role removes the assignment.
  void assign_role(const AuthenticatedUser& caller, const ResponseChannel& channel, const nlohmann::json& body);

  /// Returns whether the session may still make changes without a new password entry. Does not check the role.
  [[nodiscard]] bool may_change(const AuthenticatedUser& caller) const {
    return caller.token || services_.loop.wall() < caller.session.change_until;
  }
  /// Returns whether the password was entered within the last `change-for` period. Writing a secret requires this,
  /// because user activity alone can extend may_change() for the lifetime of the session.
  [[nodiscard]] bool has_recent_password(const AuthenticatedUser& caller);

 private:
  /// Identifies the caller by the bearer token or, without one, by the session. Otherwise sends the error response.
  void authenticate(const io::HttpRequest& request, const ResponseChannel& channel, const OnAuthorized& done);
  using OnAuthenticated = std::function<void(Role)>;
  void check_password(const std::string& user, const std::string& password, const io::HttpRequest& request,
                      const ResponseChannel& channel, OnAuthenticated on_success);
  /// Returns the session key from the shared data, if it exists yet.
  [[nodiscard]] std::optional<SessionKey> key() const;
  /// Returns the encrypted cookie value for a session.
  [[nodiscard]] std::string cookie_value(const Session& session) const;

  const DaemonServices& services_;
  LiveSettings settings_;
  RoleCache roles_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets pending callbacks detect destruction
};

}  // namespace relevo::cli::hostd::api
