// The records are one property set, with an nvpair for each setting. Its value is a `<setting>` element.
// One nvpair never depends on another, so concurrent changes can remove them without a guard.
#include "resmgr/temporary/record.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::temporary {
namespace {

constexpr std::array<std::string_view, 4> ownable_names{"target-role", "standby", "maintenance", "maintenance-mode"};

pugi::xml_node record_set(const cib::Document& document) {
  return xml::child(document.section("crm_config"), "cluster_property_set", cib::temporary_records_id);
}

std::string pair_id_for(std::string_view element_id) {
  return fmt::format("{}-{}", cib::temporary_records_id, model::md5_hex(element_id));
}

void add_ownable_pairs(const pugi::xml_node& parent, std::map<std::string, pugi::xml_node>& found) {
  for (const auto& child : parent.children()) {
    if (std::string_view(child.name()) != "nvpair")
      add_ownable_pairs(child, found);
    else if (std::ranges::count(ownable_names, xml::attribute_or(child, "name")) != 0)
      found.emplace(xml::attribute_or(child, "id"), child);
  }
}

bool is_stop(const pugi::xml_node& pair) {
  return xml::attribute_or(pair, "name") == "target-role" && xml::attribute_or(pair, "value") == "Stopped";
}

std::string encode_record(const Record& record) {
  pugi::xml_document storage;
  auto top = storage.append_child("setting");
  const auto set = [&](const char* name, const auto& value) { xml::set_attribute(top, name, fmt::to_string(value)); };
  set("element", record.element_id);
  set("purpose", static_cast<int>(record.purpose));
  set("service", record.service);
  set("node", record.owner.node);
  set("boot", record.owner.boot);
  set("pid", record.owner.pid);
  set("start", record.owner.start);
  set("run", record.owner.run);
  set("last-fence", record.last_fence);
  set("ended", record.has_owner_ended);
  const auto add = [&](const char* name, const std::string& text) {
    if (!text.empty()) top.append_child(name).append_buffer(text.data(), text.size());
  };
  add("current", record.current);
  add("previous", record.previous);
  for (const auto& text : record.replaced) add("replaced", text);
  return recorded_text(top);
}

std::optional<Record> decode_record(std::string_view text) {
  const auto tree = xml::parse(text);
  const auto top = tree ? (*tree)->child("setting") : pugi::xml_node();
  const auto purpose = parse_purpose(xml::attribute_or(top, "purpose"));
  if (!purpose) return std::nullopt;
  const auto word = [&](const char* name) { return std::string(xml::attribute_or(top, name)); };
  const auto number = [&](const char* name) -> std::uint64_t { return top.attribute(name).as_ullong(); };
  Record record{word("element"),
                {word("node"), word("boot"), top.attribute("pid").as_llong(), number("start"), number("run")},
                *purpose,
                word("service"),
                number("last-fence"),
                recorded_text(xml::first_element(top.child("current"))),
                recorded_text(xml::first_element(top.child("previous")))};
  record.has_owner_ended = top.attribute("ended").as_bool();
  for (const auto& one : top.children("replaced")) record.replaced.push_back(recorded_text(xml::first_element(one)));
  return record;
}

/// A tool that rewrites the configuration can change the order of the XML attributes.
bool is_as_recorded(const pugi::xml_node& element, const Record& record) {
  const auto written = xml::parse(record.current);
  return written && xml::equal(element, xml::first_element(**written));
}

cib::Operation remove_if_found(std::string_view path_suffix) {
  return {.verb = cib::Verb::remove,
          .target = fmt::format("/cib/configuration/crm_config/cluster_property_set[@id='{}']{}",
                                cib::temporary_records_id, path_suffix),
          .xml = "",
          .if_exists = true};
}

}  // namespace

std::string Owner::token() const { return model::md5_hex(fmt::format("{} {} {} {}", boot, pid, start, run)); }

