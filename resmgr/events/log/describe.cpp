// Describes the differences between two configurations in sentences, and computes the fingerprint.
// Only the XML is compared, so a change reads the same whether cibadmin or pcs made it.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "common/message/codes/change.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/events/log/configuration_summary.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::events {
namespace {

/// The name of the pseudo-object that holds the cluster options and the defaults.
constexpr std::string_view cluster_options_key = "";

bool is_named_element(std::string_view element) {
  constexpr std::array names = {
      "primitive",      "group",      "clone",     "master",       "bundle",       "template",
      "node",           "tag",        "acl_role",  "acl_user",     "alert",        "acl_target",
      "rsc_colocation", "rsc_ticket", "rsc_order", "rsc_location", "fencing-level"};
  return std::find(names.begin(), names.end(), element) != names.end();
}

std::string kind_of(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  if (name == "primitive")
    return fmt::format("{}{}{}:{}", xml::attribute_or(element, "class"), element.attribute("provider") ? ":" : "",
                       xml::attribute_or(element, "provider"), xml::attribute_or(element, "type"));
  if (name.starts_with("rsc_")) return fmt::format("{} constraint", name.substr(4));
  return std::string(name);
}

/// Returns the prefix for the attributes of a nested element, such as `monitor every 10s ` for an operation.
std::string label_of(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  if (name != "op") return fmt::format("{} ", name);
  const auto interval = xml::attribute_or(element, "interval");
  return fmt::format("{}{} ", xml::attribute_or(element, "name"),
                     interval.empty() || interval == "0" || interval == "0s" ? "" : fmt::format(" every {}", interval));
}

/// Flattens a configuration into named objects. Each setting belongs to the nearest named element that contains it.
class Reader {
 public:
  NamedObjects objects;

  void read(const pugi::xml_node& parent, const std::string& owner, const std::string& label) {
    for (auto e = xml::first_element(parent); e; e = xml::next_element(e)) read_one(e, owner, label);
  }

 private:
  void read_one(const pugi::xml_node& element, const std::string& owner, const std::string& label) {
    const std::string_view name = element.name();
    const std::string id(xml::attribute_or(element, name == "node" ? "uname" : "id"));
    if (name == "obj_ref" || name == "resource_ref") {
      auto& references = objects[owner].references;
      references += (references.empty() ? "" : ", ") + id;
    } else if (name == "nvpair") {
      objects[owner].values[label + std::string(xml::attribute_or(element, "name"))] =
          xml::attribute_or(element, "value");
    } else if (is_named_element(name)) {
      auto& object = objects[id];
      object.kind = kind_of(element);
      if (!owner.empty()) {
        auto& parts = objects[owner].values["contains"];
        parts += (parts.empty() ? "" : ", ") + id;
      }
      add_attributes(element, id, "");
      read(element, id, "");
    } else if (name == "rsc_defaults" || name == "op_defaults") {
      read(element, owner, name == "rsc_defaults" ? "default " : "operations' default ");
    } else if (name.ends_with("_attributes") || name == "utilization" || name == "cluster_property_set" || id.empty()) {
      read(element, owner, label);
    } else {
      const auto nested_label = label + label_of(element);
      add_attributes(element, owner, nested_label);
      read(element, owner, nested_label);
    }
  }

  void add_attributes(const pugi::xml_node& element, const std::string& owner, const std::string& label) {
    NamedObject* object = nullptr;  // an element that has only an ID creates no object
    for (auto a = element.first_attribute(); a; a = a.next_attribute()) {
      if (std::string_view(a.name()) == "id") continue;
      if (object == nullptr) object = &objects[owner];
      object->values[label + a.name()] = a.value();
    }
  }
};

NamedObjects read_objects(const cib::Document& document) {
  Reader reader;
  reader.read(document.configuration(), std::string(cluster_options_key), "");
  return std::move(reader.objects);
}

void compare(const std::string& id, const NamedObject& before, const NamedObject& after,
             std::vector<UserMessage>& out) {
  if (before.values == after.values && before.references == after.references) return;
  const auto object = id == cluster_options_key ? msg::change::cluster() : verbatim(id);
  const auto add = [&](const UserMessage& change) {
    const bool is_record =
        id == cluster_options_key && change.argument("name").text().starts_with(cib::apply_record_prefix);
    if (!is_record) out.push_back(without_secrets(change));
  };
  for (const auto& [key, value] : after.values) {
    const auto previous = before.values.find(key);
    if (previous == before.values.end())
      add(msg::change::set(object, read_setting_name(key), value));
    else if (previous->second != value)
      add(msg::change::changed(object, read_setting_name(key), value, previous->second));
  }
  for (const auto& [key, value] : before.values)
    if (!after.values.contains(key)) add(msg::change::unset(object, read_setting_name(key), value));
  if (before.references != after.references)
    add(msg::change::changed(object, msg::change::references(), after.references, before.references));
}

/// Appends `code(object, kind)` for each named object that `objects` has and `others` lacks.
void add_only_in(const NamedObjects& objects, const NamedObjects& others, MessageCode<2> code,
                 std::vector<UserMessage>& out) {
  for (const auto& [name, object] : objects)
    if (!others.contains(name) && name != cluster_options_key) out.push_back(code(name, read_object_kind(object.kind)));
}

std::string fingerprint_of(const NamedObjects& objects) {
  std::string text;
  for (const auto& [name, object] : objects) {
    text.append(name).append("\n").append(object.kind).append("\n");
    for (const auto& [key, value] : object.values) text.append(" ").append(key).append("=").append(value).append("\n");
  }
  return model::md5_hex(text);
}

}  // namespace

std::vector<UserMessage> describe(const cib::Document& before, const cib::Document& after) {
  return describe(read_objects(before), read_objects(after));
}

std::vector<UserMessage> describe(const NamedObjects& old_objects, const NamedObjects& new_objects) {
  std::vector<UserMessage> out;
  add_only_in(new_objects, old_objects, msg::change::created, out);
  add_only_in(old_objects, new_objects, msg::change::deleted, out);
  static const NamedObject empty_object;
  const auto lookup = [](const NamedObjects& objects, const std::string& name) -> const NamedObject& {
    const auto found = objects.find(name);
    return found == objects.end() ? empty_object : found->second;
  };
  for (const auto& [name, object] : new_objects)
    if (name == cluster_options_key || old_objects.contains(name))
      compare(name, lookup(old_objects, name), object, out);
  if (!new_objects.contains(std::string(cluster_options_key))) compare("", lookup(old_objects, ""), empty_object, out);
  return out;
}

std::vector<UserMessage> deleted_objects(const cib::Document& before, const cib::Document& after) {
  std::vector<UserMessage> out;
  add_only_in(read_objects(before), read_objects(after), msg::change::object, out);
  return out;
}

std::string fingerprint(const cib::Document& document) { return fingerprint_of(read_objects(document)); }

ConfigurationSummary::ConfigurationSummary(cib::Document configuration)
    : document(std::move(configuration)),
      objects(read_objects(document)),
      fingerprint(fingerprint_of(objects)),
      digest(configuration_digest(document)) {}

}  // namespace relevo::events
