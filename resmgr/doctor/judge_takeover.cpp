// The checks of the area `takeover`.
#include <algorithm>

#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/areas.hpp"

namespace relevo::doctor {
namespace {

/// Returns the host with which the others are compared: one that runs the resource, or else one that has the file.
std::pair<std::string, FileFacts> reference_file(const Hosts& hosts, const std::string& id,
                                                 const std::string& parameter) {
  std::pair<std::string, FileFacts> reference;
  for (const auto& [name, host] : hosts) {
    const auto resource = host.resources.find(id);
    if (resource == host.resources.end() || !resource->second.files.contains(parameter)) continue;
    const auto& file = resource->second.files.at(parameter);
    if (resource->second.is_active) return {name, file};
    if (!reference.second.exists) reference = {name, file};
  }
  return reference;
}

/// Some agents reject in `validate-all` what they accept in `start`.
bool runs_despite(const Hosts& hosts, const std::string& id, const UserMessage& validation_error) {
  return std::ranges::any_of(hosts, [&](const auto& host) {
    const auto found = host.second.resources.find(id);
    return found != host.second.resources.end() && found->second.is_active &&
           found->second.validation_error == validation_error;
  });
}

void judge_resource(const Hosts& hosts, const std::string& host, const std::string& id, Findings& out) {
  namespace text = msg::doctor;
  const auto add = [&](const char* check, Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
    if (!evidence.empty()) out.push_back({check, grade, host, id, evidence, remedy});
  };
  const auto& facts = hosts.at(host).resources.at(id);
  add("takeover.agent", Grade::fail, facts.agent_error, text::fix_install());
  add("takeover.unit", Grade::fail, facts.unit_error, text::fix_install());
  add("takeover.unit", Grade::warn, facts.unit_warning, text::fix_unit_enabled());
  add("takeover.interface", Grade::fail, facts.interface_error, text::fix_interface());
  // The agent may need files on the storage, which this host gets only during a failover.
  if (facts.lacks_storage)
    add("takeover.validate", Grade::warn, facts.validation_error, text::fix_needs_storage(id));
  else if (runs_despite(hosts, id, facts.validation_error))
    add("takeover.validate", Grade::warn, facts.validation_error, text::fix_runs_anyway(id));
  else
    add("takeover.validate", Grade::fail, facts.validation_error, text::fix_validation(id));
  for (const auto& [parameter, file] : facts.files) {
    const auto [other, reference] = reference_file(hosts, id, parameter);
    if (!reference.exists)
      add("takeover.files", Grade::warn, file.exists ? UserMessage() : text::file_absent(parameter),
          text::fix_file_absent());
    else if (!file.exists)
      add("takeover.files", facts.is_active || facts.lacks_storage ? Grade::warn : Grade::fail,
          text::file_missing(parameter, other), text::fix_file(other));
    else if (file.digest != reference.digest)
      add("takeover.files", Grade::warn, text::file_differs(parameter, other), text::fix_file(other));
  }
}

}  // namespace

void judge_takeover(const Hosts& hosts, Findings& out) {
  for (const auto& [name, host] : hosts) {
    std::vector<std::string> incomplete;
    for (const auto& [id, facts] : host.resources) {
      judge_resource(hosts, name, id, out);
      if (!facts.is_complete) incomplete.push_back(id);
    }
    for (const auto& check : check_ids())
      if (!incomplete.empty() && is_selected(check, "takeover"))
        out.push_back({check, Grade::warn, name, "", msg::doctor::incomplete(incomplete.size(), incomplete.front()),
                       msg::doctor::fix_incomplete()});
  }
}

}  // namespace relevo::doctor
