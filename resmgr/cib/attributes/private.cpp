// Stores private node attributes as transient attributes with the prefix `#private-`, and finds or removes them in a
// CIB.
#include "resmgr/cib/attributes/private.hpp"

#include <algorithm>

#include "common/xml/tree.hpp"

namespace relevo::attributes {
namespace {

constexpr std::string_view private_prefix = "#private-";

/// An `nvpair` element and the `node_state` element that contains it.
struct StoredPair {
  pugi::xml_node state, pair;
};

/// Returns the transient attributes of all nodes whose names start with `prefix`.
std::vector<StoredPair> pairs_with_prefix(const cib::Document& cib, std::string_view prefix) {
  std::vector<StoredPair> found;
  for (const auto& state : cib.section("status").children("node_state"))
    for (const auto& pair : state.child("transient_attributes").child("instance_attributes").children("nvpair"))
      if (xml::attribute_or(pair, "name").starts_with(prefix)) found.push_back({state, pair});
  return found;
}

}  // namespace

std::string private_name(std::string_view name) { return std::string(private_prefix).append(name); }

bool is_private_name(std::string_view stored_name) { return stored_name.starts_with(private_prefix); }

bool any_node_has(const cib::Document& cib, std::string_view stored_name) {
  return std::ranges::any_of(pairs_with_prefix(cib, stored_name), [&](const StoredPair& stored) {
    return xml::attribute_or(stored.pair, "name") == stored_name;
  });
}

bool has_private(const cib::Document& cib) { return !pairs_with_prefix(cib, private_prefix).empty(); }

std::vector<PrivateAttribute> take_private(cib::Document& cib) {
  std::vector<PrivateAttribute> taken;
  for (const auto& [state, pair] : pairs_with_prefix(cib, private_prefix)) {
    taken.push_back({std::string(xml::attribute_or(state, "uname")),
                     std::string(xml::attribute_or(pair, "name").substr(private_prefix.size())),
                     std::string(xml::attribute_or(pair, "value"))});
    pair.parent().remove_child(pair);
  }
  return taken;
}

}  // namespace relevo::attributes
