// A three-way merge of XML trees. Children are matched by name and ID.
#include "resmgr/access/merge.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "common/xml/tree.hpp"

namespace relevo::acls {
namespace {

/// The children of an element that have not been matched yet.
class UnmatchedChildren {
 public:
  struct Child {
    pugi::xml_node element;
    std::size_t position = 0;
  };

  explicit UnmatchedChildren(const pugi::xml_node& parent) {
    for (const auto& child : parent.children()) children_.emplace(key_of(child), Child{child, children_.size()});
  }

  /// Removes and returns the first child with the name and ID of `other`. The element is null if there is none.
  Child take(const pugi::xml_node& other) {
    const auto key = key_of(other);
    const auto found = children_.lower_bound(key);
    return found == children_.end() || found->first != key ? Child{} : children_.extract(found).mapped();
  }

  [[nodiscard]] const auto& remaining() const { return children_; }

 private:
  using Key = std::tuple<std::string, std::string, std::string>;
  static Key key_of(const pugi::xml_node& element) {
    return {element.name(), element.attribute("id").value(), element.attribute("id-ref").value()};
  }

  std::multimap<Key, Child> children_;
};

void merge_attributes(pugi::xml_node whole, const pugi::xml_node& view, const pugi::xml_node& edited) {
  for (const auto& attribute : edited.attributes())
    if (xml::attribute(view, attribute.name()) != std::string_view(attribute.value()))
      xml::set_attribute(whole, attribute.name(), attribute.value());
  for (const auto& attribute : view.attributes())
    if (!edited.attribute(attribute.name())) whole.remove_attribute(attribute.name());
}

/// Returns whether the user has written an attribute that the view omits or masks. Such a write must fail even if the
/// value is the same, because success would confirm a guess.
bool writes_hidden_attribute(const pugi::xml_node& whole, const pugi::xml_node& view, const pugi::xml_node& edited) {
  for (const auto& attribute : whole.attributes()) {
    const auto shown = xml::attribute(view, attribute.name());
    const bool is_hidden = shown != std::string_view(attribute.value()) && std::string_view(attribute.name()) != "id";
    if (is_hidden && shown != xml::attribute(edited, attribute.name())) return true;
  }
  return false;
}

/// Adds the new children and restores the edited order. Each pair has a child of the edited element and its match.
void place_children(pugi::xml_node whole,
                    const std::vector<std::pair<pugi::xml_node, UnmatchedChildren::Child>>& children) {
  pugi::xml_node next;
  std::size_t next_position = SIZE_MAX;
  for (auto at = children.rbegin(); at != children.rend(); ++at) {
    const auto& [edited, match] = *at;
    if (!match.element) {
      next = next ? whole.insert_copy_before(edited, next) : whole.append_copy(edited);
    } else if (match.position > next_position) {
      next = whole.insert_move_before(match.element, next);
    } else {
      next = match.element;
      next_position = match.position;
    }
  }
}

}  // namespace

pugi::xml_node merge_edits(pugi::xml_node whole, const pugi::xml_node& view, const pugi::xml_node& edited) {
  if (xml::equal(view, edited)) return {};
  if (writes_hidden_attribute(whole, view, edited)) return edited;
  merge_attributes(whole, view, edited);
  UnmatchedChildren in_whole(whole), in_view(view);
  const bool is_ordered = std::string_view(whole.name()) != "configuration";
  std::vector<std::pair<pugi::xml_node, UnmatchedChildren::Child>> to_place;
  for (const auto& child : edited.children()) {
    const auto match = in_whole.take(child);
    const auto shown = in_view.take(child).element;
    if (!match.element || (shown && is_ordered)) to_place.emplace_back(child, match);
    if (!match.element) continue;
    // A user may name a hidden element only to add something inside it.
    if (!shown && child.first_attribute() && !child.first_child()) return child;
    if (const auto conflict = merge_edits(match.element, shown, child)) return conflict;
  }
  for (const auto& [key, removed] : in_view.remaining()) {
    const auto match = in_whole.take(removed.element).element;
    if (!xml::equal(match, removed.element)) return removed.element;
    whole.remove_child(match);
  }
  place_children(whole, to_place);
  return {};
}

}  // namespace relevo::acls