std::map<std::string, pugi::xml_node> ownable_elements(const cib::Document& document) {
  std::map<std::string, pugi::xml_node> found;
  for (const auto* section : {"crm_config", "nodes", "resources"}) add_ownable_pairs(document.section(section), found);
  for (const auto& state : document.section("status").children("node_state"))
    add_ownable_pairs(state.child("transient_attributes"), found);
  // A rolling restart weakens a colocation, so that the address stays on its node.
  for (const auto* tag : {"rsc_location", "rsc_colocation"})
    for (const auto& constraint : document.section("constraints").children(tag))
      found.emplace(xml::attribute_or(constraint, "id"), constraint);
  return found;
}

std::string recorded_text(const pugi::xml_node& element) {
  return element ? xml::print(element, xml::Style::compact) : std::string();
}

bool has_records(const cib::Document& document) { return !record_set(document).empty(); }

bool has_record_for(const cib::Document& document, std::string_view element_id) {
  return !xml::child(record_set(document), "nvpair", pair_id_for(element_id)).empty();
}

std::vector<Setting> settings_in_force(const cib::Document& document) {
  std::vector<Setting> settings;
  if (!has_records(document)) return settings;
  const auto elements = ownable_elements(document);
  for (const auto& pair : record_set(document).children("nvpair")) {
    auto record = decode_record(xml::attribute_or(pair, "value"));
    if (!record || xml::attribute_or(pair, "id") != pair_id_for(record->element_id)) continue;
    if (const auto found = elements.find(record->element_id);
        found != elements.end() && is_as_recorded(found->second, *record))
      settings.push_back({std::move(*record), found->second});
  }
  return settings;
}

pugi::xml_node temporary_stop(const cib::Document& document, std::string_view resource) {
  if (!has_records(document)) return {};
  for (const auto& [id, element] : ownable_elements(document))
    if (is_stop(element) && xml::attribute_or(element.parent().parent(), "id") == resource &&
        has_record_for(document, id))
      return element;
  return {};
}

void mark_temporary_settings(const cib::Document& document, const cib::Document& view) {
  if (!has_records(document) || has_records(view)) return;
  const auto visible = ownable_elements(view);
  for (const auto& [record, element] : settings_in_force(document)) {
    if (!visible.contains(record.element_id)) continue;
    if (!has_records(view))
      xml::set_attribute(view.section("crm_config").append_child("cluster_property_set"), "id",
                         cib::temporary_records_id);
    const auto pair = record_set(view).append_child("nvpair");
    for (const auto* name : {"id", "name"}) xml::set_attribute(pair, name, pair_id_for(record.element_id));
    xml::set_attribute(pair, "value", "");
  }
}

std::vector<cib::Operation> store_record(const cib::Document& document, const Record& record) {
  // Other tools add a property to the first set, so that set must not be the records.
  const auto* first_set =
      document.section("crm_config").first_child() ? "" : R"(<cluster_property_set id="cib-bootstrap-options"/>)";
  return {{cib::Verb::modify, "crm_config",
           fmt::format(R"(<crm_config>{0}<cluster_property_set id="{1}"><nvpair id="{2}" name="{2}" value="{3}"/>)"
                       "</cluster_property_set></crm_config>",
                       first_set, cib::temporary_records_id, pair_id_for(record.element_id),
                       xml::escape(encode_record(record)))}};
}

std::vector<cib::Operation> remove_records(const cib::Document& document, const std::vector<std::string>& kept) {
  std::vector<cib::Operation> operations;
  const auto set = record_set(document);
  for (const auto& pair : set.children("nvpair")) {
    const auto id = xml::attribute_or(pair, "id");
    if (std::ranges::count(kept, id, pair_id_for) == 0)
      operations.push_back({.verb = cib::Verb::remove,
                            .target = "crm_config",
                            .xml = fmt::format(R"(<nvpair id="{}"/>)", xml::escape(id)),
                            .if_exists = true});
  }
  // A concurrent change may add a record, or remove the last other one.
  if (!operations.empty() || (set && !set.child("nvpair"))) operations.push_back(remove_if_found("[not(nvpair)]"));
  return operations;
}

}  // namespace relevo::temporary
