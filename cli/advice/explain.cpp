// `relevo explain`: parses the options and prints the explanation as text or JSON.
#include "cli/advice/explain.hpp"

#include <nlohmann/json.hpp>

#include "cli/advice/input.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "resmgr/advice/action.hpp"
#include "resmgr/advice/explain.hpp"

namespace relevo::cli::advice {
namespace {

using nlohmann::json;
using relevo::advice::ActionAnswer;
using relevo::advice::Explanation;
using relevo::advice::Link;
using relevo::advice::NodeAnswer;
using relevo::advice::Reason;
using relevo::advice::Remedy;

// The JSON keys and their types are a stable interface. Keys may be added, but not removed.

json data_of(const std::vector<Reason>& reasons) {
  auto all = json::array();
  for (const auto& one : reasons)
    all.push_back({{"cause", one.cause},
                   {"score", to_string(one.score)},
                   {"subject", one.subject},
                   {"sets", false},
                   {"text", one.text}});
  return all;
}

json data_of(const Remedy& remedy) {
  auto steps = json::array(), moves = json::array();
  for (const auto& one : remedy.steps)
    steps.push_back({{"what", word(one.supposition.what)}, {"subject", one.supposition.subject}, {"text", one.text}});
  for (const auto& one : remedy.then_also)
    moves.push_back(fmt::format("{}: {} -> {}", one.resource, one.before, one.after));
  return {{"steps", std::move(steps)}, {"replaces", remedy.replaces}, {"then_also", std::move(moves)}};
}

json data_of(const NodeAnswer& node) {
  const bool works = node.remedy && node.remedy->works;
  return {{"node", node.node},
          {"score", to_string(node.score)},
          {"because", data_of(node.reasons)},
          {"unusable", node.unusable},
          {"chosen", node.chosen},
          {"searched", node.remedy.has_value()},
          {"remedy", works ? data_of(*node.remedy) : json()},
          {"in_the_way", node.remedy ? json(node.remedy->in_the_way) : json::array()}};
}

json data_of(const Explanation& told, const std::string& node) {
  auto nodes = json::array();
  for (const auto& one : told.nodes)
    if (node.empty() || one.node == node) nodes.push_back(data_of(one));
  return {{"resource", told.resource},
          {"verdict", told.verdict},
          {"decided_by", told.decided_by},
          {"settled", told.settled},
          {"role", told.role},
          {"next_role", told.next_role},
          {"failures", told.failures},
          {"cannot_run", told.cannot_run},
          {"promotion", data_of(told.promotion_reasons)},
          {"nodes", std::move(nodes)}};
}

json data_of(const std::vector<Link>& links) {
  auto all = json::array();
  for (const auto& one : links) {
    json link{{"id", one.id}, {"key", one.key}, {"node", one.node}};
    if (!one.constraint.empty()) link["constraint"] = one.constraint;
    all.push_back(std::move(link));
  }
  return all;
}

json data_of(const ActionAnswer& answer) {
  auto reasons = json::array();
  for (const auto& one : answer.reasons)
    reasons.push_back({{"cause", one.cause}, {"constraint", ""}, {"text", one.text}});
  return {{"id", answer.id == scheduler::no_entry ? -1 : static_cast<int>(answer.id)},
          {"key", answer.key},
          {"node", answer.node},
          {"state", answer.state},
          {"reasons", std::move(reasons)},
          {"waits_for", data_of(answer.waits_for)},
          {"before", data_of(answer.before)}};
}

/// Prints the answers as text blocks separated by empty lines, or as one JSON array.
template <class Answer, class... More>
int print(const std::vector<Answer>& answers, bool as_json, const More&... more) {
  if (as_json) {
    auto all = json::array();
    for (const auto& one : answers) all.push_back(data_of(one, more...));
    print_json(all);
    return exit_ok;
  }
  std::string text;
  for (const auto& one : answers) text += (text.empty() ? "" : "\n") + text_of(one, more...);
  if (!text.empty()) text.pop_back();
  print_line(text);
  return exit_ok;
}

}  // namespace

int explain(const std::vector<std::string>& args) {
  InputOptions input;
  std::string node, action;
  Options options("relevo explain RESOURCE [--node NODE] | --action KEY[@NODE]",
                  "Why a resource is where it is, or why an action is planned and what it waits for.");
  options.value("--node,-n", "NODE", "this node only, and what would have to change for it", node)
      .value("--action,-a", "KEY[@NODE]", "an action, as in VIP_start_0@n1", action)
      .words(0, 1);
  input.declare(options);
  std::vector<std::string> words;
  if (const auto end = options.parse_or_end(args, words)) return *end;
  if (words.empty() == action.empty()) return print_usage_error("name a resource, or an action with --action");

  const auto read = read_input(input);
  if (!read) return print_error(read.error());
  const auto situation = relevo::advice::look_at(read->document, read->now, read->is_saved);
  if (!situation) return print_error(situation.error());
  if (!action.empty()) {
    const auto answers = explain_action(*situation, action);
    return answers ? print(*answers, input.json) : print_error(answers.error());
  }
  if (!node.empty()) {
    const auto known = find_node(situation->facts, node);
    if (!known) return print_error({fmt::format("there is no node '{}'", node), ErrorKind::not_found});
    node = situation->facts.nodes[*known].name;
  }
  auto told = relevo::advice::explain(*situation, words.front());
  if (!told) return print_error(told.error());
  add_remedies(*situation, *told, node);
  return print(*told, input.json, node);
}

}  // namespace relevo::cli::advice
