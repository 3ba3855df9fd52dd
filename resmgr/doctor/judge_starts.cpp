// The checks `takeover.start` and `takeover.differences`.
#include <algorithm>

#include "common/message/codes/doctor.hpp"
#include "common/message/codes/readiness.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/doctor/host_comparison.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::doctor {
namespace {

using FactsByHost = std::map<std::string, const ResourceFacts*>;

void judge_start(const std::string& id, const FactsByHost& hosts, WallTime now, Findings& out) {
  namespace text = msg::readiness;
  std::vector<takeover::StartEvidence> all;
  for (const auto& [host, facts] : hosts) all.push_back(facts->start.evidence);
  for (const auto& [host, facts] : hosts) {
    const auto& start = facts->start.evidence;
    const auto remedy =
        text::fix_start(start.has_passed || start.state == takeover::StartState::trial_failed ? text::run_trial(id)
                                                                                              : text::run_drill(id));
    if (takeover::is_defect(start, all))
      out.push_back({"takeover.start", Grade::fail, host, id, text::defect(facts->start.trial_error), remedy});
    // A FAIL would forbid the drill that proves the repair.
    if (start.state == takeover::StartState::start_failed)
      out.push_back({"takeover.start", Grade::warn, host, id,
                     text::start_failed(host, takeover::age_of(start, now.seconds)), remedy});
  }
}

UserMessage differing_files(const Installed& own, const Installed& reference, bool may_generate_files) {
  constexpr std::size_t max_names = 10;
  std::vector<UserMessage> files;
  for (const auto& [path, kind] : file_differences(own.files, reference.files, may_generate_files))
    files.push_back(kind == takeover::DifferenceKind::file_missing ? msg::readiness::file_missing(path)
                    : kind == takeover::DifferenceKind::file_extra ? msg::readiness::file_extra(path)
                                                                   : verbatim(path));
  const auto others = files.size() - std::min(files.size(), max_names);
  files.resize(files.size() - others);
  return others == 0 ? join_messages(files, ", ") : msg::doctor::and_others(join_messages(files, ", "), others);
}

void judge_differences(const std::string& id, FactsByHost hosts, Findings& out) {
  namespace text = msg::readiness;
  std::erase_if(hosts, [](const auto& one) { return !one.second->start.installed.is_known; });
  // The others are compared with the host that runs the resource.
  const auto reference = std::ranges::max_element(hosts, {}, [](const auto& one) { return one.second->is_active; });
  for (const auto& [host, facts] : hosts) {
    const auto &own = facts->start.installed, &other = reference->second->start.installed;
    for (const auto& [package, version] : own.packages)
      if (const auto found = other.packages.find(package); found != other.packages.end() && found->second != version)
        out.push_back({"takeover.differences", Grade::warn, host, id,
                       text::package_differs(package, version, found->second, reference->first), text::fix_packages()});
    if (const auto files =
            differing_files(own, other, facts->service.coverage.is_inconclusive && !facts->lacks_storage);
        !files.empty())
      out.push_back({"takeover.differences", Grade::warn, host, id, text::files_differ(reference->first, files),
                     text::fix_files(id)});
  }
}

}  // namespace

void judge_starts(const Hosts& hosts, WallTime now, Findings& out) {
  std::map<std::string, FactsByHost> resources;
  for (const auto& [name, host] : hosts)
    for (const auto& [id, facts] : host.resources) resources[id][name] = &facts;
  for (const auto& [id, by_host] : resources) {
    judge_start(id, by_host, now, out);
    judge_differences(id, by_host, out);
  }
}

}  // namespace relevo::doctor
