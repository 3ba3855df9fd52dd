// Applies a crm_diff patch to a tree, and derives CIB operations that modify as little of the document as possible.
#include "resmgr/cib/patch.hpp"

#include <algorithm>
#include <tuple>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"

namespace relevo::cib {
namespace {

/// Returns whether the cluster itself maintains this attribute of <cib>.
bool is_written_by_cluster(std::string_view name) {
  static constexpr std::string_view names[] = {"epoch",   "num_updates",    "cib-last-written", "have-quorum",
                                               "dc-uuid", "execution-date", "crm_feature_set"};
  return name.starts_with("update-") || std::find(std::begin(names), std::end(names), name) != std::end(names);
}

/// Applies a patch to a tree, and records for each step the operation that has the same effect on another copy.
class Patching {
 public:
  explicit Patching(pugi::xml_node root) : root_(root) {}

  /// Applies the deletions, then the attribute changes, then the creations and moves, whatever their order in the
  /// patch.
  Status run(const pugi::xml_node& patch) {
    if (std::string_view(patch.name()) != "diff" || xml::attribute_or(patch, "format") != "2")
      return fail(ErrorKind::invalid, "a patch is <diff format=\"2\">, as crm_diff makes it");
    for (const auto* stage : {"delete", "modify", "create", "move"}) {
      for (const auto& change : patch.children("change"))
        if (xml::attribute_or(change, "operation") == stage)
          if (auto ok = take(change, stage); !ok) return ok;
      for (const auto& node : rewritten_) note(Verb::replace, xml::path_of(node), node);
      rewritten_.clear();
    }
    for (auto& filling : fillings_) fill(filling);
    // A reordered parent is written last, because its descendants may have received new children too.
    for (const auto& parent : reordered_) note(Verb::replace, xml::path_of(parent), parent);
    return {};
  }

  [[nodiscard]] std::vector<Operation> operations() && { return std::move(operations_); }

 private:
  /// An element that is created in a parent, or moved within it.
  struct Newcomer {
    std::size_t position = 0;
    pugi::xml_node node;  ///< in the patch if it is created, in the tree if it is moved
    bool moves = false;
  };
  /// All insertions into one parent.
  struct Filling {
    pugi::xml_node parent;
    std::vector<Newcomer> newcomers;
  };

  /// The position of a deleted element. An insertion there can turn the deletion into a replacement.
  struct Gap {
    pugi::xml_node parent, next;  ///< `next` is the sibling that now follows the position; empty at the end
    std::size_t operation = 0;    ///< the index of the deletion in `operations_`
  };

  Result<pugi::xml_node> at(std::string_view path) {
    auto found = xml::select(root_.root(), path);
    if (!found) return pass(found.error());
    if (found->empty()) return fail(ErrorKind::not_found, "there is no {}", path);
    return found->front();
  }

  Status take(const pugi::xml_node& change, std::string_view stage) {
    const auto path = xml::attribute_or(change, "path");
    auto node = at(path);
    if (!node && node.error().kind == ErrorKind::not_found && stage == "delete") return {};
    if (!node) return pass(node.error());
    if (*node == root_ && (stage == "delete" || stage == "move"))
      return fail(ErrorKind::invalid, "{} cannot be taken from where it is", path);
    if (stage == "delete") {
      const auto next = xml::next_element(*node);
      for (auto& gap : gaps_)
        if (gap.next == *node) gap.next = next;
      gaps_.push_back({node->parent(), next, operations_.size()});
      operations_.push_back({Verb::remove, std::string(path), "", false, true});
      node->parent().remove_child(*node);
      return {};
    }
    if (stage == "modify") return set_attributes(*node, change);
    const auto position = parse_uint(xml::attribute_or(change, "position")).value_or(SIZE_MAX);
    const bool moves = stage == "move";
    const auto content = moves ? *node : xml::first_element(change);
    if (!content) return fail(ErrorKind::invalid, "the patch creates nothing in {}", path);
    filling_of(moves ? node->parent() : *node).newcomers.push_back({position, content, moves});
    return {};
  }

  Filling& filling_of(const pugi::xml_node& parent) {
    for (auto& filling : fillings_)
      if (filling.parent == parent) return filling;
    fillings_.push_back({parent, {}});
    return fillings_.back();
  }

  Status set_attributes(pugi::xml_node node, const pugi::xml_node& change) {
    const bool is_root = node == root_;
    pugi::xml_document holder;
    auto part = holder.append_child(node.name());
    if (const auto id = xml::attribute(node, "id")) xml::set_attribute(part, "id", *id);
    bool sets = false, unsets = false;
    for (const auto& one : change.child("change-list").children("change-attr")) {
      const auto name = xml::attribute_or(one, "name"), value = xml::attribute_or(one, "value");
      const bool counts = !is_root || !is_written_by_cluster(name);
      if (xml::attribute_or(one, "operation") == "unset") {
        node.remove_attribute(std::string(name).c_str());
        unsets = unsets || (counts && !is_root);
        continue;
      }
      xml::set_attribute(node, name, value);
      if (counts) xml::set_attribute(part, name, value);
      sets = sets || counts;
    }
    // `modify` cannot remove an attribute, so the whole element is replaced in that case.
    if (unsets)
      rewritten_.push_back(node);
    else if (sets)
      note(Verb::modify, xml::path_of(node), part);
    return {};
  }

