// Computes the patch between two XML trees, in the format of crm_diff. patch.hpp declares the function.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "common/message/codes/cib.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::cib {
namespace {

constexpr std::string_view version_numbers[] = {"admin_epoch", "epoch", "num_updates"};

bool is_version_number(std::string_view name) {
  return std::find(std::begin(version_numbers), std::end(version_numbers), name) != std::end(version_numbers);
}

std::vector<pugi::xml_node> children_of(const pugi::xml_node& node) {
  std::vector<pugi::xml_node> children;
  for (auto child = xml::first_element(node); child; child = xml::next_element(child)) children.push_back(child);
  return children;
}

/// Returns, for each element of `wanted`, the element of `old` with the same name and ID, or an empty node.
/// Each element of `old` is used at most once.
std::vector<pugi::xml_node> match_elements(const std::vector<pugi::xml_node>& wanted,
                                           const std::vector<pugi::xml_node>& old) {
  using Key = std::pair<std::string_view, std::optional<std::string_view>>;
  std::multimap<Key, pugi::xml_node> unmatched;
  for (const auto& node : old) unmatched.emplace(Key{node.name(), xml::attribute(node, "id")}, node);
  std::vector<pugi::xml_node> matched;
  for (const auto& node : wanted) {
    const auto found = unmatched.find({node.name(), xml::attribute(node, "id")});
    matched.push_back(found == unmatched.end() ? pugi::xml_node{} : found->second);
    if (found != unmatched.end()) unmatched.erase(found);
  }
  return matched;
}

/// Walks both trees and collects the deletions, attribute changes, creations and moves.
class Comparison {
 public:
  explicit Comparison(bool versions) : versions_(versions) {}

  void compare(const pugi::xml_node& from, const pugi::xml_node& to) {
    compare_attributes(from, to);
    const auto wanted = children_of(to);
    auto current = children_of(from);
    const auto matched = match_elements(wanted, current);
    const std::set<pugi::xml_node> kept(matched.begin(), matched.end());
    std::erase_if(current, [&](const auto& node) {
      if (kept.contains(node)) return false;
      add(deleted_, "delete", xml::path_of(node));
      return true;
    });
    // The positions are filled from first to last, so applying the changes in order gives the wanted order.
    // `current` tracks the children as they would be after the changes so far.
    for (std::size_t at = 0; at < wanted.size(); ++at) {
      if (at < current.size() && matched[at] == current[at]) continue;
      if (matched[at]) {
        current.erase(std::find(current.begin(), current.end(), matched[at]));
        add(placed_, "move", xml::path_of(matched[at])).append_attribute("position") = static_cast<unsigned>(at);
      } else {
        auto change = add(placed_, "create", xml::path_of(from));
        change.append_attribute("position") = static_cast<unsigned>(at);
        change.append_copy(wanted[at]);
      }
      current.insert(current.begin() + static_cast<std::ptrdiff_t>(std::min(at, current.size())), matched[at]);
    }
    for (std::size_t at = 0; at < wanted.size(); ++at)
      if (matched[at] && !xml::equal(matched[at], wanted[at])) compare(matched[at], wanted[at]);
  }

  /// Returns the patch. Deletions come first, or an element that has moved to another parent would exist twice.
  [[nodiscard]] std::string text(const pugi::xml_node& from, const pugi::xml_node& to) const {
    if (!deleted_.first_child() && !modified_.first_child() && !placed_.first_child()) return {};
    pugi::xml_document patch;
    auto diff = patch.append_child("diff");
    diff.append_attribute("format") = "2";
    if (versions_) {
      auto version = diff.append_child("version");
      for (const auto& [name, root] : {std::pair{"source", from}, std::pair{"target", to}}) {
        auto numbers = version.append_child(name);
        for (const auto number : version_numbers)
          xml::set_attribute(numbers, number, xml::attribute_or(root, number, "0"));
      }
    }
    for (const auto* list : {&deleted_, &modified_, &placed_})
      for (const auto& change : list->children()) diff.append_copy(change);
    return xml::print(diff);
  }

 private:
  static pugi::xml_node add(pugi::xml_document& list, const char* operation, const std::string& path) {
    auto change = list.append_child("change");
    change.append_attribute("operation") = operation;
    change.append_attribute("path") = path.c_str();
    return change;
  }

  [[nodiscard]] bool is_compared(const pugi::xml_node& node, std::string_view attribute) const {
    return versions_ || std::string_view(node.name()) != "cib" || !is_version_number(attribute);
  }

  void compare_attributes(const pugi::xml_node& from, const pugi::xml_node& to) {
    pugi::xml_document holder;
    auto list = holder.append_child("change-list");
    const auto add_change = [&](const char* name, const char* operation) {
      auto one = list.append_child("change-attr");
      one.append_attribute("name") = name;
      one.append_attribute("operation") = operation;
      return one;
    };
    for (auto a = to.first_attribute(); a; a = a.next_attribute())
      if (is_compared(to, a.name()) && xml::attribute(from, a.name()) != std::string_view(a.value()))
        add_change(a.name(), "set").append_attribute("value") = a.value();
    for (auto a = from.first_attribute(); a; a = a.next_attribute())
      if (is_compared(to, a.name()) && !to.attribute(a.name())) add_change(a.name(), "unset");
    if (!list.first_child()) return;
    auto change = add(modified_, "modify", xml::path_of(from));
    change.append_copy(list);
    auto result = change.append_child("change-result").append_child(to.name());
    for (auto a = to.first_attribute(); a; a = a.next_attribute()) result.append_copy(a);
  }

  bool versions_;
  pugi::xml_document deleted_, modified_, placed_;
};

}  // namespace

Result<std::string> difference(const pugi::xml_node& from, const pugi::xml_node& to, bool versions) {
  if (std::string_view(from.name()) != to.name())
    return fail(ErrorKind::invalid, msg::cib::roots_differ(from.name(), to.name()));
  Comparison comparison(versions);
  comparison.compare(from, to);
  return comparison.text(from, to);
}

}  // namespace relevo::cib
