// The record is a property set with one nvpair for each name. Its value is `RESOURCE OWNER SET-TYPE NAME`.
// An entry outlives its value, so that an old export cannot restore a value that the agent has deleted.
#include "resmgr/manifest/state/agent_state.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/mirror_attributes.hpp"

namespace relevo::manifest {
namespace {

/// A utilization attribute that an agent sets, unless a parameter prevents it.
struct MeasuredUtilization {
  std::string_view agent, parameter_prefix, name;
  bool is_default = true, is_of_node = false;
};

constexpr MeasuredUtilization measured_utilizations[] = {
    {"NodeUtilization", "utilization_", "cpu", true, true},
    {"NodeUtilization", "utilization_", "host_memory", true, true},
    {"NodeUtilization", "utilization_", "hv_memory", true, true},
    {"VirtualDomain", "autoset_utilization_", "cpu"},
    {"VirtualDomain", "autoset_utilization_", "host_memory"},
    {"VirtualDomain", "autoset_utilization_", "hv_memory"},
    {"Xen", "autoset_utilization_", "cpu", false},
    {"Xen", "autoset_utilization_", "hv_memory", false},
};

/// All nodes share one location, because an agent writes the same name on each of them.
std::string value_location(const Key& owner, std::string_view set_type, std::string_view name) {
  return fmt::format("{}{} {} {}", section_of(owner.kind), owner.kind == Kind::resource ? "/" + owner.name : "",
                     set_type, name);
}

std::string value_location(const Key& owner, const pugi::xml_node& pair) {
  return value_location(owner, pair.parent().name(), pair.attribute("name").value());
}

/// Returns the resource and the location of an entry of the record.
std::pair<std::string_view, std::string_view> read_agent_entry(const pugi::xml_node& entry) {
  const std::string_view text = entry.attribute("value").value();
  const auto space = text.find(' ');
  if (space == std::string_view::npos) return {};
  return {text.substr(0, space), text.substr(space + 1)};
}

/// Returns the nvpairs that crm_attribute and crm_resource can write. They skip a set with a rule.
std::vector<pugi::xml_node> writable_pairs(const Object& object) {
  std::vector<pugi::xml_node> pairs;
  const auto add_set = [&](const pugi::xml_node& set) {
    if (set.child("rule")) return;
    for (const auto& pair : set.children("nvpair")) pairs.push_back(pair);
  };
  const auto kind = object.key.kind;
  if (kind == Kind::properties || kind == Kind::property_set) add_set(object.element);
  if (kind == Kind::node || kind == Kind::resource)
    for (const auto& set : object.element.children()) add_set(set);
  return pairs;
}

std::optional<bool> boolean_parameter(const pugi::xml_node& resource, std::string_view name) {
  for (const auto& set : resource.children("instance_attributes"))
    for (const auto& pair : set.children("nvpair"))
      if (xml::attribute(pair, "name") == name) return parse_bool(xml::attribute_or(pair, "value"));
  return std::nullopt;
}

/// Returns the texts by which has_same_configuration() compares the objects.
std::vector<std::pair<Key, std::string>> configuration_texts(const Objects& objects, const AgentState& state) {
  std::vector<std::pair<Key, std::string>> texts;
  for (const auto& object : state.without_values(objects))
    if (!is_state_object(object) && object.key != Key{Kind::record, std::string(agent_record_id)} &&
        object.key != Key{Kind::record, std::string(cib::temporary_records_id)})
      texts.emplace_back(object.key, canonical_text(object.element));
  return texts;
}

}  // namespace

std::vector<cib::Operation> record_agent_value(const cib::Document& document, const cib::edit::PairOwner& owner,
                                               std::string_view name, std::string_view resource) {
  const bool is_property = owner.section == "crm_config";
  if (!is_property && owner.section != "nodes" && owner.section != "resources") return {};
  if (name.empty() || is_operational_setting(name) ||
      (is_property && model::find_option(model::cluster_options(), name) != nullptr))
    return {};
  const auto id = model::primitive_id(resource);
  const auto primitive = xml::find(document.section("resources"), "primitive", id);
  // Other tools add a property to the first set, so that set must not be a record.
  if (!primitive || !document.section("crm_config").first_child()) return {};
  // The parameters of these agents decide, so that an administrator can take the value over.
  const auto agent = cib::ResourceView(primitive).type();
  if (owner.block == "utilization" &&
      std::ranges::count(measured_utilizations, agent, &MeasuredUtilization::agent) != 0)
    return {};

  const auto kind = is_property ? Kind::properties : owner.section == "nodes" ? Kind::node : Kind::resource;
  const auto location = value_location({kind, owner.id}, owner.block, name);
  // The ID depends only on the entry, so nodes that record it at the same time make the same change.
  const auto value = fmt::format("{} {}", id, location);
  const auto entry_id = fmt::format("{}-{}", agent_record_id, model::md5_hex(value));
  const auto record = xml::child(document.section("crm_config"), "cluster_property_set", agent_record_id);
  if (xml::child(record, "nvpair", entry_id)) return {};
  return {{cib::Verb::modify, "crm_config",
           fmt::format(R"(<crm_config><cluster_property_set id="{0}"><nvpair id="{1}" name="{1}" value="{2}"/>)"
                       "</cluster_property_set></crm_config>",
                       agent_record_id, entry_id, xml::escape(value))}};
}

bool is_temporary_constraint(const Key& key) {
  return key.kind == Kind::constraint && (key.name.starts_with("cli-") || key.name.starts_with("pcs-relocate-"));
}

bool is_drbd_constraint(const Object& object) {
  const auto& id = object.key.name;
  if (!has_tag(object.element, {"rsc_location"})) return false;
  if (id.starts_with(model::drbd_constraint_prefix)) return true;
  // With --id-prefix, the handler is recognized by the IDs that it derives from the prefix.
  const std::string resource = object.element.attribute("rsc").value();
  if (!id.ends_with("-" + resource)) return false;
  const auto prefix = id.substr(0, id.size() - resource.size());
  const auto rule = object.element.child("rule"), expression = rule.child("expression");
  return xml::attribute_or(rule, "id") == prefix + "rule-" + resource && rule.attribute("role") &&
         xml::attribute(rule, "score") == "-INFINITY" && xml::attribute(expression, "operation") == "ne" &&
         xml::attribute_or(expression, "id").starts_with(prefix + "expr-");
}

bool is_state_object(const Object& object) {
  const auto& id = object.key.name;
  if (object.key.kind == Kind::property_set) return !object.element.first_child() && is_plain_set(object.element);
  return object.key.kind == Kind::constraint &&
         (id.starts_with("cli-drill-") || id.starts_with("pcs-relocate-") || is_drbd_constraint(object));
}

bool is_prunable(const Object& object) {
  const auto& key = object.key;
  return key.kind != Kind::record && !is_permanent(key.kind) && !is_temporary_constraint(key) &&
         !is_state_object(object);
}

AgentState::AgentState(const Objects& current, const Objects& wanted) {
  add_resources(wanted);
  add_resources(current);
  const auto* record = current.find({Kind::record, std::string(agent_record_id)});
  if (record == nullptr) return;
  IdSet listed;
  for (const auto& object : wanted)
    for (const auto& pair : writable_pairs(object)) listed.insert(value_location(object.key, pair));
  for (const auto& entry : record->element.children("nvpair")) {
    const auto [resource, location] = read_agent_entry(entry);
    // A promotion score has no use except for its resource, so only an old export can contain it.
    const bool is_taken_over = listed.contains(location) && !resources_.contains(resource) &&
                               !location.ends_with(fmt::format(" master-{}", resource));
    if (!is_taken_over) locations_.emplace(location);
  }
}

void AgentState::add_resources(const Objects& objects) {
  for (const auto& object : objects)
    if (object.key.kind == Kind::resource && resources_.insert(object.key.name).second) add_resource(object, objects);
}

void AgentState::add_recorded_names(const Objects& objects) {
  if (const auto* record = objects.find({Kind::record, std::string(agent_record_id)}))
    for (const auto& entry : record->element.children("nvpair")) locations_.emplace(read_agent_entry(entry).second);
}

void AgentState::add_resource(const Object& resource, const Objects& objects) {
  const auto* found = objects.find({Kind::resource, resource.element.attribute("template").value()});
  const auto base = found != nullptr ? found->element : pugi::xml_node();
  if (!has_tag(resource.element, {"primitive"})) return;
  const auto agent = xml::attribute_or(resource.element, "type", xml::attribute_or(base, "type"));
  if (agent.starts_with("azure-events")) has_azure_agent_ = true;
  for (const auto& measured : measured_utilizations) {
    if (measured.agent != agent) continue;
    const auto parameter = fmt::format("{}{}", measured.parameter_prefix, measured.name);
    if (boolean_parameter(resource.element, parameter)
            .value_or(boolean_parameter(base, parameter).value_or(measured.is_default)))
      locations_.insert(
          value_location(measured.is_of_node ? Key{Kind::node} : resource.key, "utilization", measured.name));
  }
}

bool AgentState::is_known_node_attribute(std::string_view name) const {
  constexpr std::string_view score = "master-", data_status = "-data-status";
  if (name.starts_with(score) && resources_.contains(model::primitive_id(name.substr(score.size())))) return true;
  // ocf:heartbeat:pgsql
  if (name.ends_with(data_status) && resources_.contains(name.substr(0, name.size() - data_status.size()))) return true;
  if (has_azure_agent_ && (name.starts_with("azure-events") || name == "azName" || name == "#health-azure"))
    return true;
  return name.starts_with("rmq-node-attr-last-known-") || (name.starts_with("db2hadr_") && name.ends_with("_fal"));
}

bool AgentState::is_known_property(std::string_view name) const {
  if (has_azure_agent_ && (name.starts_with("azure-events") || name.starts_with("hostName_"))) return true;
  // The agents of MySQL, MariaDB and Redis write the first, and `relevo migrate` writes the second.
  return name.ends_with("_REPL_INFO") || name == "relevo-migrate-fencing";
}

bool AgentState::is_state(const Key& owner, std::string_view set_type, std::string_view name) const {
  if (owner.kind == Kind::node && set_type == "instance_attributes" && is_known_node_attribute(name)) return true;
  if (set_type == "cluster_property_set" && is_known_property(name)) return true;
  return !locations_.empty() && locations_.contains(value_location(owner, set_type, name));
}

std::vector<pugi::xml_node> AgentState::values_in(const Object& object) const {
  auto pairs = writable_pairs(object);
  std::erase_if(pairs, [&](const pugi::xml_node& pair) {
    return !is_state(object.key, pair.parent().name(), pair.attribute("name").value());
  });
  return pairs;
}

void AgentState::remove_values(const Object& object) const {
  for (const auto& pair : values_in(object)) pair.parent().remove_child(pair);
}

Objects AgentState::without_values(const Objects& objects) const {
  Objects copies;
  for (const auto& object : objects) remove_values(copies.add(object));
  return copies;
}

void AgentState::copy_values(const Object& source, const Object& target) const {
  const auto wanted = values_in(source);
  // An object whose state is current keeps the order of its nvpairs.
  if (std::ranges::equal(wanted, values_in(target), [](const auto& a, const auto& b) { return xml::equal(a, b); }))
    return;
  remove_values(target);
  copy_shared_setting(wanted, target);
}

void AgentState::update_record(const Object& object) const {
  if (object.key.kind != Kind::record || object.key.name != agent_record_id) return;
  for (auto entry = object.element.first_child(); entry;) {
    const auto next = entry.next_sibling();
    if (!locations_.contains(read_agent_entry(entry).second)) entry.parent().remove_child(entry);
    entry = next;
  }
}

std::vector<std::string> replication_state_names(const std::string& resource) {
  return {"master-" + resource, resource + "-data-status", resource + "_REPL_INFO",
          "rmq-node-attr-last-known-" + resource};
}

bool has_same_configuration(const cib::Document& earlier, const cib::Document& later) {
  const Objects old_objects(earlier), new_objects(later);
  const AgentState state(new_objects);
  return configuration_texts(old_objects, state) == configuration_texts(new_objects, state);
}

}  // namespace relevo::manifest
