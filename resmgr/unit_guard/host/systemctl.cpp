// Runs systemctl, and reads its output. Source: systemctl(1).
#include "resmgr/unit_guard/host/systemctl.hpp"

#include <algorithm>
#include <filesystem>

#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/unit_guard.hpp"

namespace relevo::unit_guard {
namespace {

std::string property(const std::string& unit, const char* name) {
  return std::string(trim(systemctl({"show", "--value", "--property", name}, {unit}).value_or("")));
}

std::string enablement(const std::string& unit) {
  return std::string(trim(systemctl({"is-enabled"}, {unit}).value_or("")));
}

}  // namespace

Result<std::string> systemctl(std::vector<std::string> arguments, const std::vector<std::string>& units) {
  const std::string command(trim(fmt::format("systemctl {} {}", join(arguments, " "), join(units, " "))));
  arguments.emplace_back("--");
  arguments.insert(arguments.end(), units.begin(), units.end());
  const auto result = io::run_and_wait({io::file_exists("/usr/bin/systemctl") ? "/usr/bin/systemctl" : "/bin/systemctl",
                                        arguments,
                                        {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C"}}});
  if (!result.started) return fail(result.error);
  if (result.exit_code == 0) return result.out;
  return fail(msg::unit_guard::command_failed(command, trim(result.err.substr(0, result.err.find('\n')))));
}

Result<bool> is_any_running(const std::vector<std::string>& units) {
  return systemctl({"show", "--value", "--property", "ActiveState,Job"}, units).map([](const std::string& shown) {
    return std::ranges::any_of(words(shown), [](const auto& one) { return one != "inactive" && one != "failed"; });
  });
}

// The link of a generator gives `enabled-runtime`, and cannot be removed.
bool is_enabled(const std::string& unit) { return enablement(unit) == "enabled"; }

Status disable(const std::string& unit) {
  if (!is_enabled(unit)) return {};
  std::error_code ignored;
  const auto file = std::filesystem::canonical(property(unit, "FragmentPath"), ignored);
  if (const auto done = systemctl({"disable"}, {unit}); !done) return pass(done.error());
  // `disable` also deletes the link to a unit file that is outside the search path.
  if (property(unit, "LoadState") == "not-found")
    if (const auto linked = systemctl({"link"}, {file.string()}); !linked) return pass(linked.error());
  return is_enabled(unit) ? fail(msg::unit_guard::not_disabled(unit)) : Status{};
}

}  // namespace relevo::unit_guard
