// The crm_resource commands that list resources, their operation history, their XML and their constraints.
#include <algorithm>

#include "cli/lowlevel/crm_resource.hpp"
#include "cli/lowlevel/exit.hpp"
#include "cli/pacemaker/status_text.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/view/cluster_view.hpp"
#include "cli/view/outcome_text.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::lowlevel::resource {
namespace {

using scheduler::Facts;
using scheduler::ResourceIndex;

Facts facts_of(const Call& call) {
  const auto now = io::local_now();
  return scheduler::read_facts(call.source.document(), now.at, now.utc_offset);
}

/// Removes the node names from a status line: `Started n1 (disabled)` becomes `Started (disabled)`.
std::string without_nodes(const std::string& line, const Facts& facts) {
  const auto state = line.find(":\t ");
  if (state == std::string::npos) return line;
  std::string text = line.substr(0, state + 2);
  for (const auto& word : words(std::string_view(line).substr(state + 2))) {
    const auto is_it = [&](const auto& node) { return node.name == word; };
    if (std::none_of(facts.nodes.begin(), facts.nodes.end(), is_it)) text += " " + word;
  }
  return text;
}

/// Returns one state for all instances of a resource. FAILED takes precedence, followed by Promoted.
std::string state_word(const Facts& facts, ResourceIndex resource) {
  std::string word = "Stopped";
  for (const auto instance : facts.resources[resource].instances) {
    const auto state = pacemaker::state_of(facts, instance);
    if (state.failed) return "FAILED";
    if (!state.nodes.empty() && word != "Promoted") word = state.role;
  }
  return word;
}

/// Returns the index of the first operation that is relevant to the current state.
/// This is the last start or pending stop, or the operation after the last completed stop, whichever is later.
std::size_t first_that_counts(const std::vector<const scheduler::Event*>& events) {
  std::size_t first = 0;
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (events[i]->task == scheduler::AgentTask::stop) first = events[i]->status < 0 ? i : i + 1;
    if (events[i]->task == scheduler::AgentTask::start) first = i;
  }
  return first;
}

/// Prints the location and colocation constraints of a resource as nested lists.
class ConstraintList {
 public:
  ConstraintList(const Facts& facts, bool recursive) : facts_(facts), recursive_(recursive) {}

  void show(ResourceIndex resource) {
    show_locations(resource, 0);
    show_others(resource, 0, true);
    show_others(resource, 0, false);
  }

 private:
  static void put(std::size_t depth, const std::string& text) {
    fmt::print("{}{}\n", std::string(2 * depth, ' '), text);
  }

  /// Prints a heading. In a nested list, the heading is itself a list item.
  static void put_heading(std::size_t depth, const std::string& text) { put(depth, (depth > 0 ? "* " : "") + text); }

  void show_locations(ResourceIndex resource, std::size_t depth) {
    bool first = true;
    for (const auto& location : facts_.locations)
      for (const auto& [node, score] : location.scores) {
        if (location.resource != resource) continue;
        if (first) put_heading(depth, "Locations:");
        first = false;
        put(depth + 1, fmt::format("* Node {} (score={}, id={}, rsc={})", facts_.nodes[node].name,
                                   model::to_string(score), location.id, facts_.resources[resource].id));
      }
  }

  /// Prints the colocations of a resource. With `followers`, lists its dependent resources.
  /// Otherwise lists its primary resources, each with its location constraints.
  void show_others(ResourceIndex resource, std::size_t depth, bool followers) {
    if (std::find(around_.begin(), around_.end(), resource) != around_.end()) return;  // a cycle
    around_.push_back(resource);
    const auto id = facts_.resources[resource].id;
    bool first = true;
    for (const auto& colocation : facts_.colocations) {
      const auto it = followers ? colocation.leader : colocation.follower;
      const auto other = followers ? colocation.follower : colocation.leader;
      if (it != resource) continue;
      if (first)
        put_heading(depth, followers ? fmt::format("Resources colocated with {}:", id)
                                     : fmt::format("Resources {} is colocated with:", id));
      first = false;
      put(depth + 1, fmt::format("* {} (score={}, id={})", facts_.resources[other].id,
                                 model::to_string(colocation.score), colocation.id));
      if (!followers) show_locations(other, depth + 2);
      if (recursive_) show_others(other, depth + 2, followers);
    }
    around_.pop_back();
  }

  const Facts& facts_;
  bool recursive_;
  std::vector<ResourceIndex> around_;  ///< the current recursion path, for detecting cycles
};

}  // namespace

