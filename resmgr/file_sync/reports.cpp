// A report is the word `INSTANCE,ID,NUMBER,TIME,FLAGS,ANCESTOR.ANCESTOR...`. Later releases may append fields.
#include "resmgr/file_sync/reports.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/message/codes/file_revisions.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::file_sync {
namespace {

constexpr std::size_t published_ancestors = 16;

/// A report omits the older ancestors, so a much higher number counts as a descendant.
bool is_ahead(const Lineage& one, const Lineage& other) {
  return one.id != other.id &&
         (one.includes(other) || (one.number > other.number && one.number - other.number > published_ancestors));
}

void judge(NodeRevision& own, const std::vector<NodeRevision>& all, const std::string& service) {
  namespace text = msg::file_revisions;
  const auto& report = own.report;
  const auto find_node = [&](const auto& test) {
    return std::ranges::find_if(all, [&](const NodeRevision& other) { return test(other.report.lineage); });
  };
  const auto newer = find_node([&](const Lineage& other) { return is_ahead(other, report.lineage); });
  const auto rival = find_node([&](const Lineage& other) {
    return other.id != report.lineage.id && !is_ahead(other, report.lineage) && !is_ahead(report.lineage, other);
  });
  const bool runs_elsewhere = !own.runs_service && std::ranges::any_of(all, &NodeRevision::runs_service);
  const auto set = [&](NodeState state, UserMessage warning) {
    own.state = state;
    own.warning = std::move(warning);
  };
  if (report.has_error)
    set(NodeState::unknown, text::error(service, own.node));
  else if (rival != all.end())
    // Both nodes get the same sentence, so the status shows it once.
    set(NodeState::conflict, text::diverged(service, std::min(own.node, rival->node), std::max(own.node, rival->node)));
  else if (newer != all.end() && report.has_rejected)
    set(NodeState::rejected, text::rejected(service, own.node));
  else if (report.has_edits && (newer != all.end() || runs_elsewhere))
    set(newer != all.end() ? NodeState::conflict : NodeState::edited,
        (own.runs_service ? text::outdated_edits : text::conflicting_edits)(service, own.node));
  else if (report.lineage.id.empty())
    set(NodeState::none, text::no_revision(service, own.node));
  else if (newer != all.end())
    set(NodeState::old, text::old(service, own.node, report.lineage.number, newer->report.lineage.number));
  else if (report.has_edits)
    set(NodeState::edited, text::edits(service, own.node));
  else if (report.has_new_paths)
    set(NodeState::edited, text::new_paths(service));
  else
    set(NodeState::current, {});
}

const char* state_name(NodeState state) {
  switch (state) {
    case NodeState::current:
      return "current";
    case NodeState::old:
      return "old";
    case NodeState::edited:
      return "edited";
    case NodeState::conflict:
      return "conflict";
    case NodeState::rejected:
      return "rejected";
    case NodeState::none:
      return "none";
    case NodeState::unknown:
      break;
  }
  return "unknown";
}

}  // namespace

bool Lineage::includes(const Lineage& other) const {
  return other.id.empty() || other.id == id || std::ranges::count(ancestors, other.id) != 0;
}

std::string encode_reports(const Reports& reports) {
  Strings all;
  for (const auto& [instance, report] : reports) {
    auto ancestors = report.lineage.ancestors;
    ancestors.resize(std::min(ancestors.size(), published_ancestors));
    all.push_back(fmt::format("{},{},{},{},{}{}{}{},{}", instance, report.lineage.id, report.lineage.number,
                              report.time, report.has_edits ? "e" : "", report.has_rejected ? "r" : "",
                              report.has_new_paths ? "n" : "", report.has_error ? "x" : "", join(ancestors, ".")));
  }
  return join(all, " ");
}

Reports decode_reports(std::string_view text) {
  Reports reports;
  for (const auto& word : words(text)) {
    const auto fields = split(word, ',');
    if (fields.size() < 6) continue;
    const auto number = parse_uint(fields[2]);
    const auto time = parse_int(fields[3]);
    auto ancestors = split(fields[5], '.');
    std::erase(ancestors, "");
    ancestors.resize(std::min(ancestors.size(), published_ancestors));
    const auto has = [&](char flag) { return fields[4].find(flag) != std::string::npos; };
    if (number && time)
      reports[fields[0]] = {{fields[1], *number, ancestors}, *time, has('e'), has('r'), has('n'), has('x')};
  }
  return reports;
}

