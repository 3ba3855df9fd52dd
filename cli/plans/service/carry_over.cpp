// Redirects the references to a group or a clone, and reports those that cannot be redirected.
#include "cli/plans/service/carry_over.hpp"

#include <algorithm>
#include <iterator>

#include "cli/plans/service/mirror_writer.hpp"
#include "common/message/codes/service_ownership.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::service {
namespace {

using edit::vip::id_of;
using Elements = std::vector<pugi::xml_node>;

/// Returns a list, so that the caller can change the document while it iterates.
Elements select(const pugi::xml_node& top, const char* xpath) {
  Elements elements;
  if (!top) return elements;
  auto found = top.select_nodes(xpath);
  found.sort();
  for (const auto& one : found) elements.push_back(one.node());
  return elements;
}

edit::Ids ids_of(const Elements& elements) {
  edit::Ids ids;
  for (const auto& element : elements) ids.insert(id_of(element));
  return ids;
}

/// Returns the group or the clone, and the group inside a clone.
Elements collections_in(const pugi::xml_node& top) { return select(top, ". | group"); }

/// Returns the pairs of a collection that the administrator has set. A set with an id-ref stands for its pairs.
Elements foreign_settings(const pugi::xml_node& collection) {
  auto pairs = select(collection, "*[not(self::primitive or self::group)]/nvpair | *[@id-ref]");
  std::erase_if(pairs, [&](const pugi::xml_node& pair) {
    const auto name = xml::attribute_or(pair, "name"), value = xml::attribute_or(pair, "value");
    if (pair.parent().child("rule")) return false;
    // A stopped service stays stopped without this pair; see ServiceWriter::stay_stopped().
    return name == model::service_attribute || (name == "target-role" && value == "Stopped") ||
           (!owner_of(collection).empty() && ((name == "interleave" && value == "true") ||
                                              (name == "resource-stickiness" && value == group_stickiness)));
  });
  return pairs;
}

std::string_view setting_name(const pugi::xml_node& pair) {
  return xml::attribute_or(pair, "name", xml::attribute_or(pair, "id-ref"));
}

/// Returns whether a member inherits the pair as it is. The options of a collection mean nothing to another kind.
bool is_inherited(const pugi::xml_node& pair) {
  const auto set = pair.parent();
  const auto name = xml::attribute_or(pair, "name");
  return std::string_view(set.name()) == "meta_attributes" && !set.child("rule") && pair.attribute("value") &&
         !name.starts_with("clone-") && !name.starts_with("promot") && !name.starts_with("master-") &&
         !is_listed({"collocated", "globally-unique", "interleave", "notify", "ordered"}, name);
}

/// Returns the attributes with which a constraint names its resources, also in its sets.
std::vector<pugi::xml_attribute> resource_references(const pugi::xml_node& constraint) {
  std::vector<pugi::xml_attribute> references;
  for (const auto* name : {"rsc", "with-rsc", "first", "then"})
    if (const auto attribute = constraint.attribute(name)) references.push_back(attribute);
  for (const auto& member : select(constraint, "resource_set/resource_ref"))
    references.push_back(member.attribute("id"));
  return references;
}

bool bans_a_node(const pugi::xml_node& location) {
  return std::ranges::any_of(select(location, ". | rule"), [](const pugi::xml_node& element) {
    return model::parse_score(xml::attribute_or(element, "score", "0")).value_or(model::Score(0)) ==
           model::Score(-model::Score::infinity);
  });
}

class CarryOver {
 public:
  CarryOver(edit::Draft& draft, const Service& service, const UnitMove& move, edit::EditResult& result)
      : draft_(draft),
        service_(service),
        move_(move),
        result_(result),
        from_ids_(ids_of(collections_in(move.from))),
        to_id_(id_of(move.to)),
        remains_(!edit::primitives_in(move.from).empty()) {}

  void run() {
    for (const auto& constraint : select(draft_.section("constraints"), "*"))
      if (is_foreign(service_, constraint)) carry_constraint(constraint);
    name_patterns();
    carry_tags();
    carry_permissions();
    for (const auto& collection : collections_in(move_.from)) carry_settings(collection);
    if (!remains_) return;
    for (const auto& member : edit::primitives_in(move_.from))
      if (const auto id = id_of(member); !is_listed(move_.address_ids, id) && owner_of(member).empty())
        result_.warnings.push_back(msg::service_ownership::member_stays(id, id_of(move_.from), to_id_));
  }