int list(Call& call) {
  const auto facts = facts_of(call);
  fmt::print("Full List of Resources:\n");
  bool any = false;
  for (std::uint32_t i = 0; i < facts.resources.size(); ++i) {
    const auto& resource = facts.resources[ResourceIndex(i)];
    if (resource.parent || resource.part != scheduler::Part::none) continue;
    for (const auto& line : pacemaker::resource_lines(facts, ResourceIndex(i), !resource.orphan)) {
      fmt::print("{}\n", without_nodes(line, facts));
      any = true;
    }
  }
  if (!any) fmt::print("  * No resources\n");
  return exit_ok;
}

int list_raw(Call& call) {
  const auto facts = facts_of(call);
  for (const auto& instance : facts.instances)
    if (!facts.resources[instance.resource].orphan) fmt::print("{}\n", instance.name);
  return exit_ok;
}

int list_operations(Call& call) {
  const auto facts = facts_of(call);
  const bool all = call.arguments.has("list-all-operations");
  const auto wanted_node = call.arguments.value("node");
  std::vector<const scheduler::Record*> records;
  for (const auto& record : facts.records) records.push_back(&record);
  std::stable_sort(records.begin(), records.end(), [](const auto* a, const auto* b) { return a->node < b->node; });
  for (const auto* at : records) {
    const auto& record = *at;
    const auto& resource = facts.resources[record.resource];
    const auto& node = facts.nodes[record.node].name;
    if (!call.id.empty() && resource.id != call.id && record.name != call.id) continue;
    if (!wanted_node.empty() && wanted_node != node) continue;
    std::vector<const scheduler::Event*> events;
    for (const auto event : record.events) events.push_back(&facts.events[event]);
    for (auto i = all ? 0 : first_that_counts(events); i < events.size(); ++i) {
      const auto& event = *events[i];
      fmt::print("{}\t({}):\t {}: {} (node={}, call={}, rc={}, last-rc-change='{}', exec={}ms): {}\n", record.name,
                 pacemaker::agent_name(resource), state_word(facts, record.resource), event.text("operation_key"), node,
                 event.call_id, event.result, view::date_text(event.changed_at.seconds), event.text("exec-time"),
                 view::status_text(event.status));
    }
  }
  return exit_ok;
}

int show_xml(Call& call) {
  const auto element = verbs::find_resource(call.source.document(), call.id);
  if (!element) return no_such("Resource", call.id);
  const auto facts = facts_of(call);
  if (const auto at = scheduler::find_resource(facts, call.id)) {
    auto lines = pacemaker::resource_lines(facts, *at, false);
    if (lines.empty()) lines = pacemaker::resource_lines(facts, *at, true);
    if (lines.size() > 1) lines.erase(lines.begin());  // the heading of a group, clone or bundle
    for (const auto& line : lines) fmt::print("{}\n", line.substr(std::min(line.find_first_not_of(" *"), line.size())));
  }
  fmt::print("Resource XML:\n{}", xml::print(*element));
  return exit_ok;
}

int show_constraints(Call& call) {
  const auto facts = facts_of(call);
  const auto at = scheduler::find_resource(facts, call.id);
  if (!at) return no_such("Resource", call.id);
  const bool recursive = call.arguments.has("stack") || call.arguments.has("recursive");
  // Without --force, show the constraints of the outermost group, clone or bundle that contains the resource.
  ConstraintList(facts, recursive).show(call.arguments.has("force") ? *at : scheduler::top_of(facts, *at));
  return exit_ok;
}

int why(Call& call) {
  const auto node = call.arguments.value("node");
  std::vector<std::string> names;
  if (!call.id.empty()) {
    names.push_back(call.id);
  } else {
    const auto resources = call.source.document().section("resources");
    for (auto one = xml::first_element(resources); one; one = xml::next_element(one))
      if (std::string_view(one.name()) != "template") names.emplace_back(xml::attribute_or(one, "id"));
  }
  for (const auto& name : names) {
    const auto places = active_places(call.source, name);
    const bool runs =
        std::any_of(places.begin(), places.end(), [&](const ActiveAt& at) { return node.empty() || at.node == node; });
    fmt::print("Resource {} is {}running{}\n", name, runs ? "" : "not ", node.empty() ? "" : " on host " + node);
    if (!runs) fmt::print("  * 'relevo explain {}' tells why\n", name);
  }
  return exit_ok;
}

}  // namespace relevo::cli::lowlevel::resource
