// Applies a crm_diff patch to a tree, and derives CIB operations that modify as little of the document as possible.
#include "resmgr/cib/patch.hpp"

#include <algorithm>
#include <tuple>

#include "common/base/text.hpp"
#include "common/message/codes/cib.hpp"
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
class PatchApplier {
 public:
  explicit PatchApplier(pugi::xml_node root) : root_(root) {}

  /// Applies the deletions, then the attribute changes, then the creations and moves, whatever their order in the
  /// patch.
  Status run(const pugi::xml_node& patch) {
    if (std::string_view(patch.name()) != "diff" || xml::attribute_or(patch, "format") != "2")
      return fail(ErrorKind::invalid, msg::cib::patch_format_unsupported());
    for (const auto* stage : {"delete", "modify", "create", "move"}) {
      for (const auto& change : patch.children("change"))
        if (xml::attribute_or(change, "operation") == stage)
          if (auto ok = apply_change(change, stage); !ok) return ok;
      for (const auto& node : rewritten_) record(Verb::replace, xml::path_of(node), node);
      rewritten_.clear();
    }
    for (auto& batch : batches_) insert_children(batch);
    // A reordered parent is written last, because its descendants may have received new children too.
    for (const auto& parent : reordered_) record(Verb::replace, xml::path_of(parent), parent);
    return {};
  }

  [[nodiscard]] std::vector<Operation> operations() && { return std::move(operations_); }

 private:
  /// An element that is created in a parent, or moved within it.
  struct Insertion {
    std::size_t position = 0;
    pugi::xml_node node;  ///< in the patch if it is created, in the tree if it is moved
    bool moves = false;
  };
  /// All insertions into one parent.
  struct ParentInsertions {
    pugi::xml_node parent;
    std::vector<Insertion> insertions;
  };

  /// The position of a deleted element. An insertion there can turn the deletion into a replacement.
  struct Gap {
    pugi::xml_node parent, next;  ///< `next` is the sibling that now follows the position; empty at the end
    std::size_t operation = 0;    ///< the index of the deletion in `operations_`
  };

  Result<pugi::xml_node> find_element(std::string_view path) {
    auto found = xml::select(root_.root(), path);
    if (!found) return pass(found.error());
    if (found->empty()) return fail(ErrorKind::not_found, msg::cib::patch_path_not_found(path));
    return found->front();
  }

  Status apply_change(const pugi::xml_node& change, std::string_view stage) {
    const auto path = xml::attribute_or(change, "path");
    auto node = find_element(path);
    if (!node && node.error().kind == ErrorKind::not_found && stage == "delete") return {};
    if (!node) return pass(node.error());
    if (*node == root_ && (stage == "delete" || stage == "move"))
      return fail(ErrorKind::invalid, msg::cib::patch_removes_root(path));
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
    if (!content) return fail(ErrorKind::invalid, msg::cib::patch_content_missing(path));
    batch_for(moves ? node->parent() : *node).insertions.push_back({position, content, moves});
    return {};
  }

  ParentInsertions& batch_for(const pugi::xml_node& parent) {
    for (auto& batch : batches_)
      if (batch.parent == parent) return batch;
    batches_.push_back({parent, {}});
    return batches_.back();
  }

  Status set_attributes(pugi::xml_node node, const pugi::xml_node& change) {
    const bool is_root = node == root_;
    pugi::xml_document holder;
    auto part = holder.append_child(node.name());
    if (const auto id = xml::attribute(node, "id")) xml::set_attribute(part, "id", *id);
    bool sets = false, unsets = false;
    for (const auto& one : change.child("change-list").children("change-attr")) {
      const auto name = xml::attribute_or(one, "name"), value = xml::attribute_or(one, "value");
      const bool is_recorded = !is_root || !is_written_by_cluster(name);
      if (xml::attribute_or(one, "operation") == "unset") {
        node.remove_attribute(std::string(name).c_str());
        unsets = unsets || (is_recorded && !is_root);
        continue;
      }
      xml::set_attribute(node, name, value);
      if (is_recorded) xml::set_attribute(part, name, value);
      sets = sets || is_recorded;
    }
    // `modify` cannot remove an attribute, so the whole element is replaced in that case.
    if (unsets)
      rewritten_.push_back(node);
    else if (sets)
      record(Verb::modify, xml::path_of(node), part);
    return {};
  }

