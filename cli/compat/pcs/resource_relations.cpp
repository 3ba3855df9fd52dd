// Builds and prints the tree of `pcs resource relations`. Its levels alternate between resources and relations.
#include "cli/compat/pcs/resource_relations.hpp"

#include <algorithm>
#include <deque>
#include <set>

#include <fmt/format.h>

#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

/// A node of the tree: a resource, or a relation (called a tie below) that links it to other resources.
struct TreeNode {
  std::string title{}, key{};
  std::vector<std::string> notes{};  ///< lines that are printed below the title
  bool is_resource = false;
  bool is_repeated = false;            ///< expanded elsewhere in the tree
  std::vector<std::string> related{};  ///< for a relation: the resources at its other end
  std::deque<TreeNode> children{};
};

/// Builds the tree breadth-first, so that each resource and relation is expanded where it is closest to the root.
class RelationTreeBuilder {
 public:
  RelationTreeBuilder(const cib::Document& document, bool full) : document_(document), full_(full) {}

  TreeNode tree_of(const std::string& id) {
    auto root = resource(id);
    const TreeNode no_parent;
    // `origin` is the grandparent. For a resource, that is the resource from which its parent relation started.
    struct Step {
      TreeNode* branch;
      const TreeNode *parent, *origin;
    };
    for (std::deque<Step> queue{{&root, &no_parent, &no_parent}}; !queue.empty(); queue.pop_front()) {
      const auto [branch, parent, origin] = queue.front();
      if (branch->is_repeated) continue;
      if (branch->is_resource)
        add_relations(*branch, *parent, *origin);
      else
        for (const auto& other : branch->related) branch->children.push_back(resource(other));
      for (auto& next : branch->children) queue.push_back({&next, branch, parent});
    }
    return root;
  }

 private:
  TreeNode resource(const std::string& id) {
    const auto found = edit::find_resource(document_, id);
    const bool is_primitive = found && std::string_view(found->name()) == "primitive";
    auto title = !full_ || !found ? id
                                  : fmt::format("{} (resource: {})", id,
                                                is_primitive ? to_string(edit::agent_of(*found)) : found->name());
    return {std::move(title), id, {}, true, !seen_.insert("resource " + id).second};
  }

  /// Adds a relation from `branch` to the resources in `related`. Skips the relation through which `branch` was
  /// reached.
  void add_relation(TreeNode& branch, const TreeNode& parent, const std::string& title, const std::string& id,
                    std::vector<std::string> notes, std::vector<std::string> related) {
    const auto key = fmt::format("{} {}", title, id);
    std::erase(related, branch.key);
    if (related.empty() || key == parent.key) return;
    branch.children.push_back({full_ ? fmt::format("{} ({})", title, id) : title, key, std::move(notes), false,
                               !seen_.insert(key).second, std::move(related)});
  }

  /// Adds all relations of a resource: its ordering constraints, its members and its parent.
  void add_relations(TreeNode& branch, const TreeNode& parent, const TreeNode& origin) {
    for (const auto& order : document_.section("constraints").children("rsc_order")) add_order(branch, parent, order);
    const auto node = edit::find_resource(document_, branch.key);
    if (!node) return;
    std::vector<std::string> members, notes;
    for (auto child = xml::first_element(*node); child; child = xml::next_element(child))
      if (const std::string_view kind = child.name(); kind == "primitive" || kind == "group")
        members.emplace_back(xml::attribute_or(child, "id"));
    if (members.size() > 1) notes.push_back("members: " + join(members, " "));
    std::erase(members, origin.key);
    add_relation(branch, parent, inner_title, branch.key, std::move(notes), std::move(members));
    const std::string outer(xml::attribute_or(edit::parent_resource(*node), "id"));
    if (!outer.empty() && parent.key != fmt::format("{} {}", inner_title, outer))
      add_relation(branch, parent, "outer resource", outer, {}, {outer});
  }

  /// Adds the ordering constraint as a relation if it refers to the resource of `branch`.
  void add_order(TreeNode& branch, const TreeNode& parent, const pugi::xml_node& order) {
    std::vector<std::string> related, notes;
    if (const auto kind = xml::attribute(order, "kind")) notes.push_back(fmt::format("kind={}", *kind));
    if (const auto first = xml::attribute(order, "first")) {
      const auto action = xml::attribute_or(order, "first-action", "start");
      related = {std::string(*first), std::string(xml::attribute_or(order, "then"))};
      notes.insert(notes.begin(), fmt::format("{} {} then {} {}", action, related[0],
                                              xml::attribute_or(order, "then-action", action), related[1]));
    }
    const bool is_set = related.empty();
    for (const auto& set : order.children("resource_set")) {
      std::vector<std::string> members, options;
      for (const auto& reference : set.children("resource_ref"))
        members.emplace_back(xml::attribute_or(reference, "id"));
      for (const auto& attribute : set.attributes())
        if (std::string_view(attribute.name()) != "id")
          options.push_back(fmt::format("{}={}", attribute.name(), attribute.value()));
      notes.push_back(fmt::format("   set {}{}", join(members, " "),
                                  options.empty() ? "" : fmt::format(" ({})", join(options, " "))));
      related.insert(related.end(), members.begin(), members.end());
    }
    if (std::find(related.begin(), related.end(), branch.key) != related.end())
      add_relation(branch, parent, is_set ? "order set" : "order", std::string(xml::attribute_or(order, "id")),
                   std::move(notes), std::move(related));
  }

  static constexpr const char* inner_title = "inner resource(s)";
  const cib::Document& document_;
  bool full_;
  std::set<std::string> seen_;
};

void print_children(const TreeNode& branch, const std::string& indent) {
  for (const auto& next : branch.children) {
    const bool is_last = &next == &branch.children.back();
    fmt::print("{}{} {}{}\n", indent, is_last ? "`-" : "|-", next.title,
               next.is_repeated ? " [displayed elsewhere]" : "");
    if (next.is_repeated) continue;
    const auto deeper = indent + (is_last ? "   " : "|  ");
    for (const auto& note : next.notes) fmt::print("{}{}{}\n", deeper, next.children.empty() ? "   " : "|  ", note);
    print_children(next, deeper);
  }
}

}  // namespace

Status resource_relations(Arguments arguments) {
  if (arguments.words.size() != 1) return usage_error("resource relations");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto id = arguments.take();
  if (const auto found = edit::find_resource(session->document(), id); !found) return pass(found.error());
  const auto tree = RelationTreeBuilder(session->document(), arguments.full).tree_of(id);
  fmt::print("{}\n", tree.title);
  print_children(tree, "");
  return {};
}

}  // namespace relevo::cli::pcs
