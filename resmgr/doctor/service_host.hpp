// Access to a host for the checks of a service. The caller supplies the functions, so the checks perform no I/O.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::doctor {

/// What a path leads to.
enum class PathKind : std::uint8_t {
  missing,
  dangling,    ///< the path, or one of its directories, is a symbolic link to something that does not exist
  executable,  ///< a regular file with an execute permission
  other,
};

/// The result of a program.
struct ProgramResult {
  int exit_code = 0;
  std::string output;  ///< standard output, followed by standard error
};

/// The functions that reach the host.
struct ServiceHost {
  /// Returns at most `limit` bytes from the start of a regular file, or nothing.
  std::function<std::optional<std::string>(const std::string& path, std::size_t limit)> read;
  std::function<PathKind(const std::string& path)> kind_of;
  /// Returns whether an interface has the IP address.
  std::function<bool(const std::string& address)> has_address;
  /// Runs a system tool as root. Returns nothing if the tool is missing or exceeds the time limit.
  std::function<std::optional<ProgramResult>(const std::vector<std::string>& command, const std::string& input)> run;
};

/// The size limit for unit files, environment files and configuration files, in bytes.
inline constexpr std::size_t max_service_file = 4U << 20;

/// How a service starts its main program.
struct Launch {
  std::vector<std::string> command{};  ///< the program and its arguments
  std::map<std::string, std::string> environment{};
  std::string directory{};              ///< the working directory; empty for the root directory
  std::vector<std::string> identity{};  ///< the options of setpriv that select the account; empty for root
  bool has_capabilities = false;        ///< the service has privileges that its account lacks
  /// The directories that are created or mounted before the program starts. None ends with a slash.
  std::vector<std::string> later_directories{};
  bool is_prepared = false;  ///< an earlier command or unit may create the files that the program needs
};

/// Runs a command with the account, environment and directory of a service. Returns nothing if it could not be run.
[[nodiscard]] std::optional<ProgramResult> run_like(const ServiceHost& host, const Launch& launch,
                                                    const std::vector<std::string>& command);

/// Returns whether the text contains one of the addresses or paths, or a path below one of them.
[[nodiscard]] bool mentions_any(std::string_view text, const std::vector<std::string>& names);

}  // namespace relevo::doctor
