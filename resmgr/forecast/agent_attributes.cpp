// Lists what each known agent writes at a start and at a stop.
#include "resmgr/forecast/agent_attributes.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/forecast/attribute_readers.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/storage_agents.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::forecast {
namespace {

using AgentParameters = std::map<std::string, std::string>;

/// One attribute of an agent.
struct WrittenAttribute {
  std::string name;
  std::string started;                      ///< the value on a healthy node
  std::optional<std::string> stopped = "";  ///< empty if a stop deletes the attribute; not set if a stop keeps it
  bool is_measured = true;                  ///< `started` depends on the result of a test
};

std::int64_t bounded_number(std::string_view text) {
  return std::clamp<std::int64_t>(parse_int(text).value_or(1), -model::Score::infinity, model::Score::infinity);
}

std::vector<WrittenAttribute> tracker_attributes(const AgentParameters& parameters) {
  constexpr std::string_view instance_prefix = "instance-", priority_prefix = "priority=";
  std::vector<WrittenAttribute> all;
  for (const auto& [name, options] : parameters) {
    if (!name.starts_with(instance_prefix)) continue;
    std::int64_t priority = 100, bonus = 0;
    for (const auto& option : words(options)) {
      if (option.starts_with(priority_prefix)) priority = bounded_number(option.substr(priority_prefix.size()));
      if (option == "nopreempt" || option == "checks-decide") bonus = vip_score::healthy_bonus;
    }
    all.push_back({vip_score::attribute_of(name.substr(instance_prefix.size())),
                   std::to_string(priority * vip_score::priority_point + bonus), std::nullopt});
  }
  return all;
}

/// `read_parameters` is called only for a known agent.
template <class ReadParameters>
std::vector<WrittenAttribute> written_by(std::string_view provider, std::string_view type, const std::string& id,
                                         const ReadParameters& read_parameters) {
  const auto value = [&](const char* name, const std::string& fallback = "") {
    const std::string found = read_parameters()[name];
    return found.empty() ? fallback : found;
  };
  if (provider == "relevo" && type == "tracker") return tracker_attributes(read_parameters());
  if (provider == "heartbeat") {
    if (type == "ethmonitor") return {{value("name", "ethmonitor-" + value("interface")), value("multiplier", "1")}};
    if (type == "ovsmonitor") return {{value("name", "ovsmonitor-" + value("bond")), value("multiplier", "1")}};
    if (type == "storage-mon") return {{"#health-" + id, "green", std::nullopt}};
  }
  if (provider != "pacemaker") return {};
  if (type == "ping")
    return {{value("name", "pingd"),
             std::to_string(std::ssize(words(value("host_list"))) * bounded_number(value("multiplier")))}};
  if (type == "attribute")
    return {{value("name", "opa-" + id), value("active_value", "1"), value("inactive_value", "0"), false}};
  if (type == "ifspeed") return {{value("name", "ifspeed"), value("weight_base", "1000")}};
  if (type == "HealthCPU") return {{"#health-cpu", "green", std::nullopt}};
  if (type == "HealthIOWait") return {{"#health-iowait", "green", std::nullopt}};
  if (type == "HealthSMART") return {{"#health-smart", "green"}};
  return {};
}

/// A systemd unit is not in this list, because its commands can call attrd_updater.
bool writes_no_attribute(const scheduler::PlannedResource& resource) {
  constexpr std::array<std::string_view, 5> types{"IPaddr2", "IPaddr", "Route", "Dummy", "healthcheck"};
  const bool is_packaged =
      resource.provider == "heartbeat" || resource.provider == "pacemaker" || resource.provider == "relevo";
  return model::is_fence_class(resource.standard) ||
         (is_packaged && (model::is_mount_agent(resource.type) || std::ranges::count(types, resource.type) > 0));
}

std::set<std::string> attributes_of_known_agents(const scheduler::ClusterState& cluster) {
  std::set<std::string> names;
  for (const auto index : cluster.instances.indexes()) {
    const auto& instance = cluster.instances[index];
    const auto& resource = cluster.resources[instance.resource];
    if (resource.orphan || instance.number > 0) continue;
    for (const auto node : cluster.nodes.indexes()) {
      const auto read = [&] {
        AgentParameters all;
        for (const auto& one : scheduler::parameters(cluster, index, node)) all.emplace(one.name, one.value);
        return all;
      };
      for (const auto& one : written_by(resource.provider, resource.type, std::string(instance.history_name), read))
        names.insert(one.name);
    }
  }
  return names;
}

/// Returns the attributes that describe a node, and that no node overrides with a transient value.
std::set<std::string> permanent_attributes(const cib::Document& document) {
  std::set<std::string> names{"#uname", "#id", "#kind", "#cluster-name", "#site-name"};
  for (const auto node : document.section("nodes").children())
    for (const auto attributes : node.children("instance_attributes"))
      for (const auto pair : attributes.children("nvpair"))
        // Database agents store these two permanently.
        if (const auto name = xml::attribute_or(pair, "name");
            !name.starts_with("master-") && !name.ends_with("-data-status"))
          names.emplace(name);
  for (const auto state : document.section("status").children("node_state"))
    for (const auto attributes : state.child("transient_attributes").children())
      for (const auto pair : attributes.children()) names.erase(pair.attribute("name").value());
  return names;
}

}  // namespace

