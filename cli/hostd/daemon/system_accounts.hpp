// Checks the system accounts of this host through the privileged helper, and determines their roles.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "cli/hostd/daemon/accounts.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "cli/hostd/protocol/operations.hpp"

namespace relevo::cli::hostd {

/// Implements Accounts with PAM and with the roles in the shared data.
class SystemAccounts : public Accounts {
 public:
  /// The account that, like root, has the admin role unless another role is assigned to it.
  static constexpr std::string_view admin_user = "hacluster";

  SystemAccounts(const SharedData& shared_data, HelperClient& helper) : shared_data_(shared_data), helper_(helper) {}
  SystemAccounts(const SystemAccounts&) = delete;
  SystemAccounts& operator=(const SystemAccounts&) = delete;

  void log_in(const std::string& user, const std::string& password, const std::string& address,
              std::function<void(Result<Role>)> done) override;
  void role_of(const std::string& user, std::function<void(Result<Role>)> done) override;

 private:
  /// Returns the assigned role of a user, or else the default role. `account` is the result of the account check.
  [[nodiscard]] Role role_for(const std::string& user, const Groups& account) const;

  const SharedData& shared_data_;
  HelperClient& helper_;
};

}  // namespace relevo::cli::hostd