 private:
  void name_left_behind(const pugi::xml_node& element) {
    result_.warnings.push_back(msg::service_ownership::left_behind(id_of(element), id_of(move_.from), to_id_));
  }

  void name_redirected(const pugi::xml_node& element, const std::string& from, const std::string& to) {
    result_.info.push_back(msg::service_ownership::redirected(id_of(element), to, from));
  }

  /// Returns whether the constraint limits where or when the members of the group may run. The group follows the
  /// clone, so such a constraint has the same effect on the remaining members after it has moved to the clone.
  [[nodiscard]] bool restricts_group(const pugi::xml_node& constraint) const {
    const std::string_view tag = constraint.name();
    return id_of(move_.from) == service_.group_id &&
           (tag == "rsc_ticket" || (tag == "rsc_location" && bans_a_node(constraint)) ||
            xml::attribute(constraint, "then") == service_.group_id);
  }

  void carry_constraint(pugi::xml_node constraint) {
    const auto references = resource_references(constraint);
    const auto found =
        std::ranges::find_if(references, [&](const auto& one) { return from_ids_.contains(one.value()); });
    if (found == references.end()) return;
    // A dependency between two parts of the service could form a cycle with the service's own order.
    auto parts = ids_of(select(move_.to, "descendant-or-self::*[@id]"));
    parts.insert(move_.address_ids.begin(), move_.address_ids.end());
    const bool relates_resources = !is_listed({"rsc_location", "rsc_ticket"}, constraint.name());
    const bool is_internal = std::ranges::any_of(references, [&](const auto& one) {
      return relates_resources ? parts.contains(one.value()) : one.value() == to_id_;
    });
    if (is_internal || (remains_ && !restricts_group(constraint))) {
      // A preference of the group still selects the active node. delete_collection() names what it deletes.
      const bool is_preference = id_of(move_.from) == service_.group_id && !relates_resources;
      if (remains_ && !is_preference) name_left_behind(constraint);
      return;
    }
    auto reference = *found;
    const std::string from = reference.value();
    // The addresses precede the units in the group, and must not wait for what only the units have waited for.
    const bool delays_group =
        std::string_view(reference.name()) == "then" && std::string_view(move_.to.name()) == "group";
    const auto& to = delays_group ? move_.unit_ids.front() : to_id_;
    reference.set_value(to.c_str());
    name_redirected(constraint, from, to);
    rename_move_constraint(constraint, from);
  }

  /// `relevo resource clear` finds the constraints of `ban` and `move` by the resource's name in their IDs.
  void rename_move_constraint(const pugi::xml_node& constraint, const std::string& from) {
    const auto old_id = id_of(constraint);
    if (old_id != "cli-prefer-" + from && !old_id.starts_with("cli-ban-" + from + "-on-")) return;
    const auto is_referenced = [&](const std::string& id) {
      return draft_.document().configuration().find_node([&](const pugi::xml_node& one) {
        return xml::attribute(one, "reference") == id || xml::attribute(one, "id-ref") == id;
      });
    };
    for (const auto& element : select(constraint, "descendant-or-self::*[@id]")) {
      auto id = id_of(element);
      const auto at =
          old_id.starts_with("cli-ban-") ? id.find(from, std::string_view("cli-ban-").size()) : id.rfind(from);
      if (at == std::string::npos || is_referenced(id)) continue;
      if (!edit::id_exists(draft_.document(), id.replace(at, from.size(), to_id_)))
        xml::set_attribute(element, "id", id);
    }
    if (id_of(constraint) != old_id) result_.info.push_back(msg::service_ownership::renamed(old_id, id_of(constraint)));
  }

  /// A pattern can match other resources too, so it is never rewritten.
  void name_patterns() {
    const auto patterns = select(draft_.section("constraints"), "rsc_location[@rsc-pattern]");
    if (patterns.empty()) return;
    const auto cluster = scheduler::read_cluster_state(draft_.document(), move_.now.at, move_.now.utc_offset);
    for (const auto& pattern : patterns) {
      bool matches_old = false, matches_new = false;
      for (const auto& location : cluster.locations) {
        if (location.id != id_of(pattern)) continue;
        const std::string resource(cluster.resources[location.resource].id);
        matches_old |= from_ids_.contains(resource);
        matches_new |= resource == to_id_;
      }
      if (matches_old && !matches_new) name_left_behind(pattern);
    }
  }

