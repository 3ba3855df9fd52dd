// Builds the JSON for the API endpoints `explain`, `resource` and `agents`.
#include "cli/hostd/api/details.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/clone_requests.hpp"
#include "cli/hostd/api/constraints.hpp"
#include "cli/hostd/api/fields.hpp"
#include "cli/hostd/api/remedy_change.hpp"
#include "cli/hostd/api/said.hpp"
#include "cli/session/secrets.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/prediction.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraints.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/explain/explain.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

json score_json(const scheduler::Score& score) { return model::to_string(score); }

/// Returns the steps that would make the resource run on the node.
std::vector<UserMessage> remedy_steps(const relevo::explain::NodeExplanation& node) {
  if (!node.remedy || !node.remedy->works) return {};
  auto steps = node.remedy->obstacles;
  for (const auto& step : node.remedy->steps) steps.push_back(step.message);
  return steps;
}

json reasons_json(const cib::Document& document, const std::vector<relevo::explain::Reason>& all, MessageIndex& index) {
  auto reasons = json::array();
  for (const auto& reason : all)
    reasons.push_back({{"text", index.add(reason.message)},
                       {"amount", score_json(reason.score)},
                       {"constraint", reason.constraint},
                       {"edit", editable_attributes(document, reason.constraint)}});
  return reasons;
}

json node_json(const cib::Document& document, const relevo::explain::NodeExplanation& node, MessageIndex& index) {
  return {{"name", node.node},
          {"score", score_json(node.score)},
          {"reasons", reasons_json(document, node.reasons, index)},
          {"unusable", index.add(node.unusable)},
          {"runs_here", node.runs_here},
          {"change", index.add_all(remedy_steps(node))},
          {"can_move", node.remedy && node.remedy->steps.size() == 1 &&
                           node.remedy->steps[0].message.is(msg::prediction::step_move)},
          {"can_bring", node.remedy && is_configuration_only(*node.remedy)}};
}

/// Returns the agent of the primitive that contains `node`. The agent is empty for an attribute of a group or a clone.
edit::Agent enclosing_agent(pugi::xml_node node) {
  while (node && std::string_view(node.name()) != "primitive") node = node.parent();
  return node ? edit::agent_of(node) : edit::Agent{};
}

