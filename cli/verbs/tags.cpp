// Validates edits of tags and turns them into CIB operations.
#include "cli/verbs/tags.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "cli/verbs/constraint_parts.hpp"
#include "cli/verbs/draft.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/relations.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

void check_members(const Asked& asked, Change& change, const std::vector<std::string>& members) {
  std::set<std::string> seen;
  for (const auto& id : members) {
    if (const auto found = find_resource(asked.document, id); !found) change.refuse(found.error().message);
    if (!seen.insert(id).second) change.refuse(fmt::format("'{}' is named twice", id));
  }
}

}  // namespace

Change create_tag(const Asked& asked, const std::string& id, const std::vector<std::string>& members) {
  Change change;
  Draft draft(asked.document);
  check_new_id(draft, change, id);
  check_members(asked, change, members);
  auto tag = draft.section("tags").append_child("tag");
  xml::set_attribute(tag, "id", id);
  for (const auto& member : members) xml::set_attribute(tag.append_child("obj_ref"), "id", member);
  change.operations = draft.operations();
  return change;
}

Change remove_tags(const Asked& asked, const std::vector<std::string>& ids) {
  Change change;
  Draft draft(asked.document);
  auto tags = draft.section("tags");
  for (const auto& id : each_once(ids)) {
    const auto tag = xml::child(tags, "tag", id);
    if (!tag) {
      change.refuse(fmt::format("tag '{}' does not exist", id));
      continue;
    }
    if (const auto users = constraints_naming(asked.document, id); !users.empty())
      change.refuse(fmt::format("tag '{}' is named by constraints: '{}'", id, join(users, "', '")));
    tags.remove_child(tag);
  }
  change.operations = draft.operations();
  return change;
}

Change update_tag(const Asked& asked, const std::string& id, const TagWish& wish) {
  Change change;
  Draft draft(asked.document);
  auto tag = xml::child(draft.section("tags"), "tag", id);
  if (!tag) {
    change.refuse(fmt::format("tag '{}' does not exist", id));
    return change;
  }
  check_members(asked, change, wish.add);
  for (const auto& member : wish.remove) {
    if (auto found = xml::child(tag, "obj_ref", member))
      tag.remove_child(found);
    else
      change.refuse(fmt::format("tag '{}' does not contain '{}'", id, member));
    if (std::find(wish.add.begin(), wish.add.end(), member) != wish.add.end())
      change.refuse(fmt::format("'{}' cannot be added and removed at once", member));
  }
  const auto& place = wish.before.empty() ? wish.after : wish.before;
  const auto beside = xml::child(tag, "obj_ref", place);
  if (!place.empty() && !beside) change.refuse(fmt::format("tag '{}' does not contain '{}'", id, place));
  if (std::find(wish.add.begin(), wish.add.end(), place) != wish.add.end())
    change.refuse(fmt::format("'{}' cannot stand beside itself", place));
  if (!change.refusals.empty()) return change;
  auto last = beside;
  for (const auto& member : wish.add) {
    // Without --before or --after, an existing member keeps its position.
    const auto old = xml::child(tag, "obj_ref", member);
    if (old && place.empty()) continue;
    if (old) tag.remove_child(old);
    auto made = place.empty()          ? tag.append_child("obj_ref")
                : !wish.before.empty() ? tag.insert_child_before("obj_ref", beside)
                                       : tag.insert_child_after("obj_ref", last);
    xml::set_attribute(made, "id", member);
    last = made;
  }
  if (!tag.child("obj_ref"))
    change.refuse(fmt::format("nothing would be left in tag '{0}': 'tag delete {0}' removes it", id));
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
