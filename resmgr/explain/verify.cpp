// Parses the CIB and runs all checks of verify(). verify_parts.hpp declares the individual checks.
#include "resmgr/explain/verify.hpp"

#include <algorithm>
#include <set>

#include "common/message/codes/scheduler.hpp"
#include "common/message/codes/verify.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/verify.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/explain/verify_parts.hpp"

namespace relevo::explain {
namespace {

void collect_ids(const pugi::xml_node& parent, std::set<std::string_view>& known) {
  for (const auto child : parent.children()) {
    if (const auto id = xml::attribute(child, "id")) known.insert(*id);
    collect_ids(child, known);
  }
}

/// Reports and removes the constraints that refer to unknown resources. They would make the document invalid, and hide
/// all other findings. Returns whether any were removed.
bool drop_unknown_references(std::string_view text, const pugi::xml_node& cib, Findings& findings) {
  const auto configuration = cib.child("configuration");
  std::set<std::string_view> known;
  collect_ids(configuration.child("resources"), known);
  collect_ids(configuration.child("tags"), known);
  std::vector<pugi::xml_node> invalid;
  for (const auto constraint : configuration.child("constraints").children())
    for (const auto* name : {"rsc", "with-rsc", "first", "then"}) {
      const auto id = xml::attribute(constraint, name);
      if (!id || known.contains(*id)) continue;
      findings.push_back(
          {Level::error, FindingCode::unknown_resource, std::string(xml::attribute_or(constraint, "id")),
           msg::verify::unknown_reference(xml::line_of(text, constraint), xml::path_of(constraint), name, *id)});
      if (invalid.empty() || invalid.back() != constraint) invalid.push_back(constraint);
    }
  for (const auto& one : invalid) one.parent().remove_child(one);
  return !invalid.empty();
}

/// What is checked: the configuration alone, or also the state in the status section.
enum class Scope { configuration, cluster };

Findings run_checks(std::string_view text, LocalTime now, const std::optional<MembershipSettings>& membership,
                    Scope scope) {
  Findings findings;
  const auto tree = xml::parse(text);
  if (!tree) return {{Level::error, FindingCode::not_valid, "", tree.error().reason}};
  const bool has_removed = drop_unknown_references(text, (*tree)->child("cib"), findings);
  const auto document =
      has_removed ? cib::Document::parse(xml::print((*tree)->child("cib"))) : cib::Document::parse(text);
  if (!document) {
    findings.push_back({Level::error, FindingCode::not_valid, "", document.error().reason});
    return findings;
  }
  // find_unplaceable() needs the node attributes in the status section in either scope, because rules depend on them.
  Findings unplaceable;
  find_unplaceable(*document, now, unplaceable);
  if (scope == Scope::configuration) document->section("status").remove_children();
  for (auto& note : cib::verify(*document))
    findings.push_back({note.level, FindingCode::suspicious, "", std::move(note.message)});
  for (auto& warning : safety_warnings(*document, membership))
    findings.push_back({Level::warning, FindingCode::unsafe, "", std::move(warning)});
  for (auto& warning : cib::watchdog_state_warnings(*document))
    findings.push_back({Level::warning, FindingCode::unsafe, "", std::move(warning)});
  const auto cluster = scheduler::read_cluster_state(*document, now.at, now.utc_offset);
  for (const auto& note : cluster.notes) {
    if (note.message.is(msg::scheduler::globally_unique_ignored))
      findings.push_back({note.level, FindingCode::planning, note.message.argument("clone").text(), note.message});
    else
      findings.push_back({note.level, FindingCode::unreadable_value, "", note.message});
  }
  find_suspicious_options(*document, cluster, findings);
  find_contradictions(cluster, findings);
  find_order_loops(cluster, findings);
  findings.insert(findings.end(), unplaceable.begin(), unplaceable.end());
  // Without a status section there is no cluster state, and every node would be reported as missing.
  if (scope == Scope::cluster && (*tree)->child("cib").child("status"))
    find_disruptive_actions(*document, now, cluster, findings);
  std::stable_partition(findings.begin(), findings.end(), [](const Finding& one) { return one.level == Level::error; });
  return findings;
}

}  // namespace

std::string_view word(FindingCode code) {
  switch (code) {
    case FindingCode::not_valid:
      return "not-valid";
    case FindingCode::suspicious:
      return "doubtful";
    case FindingCode::unreadable_value:
      return "unreadable-value";
    case FindingCode::unknown_resource:
      return "unknown-resource";
    case FindingCode::contradiction:
      return "contradiction";
    case FindingCode::order_loop:
      return "order-loop";
    case FindingCode::unplaceable:
      return "nowhere";
    case FindingCode::planning:
      return "planning";
    case FindingCode::unsafe:
      return "unsafe";
  }
  return {};
}

std::vector<Finding> verify(std::string_view text, LocalTime now, const std::optional<MembershipSettings>& membership) {
  return run_checks(text, now, membership, Scope::cluster);
}

std::vector<Finding> verify_configuration(std::string_view text, LocalTime now) {
  return run_checks(text, now, std::nullopt, Scope::configuration);
}

int exit_code(const std::vector<Finding>& findings) {
  const bool is_bad = std::any_of(findings.begin(), findings.end(), [](const Finding& one) {
    return one.level == Level::error || one.code == FindingCode::planning;
  });
  return is_bad ? 78 : 0;
}

}  // namespace relevo::explain
