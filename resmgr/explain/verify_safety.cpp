// The checks behind safety_warnings().
#include "resmgr/explain/verify_safety.hpp"

#include <algorithm>
#include <array>

#include "common/base/failure_grace.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/verify.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/explain/fencing_exemptions.hpp"
#include "resmgr/explain/verify_watchdog.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::explain {
namespace {

std::uint32_t member_node_count(const cib::Document& document) {
  std::uint32_t count = 0;
  for (const auto& node : document.section("nodes").children("node"))
    if (xml::attribute_or(node, "type", "member") == "member") ++count;
  return count;
}

/// Returns whether `relevo vip` or the keepalived import created resources. Both give their addresses
/// multiple-active=stop_unexpected, and an import always has its tracker.
bool has_vip_resources(const cib::Document& document) {
  const auto found = document.section("resources").find_node([](const pugi::xml_node& node) {
    return xml::attribute(node, "id") == vip_score::import_tracker ||
           (xml::attribute(node, "name") == "multiple-active" &&
            xml::attribute(node, "value") == vip_score::multiple_active_policy);
  });
  return !found.empty();
}

/// Returns the properties that the controller reads, and that are in a set with a rule. It skips such sets.
std::vector<std::string> controller_properties_with_rule(const cib::Document& document) {
  constexpr std::array<std::string_view, 17> read_by_controller{
      "enable-acl",           "have-watchdog",           "node-pending-timeout",
      "shutdown-lock",        "start-failure-is-fatal",  "dc-deadtime",
      "fence-reaction",       "no-quorum-policy",        "relevo-guard-time",
      "relevo-process-grace", "shutdown-escalation",     "startup-fencing",
      "stonith-action",       "stonith-enabled",         "stonith-max-attempts",
      "stonith-timeout",      "stonith-watchdog-timeout"};
  std::vector<std::string> names;
  for (const auto& set : document.section("crm_config").children("cluster_property_set")) {
    if (!set.child("rule")) continue;
    for (const auto& pair : set.children("nvpair"))
      if (const auto name = xml::attribute_or(pair, "name");
          std::ranges::count(read_by_controller, model::canonical_name(name)) > 0)
        names.emplace_back(name);
  }
  return names;
}

}  // namespace

std::vector<std::string> legacy_vip_properties(const cib::Document& document) {
  std::vector<std::string> names;
  for (const auto& [name, value] :
       {std::pair{"no-quorum-policy", "ignore"}, {"start-failure-is-fatal", "false"}, {"dc-deadtime", "4s"}})
    if (cib::property(document, name) == value) names.emplace_back(name);
  // One of these values alone is more likely an administrator's choice.
  if (names.size() < 2 || !has_vip_resources(document)) names.clear();
  return names;
}

std::optional<UserMessage> legacy_vip_warning(const cib::Document& document) {
  const auto names = legacy_vip_properties(document);
  if (names.empty()) return std::nullopt;
  return msg::verify::legacy_vip_properties(join(names, ", "));
}

std::vector<UserMessage> safety_warnings(const cib::Document& document,
                                         const std::optional<MembershipSettings>& membership) {
  std::vector<UserMessage> warnings;
  const auto legacy = legacy_vip_warning(document);
  const auto votes = membership ? membership->votes : member_node_count(document);
  if (votes >= 3 && cib::text_option(document, "no-quorum-policy") == "ignore")
    warnings.push_back(
        msg::verify::quorum_ignored(votes, legacy ? "relevo vip repair" : "relevo property set no-quorum-policy=stop"));
  if (membership && membership->failure_grace < default_failure_grace && cib::bool_option(document, "stonith-enabled"))
    warnings.push_back(
        msg::verify::fencing_with_fast_timers(to_ms(membership->failure_grace), to_ms(default_failure_grace)));
  if (const auto exempt = fencing_exemptions(document).others; !exempt.empty())
    warnings.push_back(exemption_warning(exempt));
  for (const auto& name : controller_properties_with_rule(document))
    warnings.push_back(msg::verify::property_with_rule(name));
  for (const auto& warning : watchdog_warnings(document, membership.has_value())) warnings.push_back(warning);
  if (legacy) warnings.push_back(*legacy);
  return warnings;
}

}  // namespace relevo::explain
