// Lists all broken references. cib::validate() stops at the first, and does not check tags, ACLs or fencing levels.
#include "resmgr/manifest/state/references.hpp"

#include "common/base/text.hpp"

namespace relevo::manifest {
namespace {

std::vector<BrokenReference> all_broken_references(const Objects& objects) {
  using Problem = BrokenReference::Problem;
  const auto ids = defined_ids(objects);
  std::map<std::string, BrokenReference> first_parents;
  std::vector<BrokenReference> broken;
  for (const auto& object : objects)
    for (const auto& reference : references_in(object.element)) {
      if (!ids.contains(reference.id)) {
        broken.push_back({object.key, reference, Problem::missing});
      } else if (has_tag(reference.element, {member_tag})) {
        const auto* member = objects.find({Kind::resource, reference.id});
        const BrokenReference repeated{object.key, reference, Problem::repeated_member};
        if (member == nullptr || !may_contain(object.element, member->element))
          broken.push_back({object.key, reference, Problem::invalid_member});
        else if (const auto [first, is_new] = first_parents.emplace(reference.id, repeated); !is_new)
          broken.insert(broken.end(), {first->second, repeated});
      }
    }
  return broken;
}

}  // namespace

bool is_reference_element(const pugi::xml_node& element) {
  return has_tag(element, {member_tag, "resource_ref", "obj_ref", "role"});
}

IdSet defined_ids(const Objects& objects) {
  IdSet ids;
  for (const auto& object : objects)
    for (const auto& element : subtree(object.element))
      if (const auto id = element.attribute("id"); id && !is_reference_element(element)) ids.emplace(id.value());
  return ids;
}

std::vector<Reference> references_in(const pugi::xml_node& top) {
  std::vector<Reference> references;
  for (const auto& element : subtree(top)) {
    if (is_reference_element(element)) references.push_back({element, "id", element.attribute("id").value()});
    for (const auto* name : {"rsc", "with-rsc", "first", "then", "template", "id-ref", "reference"})
      if (const auto attribute = element.attribute(name)) references.push_back({element, name, attribute.value()});
    // A fencing level can use the watchdog without a fence device.
    for (const auto& device : split(element.attribute("devices").value(), ','))
      if (!device.empty() && device != "watchdog") references.push_back({element, "devices", device});
  }
  return references;
}

std::vector<BrokenReference> broken_references(const Objects& objects, const Objects& previous) {
  auto broken = all_broken_references(objects);
  if (broken.empty()) return broken;
  std::set<std::pair<Key, std::string>> known;
  for (const auto& one : all_broken_references(previous)) known.emplace(one.owner, one.reference.id);
  std::erase_if(broken, [&](const auto& one) { return known.contains({one.owner, one.reference.id}); });
  return broken;
}

}  // namespace relevo::manifest
