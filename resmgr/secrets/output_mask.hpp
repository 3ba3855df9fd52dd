// Removes passwords from the output of a resource, fence or alert agent, before the cluster logs or stores it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::secrets {

/// The passwords that one run of an agent has received.
class OutputMask {
 public:
  OutputMask() = default;
  /// `parameters` are the agent's parameters after decryption. `stored_secrets` is Substitution::values.
  explicit OutputMask(std::map<std::string, std::string> parameters, std::vector<std::string> stored_secrets = {});

  /// Returns the output with `***` in place of each stored secret, and of each value that resmgr/model/secret.hpp
  /// hides. `private_parameters` are the names that the agent's metadata marks as private.
  [[nodiscard]] std::string apply(std::string_view output, const std::set<std::string>& private_parameters = {}) const;

 private:
  std::map<std::string, std::string> parameters_;
  std::vector<std::string> stored_secrets_;
};

}  // namespace relevo::secrets
