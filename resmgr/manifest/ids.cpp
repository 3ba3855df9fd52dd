// Matches the elements of two versions of an object, and generates IDs from the ID of the parent.
#include "resmgr/manifest/ids.hpp"

#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/manifest/format.hpp"
#include "resmgr/manifest/state/references.hpp"

namespace relevo::manifest {
namespace {

bool lacks_id(const pugi::xml_node& element) {
  return !element.attribute("id") && !element.attribute("id-ref") && !is_reference_element(element);
}

/// Returns the end of a generated ID. It is empty for an element that needs no ID.
std::string id_suffix(const pugi::xml_node& element) {
  const std::string_view tag = element.name(), name = element.attribute("name").value();
  if (tag == "nvpair") return std::string(name);
  if (tag == "op") return fmt::format("{}-interval-{}", name, xml::attribute_or(element, "interval"));
  if (tag == "acl_permission") return std::string(xml::attribute_or(element, "kind", tag));
  if (tag == "resource_set") return "set";
  if (tag.ends_with("expression")) return "expr";
  const bool needs_id = schema_type(tag) == "nvset" || has_tag(element, {"rule", "duration", "date_spec", "recipient"});
  return std::string(needs_id ? tag : "");
}

class IdGenerator {
 public:
  explicit IdGenerator(IdSet& taken) : taken_(taken) {}

  void visit(pugi::xml_node element, std::string_view base) {
    if (const auto suffix = id_suffix(element); lacks_id(element) && !suffix.empty())
      element.prepend_attribute("id") = unused_id(fmt::format("{}-{}", base.substr(0, max_base_bytes), suffix)).c_str();
    const auto id =
        fmt::format("{}{}", has_tag(element, {"node"}) ? "nodes-" : "", xml::attribute_or(element, "id", base));
    for (const auto& child : element.children()) visit(child, id);
  }

 private:
  /// Without a limit, one long ID would be repeated in every element below it.
  static constexpr std::size_t max_base_bytes = 200;

  std::string unused_id(std::string wanted) {
    // Dropping non-ASCII bytes also removes a character that the limit has cut in two.
    std::erase_if(wanted,
                  [](char c) { return !xml::is_name_char(c) || c == ':' || static_cast<unsigned char>(c) >= 0x80; });
    if (!xml::is_ncname(wanted)) wanted.insert(0, "_");
    auto id = wanted;
    while (!taken_.insert(id).second) id = fmt::format("{}-{}", wanted, ++last_numbers_[wanted]);
    return id;
  }

  IdSet& taken_;
  std::map<std::string, std::size_t> last_numbers_;
};

}  // namespace

void inherit_ids(pugi::xml_node element, const pugi::xml_node& old, const IdSet& reserved) {
  if (const auto id = old.attribute("id"); id && lacks_id(element) && !reserved.contains(id.value()))
    element.prepend_copy(id);
  using Match = std::pair<std::string_view, std::string_view>;
  const auto match_of = [](const pugi::xml_node& child) {
    return Match(child.name(), child.attribute("name").value());
  };
  // A manifest omits empty sets, so they are matched last.
  std::multimap<Match, pugi::xml_node> unmatched;
  for (const bool is_empty_set : {false, true})
    for (const auto& child : old.children())
      if (is_empty_set == (schema_type(child.name()) == "nvset" && !child.first_child()))
        unmatched.emplace(match_of(child), child);
  for (const auto& child : element.children()) {
    const auto found = unmatched.lower_bound(match_of(child));
    if (found == unmatched.end() || found->first != match_of(child)) continue;
    // The set of a shared setting must not become a set with a rule.
    if (child.child("rule").empty() == found->second.child("rule").empty()) {
      inherit_ids(child, found->second, reserved);
      unmatched.erase(found);
    }
  }
}

void generate_ids(const Object& object, IdSet& taken) {
  IdGenerator(taken).visit(object.element, section_of(object.key.kind));
}

}  // namespace relevo::manifest
