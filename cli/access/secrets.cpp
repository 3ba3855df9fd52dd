// Finds a resource's agent in the CIB or in the event history, and asks its metadata which parameters are private.
#include "cli/access/secrets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <memory>
#include <optional>

#include "cli/catalogue/catalogue.hpp"
#include "cli/verbs/lookup.hpp"
#include "common/io/file.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::access {
namespace {

using Clock = std::chrono::steady_clock;
constexpr auto facts_hold = std::chrono::minutes(5);  // how long an agent's metadata is cached

/// Finds the agent of a resource from the history entry for its creation or deletion, such as
/// `deleted fence1 (stonith:fence_ipmilan)`.
std::optional<verbs::Agent> agent_told(const std::vector<journal::Entry>& past, std::string_view resource) {
  const std::array begins{fmt::format("created {} (", resource), fmt::format("deleted {} (", resource)};
  for (const auto& entry : past)
    for (const auto& sentence : entry.what)
      for (const auto& begin : begins) {
        if (!sentence.starts_with(begin)) continue;
        const auto agent = catalogue::parse_agent(sentence.substr(begin.size(), sentence.size() - begin.size() - 1));
        if (agent) return verbs::Agent{agent->standard, agent->provider, agent->type};
      }
  return std::nullopt;
}

}  // namespace

verbs::AskAgent remembering(verbs::AskAgent ask) {
  struct Known {
    verbs::AgentFacts facts;
    Clock::time_point asked;
  };
  return [ask = std::move(ask), all = std::make_shared<std::map<std::string, Known>>()](
             const verbs::Agent& agent) -> Result<verbs::AgentFacts> {
    const auto now = Clock::now();
    const auto name = to_string(agent);
    if (const auto known = all->find(name); known != all->end() && now - known->second.asked < facts_hold)
      return known->second.facts;
    auto facts = ask(agent);
    if (facts) all->insert_or_assign(name, Known{*facts, now});
    return facts;
  };
}

bool is_secret(const verbs::AskAgent& ask, const verbs::Agent& agent, std::string_view parameter) {
  if (model::is_secret(parameter)) return true;
  const auto facts = ask && !agent.type.empty() ? ask(agent) : Result<verbs::AgentFacts>(fail("nobody to ask"));
  return facts && std::any_of(facts->parameters.begin(), facts->parameters.end(),
                              [&](const auto& one) { return one.secret && one.name == parameter; });
}

model::IsSecret secrets_in(verbs::AskAgent ask, const cib::Document* document,
                           const std::vector<journal::Entry>& past) {
  return [ask = std::move(ask), document, &past](std::string_view thing, std::string_view parameter) {
    const auto resources = document != nullptr ? document->section("resources") : pugi::xml_node();
    auto there = xml::find(resources, "primitive", thing);
    // The agent is named by the resource's template if it has one. `thing` may also be a template itself.
    if (const auto base = xml::child(resources, "template", xml::attribute_or(there, "template", thing))) there = base;
    const auto agent = there ? std::optional(verbs::agent_of(there)) : agent_told(past, thing);
    return agent && is_secret(ask, *agent, parameter);
  };
}

cib::Document read_stored_cib(const io::Root& root) {
  auto document = io::read_file(root.cib_file()).and_then(cib::Document::parse);
  return document ? std::move(*document) : cib::Document();
}

}  // namespace relevo::cli::access