  /// Inserts the children by ascending position, so that all earlier siblings are already in place for each.
  void fill(Filling& filling) {
    auto& newcomers = filling.newcomers;
    std::stable_sort(newcomers.begin(), newcomers.end(),
                     [](const Newcomer& a, const Newcomer& b) { return a.position < b.position; });
    const auto path = xml::path_of(filling.parent);
    // The moved elements are detached first, so that they do not count towards the positions.
    auto aside = root_.root().append_child("aside");
    for (const auto& newcomer : newcomers)
      if (newcomer.moves) aside.append_move(newcomer.node);
    const bool moves = !aside.first_child().empty();
    auto next = xml::first_element(filling.parent);
    std::size_t passed = 0;
    std::vector<pugi::xml_node> followers;  // for each inserted element, the next sibling that stays in place
    for (const auto& newcomer : newcomers) {
      for (; next && passed < newcomer.position; ++passed) next = xml::next_element(next);
      followers.push_back(next);
      put(newcomer, filling.parent, next);
      ++passed;
    }
    root_.root().remove_child(aside);
    // The order of the sections has no meaning, so a new section is simply appended.
    if (std::string_view(filling.parent.name()) == "configuration") {
      for (const auto& newcomer : newcomers)
        if (!newcomer.moves) note(Verb::create, path, newcomer.node);
    } else if (moves || !add_alone(filling, followers, path)) {
      reordered_.push_back(filling.parent);
    }
  }

  /// Records the insertions without replacing their parent, which preserves concurrent changes to the siblings.
  /// That is possible only if each new element is appended or takes the place of a deleted one. Otherwise nothing is
  /// recorded, and the result is false.
  bool add_alone(const Filling& filling, const std::vector<pugi::xml_node>& followers, const std::string& path) {
    std::vector<std::size_t> deletions(followers.size());
    for (std::size_t i = 0; i < followers.size(); ++i) {
      if (!followers[i]) continue;
      const auto gap = std::find_if(gaps_.begin(), gaps_.end(), [&](const Gap& one) {
        return one.parent == filling.parent && one.next == followers[i];
      });
      if (gap == gaps_.end() || std::count(followers.begin(), followers.end(), followers[i]) > 1) return false;
      deletions[i] = gap->operation;
    }
    for (std::size_t i = 0; i < followers.size(); ++i) {
      const auto& node = filling.newcomers[i].node;
      if (!followers[i]) {
        note(Verb::create, path, node);
      } else {
        auto& deletion = operations_[deletions[i]];
        deletion = {Verb::replace, deletion.target, xml::print(node, xml::Style::compact)};
      }
    }
    return true;
  }

  static void put(const Newcomer& newcomer, pugi::xml_node parent, const pugi::xml_node& next) {
    if (newcomer.moves)
      next ? parent.insert_move_before(newcomer.node, next) : parent.append_move(newcomer.node);
    else
      next ? parent.insert_copy_before(newcomer.node, next) : parent.append_copy(newcomer.node);
  }

  void note(Verb verb, const std::string& path, const pugi::xml_node& node) {
    operations_.push_back({verb, path, xml::print(node, xml::Style::compact)});
  }

  pugi::xml_node root_;
  std::vector<Operation> operations_;
  std::vector<pugi::xml_node> rewritten_;  ///< elements that have lost an attribute and must be replaced
  std::vector<Filling> fillings_;
  std::vector<Gap> gaps_;
  std::vector<pugi::xml_node> reordered_;  ///< parents that must be replaced to get the order of their children right
};

/// Checks that a patch with a source version is applied to that configuration version. num_updates is ignored, because
/// the status changes constantly.
Status check_start(const Document& document, const pugi::xml_node& patch) {
  const auto source = patch.child("version").child("source");
  if (!source) return {};
  const auto number = [&](const char* name) { return parse_uint(xml::attribute_or(source, name)).value_or(0); };
  const auto now = document.version();
  if (std::tuple(number("admin_epoch"), number("epoch")) == std::tuple(now.admin_epoch, now.epoch)) return {};
  return fail(
      ErrorKind::invalid,
      "the patch is for the configuration {}.{}, the present one is {}.{}; crm_diff --no-version makes one for any",
      number("admin_epoch"), number("epoch"), now.admin_epoch, now.epoch);
}

}  // namespace

Status apply_patch(pugi::xml_node root, const pugi::xml_node& patch) { return Patching(root).run(patch); }

Result<std::vector<Operation>> patch_operations(const Document& document, const pugi::xml_node& patch) {
  if (auto ok = check_start(document, patch); !ok) return pass(ok.error());
  auto copy = document.clone();
  Patching patching(copy.root());
  if (auto ok = patching.run(patch); !ok) return pass(ok.error());
  return std::move(patching).operations();
}

bool guard(const Document& document, std::vector<Operation>& operations) {
  const bool rewrites = std::any_of(operations.begin(), operations.end(), [](const Operation& one) {
    return one.target.starts_with('/') && (one.verb == Verb::replace || one.verb == Verb::remove);
  });
  if (!rewrites) return false;
  operations.insert(operations.begin(), version_guard(document));
  return true;
}

Operation version_guard(const Document& document) {
  const auto now = document.version();
  return {Verb::modify, fmt::format("/cib[@admin_epoch='{}'][@epoch='{}']", now.admin_epoch, now.epoch), "<cib/>"};
}

}  // namespace relevo::cib