  /// Inserts the children by ascending position, so that all earlier siblings are already in place for each.
  void insert_children(ParentInsertions& batch) {
    auto& insertions = batch.insertions;
    std::stable_sort(insertions.begin(), insertions.end(),
                     [](const Insertion& a, const Insertion& b) { return a.position < b.position; });
    const auto path = xml::path_of(batch.parent);
    // The moved elements are detached first, so that they do not count towards the positions.
    auto detached = root_.root().append_child("aside");
    for (const auto& insertion : insertions)
      if (insertion.moves) detached.append_move(insertion.node);
    const bool moves = !detached.first_child().empty();
    auto next = xml::first_element(batch.parent);
    std::size_t passed = 0;
    std::vector<pugi::xml_node> next_siblings;  // for each inserted element, the next sibling that stays in place
    for (const auto& insertion : insertions) {
      for (; next && passed < insertion.position; ++passed) next = xml::next_element(next);
      next_siblings.push_back(next);
      insert_node(insertion, batch.parent, next);
      ++passed;
    }
    root_.root().remove_child(detached);
    // The order of the sections has no meaning, so a new section is simply appended.
    if (std::string_view(batch.parent.name()) == "configuration") {
      for (const auto& insertion : insertions)
        if (!insertion.moves) record(Verb::create, path, insertion.node);
    } else if (moves || !record_insertions(batch, next_siblings, path)) {
      reordered_.push_back(batch.parent);
    }
  }

  /// Records the insertions without replacing their parent, which preserves concurrent changes to the siblings.
  /// That is possible only if each new element is appended or takes the place of a deleted one. Otherwise nothing is
  /// recorded, and the result is false.
  bool record_insertions(const ParentInsertions& batch, const std::vector<pugi::xml_node>& next_siblings,
                         const std::string& path) {
    std::vector<std::size_t> deletions(next_siblings.size());
    for (std::size_t i = 0; i < next_siblings.size(); ++i) {
      if (!next_siblings[i]) continue;
      const auto gap = std::find_if(gaps_.begin(), gaps_.end(), [&](const Gap& one) {
        return one.parent == batch.parent && one.next == next_siblings[i];
      });
      if (gap == gaps_.end() || std::count(next_siblings.begin(), next_siblings.end(), next_siblings[i]) > 1)
        return false;
      deletions[i] = gap->operation;
    }
    for (std::size_t i = 0; i < next_siblings.size(); ++i) {
      const auto& node = batch.insertions[i].node;
      if (!next_siblings[i]) {
        record(Verb::create, path, node);
      } else {
        auto& deletion = operations_[deletions[i]];
        deletion = {Verb::replace, deletion.target, xml::print(node, xml::Style::compact)};
      }
    }
    return true;
  }

  static void insert_node(const Insertion& insertion, pugi::xml_node parent, const pugi::xml_node& next) {
    if (insertion.moves)
      next ? parent.insert_move_before(insertion.node, next) : parent.append_move(insertion.node);
    else
      next ? parent.insert_copy_before(insertion.node, next) : parent.append_copy(insertion.node);
  }

  void record(Verb verb, const std::string& path, const pugi::xml_node& node) {
    operations_.push_back({verb, path, xml::print(node, xml::Style::compact)});
  }

  pugi::xml_node root_;
  std::vector<Operation> operations_;
  std::vector<pugi::xml_node> rewritten_;  ///< elements that have lost an attribute and must be replaced
  std::vector<ParentInsertions> batches_;
  std::vector<Gap> gaps_;
  std::vector<pugi::xml_node> reordered_;  ///< parents that must be replaced to get the order of their children right
};

/// Checks that a patch with a source version is applied to that configuration version. num_updates is ignored, because
/// the status changes constantly.
Status check_source_version(const Document& document, const pugi::xml_node& patch) {
  const auto source = patch.child("version").child("source");
  if (!source) return {};
  const auto number = [&](const char* name) { return parse_uint(xml::attribute_or(source, name)).value_or(0); };
  const auto current = document.version();
  if (std::tuple(number("admin_epoch"), number("epoch")) == std::tuple(current.admin_epoch, current.epoch)) return {};
  return fail(ErrorKind::invalid, msg::cib::patch_version_mismatch(number("admin_epoch"), number("epoch"),
                                                                   current.admin_epoch, current.epoch));
}

}  // namespace

Status apply_patch(pugi::xml_node root, const pugi::xml_node& patch) { return PatchApplier(root).run(patch); }

Result<std::vector<Operation>> patch_operations(const Document& document, const pugi::xml_node& patch) {
  if (auto ok = check_source_version(document, patch); !ok) return pass(ok.error());
  auto copy = document.clone();
  PatchApplier applier(copy.root());
  if (auto ok = applier.run(patch); !ok) return pass(ok.error());
  return std::move(applier).operations();
}

bool add_version_guard(const Document& document, std::vector<Operation>& operations) {
  const bool rewrites = std::any_of(operations.begin(), operations.end(), [](const Operation& one) {
    return one.target.starts_with('/') && (one.verb == Verb::replace || one.verb == Verb::remove);
  });
  if (!rewrites) return false;
  operations.insert(operations.begin(), version_guard(document));
  return true;
}

Operation version_guard(const Document& document) {
  const auto current = document.version();
  return {Verb::modify, fmt::format("/cib[@admin_epoch='{}'][@epoch='{}']", current.admin_epoch, current.epoch),
          "<cib/>"};
}

}  // namespace relevo::cib
