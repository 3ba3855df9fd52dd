// Runs systemctl, and reads its output. Source: systemctl(1).
#include "resmgr/unit_guard/host/systemctl.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::unit_guard {
namespace {

namespace fs = std::filesystem;

std::string property(const std::string& unit, const char* name) {
  return std::string(trim(systemctl({"show", "--value", "--property", name}, {unit}).value_or("")));
}

/// The links in the directories such as `multi-user.target.wants` that concern one unit.
struct DependencyLinks {
  /// The links to the unit's own dependencies, and those from a service of which it is a part, with their targets.
  std::map<fs::path, fs::path> internal;
  bool is_wanted_as_part = false, is_wanted_otherwise = false;
};

DependencyLinks dependency_links(const std::string& unit) {
  const auto owners = words(property(unit, "PartOf,BindsTo"));
  DependencyLinks links;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(guard_directory, error), end; !error && at != end; at.increment(error)) {
    if (at.depth() != 1 || !at->is_symlink(ignored)) continue;
    const auto source = at->path().parent_path().stem().string();
    const bool is_to_unit = at->path().filename() == unit;
    const bool is_from_owner = source.ends_with(".service") && std::ranges::count(owners, source) != 0;
    if (is_to_unit) (is_from_owner ? links.is_wanted_as_part : links.is_wanted_otherwise) = true;
    if (source == unit || (is_to_unit && is_from_owner))
      links.internal[at->path()] = fs::read_symlink(at->path(), ignored);
  }
  return links;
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

bool is_enabled(const std::string& unit) {
  // The link of a generator gives `enabled-runtime`, and cannot be removed.
  if (systemctl({"is-enabled"}, {unit}) != "enabled\n") return false;
  const auto links = dependency_links(unit);
  return links.is_wanted_otherwise || !links.is_wanted_as_part;
}

Status disable(const std::string& unit) {
  if (!is_enabled(unit)) return {};
  std::error_code ignored;
  const auto file = fs::canonical(property(unit, "FragmentPath"), ignored);
  const auto links = dependency_links(unit);
  if (const auto done = systemctl({"disable", "--no-reload"}, {unit}); !done) return pass(done.error());
  // These links start nothing at boot, and the service can need them.
  for (const auto& [link, target] : links.internal) {
    fs::create_directory(link.parent_path(), ignored);
    fs::create_symlink(target, link, ignored);
  }
  if (const auto done = systemctl({"daemon-reload"}); !done) return pass(done.error());
  // `disable` also deletes the link to a unit file that is outside the search path.
  if (property(unit, "LoadState") == "not-found")
    if (const auto linked = systemctl({"link"}, {file.string()}); !linked) return pass(linked.error());
  return is_enabled(unit) ? fail(msg::unit_guard::not_disabled(unit)) : Status{};
}

}  // namespace relevo::unit_guard
