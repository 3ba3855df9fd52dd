// Writes a plan as a transition graph, in Pacemaker's XML format and in Graphviz dot format.
#include <iterator>

#include <fmt/format.h>

#include "common/xml/writer.hpp"
#include "resmgr/status/pacemaker/plan_text.hpp"

namespace relevo::status::pacemaker {
namespace {

using namespace scheduler;

/// Returns whether the action is a pseudo-action. Fencing a guest node is one, because it is done by restarting the
/// guest's container resource and not by a fence device.
bool is_pseudo(const Action& action) {
  return action.task == Task::milestone || (action.task == Task::fence && action.because.why == Why::guest_unclean);
}

std::string_view element_name(const Action& action) {
  if (is_pseudo(action)) return "pseudo_event";
  switch (action.task) {
    case Task::fence:
    case Task::unfence:
    case Task::shutdown:
    case Task::clear_failures:
      return "crm_event";
    default:
      return "rsc_op";
  }
}

/// Returns whether a parameter name can be written as an XML attribute.
/// Legacy agents have positional parameters named `1` and `2`, which are omitted from the graph.
bool is_xml_name(std::string_view name) {
  const auto first = name.empty() ? '1' : name.front();
  return !(first >= '0' && first <= '9') && first != '-' && first != '.' &&
         name.find_first_of(" \t\n<>&\"'=/") == std::string_view::npos;
}

/// Writes the XML graph, with one synapse for each runnable action.
class GraphWriter {
 public:
  explicit GraphWriter(const Plan& plan) : plan_(plan) {}

  std::string all() {
    out_.open("transition_graph");
    out_.attribute("cluster-delay", fmt::format("{}s", plan_.pace.cluster_delay.count() / 1000));
    out_.attribute("stonith-timeout", fmt::format("{}s", plan_.pace.fencing_timeout.count() / 1000));
    out_.attribute("failed-stop-offset", "INFINITY");
    out_.attribute("failed-start-offset", plan_.pace.start_failure_is_fatal ? "INFINITY" : "1");
    out_.attribute("batch-limit", plan_.pace.batch_limit);
    if (plan_.pace.migration_limit > 0) out_.attribute("migration-limit", plan_.pace.migration_limit);
    out_.attribute("transition_id", "0");
    std::size_t count = 0;
    for (ActionId id = 0; id < plan_.actions.size(); ++id)
      if (plan_.actions[id].runnable) put_synapse(id, count++);
    out_.close();
    return out_.take();
  }

 private:
  void put_synapse(ActionId id, std::size_t number) {
    const auto& action = plan_.actions[id];
    out_.open("synapse");
    out_.attribute("id", number);
    if (action.urgent) out_.attribute("priority", "1000000");
    out_.open("action_set");
    put_action(id, true);
    out_.close();
    out_.open("inputs");
    for (const auto before : action.after) {
      if (!plan_.actions[before].runnable) continue;
      out_.open("trigger");
      put_action(before, false);
      out_.close();
    }
    out_.close();
    out_.close();
  }

  /// Writes an action. `with_content` adds its resource and attributes, which a trigger does not have.
  void put_action(ActionId id, bool with_content) {
    const auto& action = plan_.actions[id];
    out_.open(element_name(action));
    out_.attribute("id", id + 1);
    out_.attribute("operation", operation_name(action.task));
    out_.attribute("operation_key", operation_key(plan_, action));
    if (action.node != no_entry && (!is_pseudo(action) || action.task == Task::fence)) {
      out_.attribute("on_node", plan_.nodes[action.node].name);
      out_.attribute("on_node_uuid", plan_.nodes[action.node].id);
    }
    if (action.via != no_entry) out_.attribute("router_node", plan_.nodes[action.via].name);
    if (with_content) put_content(action);
    out_.close();
  }

  void put_content(const Action& action) {
    if (action.resource != no_entry && !is_pseudo(action)) {
      const auto& resource = plan_.resources[action.resource];
      out_.open("primitive");
      out_.attribute("id", resource.name);
      if (resource.instance != resource.name) out_.attribute("long-id", resource.instance);
      out_.attribute("class", resource.standard);
      if (!resource.provider.empty()) out_.attribute("provider", resource.provider);
      out_.attribute("type", resource.type);
      out_.close();
    }
    out_.open("attributes");
    for (const auto& [name, value] : attributes_of(plan_, action))
      if (is_xml_name(name)) out_.attribute(name, value);
    out_.close();
    if (action.task == Task::fence || action.task == Task::shutdown) {
      out_.open("downed");
      out_.open("node");
      out_.attribute("id", plan_.nodes[action.node].id);
      out_.close();
      out_.close();
    }
  }

  const Plan& plan_;
  xml::Writer out_;
};

/// Returns the name of an action's vertex in the dot graph.
std::string dot_name(const Plan& plan, const Action& action) {
  const auto node = action.node == no_entry ? std::string("<none>") : plan.nodes[action.node].name;
  if (action.task == Task::fence || action.task == Task::unfence)
    return fmt::format("stonith '{}' {}", fence_action(plan, action), node);
  if (action.task == Task::shutdown) return "do_shutdown " + node;
  const auto key = operation_key(plan, action);
  return action.task == Task::milestone && action.node == no_entry ? key : fmt::format("{} {}", key, node);
}

}  // namespace

std::string graph_xml(const Plan& plan) { return GraphWriter(plan).all(); }

std::string graph_dot(const Plan& plan, bool all) {
  std::string out = " digraph \"g\" {\n";
  auto to = std::back_inserter(out);
  for (const auto& action : plan.actions) {
    if (!action.runnable && !all && action.task == Task::milestone) continue;
    const auto name = dot_name(plan, action);
    fmt::format_to(to, "\"{}\" [ style={} color=\"{}\" fontcolor=\"{}\"]\n", name, action.runnable ? "bold" : "dashed",
                   action.runnable ? "green" : "red", action.task == Task::milestone ? "orange" : "black");
    for (const auto before : action.after) {
      const auto& first = plan.actions[before];
      fmt::format_to(to, "\"{}\" -> \"{}\" [ style = {}]\n", dot_name(plan, first), name,
                     action.runnable && first.runnable ? "bold" : "dashed");
    }
  }
  return out + "}\n";
}

}  // namespace relevo::status::pacemaker