std::string visible_reports(const cib::Document& view, std::string_view text) {
  auto all = decode_reports(text);
  Reports visible;
  for (const auto& one : declarations(view)) visible.insert(all.extract(files_instance(one.service)));
  return encode_reports(visible);
}

void judge_nodes(std::vector<NodeRevision>& nodes, const std::string& service) {
  for (auto& one : nodes)
    if (one.state != NodeState::unknown)
      judge(one, nodes, service);
    else if (one.is_online)
      one.warning = msg::file_revisions::not_reported(service, one.node);
}

std::vector<NodeRevision> node_revisions(const scheduler::ClusterState& cluster, const Declaration& declaration) {
  std::vector<NodeRevision> all;
  const auto unit = scheduler::find_resource(cluster, declaration.resources.front());
  if (!unit) return all;
  const takeover::Dependencies dependencies(cluster);
  const auto instance = files_instance(declaration.service);
  for (const auto index : cluster.nodes.indexes()) {
    const auto& node = cluster.nodes[index];
    auto reports = decode_reports(node.online ? takeover::node_attribute(node, model::revisions_attribute) : "");
    const auto state = reports.contains(instance) ? NodeState::current : NodeState::unknown;
    if (dependencies.may_run_on(*unit, index) || !reports[instance].lineage.id.empty())
      all.push_back({std::string(node.name), node.online, takeover::is_in_use_on(cluster, *unit, index),
                     reports[instance], state});
  }
  judge_nodes(all, declaration.service);
  return all;
}

std::string revisions_text(const std::vector<NodeRevision>& nodes) {
  std::map<std::string, Strings> by_text;
  for (const auto& one : nodes) {
    const auto& lineage = one.report.lineage;
    auto text = one.state == NodeState::unknown ? "unknown"
                : lineage.id.empty()            ? "no revision"
                                                : fmt::format("revision {}", lineage.number);
    // The revisions of a conflict can have the same number.
    if (one.state == NodeState::conflict) text += fmt::format(" [{}]", lineage.id);
    by_text[one.report.has_edits ? text + " with edits" : text].push_back(one.node);
  }
  Strings parts;
  for (const auto& [text, names] : by_text) parts.push_back(fmt::format("{} on {}", text, join(names, ", ")));
  return join(parts, "; ");
}

nlohmann::json to_json(const std::vector<NodeRevision>& nodes) {
  auto list = nlohmann::json::array();
  for (const auto& one : nodes) {
    const auto& lineage = one.report.lineage;
    const auto or_null = [&](nlohmann::json value) { return lineage.id.empty() ? nlohmann::json() : std::move(value); };
    list.push_back({{"node", one.node},
                    {"revision", or_null(lineage.number)},
                    {"id", or_null(lineage.id)},
                    {"time", or_null(one.report.time)},
                    {"state", state_name(one.state)}});
  }
  return list;
}

UserMessage failover_problem(const scheduler::ClusterState& cluster, const Declaration& declaration,
                             const std::string& target) {
  for (const auto& node : cluster.nodes)
    if (const auto alert = takeover::node_attribute(node, model::renewal_alert_attribute);
        !alert.empty() && is_within(certbot_directory, declaration.paths))
      return verbatim(alert);
  // Edits are routine, for example during a package upgrade.
  for (const auto& one : node_revisions(cluster, declaration))
    if (one.node == target && one.state != NodeState::edited) return one.warning;
  return {};
}

std::vector<UserMessage> revision_warnings(const cib::Document& document, const scheduler::ClusterState& cluster) {
  std::vector<UserMessage> warnings;
  const auto all = declarations(document);
  for (const auto& declaration : all) {
    if (const auto valid = check_declaration(declaration, all); !valid) {
      warnings.push_back(msg::file_revisions::invalid(declaration.service, valid.error().reason));
      continue;
    }
    for (const auto& one : node_revisions(cluster, declaration))
      if (!one.warning.empty() && std::ranges::count(warnings, one.warning) == 0) warnings.push_back(one.warning);
  }
  return warnings;
}

}  // namespace relevo::file_sync
