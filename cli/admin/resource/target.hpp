// The steps that the commands in the format of crm_resource share: open the CIB, check the resource, apply a change.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/session/session.hpp"

namespace relevo::cli::resource_admin {

/// The resource that a command applies to, and its cluster. CIB_file can select a file instead of the cluster.
struct Target {
  std::string resource{};
  std::string root{};  ///< the value of --root
};

/// Returns the target for the value of --resource, which can be the address of a resource.
/// open_cib() reports an ambiguous address.
[[nodiscard]] Target target_named(std::string resource, const std::string& root);

/// What a command requires of Target::resource.
enum class Needs : std::uint8_t {
  nothing,
  resource,           ///< a configured resource
  optional_resource,  ///< empty, or a configured resource
  optional_history,   ///< empty, a configured resource, or an orphan that is still in the status section
};

/// Opens the CIB and checks the resource. On failure, prints the error and returns the exit code.
[[nodiscard]] tl::expected<session::Session, int> open_cib(const Target& target, Needs needs);

/// Applies the operations that `build` derives from the session's CIB. Prints errors and returns the exit code.
/// After a concurrent configuration change, checks that the resource still exists and calls `build` again.
int update_configuration(session::Session& session, const std::string& resource,
                         const std::function<std::vector<cib::Operation>()>& build);

/// Parses a timeout. Returns `fallback` if there is none. Errors: invalid.
Result<Duration> time_limit(const std::optional<std::string>& text, Duration fallback);

/// Prints an error such as `crm_resource: Resource 'x' not found`. Returns the exit code for a missing object.
int report_not_found(const char* what, const std::string& name);

}  // namespace relevo::cli::resource_admin