  void carry_tags() {
    for (const auto& member : select(draft_.document().section("tags"), "tag/obj_ref")) {
      const auto from = id_of(member);
      if (!from_ids_.contains(from) || xml::child(member.parent(), "obj_ref", to_id_)) continue;
      if (remains_) {
        name_left_behind(member.parent());
      } else {
        xml::set_attribute(member, "id", to_id_);
        name_redirected(member.parent(), from, to_id_);
      }
    }
  }

  void carry_permissions() {
    // A permission must not start to grant access to the administrator's other resources.
    const bool has_only_service = std::ranges::all_of(edit::primitives_in(move_.to), [&](const auto& member) {
      return !owner_of(member).empty() || is_listed(move_.address_ids, id_of(member));
    });
    for (const auto& permission : select(draft_.document().section("acls"), "acl_role/acl_permission[@reference]")) {
      const std::string from(xml::attribute_or(permission, "reference"));
      if (!from_ids_.contains(from)) continue;
      if (remains_) {
        name_left_behind(permission);
      } else if (has_only_service || xml::attribute(permission, "kind") == "deny") {
        xml::set_attribute(permission, "reference", to_id_);
        name_redirected(permission, from, to_id_);
      }
    }
    if (remains_)
      for (const auto& permission : edit::permissions_with_xpath_to(draft_.document(), from_ids_))
        name_left_behind(permission);
  }

  /// A new clone takes over the meta attributes. A group does not, because its addresses would inherit them.
  void carry_settings(const pugi::xml_node& collection) {
    const auto heirs = std::string_view(move_.to.name()) == "group" ? move_.unit_ids : Names{to_id_};
    for (const auto& pair : foreign_settings(collection)) {
      const std::string name(setting_name(pair)), value(xml::attribute_or(pair, "value"));
      // The stickiness of a group that remains still keeps the addresses on their node.
      if (remains_ && name == "resource-stickiness" && id_of(collection) == service_.group_id) continue;
      if (!is_inherited(pair)) {
        if (remains_)
          result_.warnings.push_back(msg::service_ownership::setting_left_behind(name, id_of(collection), to_id_));
        continue;
      }
      for (const auto& id : heirs) {
        const auto heir = resource_element(draft_.document(), id);
        if (!cib::ResourceView(heir).own_meta(name).empty() || cib::ResourceView(move_.to).own_meta(name) == value)
          continue;
        edit::update_block(draft_, heir, "meta_attributes", {{name, value}});
        result_.info.push_back(msg::service_ownership::setting_copied(name, id_of(collection), id));
      }
      if (!remains_) pair.parent().remove_child(pair);
    }
  }

  edit::Draft& draft_;
  const Service& service_;
  const UnitMove& move_;
  edit::EditResult& result_;
  edit::Ids from_ids_;
  std::string to_id_;
  bool remains_;  ///< `move_.from` still has members
};

}  // namespace

bool is_foreign(const Service& service, const pugi::xml_node& constraint) {
  const auto id = id_of(constraint);
  return !is_listed(service.constraint_ids, id) && !id.ends_with(temporary_set_suffix);
}

void delete_element(edit::Draft& draft, const Service& service, pugi::xml_node element, edit::EditResult& result) {
  auto ids = ids_of(select(element, "descendant-or-self::*[@id and not(self::resource_ref)]"));
  for (const auto& constraint : select(draft.section("constraints"), "*"))
    if (!is_foreign(service, constraint) && edit::refers_to_any(constraint, ids))
      delete_element(draft, service, constraint, result);
  std::ranges::move(edit::remove_lost_references(draft, ids, id_of(element)), std::back_inserter(result.warnings));
  element.parent().remove_child(element);
}

void delete_collection(edit::Draft& draft, const Service& service, pugi::xml_node collection,
                       edit::EditResult& result) {
  for (const auto& one : collections_in(collection)) {
    const auto id = id_of(one);
    if (owner_of(one).empty() || (id == service.group_id && !service.owns_group))
      result.warnings.push_back(msg::service_ownership::collection_deleted(id));
    if (one.attribute("description"))
      result.warnings.push_back(msg::service_ownership::setting_deleted("description", id));
    const auto own = id == service.mirror_clone_id ? mirror_clone_meta() : edit::Pairs();
    for (const auto& pair : foreign_settings(one))
      if (std::ranges::count(
              own, edit::Pairs::value_type(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"))) == 0)
        result.warnings.push_back(msg::service_ownership::setting_deleted(setting_name(pair), id));
  }
  delete_element(draft, service, collection, result);
}

void carry_over(edit::Draft& draft, const Service& service, const UnitMove& move, edit::EditResult& result) {
  CarryOver(draft, service, move, result).run();
}

}  // namespace relevo::cli::service
