// Formats resources in the JSON format of pcs (--output-format json). resource_config.hpp is the header.
#include <nlohmann/json.hpp>

#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

using Json = nlohmann::ordered_json;

Json text_or_null(const pugi::xml_node& node, const char* name) {
  const auto value = xml::attribute(node, name);
  return value ? Json(std::string(*value)) : Json(nullptr);
}

Json number_or_null(const pugi::xml_node& node, const char* name) {
  const auto value = parse_int(xml::attribute_or(node, name));
  return value ? Json(*value) : text_or_null(node, name);
}

Json bool_or_null(const pugi::xml_node& node, const char* name) {
  const auto value = parse_bool(xml::attribute_or(node, name));
  return value ? Json(*value) : Json(nullptr);
}

/// Returns the owner's nvpair sets with this tag, such as meta_attributes.
Json blocks(const pugi::xml_node& owner, const char* tag) {
  auto list = Json::array();
  for (const auto& block : owner.children(tag)) list.push_back(nvset_json(block, {.evaluates_dates = false}));
  return list;
}

Json operation_json(const pugi::xml_node& op) {
  return {{"id", text_or_null(op, "id")},
          {"name", text_or_null(op, "name")},
          {"interval", text_or_null(op, "interval")},
          {"description", text_or_null(op, "description")},
          {"start_delay", text_or_null(op, "start-delay")},
          {"interval_origin", text_or_null(op, "interval-origin")},
          {"timeout", text_or_null(op, "timeout")},
          {"enabled", bool_or_null(op, "enabled")},
          {"record_pending", bool_or_null(op, "record-pending")},
          {"role", text_or_null(op, "role")},
          {"on_fail", text_or_null(op, "on-fail")},
          {"meta_attributes", blocks(op, "meta_attributes")},
          {"instance_attributes", blocks(op, "instance_attributes")}};
}

Json primitive_json(const pugi::xml_node& node) {
  auto operations = Json::array();
  for (const auto& op : node.child("operations").children("op")) operations.push_back(operation_json(op));
  return {{"id", text_or_null(node, "id")},
          {"agent_name",
           {{"standard", text_or_null(node, "class")},
            {"provider", text_or_null(node, "provider")},
            {"type", text_or_null(node, "type")}}},
          {"description", text_or_null(node, "description")},
          {"operations", std::move(operations)},
          {"meta_attributes", blocks(node, "meta_attributes")},
          {"instance_attributes", blocks(node, "instance_attributes")},
          {"utilization", blocks(node, "utilization")}};
}

/// Returns a port or storage mapping. `numbers` and `texts` list its XML attributes. The keys use '_' instead of '-'.
Json mapping_json(const pugi::xml_node& mapping, std::initializer_list<const char*> numbers,
                  std::initializer_list<const char*> texts) {
  Json out{{"id", text_or_null(mapping, "id")}};
  const auto key = [](std::string name) {
    for (char& c : name)
      if (c == '-') c = '_';
    return name;
  };
  for (const auto* name : numbers) out[key(name)] = number_or_null(mapping, name);
  for (const auto* name : texts) out[key(name)] = text_or_null(mapping, name);
  return out;
}

Json bundle_json(const pugi::xml_node& node) {
  const auto container = container_of(node), network = node.child("network");
  auto ports = Json::array(), storage = Json::array();
  for (const auto& port : network.children("port-mapping"))
    ports.push_back(mapping_json(port, {"port", "internal-port"}, {"range"}));
  for (const auto& mapping : node.child("storage").children("storage-mapping"))
    storage.push_back(mapping_json(mapping, {}, {"source-dir", "source-dir-root", "target-dir", "options"}));
  return {{"id", text_or_null(node, "id")},
          {"description", text_or_null(node, "description")},
          {"member_id", text_or_null(node.child("primitive"), "id")},
          {"container_type", container.name()},
          {"container_options",
           {{"image", text_or_null(container, "image")},
            {"replicas", number_or_null(container, "replicas")},
            {"replicas_per_host", number_or_null(container, "replicas-per-host")},
            {"promoted_max", number_or_null(container, "promoted-max")},
            {"run_command", text_or_null(container, "run-command")},
            {"network", text_or_null(container, "network")},
            {"options", text_or_null(container, "options")}}},
          {"network", !network ? Json(nullptr)
                               : Json{{"ip_range_start", text_or_null(network, "ip-range-start")},
                                      {"control_port", number_or_null(network, "control-port")},
                                      {"host_interface", text_or_null(network, "host-interface")},
                                      {"host_netmask", number_or_null(network, "host-netmask")},
                                      {"add_host", bool_or_null(network, "add-host")}}},
          {"port_mappings", std::move(ports)},
          {"storage_mappings", std::move(storage)},
          {"meta_attributes", blocks(node, "meta_attributes")},
          {"instance_attributes", blocks(node, "instance_attributes")}};
}

/// Appends the resource to the list for its type in `out`. Its members get entries of their own and are linked by ID.
void collect(const pugi::xml_node& node, Json& out) {
  const std::string_view kind = node.name();
  auto members = Json::array();
  for (auto inner = xml::first_element(node); inner; inner = xml::next_element(inner)) {
    if (const std::string_view name = inner.name(); name != "primitive" && name != "group") continue;
    members.push_back(text_or_null(inner, "id"));
    collect(inner, out);
  }
  if (kind == "primitive") {
    out["primitives"].push_back(primitive_json(node));
  } else if (kind == "bundle") {
    out["bundles"].push_back(bundle_json(node));
  } else {
    const bool is_group = kind == "group";
    Json entry{{"id", text_or_null(node, "id")}, {"description", text_or_null(node, "description")}};
    entry[is_group ? "member_ids" : "member_id"] = is_group || members.empty() ? members : members.front();
    entry["meta_attributes"] = blocks(node, "meta_attributes");
    entry["instance_attributes"] = blocks(node, "instance_attributes");
    out[is_group ? "groups" : "clones"].push_back(std::move(entry));
  }
}

}  // namespace

nlohmann::ordered_json resources_json(const std::vector<pugi::xml_node>& resources) {
  Json out{
      {"primitives", Json::array()}, {"clones", Json::array()}, {"groups", Json::array()}, {"bundles", Json::array()}};
  for (const auto& resource : resources) collect(resource, out);
  return out;
}

}  // namespace relevo::cli::pcs
