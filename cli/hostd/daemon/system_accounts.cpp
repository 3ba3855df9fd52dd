// Sends account checks to the helper, and maps an account to its role.
#include "cli/hostd/daemon/system_accounts.hpp"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/helper/pam_check.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {

Role SystemAccounts::role_for(const std::string& user, const Reply& account) const {
  if (const auto given = role_from(resmgr::text_of(shared_data_.store().get("role/" + user), "role"))) return *given;
  if (user == admin_user || user == "root") return Role::admin;
  const auto groups = texts_of(account.body.value("groups", nlohmann::json()));
  return std::find(groups.begin(), groups.end(), operator_group) != groups.end() ? Role::operating : Role::none;
}

void SystemAccounts::log_in(const std::string& user, const std::string& password, const std::string& address,
                            std::function<void(Result<Role>)> done) {
  helper_.request(
      "account", {{"user", user}, {"password", password}, {"address", address}},
      {{}, [this, user, done = std::move(done)](const Reply& reply) {
         if (!reply.ok())
           return done(fail(reply.status == 401 ? ErrorKind::permission : ErrorKind::timeout, reply.reason()));
         done(role_for(user, reply));
       }});
}

void SystemAccounts::role_of(const std::string& user, std::function<void(Result<Role>)> done) {
  helper_.request("account", {{"user", user}}, {{}, [this, user, done = std::move(done)](const Reply& reply) {
                                                  if (!reply.ok() && reply.status != 401)
                                                    return done(fail(ErrorKind::try_again, reply.reason()));
                                                  done(reply.ok() ? role_for(user, reply) : Role::none);
                                                }});
}

}  // namespace relevo::cli::hostd
