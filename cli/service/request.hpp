// The options of `relevo service add` and of its form in the web UI, and their validation.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "resmgr/edit/change.hpp"

namespace relevo::cli::service {

/// The options as the user has entered them. An empty string means that the option was not given.
struct Request {
  std::string unit{};  ///< `nginx`, `nginx.service` or `worker@1`
  std::string vip{};   ///< `ADDRESS` or `ADDRESS/PREFIX`
  std::string name{};  ///< the name of the service and of the unit's resource; by default, derived from `unit`
  std::string http{};  ///< the path or the URL of an HTTP check
  std::string tcp{};   ///< the port of a TCP check
  std::string gateway{};
  std::string device{}, directory{}, fstype{};
  std::string start_timeout{};
  bool everywhere = false;  ///< run the unit on all nodes, and move only the address
  bool force = false;       ///< create the address even if another host answers for it
};

/// The target of a health check.
struct HealthCheck {
  std::string address;
  std::uint16_t port = 0;
  std::string url_path{};  ///< empty for a TCP check
  std::string host{};      ///< the Host header, or empty
  bool operator==(const HealthCheck&) const = default;
};

/// A shared file system.
struct FileSystem {
  std::string device, directory, type;
  bool operator==(const FileSystem&) const = default;
};

/// The settings of a service in canonical form.
struct Definition {
  std::string name;
  std::string unit;     ///< the full name, such as `nginx.service`
  std::string address;  ///< without a prefix length
  bool everywhere = false;
  std::optional<HealthCheck> check{};
  std::string gateway{};
  std::optional<FileSystem> file_system{};
  std::optional<std::chrono::milliseconds> start_timeout{};  ///< nothing selects the defaults
  bool operator==(const Definition&) const = default;
};

/// Validates the request. Adds each mistake to `result`, with the name of the member of Request as its option.
/// The definition is usable only if no error was added.
[[nodiscard]] Definition parse_request(const Request& request, edit::EditResult& result);

/// Returns the unit's name without the suffix `.service`, which is the type of its resource.
[[nodiscard]] std::string short_unit_name(const std::string& unit);

}  // namespace relevo::cli::service
