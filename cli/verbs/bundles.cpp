// Validates and writes bundle elements. Source: Pacemaker Explained, "Bundles".
#include "cli/verbs/bundles.hpp"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>

#include "cli/verbs/lookup.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::verbs {
namespace {

using OptionNames = std::vector<std::string>;

// The options that each part of a bundle accepts.
const OptionNames of_containers{"image",        "masters",  "network",           "options",
                                "promoted-max", "replicas", "replicas-per-host", "run-command"};
const OptionNames of_networks{"add-host", "control-port", "host-interface", "host-netmask", "ip-range-start"};
const OptionNames of_ports{"id", "internal-port", "port", "range"};
const OptionNames of_storage{"id", "options", "source-dir", "source-dir-root", "target-dir"};

/// Adds a forceable error for each option that is not in `known`.
void check_names(const Asked& asked, const char* what, const Pairs& pairs, const OptionNames& known, Change& change) {
  for (const auto& [name, value] : pairs) {
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    change.object(asked, fmt::format("invalid {} option '{}'{}, allowed options are: '{}'", what, name,
                                     guess(name, known), join(known, "', '")));
  }
}

/// Adds an error unless exactly one of the options in `either` is set.
void need_one(const char* what, const Pairs& pairs, const OptionNames& either, Change& change) {
  const auto given =
      std::count_if(either.begin(), either.end(), [&](const auto& n) { return !value_or(pairs, n).empty(); });
  if (given == 0) change.refuse(fmt::format("required {} option '{}' is missing", what, join(either, "' or '")));
  if (given > 1) change.refuse(fmt::format("Only one of {} options '{}' can be used", what, join(either, "' and '")));
}

/// Checks the values of numeric options and port ranges. --force overrides only the netmask and range checks.
void check_numbers(const Asked& asked, const Pairs& pairs, Change& change) {
  struct Rule {
    std::string_view name;
    std::int64_t low, high;
    const char* fits;
  };
  static constexpr const char* port = "a port number (1..65535)";
  static constexpr Rule rules[] = {{"replicas", 1, INT32_MAX, "a positive integer"},
                                   {"replicas-per-host", 1, INT32_MAX, "a positive integer"},
                                   {"promoted-max", 0, INT32_MAX, "a non-negative integer"},
                                   {"masters", 0, INT32_MAX, "a non-negative integer"},
                                   {"control-port", 1, 65535, port},
                                   {"port", 1, 65535, port},
                                   {"internal-port", 1, 65535, port}};
  for (const auto& [name, value] : pairs) {
    const auto rule = std::find_if(std::begin(rules), std::end(rules), [&](const auto& r) { return r.name == name; });
    const auto number = parse_int(value);
    if (rule != std::end(rules) && !value.empty() && (!number || *number < rule->low || *number > rule->high))
      change.refuse(fmt::format("'{}' is not a valid {} value, use {}", value, name, rule->fits));
    if (name == "host-netmask" && !value.empty() && (!number || *number < 1 || *number > 32))
      change.object(
          asked,
          fmt::format("'{}' is not a valid host-netmask value, use a number of bits of the mask (1..32)", value));
    const auto ends = split(value, '-');
    if (name == "range" && (ends.size() != 2 || !parse_uint(ends[0]) || !parse_uint(ends[1])))
      change.object(asked, fmt::format("'{}' is not a valid range value, use port-port", value));
  }
}

void check_bundle(const Asked& asked, const BundleSpec& wanted, Change& change) {
  check_names(asked, "container", wanted.options, of_containers, change);
  check_names(asked, "network", wanted.network, of_networks, change);
  check_numbers(asked, wanted.options, change);
  check_numbers(asked, wanted.network, change);
  for (const auto& port : wanted.ports) {
    check_numbers(asked, port, change);
    check_names(asked, "port-map", port, of_ports, change);
    need_one("port-map", port, {"port", "range"}, change);
  }
  for (const auto& storage : wanted.storage) {
    check_names(asked, "storage-map", storage, of_storage, change);
    need_one("storage-map", storage, {"source-dir", "source-dir-root"}, change);
    need_one("storage-map", storage, {"target-dir"}, change);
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
pugi::xml_node part_of(pugi::xml_node bundle, const char* name) {
  if (auto found = bundle.child(name)) return found;
  auto after = bundle.child("network");
  if (!after || std::string_view(name) == "network") after = bundle.first_child();
  return after ? bundle.insert_child_after(name, after) : bundle.append_child(name);
}

/// Appends a port or storage mapping. Its ID is based on `wanted_id`, unless `options` contains an ID.
void add_mapping(const Draft& draft, pugi::xml_node bundle, const char* part, const char* tag,
                 const std::string& wanted_id, const Pairs& options) {
  auto mapping = part_of(bundle, part).append_child(tag);
  const auto id = value_or(options, "id");
  xml::set_attribute(mapping, "id", id.empty() ? cib::edit::free_id(draft.document(), wanted_id) : id);
  set_attributes(mapping, options);
}

/// Writes the network options and appends the new mappings.
void write_bundle(const Draft& draft, pugi::xml_node bundle, const BundleSpec& wanted) {
  const auto id = xml::attribute_or(bundle, "id");
  if (!wanted.network.empty()) set_attributes(part_of(bundle, "network"), wanted.network);
  for (const auto& port : wanted.ports)
    add_mapping(draft, bundle, "network", "port-mapping",
                fmt::format("{}-port-map-{}", id, value_or(port, "port", value_or(port, "range"))), port);
  for (const auto& storage : wanted.storage)
    add_mapping(draft, bundle, "storage", "storage-mapping", fmt::format("{}-storage-map", id), storage);
}

void remove_mappings(pugi::xml_node part, const char* tag, const std::vector<std::string>& ids, Change& change) {
  for (const auto& id : ids) {
    const auto mapping = xml::child(part, tag, id);
    if (!mapping) change.refuse(fmt::format("{} '{}' does not exist", tag, id));
    part.remove_child(mapping);
  }
}

/// Returns the bundle in the draft. If there is none, adds an error and returns an empty node.
pugi::xml_node find_bundle(const Draft& draft, const std::string& id, Change& change) {
  const auto found = find_resource(draft.document(), id);
  if (found && std::string_view(found->name()) == "bundle") return *found;
  change.refuse(found ? fmt::format("'{}' is not a bundle", id) : fmt::format("bundle '{}' does not exist", id));
  return {};
}

pugi::xml_node container_in(const pugi::xml_node& bundle) {
  for (const auto* kind : {"docker", "podman", "rkt"})
    if (auto found = bundle.child(kind)) return found;
  return {};
}

}  // namespace

Change create_bundle(const Asked& asked, const std::string& id, const BundleSpec& wanted) {
  Change change;
  if (const auto bad = bad_name("bundle", id); !bad.empty()) change.refuse(bad);
  if (id_exists(asked.document, id)) change.refuse(fmt::format("'{}' already exists", id));
  if (wanted.container != "docker" && wanted.container != "podman")
    change.refuse(fmt::format("'{}' is not a valid container type value, use 'docker', 'podman'", wanted.container));
  check_bundle(asked, wanted, change);
  need_one("container", wanted.options, {"image"}, change);
  if (!change.refusals.empty()) return change;
  Draft draft(asked.document);
  auto bundle = draft.section("resources").append_child("bundle");
  xml::set_attribute(bundle, "id", id);
  set_attributes(bundle.append_child(wanted.container.c_str()), wanted.options);
  write_bundle(draft, bundle, wanted);
  add_block(draft, bundle, "meta_attributes", wanted.meta);
  change.operations = draft.operations();
  return change;
}

Change update_bundle(const Asked& asked, const std::string& id, const BundleSpec& wanted) {
  Change change;
  Draft draft(asked.document);
  auto bundle = find_bundle(draft, id, change);
  if (!bundle) return change;
  check_bundle(asked, wanted, change);
  remove_mappings(bundle.child("network"), "port-mapping", wanted.no_ports, change);
  remove_mappings(bundle.child("storage"), "storage-mapping", wanted.no_storage, change);
  if (!change.refusals.empty()) return change;
  set_attributes(container_in(bundle), wanted.options);
  write_bundle(draft, bundle, wanted);
  update_block(draft, bundle, "meta_attributes", wanted.meta);
  change.operations = draft.operations();
  return change;
}

Change reset_bundle(const Asked& asked, const std::string& id, const BundleSpec& wanted) {
  Change change;
  Draft draft(asked.document);
  auto bundle = find_bundle(draft, id, change);
  if (!bundle) return change;
  check_bundle(asked, wanted, change);
  need_one("container", wanted.options, {"image"}, change);
  if (!change.refusals.empty()) return change;
  auto container = container_in(bundle);
  container.remove_attributes();
  set_attributes(container, wanted.options);
  for (const auto* part : {"network", "storage", "meta_attributes"}) {
    auto node = bundle.child(part);
    node.remove_children();
    if (std::string_view(part) != "meta_attributes") node.remove_attributes();
  }
  write_bundle(draft, bundle, wanted);
  update_block(draft, bundle, "meta_attributes", wanted.meta);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
