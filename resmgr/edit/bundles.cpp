// Validates and writes bundle elements. Source: Pacemaker Explained, "Bundles".
#include "resmgr/edit/bundles.hpp"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/model.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/value_removal.hpp"

namespace relevo::edit {
namespace {

using OptionNames = std::vector<std::string>;

// The options that each part of a bundle accepts.
const OptionNames container_options{"image",        "masters",  "network",           "options",
                                    "promoted-max", "replicas", "replicas-per-host", "run-command"};
const OptionNames network_options{"add-host", "control-port", "host-interface", "host-netmask", "ip-range-start"};
const OptionNames port_map_options{"id", "internal-port", "port", "range"};
const OptionNames storage_map_options{"id", "options", "source-dir", "source-dir-root", "target-dir"};

/// Adds a forceable error for each option that is not in `known`.
void check_names(const EditContext& context, const char* what, const Pairs& pairs, const OptionNames& known,
                 EditResult& change) {
  for (const auto& [name, value] : pairs) {
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    change.add_forceable_error(
        context, msg::edit::unknown_bundle_option(what, name, suggestion_suffix(name, known), join(known, "', '")));
  }
}

/// Adds an error unless exactly one of the options in `alternatives` is set. There are one or two alternatives.
void require_exactly_one(const char* what, const Pairs& pairs, const OptionNames& alternatives, EditResult& change) {
  const auto given = std::count_if(alternatives.begin(), alternatives.end(),
                                   [&](const auto& n) { return !value_or(pairs, n).empty(); });
  const auto &first = alternatives.front(), &last = alternatives.back();
  if (given == 0)
    change.add_error(alternatives.size() == 1 ? msg::edit::bundle_option_missing(what, first)
                                              : msg::edit::bundle_alternatives_missing(what, first, last));
  if (given > 1) change.add_error(msg::edit::bundle_options_exclusive(what, first, last));
}

bool is_port_number(const std::string& text) {
  const auto number = parse_uint(text);
  return number && *number >= 1 && *number <= 65535;
}

/// Checks the values of numeric options and port ranges. --force overrides only the netmask and range checks.
/// `may_be_empty` is true in an update, where an empty value removes the option.
void check_numbers(const EditContext& context, const Pairs& pairs, bool may_be_empty, EditResult& change) {
  struct Rule {
    std::string_view name;
    std::int64_t low, high;
    MessageCode<0> expected;
  };
  static constexpr auto port = msg::edit::allowed_port;
  static constexpr Rule rules[] = {{"replicas", 1, INT32_MAX, msg::edit::allowed_positive_integer},
                                   {"replicas-per-host", 1, INT32_MAX, msg::edit::allowed_positive_integer},
                                   {"promoted-max", 0, INT32_MAX, msg::edit::allowed_non_negative_integer},
                                   {"masters", 0, INT32_MAX, msg::edit::allowed_non_negative_integer},
                                   {"control-port", 1, 65535, port},
                                   {"port", 1, 65535, port},
                                   {"internal-port", 1, 65535, port}};
  for (const auto& [name, value] : pairs) {
    if (value.empty() && may_be_empty) continue;
    const auto rule = std::find_if(std::begin(rules), std::end(rules), [&](const auto& r) { return r.name == name; });
    const auto number = parse_int(value);
    if (rule != std::end(rules) && (!number || *number < rule->low || *number > rule->high))
      change.add_error(msg::model::invalid_value(value, name, rule->expected()));
    if (name == "host-netmask" && (!number || *number < 1 || *number > 32))
      change.add_forceable_error(context, msg::model::invalid_value(value, name, msg::edit::allowed_prefix_length()));
    const auto ends = split(value, '-');
    if (name == "range" && (ends.size() != 2 || !std::ranges::all_of(ends, is_port_number)))
      change.add_forceable_error(context, msg::model::invalid_value(value, name, msg::edit::allowed_port_range()));
  }
}

void check_mapping_id(const Pairs& mapping, EditResult& change) {
  for (const auto& [name, value] : mapping)
    if (name == "id" && !invalid_name_message({}, value).empty()) change.add_error(msg::edit::invalid_id(value));
}

void check_bundle(const EditContext& context, const BundleSpec& wanted, bool is_update, EditResult& change) {
  check_names(context, "container", wanted.options, container_options, change);
  check_names(context, "network", wanted.network, network_options, change);
  check_numbers(context, wanted.options, is_update, change);
  check_numbers(context, wanted.network, is_update, change);
  for (const auto& port : wanted.ports) {
    check_numbers(context, port, false, change);
    check_mapping_id(port, change);
    if (!value_or(port, "internal-port").empty() && value_or(port, "port").empty())
      change.add_error(msg::resource_edit::option_needs_option("internal-port", "port"));
    check_names(context, "port-map", port, port_map_options, change);
    require_exactly_one("port-map", port, {"port", "range"}, change);
  }
  for (const auto& storage : wanted.storage) {
    check_mapping_id(storage, change);
    check_names(context, "storage-map", storage, storage_map_options, change);
    require_exactly_one("storage-map", storage, {"source-dir", "source-dir-root"}, change);
    require_exactly_one("storage-map", storage, {"target-dir"}, change);
  }
}

/// Sets the pairs as XML attributes of `node`. An empty value removes the attribute.
void set_attributes(pugi::xml_node node, const Pairs& pairs) {
  for (const auto& [name, value] : pairs) {
    if (value.empty())
      node.remove_attribute(name.c_str());
    else
      xml::set_attribute(node, name, value);
  }
}

/// Returns the bundle's `network` or `storage` element, and creates it if it is missing.
/// A new element keeps the order container, network, storage, ahead of the attribute sets and the primitive.
pugi::xml_node find_or_create_child(pugi::xml_node bundle, const char* name) {
  if (auto found = bundle.child(name)) return found;
  auto after = bundle.child("network");
  if (!after || std::string_view(name) == "network") after = bundle.first_child();
  return after ? bundle.insert_child_after(name, after) : bundle.append_child(name);
}

/// Writes the network options and appends the new mappings.
void write_bundle(const Draft& draft, pugi::xml_node bundle, const BundleSpec& wanted) {
  const auto id = xml::attribute_or(bundle, "id");
  if (!wanted.network.empty()) set_attributes(find_or_create_child(bundle, "network"), wanted.network);
  std::vector<std::pair<pugi::xml_node, std::string>> without_id;
  const auto add_mapping = [&](const char* part, const char* tag, const std::string& default_id, const Pairs& options) {
    auto mapping = find_or_create_child(bundle, part).append_child(tag);
    xml::set_attribute(mapping, "id", value_or(options, "id"));
    set_attributes(mapping, options);
    if (value_or(options, "id").empty()) without_id.emplace_back(mapping, default_id);
  };
  for (const auto& port : wanted.ports)
    add_mapping("network", "port-mapping",
                fmt::format("{}-port-map-{}", id, value_or(port, "port", value_or(port, "range"))), port);
  for (const auto& storage : wanted.storage)
    add_mapping("storage", "storage-mapping", fmt::format("{}-storage-map", id), storage);
  // The IDs are generated last, so that none equals an ID that the user gave to a later mapping.
  for (const auto& [mapping, default_id] : without_id) xml::set_attribute(mapping, "id", new_id(draft, default_id));
}

void remove_mappings(pugi::xml_node part, const char* tag, const std::vector<std::string>& ids, EditResult& change) {
  for (const auto& id : ids) {
    const auto mapping = xml::child(part, tag, id);
    if (!mapping) change.add_error(msg::edit::bundle_mapping_missing(tag, id));
    part.remove_child(mapping);
  }
}

/// Returns the bundle in the draft. If there is none, adds an error and returns an empty node.
pugi::xml_node find_bundle(const Draft& draft, const std::string& id, EditResult& change) {
  const auto found = find_resource(draft.document(), id);
  if (found && std::string_view(found->name()) == "bundle") return *found;
  change.add_error(found ? msg::edit::not_a_bundle(id) : msg::edit::bundle_missing(id));
  return {};
}

pugi::xml_node container_in(const pugi::xml_node& bundle) {
  for (const auto* kind : {"docker", "podman", "rkt"})
    if (auto found = bundle.child(kind)) return found;
  return {};
}

/// Applies the container options, and checks the combination that results.
void set_container_options(pugi::xml_node container, const Pairs& options, EditResult& change) {
  set_attributes(container, options);
  if (!container.attribute("image")) change.add_error(msg::edit::bundle_option_missing("container", "image"));
  if (container.attribute("masters") && container.attribute("promoted-max"))
    change.add_error(msg::edit::bundle_options_exclusive("container", "masters", "promoted-max"));
}

}  // namespace

bool has_control_connection(const pugi::xml_node& bundle) {
  const auto network = bundle.child("network");
  return network.attribute("control-port") || network.attribute("ip-range-start");
}

EditResult create_bundle(const EditContext& context, const std::string& id, const BundleSpec& wanted) {
  EditResult change;
  if (const auto bad = invalid_name_message(msg::edit::kind_bundle(), id); !bad.empty()) change.add_error(bad);
  if (id_exists(context.document, id)) change.add_error(msg::edit::id_exists(id));
  if (wanted.container != "docker" && wanted.container != "podman" && wanted.container != "rkt")
    change.add_error(msg::edit::invalid_container_type(wanted.container));
  check_bundle(context, wanted, false, change);
  require_exactly_one("container", wanted.options, {"image"}, change);
  if (!change.errors.empty()) return change;
  Draft draft(context.document);
  auto bundle = draft.section("resources").append_child("bundle");
  xml::set_attribute(bundle, "id", id);
  set_container_options(bundle.append_child(wanted.container.c_str()), wanted.options, change);
  write_bundle(draft, bundle, wanted);
  add_block(draft, bundle, "meta_attributes", wanted.meta);
  change.operations = draft.operations();
  return change;
}

EditResult update_bundle(const EditContext& context, const std::string& id, const BundleSpec& wanted) {
  EditResult change;
  Draft draft(context.document);
  auto bundle = find_bundle(draft, id, change);
  if (!bundle) return change;
  check_bundle(context, wanted, true, change);
  remove_mappings(bundle.child("network"), "port-mapping", wanted.removed_ports, change);
  remove_mappings(bundle.child("storage"), "storage-mapping", wanted.removed_storage, change);
  if (!change.errors.empty()) return change;
  set_container_options(container_in(bundle), wanted.options, change);
  const bool was_reachable = has_control_connection(bundle);
  write_bundle(draft, bundle, wanted);
  if (const auto inner = bundle.child("primitive"); inner && was_reachable && !has_control_connection(bundle))
    change.add_forceable_error(context, msg::resource_edit::bundle_unreachable(xml::attribute_or(inner, "id"), id));
  update_values(draft, bundle, "meta_attributes", wanted.meta, change);
  change.add(draft.operations());
  return change;
}

EditResult reset_bundle(const EditContext& context, const std::string& id, const BundleSpec& wanted) {
  EditResult change;
  Draft draft(context.document);
  auto bundle = find_bundle(draft, id, change);
  if (!bundle) return change;
  check_bundle(context, wanted, false, change);
  require_exactly_one("container", wanted.options, {"image"}, change);
  if (!change.errors.empty()) return change;
  auto container = container_in(bundle);
  container.remove_attributes();
  set_container_options(container, wanted.options, change);
  for (const auto* part : {"network", "storage"}) {
    auto node = bundle.child(part);
    node.remove_children();
    node.remove_attributes();
  }
  for (auto set : bundle.children("meta_attributes")) set.remove_children();
  write_bundle(draft, bundle, wanted);
  update_values(draft, bundle, "meta_attributes", wanted.meta, change);
  change.add(draft.operations());
  return change;
}

}  // namespace relevo::edit
