// One function for each form of a field. This is the inverse of element_reader.cpp.
#include "resmgr/manifest/writer.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/rule_format.hpp"

namespace relevo::manifest {
namespace {

Value attribute_value(const pugi::xml_node& element, const char* name) {
  const auto text = xml::attribute(element, name);
  return text ? Value::of(*text) : Value();
}

Value pairs_value(const pugi::xml_node& set) {
  std::map<std::string_view, std::string_view> sorted;
  for (const auto& pair : set.children("nvpair"))
    if (const auto name = xml::attribute_or(pair, "name"); !name.empty())
      sorted.emplace(name, pair.attribute("value").value());
  Value map;
  for (const auto& [name, text] : sorted) map.add(name, Value::of(text));
  return map;
}

/// Returns the rule of an element if it can be written as one text.
pugi::xml_node single_rule(const pugi::xml_node& element) {
  const auto rule = element.child("rule");
  return rule.next_sibling("rule") || rule.attribute("role") ? pugi::xml_node() : rule;
}

Value rules_value(const pugi::xml_node& element) {
  if (const auto rule = single_rule(element)) return Value::of(edit::rule_as_argument(rule));
  Value list;
  for (const auto& rule : element.children("rule")) {
    Value map;
    map.add("when", Value::of(edit::rule_as_argument(rule)));
    for (const auto* name : {"score", "score-attribute", "role"}) map.add(name, attribute_value(rule, name));
    list.append(std::move(map));
  }
  return list;
}

class ElementWriter {
 public:
  explicit ElementWriter(Layout layout) : is_compact_(layout == Layout::compact) {}

  [[nodiscard]] Value element_value(const pugi::xml_node& element) const {
    Value map{Value::Type::map};
    // Commands refer to a recipient by its ID.
    if (has_tag(element, {"recipient"})) map.add("id", attribute_value(element, "id"));
    const auto& fields = fields_of(element);
    for (const auto& field : fields) map.add(field.key, field_value(element, field));
    const auto short_form = std::ranges::find(fields, true, &Field::is_short_form);
    if (is_compact_ && map.items.size() == 1 && short_form != fields.end() && map.items.front().key == short_form->key)
      return std::move(map.items.front());
    return map;
  }

 private:
  [[nodiscard]] Value field_value(const pugi::xml_node& element, const Field& field) const {
    Value list;
    switch (field.form) {
      case Form::attribute:
        if (has_tag(element, {"rsc_location"}) && field.key.starts_with("score") && element.child("rule"))
          return attribute_value(single_rule(element), field.xml);
        return is_default(element, field) ? Value() : attribute_value(element, field.xml);
      case Form::agent:
        return element.attribute("class") ? Value::of(to_string(edit::agent_of(element))) : Value();
      case Form::sets:
        return sets_value(element, field.xml);
      case Form::values:
        return pairs_value(element);
      case Form::monitor:
        return monitor_value(element);
      case Form::children:
        return field.key == "operations" ? operations_value(element) : children_value(element, field.xml);
      case Form::resources:
        return resources_value(element, field.xml);
      case Form::rule:
        return rules_value(element);
      case Form::references:
        if (field.key == "resource") return attribute_value(element.child(field.xml), "id");
        for (const auto& reference : element.children(field.xml)) list.append(attribute_value(reference, "id"));
        break;
      case Form::devices:
        for (const auto& device : split(xml::attribute_or(element, field.xml), ',')) list.append(Value::of(device));
        break;
      case Form::select:
        for (const auto& type : element.child(field.xml).children())
          list.append(Value::of(split(type.name(), '_').back()));
    }
    return list;
  }

  static bool is_default(const pugi::xml_node& element, const Field& field) {
    const auto text = xml::attribute_or(element, field.xml);
    if (field.key == "interval") return (text == "0" || text == "0s") && xml::attribute(element, "name") != "monitor";
    return field.key == "type" && text == "member";
  }

  [[nodiscard]] Value children_value(const pugi::xml_node& element, const char* tag) const {
    Value list;
    for (const auto& child : element.children(tag)) list.append(element_value(child));
    return list;
  }

  [[nodiscard]] Value sets_value(const pugi::xml_node& element, const char* tag) const {
    std::vector<pugi::xml_node> sets;
    for (const auto& set : element.children(tag))
      if (set.first_child() || !is_plain_set(set)) sets.push_back(set);
    if (sets.size() == 1 && is_plain_set(sets.front())) return pairs_value(sets.front());
    Value list;
    for (const auto& set : sets) list.append(element_value(set));
    return list;
  }

  /// Returns the operation for the key `monitor`, which is used if the resource has exactly one monitor.
  [[nodiscard]] pugi::xml_node single_monitor(const pugi::xml_node& element) const {
    std::vector<pugi::xml_node> monitors;
    for (const auto& operation : element.child("operations").children())
      if (xml::attribute(operation, "name") == "monitor") monitors.push_back(operation);
    return is_compact_ && monitors.size() == 1 ? monitors.front() : pugi::xml_node();
  }

  [[nodiscard]] Value without_name(const pugi::xml_node& operation) const {
    auto map = element_value(operation);
    std::erase_if(map.items, [](const Value& entry) { return entry.key == "name"; });
    return map;
  }

  [[nodiscard]] Value monitor_value(const pugi::xml_node& element) const {
    const auto monitor = single_monitor(element);
    if (!monitor) return {};
    auto map = without_name(monitor);
    if (map.items.size() == 1) return attribute_value(monitor, "interval");
    return map;
  }

  [[nodiscard]] Value operations_value(const pugi::xml_node& element) const {
    const auto monitor = single_monitor(element);
    Value operations;
    std::map<std::string, int> counts;
    for (const auto& operation : element.child("operations").children()) {
      const std::string name = operation.attribute("name").value();
      const int number = ++counts[name];
      if (!is_compact_)
        operations.add(number == 1 ? name : fmt::format("{}.{}", name, number), without_name(operation));
      else if (operation != monitor)
        operations.append(element_value(operation));
    }
    return operations;
  }

  [[nodiscard]] Value resources_value(const pugi::xml_node& constraint, const char* attribute) const {
    if (constraint.attribute(attribute)) return attribute_value(constraint, attribute);
    auto value = children_value(constraint, "resource_set");
    if (value.items.size() == 1 && value.items.front().is_list()) return std::move(value.items.front());
    value.add("pattern", attribute_value(constraint, "rsc-pattern"));
    return value;
  }

  bool is_compact_;
};

}  // namespace

Value to_value(const Object& object, Layout layout) {
  return is_main_set(object.key.kind) ? pairs_value(object.element)
                                      : ElementWriter(layout).element_value(object.element);
}

}  // namespace relevo::manifest
