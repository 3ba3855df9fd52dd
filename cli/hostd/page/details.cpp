// Builds the JSON for the API endpoints `explain`, `resource` and `agents`.
#include "cli/hostd/page/details.hpp"

#include <fmt/format.h>

#include "cli/access/secrets.hpp"
#include "cli/catalogue/catalogue.hpp"
#include "cli/hostd/page/bring.hpp"
#include "cli/hostd/page/constraints.hpp"
#include "cli/hostd/page/fields.hpp"
#include "cli/hostd/page/said.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/relations.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/advice/explain.hpp"

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;

json score_json(const scheduler::Score& score) { return model::to_string(score); }

json remedy_json(const advice::NodeAnswer& node) {
  auto steps = json::array();
  if (node.remedy && node.remedy->works)
    for (const auto& step : node.remedy->steps) steps.push_back(step.text);
  return steps;
}

json node_json(const cib::Document& document, const advice::NodeAnswer& node) {
  auto reasons = json::array();
  for (const auto& reason : node.reasons)
    reasons.push_back({{"text", reason.text},
                       {"amount", score_json(reason.score)},
                       {"constraint", reason.constraint},
                       {"edit", editable(document, reason.constraint)}});
  return {{"name", node.node},
          {"score", score_json(node.score)},
          {"reasons", std::move(reasons)},
          {"unusable", node.unusable},
          {"runs_here", node.runs_here},
          {"change", remedy_json(node)},
          {"can_bring", node.remedy && is_a_change(*node.remedy)}};
}

/// Returns the agent of the primitive that contains `node`. The agent is empty for an attribute of a group or a clone.
verbs::Agent agent_above(pugi::xml_node node) {
  while (node && std::string_view(node.name()) != "primitive") node = node.parent();
  return node ? verbs::agent_of(node) : verbs::Agent{};
}

json pairs_json(const pugi::xml_node& resource, const char* block, const verbs::AskAgent& ask) {
  auto list = json::array();
  for (const auto& set : resource.children(block))
    for (const auto& pair : set.children("nvpair")) {
      const std::string name(xml::attribute_or(pair, "name"));
      const auto value = xml::attribute_or(pair, "value");
      // The form writes a value back as a whole, so a value that contains a secret is hidden as a whole.
      const bool hidden =
          access::is_secret(ask, agent_above(pair), name) || model::without_embedded_secrets(value) != value;
      list.push_back({{"name", name}, {"value", hidden ? "" : std::string(value)}, {"secret", hidden}});
    }
  return list;
}

json operations_json(const pugi::xml_node& resource) {
  auto list = json::array();
  for (const auto& operation : resource.child("operations").children("op")) {
    auto one = json::object();
    for (const auto& attribute : operation.attributes()) one[attribute.name()] = attribute.value();
    list.push_back(std::move(one));
  }
  return list;
}

/// Returns the XML of a resource, with secrets hidden.
std::string readable_xml(const cib::Document& document, const std::string& id, const verbs::AskAgent& ask) {
  const auto copy = document.clone();
  const auto resource = verbs::find_resource(copy, id);
  if (!resource) return {};
  const std::vector<journal::Entry> no_history;
  model::hide_secrets(*resource, access::secrets_in(ask, &document, no_history));
  return xml::print(*resource);
}

}  // namespace

Result<json> explanation_of(const cib::Document& document, const std::string& resource, LocalTime now) {
  const auto situation = advice::look_at(document, now);
  if (!situation) return pass(situation.error());
  auto explanations = advice::explain(*situation, resource);
  if (!explanations) return pass(explanations.error());
  advice::add_remedies(*situation, *explanations);
  auto parts = json::array();
  for (const auto& one : *explanations) {
    auto nodes = json::array(), change = json::array();
    std::string here;
    for (const auto& node : one.nodes) {
      nodes.push_back(node_json(document, node));
      if (node.runs_here) here = node.node;
      for (const auto& step : nodes.back()["change"])
        change.push_back(fmt::format("{}: {}", node.node, step.get<std::string>()));
    }
    parts.push_back({{"id", one.resource},
                     {"node", here},
                     {"verdict", one.verdict},
                     {"decided_by", one.decided_by},
                     {"failures", one.failures},
                     {"nodes", std::move(nodes)},
                     {"change", std::move(change)}});
  }
  if (parts.empty()) return fail(ErrorKind::not_found, "nothing is known of '{}'", resource);
  auto answer = parts.front();
  answer["parts"] = std::move(parts);
  return with_said(std::move(answer));
}

Result<json> settings_of(const cib::Document& document, const std::string& id, const verbs::AskAgent& ask) {
  const auto found = verbs::find_resource(document, id);
  if (!found) return pass(found.error());
  auto constraints = json::array();
  for (const auto& name : verbs::constraints_naming(document, id)) {
    const auto constraints_section = document.section("constraints");
    const auto constraint = constraints_section.find_child_by_attribute("id", name.c_str());
    const auto said = constraint_said(constraint);
    constraints.push_back({{"id", name}, {"text", said["text"]}, {"said", said}, {"edit", editable(document, name)}});
  }
  const bool is_primitive = std::string_view(found->name()) == "primitive";
  return with_said(
      {{"id", id},
       {"class", is_primitive ? std::string(xml::attribute_or(*found, "class")) : std::string(found->name())},
       {"agent", is_primitive ? verbs::to_string(verbs::agent_of(*found)) : std::string()},
       {"parameters", pairs_json(*found, "instance_attributes", ask)},
       {"operations", operations_json(*found)},
       {"meta", pairs_json(*found, "meta_attributes", ask)},
       {"options", fields_json(options_of(found->name()))},
       {"constraints", std::move(constraints)},
       {"xml", readable_xml(document, id, ask)}});
}

json agent_names() {
  auto names = json::array();
  for (const auto& standard : catalogue::standards()) {
    if (standard != "ocf") {
      for (const auto& type : catalogue::types(standard)) names.push_back(fmt::format("{}:{}", standard, type));
      continue;
    }
    for (const auto& provider : catalogue::providers())
      for (const auto& type : catalogue::types(standard, provider))
        names.push_back(fmt::format("ocf:{}:{}", provider, type));
  }
  return {{"agents", std::move(names)}};
}

Result<json> agent_facts(const std::string& name, const verbs::AskAgent& ask) {
  const auto agent = catalogue::parse_agent(name);
  if (!agent) return pass(agent.error());
  const auto facts = ask({agent->standard, agent->provider, agent->type});
  if (!facts) return pass(facts.error());
  return json{{"name", name},
              {"about", facts->longdesc.empty() ? facts->shortdesc : facts->longdesc},
              {"parameters", fields_json(facts->parameters)}};
}

}  // namespace relevo::cli::hostd::page
