// One function for each form of a field. Attribute values are checked with the CIB schema, and rules are parsed by
// resmgr/edit.
#include "resmgr/manifest/element_reader.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/validate.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/rule_parser.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::manifest {
namespace {

UserMessage subject_of(const Value& value) {
  return value.key.empty() ? msg::manifest::this_item() : msg::manifest::value_of_key(value.key);
}

/// The score of a location with rules belongs to each rule that has none of its own.
void move_score_to_rules(pugi::xml_node location) {
  const auto score =
      location.attribute("score-attribute") ? location.attribute("score-attribute") : location.attribute("score");
  for (auto rule : location.children("rule"))
    if (!rule.attribute("score") && !rule.attribute("score-attribute")) rule.append_copy(score);
  location.remove_attribute(score);
}

void add_default_values(pugi::xml_node element) {
  if (has_tag(element, {"op"}) && !element.attribute("interval"))
    xml::set_attribute(element, "interval", xml::attribute(element, "name") == "monitor" ? "60s" : "0s");
  if (!has_tag(element, {"rsc_location", "rsc_colocation"})) return;
  if (!element.attribute("score") && !element.attribute("score-attribute"))
    xml::set_attribute(element, "score", "INFINITY");
  if (element.child("rule")) move_score_to_rules(element);
}

edit::RuleContext rule_context_of(Kind kind) {
  if (kind == Kind::resource_defaults_set) return edit::RuleContext::resources;
  return kind == Kind::operation_defaults_set ? edit::RuleContext::operations : edit::RuleContext::nodes;
}

}  // namespace

std::span<const Value> entries_of(const Value& value, Problems& problems) {
  if (!value.is_text() && !value.is_list()) return value.items;
  problems.error(value.line, msg::manifest::expected_map(subject_of(value)));
  return {};
}

std::span<const Value> items_of(const Value& value) {
  if (value.is_text() || value.is_map()) return {&value, 1};
  return value.items;
}

bool expect_text(const Value& value, Problems& problems) {
  if (value.is_text()) return true;
  problems.error(value.line, value.type == Value::Type::nothing ? msg::manifest::value_missing(subject_of(value))
                                                                : msg::manifest::expected_text(subject_of(value)));
  return false;
}

void check_keys(const Value& map, const std::vector<std::string>& known, Problems& problems) {
  for (const auto& entry : entries_of(map, problems))
    if (std::ranges::find(known, entry.key) == known.end())
      problems.error(entry.line,
                     msg::manifest::unknown_key(entry.key, problems.suggestion(entry.key, known), join(known, ", ")));
}

std::string full_node_name(const cib::Document& document, const std::string& name) {
  std::string full = edit::find_node(document, name).value_or(pugi::xml_node()).attribute("uname").value();
  if (!full.starts_with(name + ".") || edit::is_remote_node(document, name)) return name;
  return full;
}

pugi::xml_node ElementReader::append(pugi::xml_node parent, const char* tag, const Value& source) {
  if (std::string_view(tag) == "op")
    parent = parent.child("operations") ? parent.child("operations") : parent.append_child("operations");
  const auto child = parent.append_child(tag);
  manifest_.lines[{child, ""}] = source.line;
  return child;
}

void ElementReader::read_element(pugi::xml_node element, const Value& value) {
  auto fields = fields_of(element);
  const auto short_form = std::ranges::find(fields, true, &Field::is_short_form);
  if (!value.is_map() && short_form != fields.end()) return read_field(element, *short_form, value);
  if (element != object_.element) fields.push_back({"id", Form::attribute, "id"});
  std::vector<std::string> keys;
  for (const auto& field : fields) {
    if (element.attribute(field.xml)) continue;  // the name of the operation under the key `monitor`
    keys.emplace_back(field.key);
    if (const auto* entry = value.find(field.key)) read_field(element, field, *entry);
  }
  check_keys(value, keys, problems_);
  add_default_values(element);
}

void ElementReader::read_field(pugi::xml_node element, const Field& field, const Value& value) {
  switch (field.form) {
    case Form::attribute:
      return read_attribute(element, field.xml, value);
    case Form::agent:
      return read_agent(element, value);
    case Form::values:
      return read_values(element, value);
    case Form::monitor:
      return read_monitor(element, value);
    case Form::resources:
      return read_resources(element, field.xml, value);
    case Form::devices:
      return read_devices(element, value);
    case Form::select:
      return read_select(element, value);
    case Form::sets:
      if (!value.is_list()) return read_values(append(element, field.xml, value), value);
      [[fallthrough]];
    case Form::children:
      for (const auto& item : items_of(value)) read_element(append(element, field.xml, item), item);
      return;
    case Form::references:
      for (const auto& item : items_of(value))
        if (expect_text(item, problems_)) xml::set_attribute(append(element, field.xml, item), "id", item.text);
      return;
    case Form::rule:
      // Only a location constraint can have several rules.
      if (!value.is_list() || !has_tag(element, {"rsc_location"})) return read_rule(element, value);
      for (const auto& item : value.items) read_rule(element, item);
  }
}

