// Sends account checks to the helper, and maps an account to its role.
#include "cli/hostd/daemon/system_accounts.hpp"

#include <algorithm>
#include <utility>

#include "cli/hostd/helper/pam_check.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {

Role SystemAccounts::role_for(const std::string& user, const Groups& account) const {
  if (const auto given = role_from(resmgr::text_of(shared_data_.store().get("role/" + user), "role"))) return *given;
  if (user == admin_user || user == "root") return Role::admin;
  return std::ranges::count(account.groups, operator_group) != 0 ? Role::operating : Role::none;
}

void SystemAccounts::log_in(const std::string& user, const std::string& password, const std::string& address,
                            std::function<void(Result<Role>)> done) {
  helper_.request(
      ops.check_account, {user, address, password}, [this, user, done = std::move(done)](const auto& reply) {
        if (!reply.ok())
          return done(fail(reply.status == 401 ? ErrorKind::permission : ErrorKind::timeout, reply.reason()));
        done(role_for(user, reply.answer));
      });
}

void SystemAccounts::role_of(const std::string& user, std::function<void(Result<Role>)> done) {
  helper_.request(ops.check_account, {user}, [this, user, done = std::move(done)](const auto& reply) {
    if (!reply.ok() && reply.status != 401) return done(fail(ErrorKind::try_again, reply.reason()));
    done(reply.ok() ? role_for(user, reply.answer) : Role::none);
  });
}

}  // namespace relevo::cli::hostd
