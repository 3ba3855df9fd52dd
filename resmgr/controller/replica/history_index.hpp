// Finds the operation history of a resource without reading the histories of all other resources.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/history/node_history.hpp"

namespace relevo::controller {

/// The `lrm_resource` elements of a CIB, by their `lrm_resources` parent and their ID. It is filled on demand.
/// Its owner must clear it when such an element is added or removed other than through a HistoryView.
using HistoryIndex = std::map<pugi::xml_node, std::multimap<std::string, op_history::ResourceEntries, std::less<>>>;

/// The operation histories in a CIB. A view is made for one call and must not be stored.
class HistoryView {
 public:
  /// Without an index, each lookup searches the history of the node.
  // NOLINTNEXTLINE(google-explicit-constructor): a document converts to its view, as a string does
  HistoryView(const cib::Document& cib, HistoryIndex* index = nullptr) : cib_(cib), index_(index) {}

  [[nodiscard]] const cib::Document& cib() const { return cib_; }
  /// Returns the history of the node with that ID.
  [[nodiscard]] op_history::NodeHistory node(std::string_view uuid) const;
  /// Returns the history of a resource on a node, which may not exist.
  [[nodiscard]] op_history::ResourceEntries find(std::string_view uuid, std::string_view resource) const;
  /// Returns the histories of a primitive and of its numbered instances, such as `db` and `db:1`.
  [[nodiscard]] std::vector<op_history::ResourceEntries> instances(op_history::NodeHistory history,
                                                                   std::string_view primitive) const;

  /// Returns whether the index lists exactly the resources of each history that it covers.
  [[nodiscard]] bool is_index_current() const;

  /// Like find(), but creates a missing history if the node has a `node_state` element.
  op_history::ResourceEntries find_or_create(std::string_view uuid, std::string_view resource);
  /// Removes the history of a resource. Returns whether it existed.
  bool remove(std::string_view uuid, std::string_view resource);
  /// Removes the whole history of a node.
  void erase(std::string_view uuid);

 private:
  const cib::Document& cib_;
  HistoryIndex* index_;
};

}  // namespace relevo::controller
