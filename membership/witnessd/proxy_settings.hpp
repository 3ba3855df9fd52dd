// Selects the proxy for a store from `witness.env`, which can change while the process runs.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "common/http/client.hpp"

namespace relevo::witness {

/// The name of the file in the configuration directory.
inline constexpr const char* environment_file = "witness.env";

/// Any thread may use it.
class ProxySettings {
 public:
  /// `file` is the content of the file at the start of the process. `environment` is getenv().
  ProxySettings(std::string_view file, std::function<const char*(const char*)> environment);

  /// Returns the proxy for `url` by libcurl's rules, given the current content of the file.
  [[nodiscard]] http::Proxy select(std::string_view url, std::string_view file) const;

 private:
  std::map<std::string, std::string> at_start_;
  std::function<const char*(const char*)> environment_;
};

}  // namespace relevo::witness
