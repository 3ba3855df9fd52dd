// Node entries and node_state, spelled as Pacemaker 2.1 spells them.
#include "resmgr/controller/replica/status.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::controller {
namespace {

struct Spelling {
  std::string_view in_ccm, crmd, join, expected;
};

constexpr Spelling spelling(Standing standing) {
  switch (standing) {
    case Standing::member: return {"true", "online", "member", "member"};
    case Standing::process_gone: return {"true", "offline", "down", "member"};
    case Standing::left: return {"false", "offline", "down", "down"};
    case Standing::unclean:
      return {"true", "online", "banned", "member"};
    case Standing::lost: break;
  }
  return {"false", "offline", "down", "member"};
}

std::uint64_t counter(const pugi::xml_node& root, const char* name) {
  return parse_uint(xml::attribute_or(root, name, "0")).value_or(0);
}

}  // namespace

void count_update(cib::Document& cib) {
  auto root = cib.root();
  xml::set_attribute(root, "num_updates", fmt::format("{}", counter(root, "num_updates") + 1));
}

void count_configuration(cib::Document& cib) {
  auto root = cib.root();
  xml::set_attribute(root, "epoch", fmt::format("{}", counter(root, "epoch") + 1));
  xml::set_attribute(root, "num_updates", "0");
}

bool set_cib_attribute(cib::Document& cib, std::string_view name, std::string_view value) {
  return xml::set_attribute(cib.root(), name, value);
}

std::string node_uuid(const cib::Document& cib, NodeId id, std::string_view name) {
  for (auto node : cib.section("nodes").children("node"))
    if (xml::attribute_or(node, "uname") == name) return std::string(xml::attribute_or(node, "id"));
  return fmt::format("{}", id.value);
}

bool ensure_node(cib::Document& cib, NodeId id, std::string_view name) {
  auto nodes = cib.section("nodes");
  const auto number = fmt::format("{}", id.value);
  for (auto node : nodes.children("node")) {
    if (xml::attribute_or(node, "uname") == name) return false;
    if (xml::attribute_or(node, "id") == number) return xml::set_attribute(node, "uname", name);
  }
  auto node = nodes.append_child("node");
  xml::set_attribute(node, "id", number);
  xml::set_attribute(node, "uname", name);
  return true;
}

void ensure_cluster_name(cib::Document& cib, std::string_view name) {
  constexpr const char* set_id = "cib-bootstrap-options";
  constexpr const char* pair_id = "cib-bootstrap-options-cluster-name";
  auto config = cib.section("crm_config");
  auto set = xml::child(config, "cluster_property_set", set_id);
  const auto is_in_the_way = [&](const pugi::xml_node& element) {
    const auto id = xml::attribute_or(element, "id");
    return id == pair_id || (id == set_id && element != set);
  };
  if (cib::property(cib, "cluster-name") || cib.configuration().find_node(is_in_the_way)) return;
  if (!set) {
    set = config.append_child("cluster_property_set");
    xml::set_attribute(set, "id", set_id);
  }
  const auto pair = set.append_child("nvpair");
  xml::set_attribute(pair, "id", pair_id);
  xml::set_attribute(pair, "name", "cluster-name");
  xml::set_attribute(pair, "value", name);
}

bool set_standing(cib::Document& cib, std::string_view uuid, std::string_view name, Standing standing) {
  auto state = attributes::node_state(cib, uuid);
  bool changed = !state;
  if (!state) {
    state = cib.section("status").append_child("node_state");
    xml::set_attribute(state, "id", uuid);
  }
  const auto word = spelling(standing);
  changed = xml::set_attribute(state, "uname", name) || changed;
  changed = xml::set_attribute(state, "in_ccm", word.in_ccm) || changed;
  changed = xml::set_attribute(state, "crmd", word.crmd) || changed;
  changed = xml::set_attribute(state, "crm-debug-origin", "controller") || changed;
  changed = xml::set_attribute(state, "join", word.join) || changed;
  changed = xml::set_attribute(state, "expected", word.expected) || changed;
  return changed;
}

bool has_announced_shutdown(const cib::Document& cib, std::string_view uuid) {
  return attributes::transient(cib, uuid, "shutdown").value_or("0") != "0";
}

bool has_standing(const cib::Document& cib, std::string_view uuid) { return !attributes::node_state(cib, uuid).empty(); }

Standing standing(const cib::Document& cib, std::string_view uuid) {
  const auto membership = cib::read_membership(attributes::node_state(cib, uuid));
  if (membership.is_member && membership.has_controller) return Standing::member;
  if (membership.is_member) return Standing::process_gone;
  return membership.is_expected ? Standing::lost : Standing::left;
}

}  // namespace relevo::controller