void ElementReader::read_attribute(pugi::xml_node element, const char* name, const Value& value) {
  if (!expect_text(value, problems_)) return;
  const bool is_node = std::string_view(name) == "node" || std::string_view(name) == "target";
  xml::set_attribute(element, name, is_node ? full_node_name(target_, value.text) : value.text);
  manifest_.lines[{element, name}] = value.line;
  // The schema check stops at the first mistake, so it gets an element with only this attribute.
  const auto& rule = *cib::type_named(schema_type(element.name())).attribute(name);
  pugi::xml_document holder;
  xml::set_attribute(holder.append_child("element"), name, value.text);
  if (const auto valid = cib::check_element(holder.first_child(), {"", false, {rule}, {}}, nullptr); !valid)
    problems_.error(value.line,
                    join_messages({valid.error().message, problems_.suggestion(value.text, rule.choices)}, ""));
}

void ElementReader::read_agent(pugi::xml_node element, const Value& value) {
  if (!expect_text(value, problems_)) return;
  const auto parts = split(value.text, ':');
  const bool is_ocf = value.text.starts_with("ocf:");
  if ((is_ocf ? parts.size() != 3 : parts.size() < 2) || std::ranges::any_of(parts, &std::string::empty))
    return problems_.error(value.line, msg::manifest::invalid_agent(value.text));
  xml::set_attribute(element, "class", parts[0]);
  if (is_ocf) xml::set_attribute(element, "provider", parts[1]);
  // The name of a systemd unit may contain colons.
  xml::set_attribute(element, "type", is_ocf ? parts[2] : value.text.substr(parts[0].size() + 1));
  manifest_.lines[{element, "type"}] = value.line;
}

void ElementReader::read_values(pugi::xml_node set, const Value& value) {
  for (const auto& entry : entries_of(value, problems_)) {
    const auto pair = append(set, "nvpair", entry);
    xml::set_attribute(pair, "name", entry.key);
    if (entry.find("secret") != nullptr)
      read_secret(pair, entry);
    else if (expect_text(entry, problems_))
      xml::set_attribute(pair, "value", entry.text);
  }
}

void ElementReader::read_secret(pugi::xml_node pair, const Value& value) {
  const auto& secret = *value.find("secret");
  const auto* file = secret.find("file");
  if (value.items.size() != 1 || secret.items.size() != 1 || file == nullptr || file->text.empty())
    return problems_.error(value.line, msg::manifest::invalid_secret(value.key));
  const auto set = pair.parent();
  if (!has_tag(set, {"instance_attributes"}) || !has_tag(set.parent(), {"primitive"}) || set.child("rule"))
    return problems_.error(value.line, msg::manifest::secret_not_a_parameter(value.key));
  xml::set_attribute(pair, "value", model::secret_placeholder);
  manifest_.secrets[object_.key].push_back({value.key, file->text, value.line});
}

void ElementReader::read_monitor(pugi::xml_node element, const Value& value) {
  const auto operation = append(element, "op", value);
  xml::set_attribute(operation, "name", "monitor");
  if (value.is_map()) return read_element(operation, value);
  read_attribute(operation, "interval", value);
}

void ElementReader::read_resources(pugi::xml_node constraint, const char* attribute, const Value& value) {
  if (value.is_map() && has_tag(constraint, {"rsc_location"})) {
    check_keys(value, {"pattern"}, problems_);
    if (const auto* pattern = value.find("pattern")) read_attribute(constraint, "rsc-pattern", *pattern);
  } else if (!value.is_list()) {
    read_attribute(constraint, attribute, value);
  } else if (std::ranges::all_of(value.items, &Value::is_text)) {
    read_element(append(constraint, "resource_set", value), value);
  } else {
    read_field(constraint, {"", Form::children, "resource_set"}, value);
  }
}

void ElementReader::read_rule(pugi::xml_node parent, const Value& value) {
  const bool is_location = has_tag(parent, {"rsc_location"});
  const bool has_options = is_location && value.is_map();
  if (has_options) check_keys(value, {"when", "score", "score-attribute", "role"}, problems_);
  const auto* text = has_options ? value.find("when") : &value;
  if (text == nullptr) return problems_.error(value.line, msg::manifest::key_missing("when"));
  if (!expect_text(*text, problems_)) return;

  const cib::Document empty;
  xml::set_attribute(empty.root(), "validate-with", xml::attribute_or(target_.root(), "validate-with"));
  const edit::Draft draft(empty);
  edit::EditResult result;
  edit::append_rule(draft, result, parent, {"rule", {}, {text->text}, rule_context_of(object_.key.kind), true});
  problems_.add(text->line, result);
  if (!result.errors.empty()) return;
  auto rule = parent.last_child();
  for (auto element : subtree(rule)) element.remove_attribute("id");
  if (is_location) rule.remove_attribute("score");
  for (const auto* name : {"score", "score-attribute", "role"})
    if (const auto* option = value.find(name)) read_attribute(rule, name, *option);
}

void ElementReader::read_devices(pugi::xml_node level, const Value& value) {
  std::vector<std::string> devices;
  for (const auto& item : items_of(value))
    if (expect_text(item, problems_)) devices.push_back(item.text);
  xml::set_attribute(level, "devices", join(devices, ","));
  manifest_.lines[{level, "devices"}] = value.line;
}

void ElementReader::read_select(pugi::xml_node alert, const Value& value) {
  const std::vector<std::string> types{"attributes", "fencing", "nodes", "resources"};
  auto select = append(alert, "select", value);
  for (const auto& item : items_of(value)) {
    if (std::ranges::find(types, item.text) != types.end())
      select.append_child(("select_" + item.text).c_str());
    else if (expect_text(item, problems_))
      problems_.error(item.line, msg::manifest::unknown_event_type(item.text, problems_.suggestion(item.text, types),
                                                                   join(types, ", ")));
  }
}

}  // namespace relevo::manifest
