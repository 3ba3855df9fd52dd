// `relevo explain`: parses the options and prints the explanation as text or JSON.
#include "cli/commands/explain/explain.hpp"

#include <nlohmann/json.hpp>

#include "cli/commands/explain/input.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/explain.hpp"
#include "resmgr/edit/resource_address.hpp"
#include "resmgr/explain/action.hpp"
#include "resmgr/explain/explain.hpp"

namespace relevo::cli::explain {
namespace {

using nlohmann::json;
using relevo::explain::ActionExplanation;
using relevo::explain::Dependency;
using relevo::explain::Explanation;
using relevo::explain::NodeExplanation;
using relevo::explain::Reason;
using relevo::explain::Remedy;

// The JSON keys and their types are a stable interface. Keys may be added, but not removed.

json json_of(const std::vector<Reason>& reasons) {
  auto all = json::array();
  for (const auto& one : reasons)
    all.push_back({{"cause", one.cause},
                   {"score", to_string(one.score)},
                   {"subject", one.subject},
                   {"sets", false},
                   {"text", one.message.text()}});
  return all;
}

json json_of(const Remedy& remedy) {
  auto steps = json::array(), moves = json::array();
  for (const auto& one : remedy.steps)
    steps.push_back({{"what", word(one.event.kind)}, {"subject", one.event.subject}, {"text", one.message.text()}});
  for (const auto& one : remedy.side_effects)
    moves.push_back(fmt::format("{}: {} -> {}", one.resource, one.before, one.after));
  return {{"steps", std::move(steps)}, {"replaces", remedy.replaces}, {"then_also", std::move(moves)}};
}

json json_of(const NodeExplanation& node) {
  const bool works = node.remedy && node.remedy->works;
  return {{"node", node.node},
          {"score", to_string(node.score)},
          {"because", json_of(node.reasons)},
          {"unusable", node.unusable.text()},
          {"chosen", node.chosen},
          {"searched", node.remedy.has_value()},
          {"remedy", works ? json_of(*node.remedy) : json()},
          {"in_the_way", node.remedy ? json(texts_of(node.remedy->obstacles)) : json::array()}};
}

json json_of(const Explanation& explanation, const std::string& node) {
  auto nodes = json::array();
  for (const auto& one : explanation.nodes)
    if (node.empty() || one.node == node) nodes.push_back(json_of(one));
  return {{"resource", explanation.resource},
          {"verdict", explanation.verdict.text()},
          {"decided_by", explanation.decided_by.text()},
          {"settled", explanation.decision_details.text()},
          {"role", explanation.role},
          {"next_role", explanation.next_role},
          {"failures", texts_of(explanation.failures)},
          {"remedy", explanation.hold_remedy.text()},
          {"cannot_run", texts_of(explanation.blocked_actions)},
          {"promotion", json_of(explanation.promotion_reasons)},
          {"nodes", std::move(nodes)}};
}

json json_of(const std::vector<Dependency>& links) {
  auto all = json::array();
  for (const auto& one : links) {
    json link{{"id", one.id}, {"key", one.key}, {"node", one.node}};
    if (!one.constraint.empty()) link["constraint"] = one.constraint;
    all.push_back(std::move(link));
  }
  return all;
}

json json_of(const ActionExplanation& explanation) {
  auto reasons = json::array();
  for (const auto& one : explanation.reasons)
    reasons.push_back({{"cause", one.cause}, {"constraint", ""}, {"text", one.message.text()}});
  return {{"id", explanation.id == scheduler::no_entry ? -1 : static_cast<int>(explanation.id)},
          {"key", explanation.key},
          {"node", explanation.node},
          {"state", explanation.state.text()},
          {"reasons", std::move(reasons)},
          {"waits_for", json_of(explanation.waits_for)},
          {"before", json_of(explanation.before)}};
}

/// Prints the answers as text blocks separated by empty lines, or as one JSON array.
template <class Answer, class... More>
int print(const std::vector<Answer>& explanations, bool as_json, const More&... more) {
  if (as_json) {
    auto all = json::array();
    for (const auto& one : explanations) all.push_back(json_of(one, more...));
    print_json(all);
    return exit_ok;
  }
  std::string text;
  for (const auto& one : explanations) text += (text.empty() ? "" : "\n") + text_of(one, more...);
  if (!text.empty()) text.pop_back();
  print_line(text);
  return exit_ok;
}

int explain(const Arguments& args) {
  auto node = args.value("node");
  const auto action = args.value("action");
  if (args.words().empty() == action.empty()) return print_usage_error(msg::command::explain_subject_required());
  if (!action.empty() && !node.empty()) warn_no_effect("--node");

  const auto read = read_input(args);
  if (!read) return print_error(read.error());
  const auto scheduler_run = relevo::explain::run_scheduler(read->document, read->conditions);
  if (!scheduler_run) return print_error(scheduler_run.error());
  if (!action.empty()) {
    const auto explanations = explain_action(*scheduler_run, action);
    return explanations ? print(*explanations, args.has("json")) : print_error(explanations.error());
  }
  if (!node.empty()) {
    const auto known = find_node(scheduler_run->cluster, node);
    if (!known) return print_error({msg::explain::node_not_found(node), ErrorKind::not_found});
    node = scheduler_run->cluster.nodes[*known].name;
  }
  const auto resource = edit::resolve_resource(read->document, args.words().front());
  if (!resource) return print_error(resource.error());
  auto explanation = relevo::explain::explain(*scheduler_run, *resource);
  if (!explanation) return print_error(explanation.error());
  add_remedies(*scheduler_run, *explanation, node);
  return print(*explanation, args.has("json"), node);
}

}  // namespace

Command explain_command() {
  Usage usage("RESOURCE [--node NODE] | --action KEY[@NODE]", 0, 1,
              "Show why a resource runs where it does, or why an action is planned and what it waits for.\n"
              "See 'Explain and preview decisions' (explain.md) in the manual.\n\n"
              "Examples:\n"
              "  relevo explain web\n"
              "  relevo explain web --node node2\n"
              "  relevo explain --action web_start@node1",
              {{"--node, -n NODE", "Limit the output to NODE, and suggest how to move the resource there"},
               {"--action, -a KEY[@NODE]", "Explain this action, for example web_start_0@node1"}});
  usage.options.insert(usage.options.end(), input_options.begin(), input_options.end());
  return {"explain", "Show why a resource runs where it does, or why an action is planned", explain, std::move(usage)};
}

}  // namespace relevo::cli::explain
