// Describes everything that decides the privileged attributes of each object, and compares two such descriptions.
//
// Comparing the edited pairs would not be enough. A value also changes when a reference gets another target, a set gets
// a rule or a score, or a resource gets another template, parent or agent.
#include "resmgr/cib/acl/privileged_attributes.hpp"

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::cib::acl {
namespace {

using model::AttributeEffect;
using model::AttributeKind;

/// For each privileged name, one description of each place that gives it a value.
using Sources = std::map<std::pair<std::string, AttributeEffect>, std::vector<std::string>>;

struct ObjectSources {
  Sources own, inherited;
};

/// The objects of a CIB, by their element name and ID.
using Objects = std::map<std::pair<std::string_view, std::string_view>, ObjectSources>;

class SourceReader {
 public:
  explicit SourceReader(const pugi::xml_node& root) : root_(root), reader_(root) {}

  Objects read() && {
    const auto configuration = root_.child("configuration");
    add_resources(configuration.child("resources"));
    // These objects always exist, so that deleting a section counts as a change.
    for (const auto* name : {"rsc_defaults", "op_defaults"})
      add_sets(configuration.child(name), AttributeKind::other_parameter, "", objects_[{name, ""}].own);
    auto& properties = objects_[{"crm_config", ""}].own;
    for (const auto& set : configuration.child("crm_config").children())
      add_set(set, AttributeKind::property, "", properties);
    for (const auto& node : configuration.child("nodes").children()) add_node(node, node);
    for (const auto& state : root_.child("status").children("node_state")) {
      add_xml_attributes(state, AttributeKind::node, "", sources_of(state).own);
      for (const auto& transient : state.children("transient_attributes")) add_node(state, transient);
    }
    return std::move(objects_);
  }

 private:
  ObjectSources& sources_of(const pugi::xml_node& object) {
    return objects_[{object.name(), xml::attribute_or(object, "id")}];
  }

  void add_node(const pugi::xml_node& node, const pugi::xml_node& owner) {
    auto& sources = sources_of(node).own;
    for (const auto& set : owner.children("instance_attributes"))
      add_set(set, AttributeKind::node, std::string(xml::attribute_or(node, "uname")), sources);
  }

  void add_resources(const pugi::xml_node& parent) {
    static const std::set<std::string_view> kinds{"primitive", "template", "group", "clone", "master", "bundle"};
    for (const auto& resource : parent.children()) {
      if (!kinds.contains(resource.name())) continue;
      add_resource(resource);
      add_resources(resource);
    }
  }

  void add_resource(const pugi::xml_node& resource) {
    const ResourceView view(resource);
    const auto parameters = model::parameter_kind(view.agent_class(), view.provider(), view.type());
    // The same value does something else for another agent. For example, the start guard would apply to another unit.
    const auto agent = fmt::format("{}:{}:{}", view.agent_class(), view.provider(), view.type());
    auto& [own, inherited] = sources_of(resource);
    add_definition(resource, parameters, agent, own);
    add_definition(view.template_element(), parameters, "template " + agent, own);
    for (auto parent = resource.parent(); std::string_view(parent.name()) != "resources"; parent = parent.parent())
      add_sets(parent, parameters, agent, inherited);
  }

  /// Adds the attributes of a resource or a template, and those of its operations.
  void add_definition(const pugi::xml_node& element, AttributeKind parameters, const std::string& context,
                      Sources& sources) {
    add_sets(element, parameters, context, sources);
    for (const auto& operations : element.children("operations"))
      for (const auto& entry : reader_.resolve(operations).children("op")) {
        const auto operation = reader_.resolve(entry);
        const auto inner = fmt::format("{} op {} {} {}", context, xml::attribute_or(operation, "name"),
                                       xml::attribute_or(operation, "interval"), xml::attribute_or(operation, "role"));
        add_xml_attributes(operation, AttributeKind::meta, inner, sources);
        add_sets(operation, parameters, inner, sources);
      }
  }

  void add_sets(const pugi::xml_node& owner, AttributeKind parameters, const std::string& context, Sources& sources) {
    for (const auto& set : owner.children("meta_attributes")) add_set(set, AttributeKind::meta, context, sources);
    for (const auto& set : owner.children("instance_attributes")) add_set(set, parameters, context, sources);
  }

  void add_set(const pugi::xml_node& entry, AttributeKind kind, const std::string& context, Sources& sources) {
    const auto set = reader_.resolve(entry);
    std::string conditions;
    for (const auto& pair : set.children("nvpair")) {
      // A reference to a pair takes its value, and can give it another name.
      const auto target = reader_.resolve(pair);
      const auto name = xml::attribute_or(pair, "name", xml::attribute_or(target, "name"));
      const auto effect = model::attribute_effect(kind, name);
      if (effect == AttributeEffect::own_object) continue;
      if (conditions.empty()) conditions = fmt::format("{} {} {}", context, entry.name(), conditions_of(set));
      // Some readers do not follow references, so replacing a pair with a reference is a change.
      sources[{std::string(name), effect}].push_back(fmt::format("{} {} {} {} {}", conditions, set != entry,
                                                                 target != pair, !target.attribute("value").empty(),
                                                                 xml::attribute_or(target, "value")));
    }
  }

  /// Returns a text that changes with the precedence of a set, and with its rules.
  std::string conditions_of(const pugi::xml_node& set) {
    auto text =
        fmt::format("{} {}", xml::attribute_or(set, "id") == "cib-bootstrap-options", xml::attribute_or(set, "score"));
    std::vector<pugi::xml_node> rules;
    for (const auto& rule : set.children("rule")) rules.push_back(rule);
    std::set<pugi::xml_node> seen;  // References can form a cycle.
    for (std::size_t i = 0; i < rules.size(); ++i) {
      const auto rule = reader_.resolve(rules[i]);
      if (!rule || !seen.insert(rule).second) continue;
      text += xml::print(rule, xml::Style::compact);
      for (const auto& found : rule.select_nodes(".//*[@id-ref]")) rules.push_back(found.node());
    }
    return text;
  }

  static void add_xml_attributes(const pugi::xml_node& element, AttributeKind kind, const std::string& context,
                                 Sources& sources) {
    for (const auto& attribute : element.attributes())
      if (const auto effect = model::attribute_effect(kind, attribute.name()); effect != AttributeEffect::own_object)
        sources[{attribute.name(), effect}].push_back(fmt::format("{} {}", context, attribute.value()));
  }

  pugi::xml_node root_;
  rules::AttributeReader reader_;
  Objects objects_;
};

/// Returns a name of `one` that has other sources in `other`.
std::optional<PrivilegedAttribute> first_not_in(const Sources& one, const Sources& other) {
  for (const auto& [attribute, places] : one)
    if (const auto found = other.find(attribute); found == other.end() || found->second != places)
      return PrivilegedAttribute{attribute.first, attribute.second};
  return std::nullopt;
}

std::optional<PrivilegedAttribute> first_difference(const Sources& before, const Sources& after) {
  auto found = first_not_in(after, before);
  return found ? found : first_not_in(before, after);
}

}  // namespace

std::optional<PrivilegedAttribute> changed_privileged_attribute(const pugi::xml_node& before,
                                                                const pugi::xml_node& after) {
  const auto old_objects = SourceReader(before).read();
  for (const auto& [object, sources] : SourceReader(after).read()) {
    const auto old = old_objects.find(object);
    const bool is_new = old == old_objects.end();
    auto changed = is_new ? first_not_in(sources.own, {}) : first_difference(old->second.own, sources.own);
    if (!changed && !is_new) changed = first_difference(old->second.inherited, sources.inherited);
    if (changed) return changed;
  }
  return std::nullopt;
}

}  // namespace relevo::cib::acl