json pairs_json(const pugi::xml_node& resource, const char* block, const edit::MetadataLoader& load_metadata) {
  auto list = json::array();
  for (const auto& set : resource.children(block))
    for (const auto& pair : set.children("nvpair")) {
      const std::string name(xml::attribute_or(pair, "name"));
      const auto value = xml::attribute_or(pair, "value");
      // The form writes a value back as a whole, so a value that contains a secret is hidden as a whole.
      const bool hidden = session::is_secret(load_metadata, enclosing_agent(pair), name) ||
                          model::without_embedded_secrets(value) != value;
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
std::string redacted_xml(const cib::Document& document, const std::string& id,
                         const edit::MetadataLoader& load_metadata) {
  const auto copy = document.clone();
  const auto resource = edit::find_resource(copy, id);
  if (!resource) return {};
  const std::vector<events::Entry> no_history;
  model::hide_secrets(*resource, session::secrets_in(load_metadata, &document, no_history));
  return xml::print(*resource);
}

}  // namespace

Result<json> explanation_of(const cib::Document& document, const std::string& resource,
                            const forecast::Conditions& conditions) {
  const auto scheduler_run = relevo::explain::run_scheduler(document, conditions);
  if (!scheduler_run) return pass(scheduler_run.error());
  auto explanations = relevo::explain::explain(*scheduler_run, resource);
  // Each plan renumbers the instances of an anonymous clone, so an instance number may be out of date.
  if (!explanations && without_instance_number(document, resource) != resource)
    explanations = relevo::explain::explain(*scheduler_run, without_instance_number(document, resource));
  if (!explanations) return pass(explanations.error());
  relevo::explain::add_remedies(*scheduler_run, *explanations);
  auto parts = json::array();
  MessageIndex index;
  for (const auto& one : *explanations) {
    auto nodes = json::array(), change = json::array();
    if (!one.hold_remedy.empty()) change.push_back(index.add(one.hold_remedy));
    std::string current_node;
    for (const auto& node : one.nodes) {
      nodes.push_back(node_json(document, node, index));
      if (node.runs_here) current_node = node.node;
      for (const auto& step : remedy_steps(node)) change.push_back(index.add(msg::general::context(node.node, step)));
    }
    parts.push_back({{"id", one.resource},
                     {"node", current_node},
                     {"verdict", index.add(one.verdict)},
                     {"decided_by", index.add(one.decided_by)},
                     {"failures", index.add_all(one.failures)},
                     {"nodes", std::move(nodes)},
                     {"change", std::move(change)}});
    if (one.promotion)
      parts.back()["promotion"] = {{"node", one.nodes.front().node},
                                   {"role", one.role},
                                   {"score", score_json(*one.promotion)},
                                   {"reasons", reasons_json(document, one.promotion_reasons, index)}};
  }
  if (parts.empty()) return fail(ErrorKind::not_found, msg::api::no_explanation(resource));
  auto answer = parts.front();
  answer["parts"] = std::move(parts);
  return index.with_said(std::move(answer));
}

Result<json> settings_of(const cib::Document& document, const std::string& resource,
                         const edit::MetadataLoader& load_metadata) {
  const auto id = without_instance_number(document, resource);
  const auto found = edit::find_resource(document, id);
  if (!found) return pass(found.error());
  auto constraints = json::array();
  for (const auto& name : edit::constraints_referring_to(document, id)) {
    const auto constraints_section = document.section("constraints");
    const auto constraint = constraints_section.find_child_by_attribute("id", name.c_str());
    const auto description = describe_constraint(constraint);
    constraints.push_back({{"id", name},
                           {"text", description["text"]},
                           {"said", description},
                           {"edit", editable_attributes(document, name)}});
  }
  const bool is_primitive = std::string_view(found->name()) == "primitive";
  MessageIndex index;
  auto options = meta_attribute_fields_json(found->name(), index);
  return index.with_said(
      {{"id", id},
       {"class", is_primitive ? std::string(xml::attribute_or(*found, "class")) : std::string(found->name())},
       {"agent", is_primitive ? edit::to_string(edit::agent_of(*found)) : std::string()},
       {"clone", enclosing_clone_id(document, id)},
       {"parameters", pairs_json(*found, "instance_attributes", load_metadata)},
       {"operations", operations_json(*found)},
       {"meta", pairs_json(*found, "meta_attributes", load_metadata)},
       {"options", std::move(options)},
       {"constraints", std::move(constraints)},
       {"xml", redacted_xml(document, id, load_metadata)}});
}

json agent_names() {
  auto names = json::array();
  for (const auto& standard : metadata::standards()) {
    if (!model::agent_class(standard).has_provider) {
      for (const auto& type : metadata::types(standard)) names.push_back(fmt::format("{}:{}", standard, type));
      continue;
    }
    for (const auto& provider : metadata::providers())
      for (const auto& type : metadata::types(standard, provider))
        names.push_back(fmt::format("{}:{}:{}", standard, provider, type));
  }
  return {{"agents", std::move(names)}};
}

Result<json> agent_metadata_json(const std::string& name, const edit::MetadataLoader& load_metadata) {
  const auto agent = metadata::parse_agent(name);
  if (!agent) return pass(agent.error());
  const auto metadata = load_metadata({agent->standard, agent->provider, agent->type});
  if (!metadata) return pass(metadata.error());
  return json{{"name", name},
              {"about", metadata->longdesc.empty() ? metadata->shortdesc : metadata->longdesc},
              {"parameters", fields_json(metadata->parameters)}};
}

}  // namespace relevo::cli::hostd::api
