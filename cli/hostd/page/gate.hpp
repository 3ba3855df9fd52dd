// Authentication and authorization for the web UI: logins, sessions and roles. Each request is authenticated
// separately, and its handler receives the result as a value.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "cli/hostd/page/browser.hpp"
#include "cli/hostd/page/known_roles.hpp"
#include "cli/hostd/page/session.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/hostd/site.hpp"

namespace relevo::cli::hostd::page {

/// The authenticated user of a request.
struct Asker {
  Session session;
  Role role = Role::nobody;
};

/// The authenticator of the web UI.
class Gate {
 public:
  explicit Gate(const SiteSurroundings& around) : around_(around), settings_(around.root) {}

  /// Returns the session of a request. Returns nothing if the cookie or the matching `X-Relevo-Key` header is missing
  /// or invalid, or if the session has expired or was logged out.
  [[nodiscard]] std::optional<Session> session_of(const io::HttpRequest& request) const;
  /// Returns whether a session has neither expired nor been logged out.
  [[nodiscard]] bool is_valid(const Session& session) const;
  /// Calls `go`, possibly later, if the request has a valid session and at least the role `least`. Otherwise sends the
  /// error response.
  void admit(const io::HttpRequest& request, const Browser& browser, Role least, std::function<void(const Asker&)> go);
  /// Returns the role of a user. The role is cached briefly, so a locked or removed account is noticed within seconds.
  /// Errors: the account cannot be checked, and the last result is missing or more than a minute old.
  void ask_role(const std::string& user, const std::function<void(Result<Role>)>& done);

  void log_in(const io::HttpRequest& request, const Browser& browser, const nlohmann::json& body);
  /// Checks the password again, and allows the session to make changes again.
  void confirm(const Asker& asker, const io::HttpRequest& request, const Browser& browser, const nlohmann::json& body);
  /// Revokes the session on all hosts.
  void log_out(const Asker& asker, const Browser& browser);
  /// Extends the period in which the session may make changes, after user activity. An expired period is not extended.
  void stay_active(const Asker& asker, const Browser& browser);

  /// Responds with the explicitly assigned roles. Other users get a role from their groups.
  void tell_roles(const Browser& browser) const;
  /// Assigns a role on all hosts. An empty role removes the assignment.
  void give_role(const Asker& asker, const Browser& browser, const nlohmann::json& body);

  /// Returns whether the session may still make changes without a new password entry. Does not check the role.
  [[nodiscard]] bool may_change(const Asker& asker) const { return around_.loop.wall() < asker.session.change_until; }
  /// Returns whether the password was entered within the last `change-for` period. Writing a secret requires this,
  /// because user activity alone can extend may_change() for the lifetime of the session.
  [[nodiscard]] bool has_just_typed_password(const Asker& asker);

 private:
  using PasswordRight = std::function<void(Role)>;
  void check_password(const std::string& user, const std::string& password, const io::HttpRequest& request,
                      const Browser& browser, PasswordRight right);
  /// Returns the session key from the shared data, if it exists yet.
  [[nodiscard]] std::optional<SealKey> key() const;
  /// Returns the encrypted cookie value for a session.
  [[nodiscard]] std::string sealed(const Session& session) const;

  const SiteSurroundings& around_;
  LiveSettings settings_;
  KnownRoles roles_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets pending callbacks detect destruction
};

}  // namespace relevo::cli::hostd::page
