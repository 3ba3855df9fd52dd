// Looks for interfaces and programs. It runs no check.
#include "cli/commands/run/host_warnings.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>

#include "agents/tracker/builtin_check.hpp"
#include "agents/tracker/unit_state.hpp"
#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/run_host.hpp"
#include "common/net/links.hpp"
#include "common/script_scan/programs.hpp"

namespace relevo::cli::run {
namespace {

/// Returns the command that the tracker gives to a shell, or an empty string if the check needs no program.
std::string shell_command_of(const std::string& text) {
  const auto check = health::parse_check(text, health::loopback_address);
  if (!check || check->port != 0) return {};
  auto command = health::tracker_script(health::with_default_options(*check));
  const auto builtin = agents::tracker::parse_builtin_check(command);
  const bool is_built_in = builtin && (builtin->kind != agents::tracker::BuiltinCheck::Kind::unit ||
                                       io::file_exists(agents::tracker::systemd_socket));
  return is_built_in ? std::string() : command;
}

/// Returns the path of an executable file as the shell of a check finds it, or an empty string.
std::string find_executable(const std::string& program) {
  for (const auto& directory : split(health::command_search_path, ':')) {
    const auto path = std::filesystem::path(directory) / program;
    std::error_code ignored;
    if (std::filesystem::is_regular_file(path, ignored) && ::access(path.c_str(), X_OK) == 0) return path.string();
  }
  return {};
}

/// Returns the program or the interpreter of a script if this host lacks it, or else an empty string.
std::string missing_executable(const std::string& program) {
  const auto path = find_executable(program);
  if (path.empty()) return program;
  constexpr std::streamsize max_line_length = 256;
  std::string start(max_line_length, '\0');
  std::ifstream(path).read(start.data(), max_line_length);
  for (const auto& interpreter : script_scan::interpreters_of(start))
    if (find_executable(interpreter).empty()) return interpreter;
  return {};
}

/// The addresses that need an interface or a program, by its name.
using AddressesByName = std::map<std::string, std::set<std::string>>;

std::string address_list(const std::set<std::string>& addresses) {
  return addresses.size() == 1 ? *addresses.begin()
                               : fmt::format("{} and {} more", *addresses.begin(), addresses.size() - 1);
}

}  // namespace

std::vector<UserMessage> host_warnings(const run_file::File& file) {
  AddressesByName interfaces, programs;
  for (const auto& group : file.groups) {
    if (!group.nic.empty()) interfaces[group.nic].insert(group.addresses.begin(), group.addresses.end());
    for (const auto& check : group.checks)
      for (const auto& program : script_scan::programs_of(shell_command_of(check)))
        programs[program].insert(group.addresses.begin(), group.addresses.end());
  }
  auto warnings = run_file::unusable_settings(file);
  for (const auto& [name, addresses] : interfaces)
    if (const auto link = net::find_link(name); !link && link.error().kind == ErrorKind::not_found)
      warnings.push_back(msg::run_host::interface_missing(name, address_list(addresses)));
  for (const auto& [name, addresses] : programs)
    if (const auto missing = missing_executable(name); !missing.empty())
      warnings.push_back(msg::run_host::program_missing(missing, address_list(addresses)));
  return warnings;
}

}  // namespace relevo::cli::run