void AgentAttributes::apply(const SimulatedTransition& transition, cib::Document& document, WallTime now) {
  using scheduler::Task;
  const auto& plan = transition.plan;
  StatusWriter writer(document.root(), now);
  for (const auto id : transition.executed) {
    const auto& action = plan.actions[id];
    if (action.task < Task::start || action.task > Task::reload || action.task == Task::notify) continue;
    const auto& resource = plan.resources[action.resource];
    const auto& node = plan.nodes[action.node].name;
    has_unknown_writer_ |= !writes_no_attribute(resource);
    const auto read = [&] {
      const auto all = scheduler::attributes_of(plan, action);
      return AgentParameters(all.begin(), all.end());
    };
    // Without this parameter, the redis agent scores each instance by its number of clients.
    if (action.task == Task::promote && resource.type == "redis" &&
        !parse_bool(read()["wait_last_known_master"]).value_or(false))
      rescored_.insert(resource.name);
    for (const auto& attribute : written_by(resource.provider, resource.type, resource.name, read)) {
      auto& last = last_values_[{node, attribute.name}];
      if (auto current = writer.transient(node, attribute.name); !current.empty()) last = std::move(current);
      auto next = attribute.stopped;
      if (action.task != Task::stop && action.task != Task::migrate_to) {
        // After a restart, the last result of the test is the best guess.
        next = attribute.is_measured && !last.empty() ? last : attribute.started;
        if (attribute.is_measured) guessed_.insert(attribute.name);
      } else if (!xml::find(document.section("resources"), "primitive", model::primitive_id(resource.name))) {
        guessed_.insert(attribute.name);  // the parameters of a deleted resource are not known
      }
      if (next && next->empty()) writer.remove_transient(node, attribute.name);
      if (next && !next->empty()) writer.set_transient(node, attribute.name, *next);
    }
  }
}

std::map<std::string, std::set<std::string>> AgentAttributes::open_rules(const cib::Document& before,
                                                                         const scheduler::ClusterState& cluster) const {
  std::map<std::string, std::set<std::string>> open;
  for (const auto& id : rescored_)
    if (const auto index = find_resource(cluster, id)) open["master-" + id] = with_dependents(cluster, {*index});
  const auto readers = has_unknown_writer_ ? attribute_readers(cluster) : AttributeReaders();
  if (readers.empty()) return open;
  auto certain = permanent_attributes(before);
  certain.merge(attributes_of_known_agents(cluster));
  for (const auto& [name, resources] : readers)
    if (guessed_.contains(name) || !certain.contains(name))
      if (auto affected = with_dependents(cluster, resources); !affected.empty()) open[name].merge(affected);
  return open;
}

}  // namespace relevo::forecast
