// Builds and prints the tree of `pcs resource relations`. Its levels alternate between resources and relations.
#include "cli/pcs/resource_relations.hpp"

#include <algorithm>
#include <deque>
#include <set>

#include <fmt/format.h>

#include "cli/pcs/manual.hpp"
#include "cli/verbs/lookup.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

/// A node of the tree: a resource, or a relation (called a tie below) that links it to other resources.
struct Branch {
  std::string title{}, key{};
  std::vector<std::string> notes{};  ///< lines that are printed below the title
  bool is_resource = false;
  bool is_repeated = false;          ///< expanded elsewhere in the tree
  std::vector<std::string> named{};  ///< for a relation: the resources at its other end
  std::deque<Branch> below{};
};

/// Builds the tree breadth-first, so that each resource and relation is expanded where it is closest to the root.
class Relations {
 public:
  Relations(const cib::Document& document, bool full) : document_(document), full_(full) {}

  Branch tree_of(const std::string& id) {
    auto root = resource(id);
    const Branch nowhere;
    // `origin` is the grandparent. For a resource, that is the resource from which its parent relation started.
    struct Step {
      Branch* branch;
      const Branch *parent, *origin;
    };
    for (std::deque<Step> waiting{{&root, &nowhere, &nowhere}}; !waiting.empty(); waiting.pop_front()) {
      const auto [branch, parent, origin] = waiting.front();
      if (branch->is_repeated) continue;
      if (branch->is_resource)
        add_ties(*branch, *parent, *origin);
      else
        for (const auto& other : branch->named) branch->below.push_back(resource(other));
      for (auto& next : branch->below) waiting.push_back({&next, branch, parent});
    }
    return root;
  }

 private:
  Branch resource(const std::string& id) {
    const auto found = verbs::find_resource(document_, id);
    const bool is_primitive = found && std::string_view(found->name()) == "primitive";
    auto title = !full_ || !found ? id
                                  : fmt::format("{} (resource: {})", id,
                                                is_primitive ? to_string(verbs::agent_of(*found)) : found->name());
    return {std::move(title), id, {}, true, !seen_.insert("resource " + id).second};
  }

  /// Adds a relation from `branch` to the resources in `named`. Skips the relation through which `branch` was reached.
  void add_tie(Branch& branch, const Branch& parent, const std::string& title, const std::string& id,
               std::vector<std::string> notes, std::vector<std::string> named) {
    const auto key = fmt::format("{} {}", title, id);
    std::erase(named, branch.key);
    if (named.empty() || key == parent.key) return;
    branch.below.push_back({full_ ? fmt::format("{} ({})", title, id) : title, key, std::move(notes), false,
                            !seen_.insert(key).second, std::move(named)});
  }

  /// Adds all relations of a resource: its ordering constraints, its members and its parent.
  void add_ties(Branch& branch, const Branch& parent, const Branch& origin) {
    for (const auto& order : document_.section("constraints").children("rsc_order")) add_order(branch, parent, order);
    const auto node = verbs::find_resource(document_, branch.key);
    if (!node) return;
    std::vector<std::string> members, notes;
    for (auto child = xml::first_element(*node); child; child = xml::next_element(child))
      if (const std::string_view kind = child.name(); kind == "primitive" || kind == "group")
        members.emplace_back(xml::attribute_or(child, "id"));
    if (members.size() > 1) notes.push_back("members: " + join(members, " "));
    std::erase(members, origin.key);
    add_tie(branch, parent, inner_title, branch.key, std::move(notes), std::move(members));
    const std::string outer(xml::attribute_or(verbs::collection_of(*node), "id"));
    if (!outer.empty() && parent.key != fmt::format("{} {}", inner_title, outer))
      add_tie(branch, parent, "outer resource", outer, {}, {outer});
  }

  /// Adds the ordering constraint as a relation if it refers to the resource of `branch`.
  void add_order(Branch& branch, const Branch& parent, const pugi::xml_node& order) {
    std::vector<std::string> named, notes;
    if (const auto kind = xml::attribute(order, "kind")) notes.push_back(fmt::format("kind={}", *kind));
    if (const auto first = xml::attribute(order, "first")) {
      const auto action = xml::attribute_or(order, "first-action", "start");
      named = {std::string(*first), std::string(xml::attribute_or(order, "then"))};
      notes.insert(notes.begin(), fmt::format("{} {} then {} {}", action, named[0],
                                              xml::attribute_or(order, "then-action", action), named[1]));
    }
    const bool is_set = named.empty();
    for (const auto& set : order.children("resource_set")) {
      std::vector<std::string> members, options;
      for (const auto& reference : set.children("resource_ref"))
        members.emplace_back(xml::attribute_or(reference, "id"));
      for (const auto& attribute : set.attributes())
        if (std::string_view(attribute.name()) != "id")
          options.push_back(fmt::format("{}={}", attribute.name(), attribute.value()));
      notes.push_back(fmt::format("   set {}{}", join(members, " "),
                                  options.empty() ? "" : fmt::format(" ({})", join(options, " "))));
      named.insert(named.end(), members.begin(), members.end());
    }
    if (std::find(named.begin(), named.end(), branch.key) != named.end())
      add_tie(branch, parent, is_set ? "order set" : "order", std::string(xml::attribute_or(order, "id")),
              std::move(notes), std::move(named));
  }

  static constexpr const char* inner_title = "inner resource(s)";
  const cib::Document& document_;
  bool full_;
  std::set<std::string> seen_;
};

void print_below(const Branch& branch, const std::string& indent) {
  for (const auto& next : branch.below) {
    const bool is_last = &next == &branch.below.back();
    fmt::print("{}{} {}{}\n", indent, is_last ? "`-" : "|-", next.title,
               next.is_repeated ? " [displayed elsewhere]" : "");
    if (next.is_repeated) continue;
    const auto deeper = indent + (is_last ? "   " : "|  ");
    for (const auto& note : next.notes) fmt::print("{}{}{}\n", deeper, next.below.empty() ? "   " : "|  ", note);
    print_below(next, deeper);
  }
}

}  // namespace

Status resource_relations(Arguments arguments) {
  if (arguments.words.size() != 1) return wrong_words("resource relations");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto id = arguments.take();
  if (const auto found = verbs::find_resource(session->document(), id); !found) return pass(found.error());
  const auto tree = Relations(session->document(), arguments.full).tree_of(id);
  fmt::print("{}\n", tree.title);
  print_below(tree, "");
  return {};
}

}  // namespace relevo::cli::pcs
