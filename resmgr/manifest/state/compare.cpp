// Builds the canonical text of an element, and finds the shared settings of an object.
#include "resmgr/manifest/state/compare.hpp"

#include <algorithm>

#include "common/xml/tree.hpp"
#include "resmgr/manifest/state/references.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::manifest {
namespace {

bool is_significant(const pugi::xml_node& element, std::string_view name, std::string_view value,
                    const IdSet& kept_ids) {
  if (name == "id") return is_reference_element(element) || (kept_ids.contains(value) && !has_tag(element, {"node"}));
  if (has_tag(element, {"rule"})) {
    if (name == "boolean-op") return value != "and" && element.first_child() != element.last_child();
    return name != "score" || has_tag(element.parent(), {"rsc_location"});
  }
  if (has_tag(element, {"op"})) return name != "interval" || (value != "0" && value != "0s");
  if (has_tag(element, {"node"})) return name != "type" || value != "member";
  if (has_tag(element, {"expression"})) return name != "value-source" || value != "literal";
  return name != "operation" || value != "in_range";
}

}  // namespace

std::string canonical_text(const pugi::xml_node& element, const IdSet& kept_ids) {
  std::map<std::string_view, std::string_view> attributes;
  for (const auto& attribute : element.attributes())
    if (is_significant(element, attribute.name(), attribute.value(), kept_ids))
      attributes[attribute.name()] = attribute.value();
  std::string content;
  for (const auto& [name, value] : attributes) content += fmt::format(" {}=\"{}\"", name, xml::escape(value));
  // Children with the same tag and name keep their order, because it decides precedence or start order.
  std::multimap<std::pair<std::string_view, std::string_view>, pugi::xml_node> children;
  for (const auto& child : element.children())
    children.insert({{child.name(), child.attribute("name").value()}, child});
  for (const auto& [order, child] : children) content += canonical_text(child, kept_ids);
  if (content.empty() &&
      has_tag(element, {"instance_attributes", "meta_attributes", "utilization", "cluster_property_set", "operations"}))
    return {};
  return fmt::format("<{}{}>", element.name(), content);
}

SharedSettings shared_settings(const Object& object) {
  SharedSettings settings;
  const auto kind = object.key.kind;
  const auto add_set = [&](const pugi::xml_node& set) {
    for (const auto& pair : set.children("nvpair")) {
      const std::string_view name = pair.attribute("name").value();
      if (is_permanent(kind) || is_operational_setting(name) || name.starts_with(model::secret_attribute_prefix))
        settings[fmt::format("{} {}", set.name(), kind == Kind::properties ? model::canonical_name(name) : name)]
            .push_back(pair);
    }
  };
  if (is_main_set(kind)) add_set(object.element);
  for (const auto& set : object.element.children())
    if (!set.child("rule") && (kind == Kind::node || (kind == Kind::resource && has_tag(set, {"meta_attributes"}))))
      add_set(set);
  return settings;
}

std::vector<std::string> values_of(const SharedSettings& settings, const std::string& key) {
  std::vector<std::string> values;
  if (const auto found = settings.find(key); found != settings.end())
    for (const auto& pair : found->second) values.push_back(canonical_text(pair));
  return values;
}

void remove_shared_settings(const Object& object,
                            const std::function<bool(const std::string&, std::string_view)>& select) {
  for (const auto& [key, pairs] : shared_settings(object))
    if (select(key, pairs.front().attribute("name").value()))
      for (const auto& pair : pairs) pair.parent().remove_child(pair);
}

void copy_shared_setting(const std::vector<pugi::xml_node>& pairs, const Object& object) {
  auto element = object.element;
  for (const auto& pair : pairs) {
    const auto source = pair.parent();
    const bool is_set = is_main_set(object.key.kind) || is_extra_set(object.key.kind);
    auto set = is_set ? element : xml::child(element, source.name(), xml::attribute_or(source, "id"));
    if (!set) {
      set = element.append_child(source.name());
      xml::set_attribute(set, "id", xml::attribute_or(source, "id"));
    }
    set.append_copy(pair);
  }
}

bool is_operational_setting(std::string_view name) {
  return name == "target-role" || name == "is-managed" || name == "maintenance" || name == "maintenance-mode" ||
         name == "standby";
}

}  // namespace relevo::manifest
