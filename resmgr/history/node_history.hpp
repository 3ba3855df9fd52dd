// Views of the operation history of one node, and of one resource on that node. The status section has this structure:
//
//     <node_state>                  NodeHistory
//       <lrm>
//         <lrm_resources>
//           <lrm_resource>          ResourceEntries
//             <lrm_rsc_op>          Entry
//
// A view of an element that does not exist is empty, and removing something from it has no effect.
#pragma once

#include <string_view>

#include <pugixml.hpp>

#include "resmgr/history/entry.hpp"

namespace relevo::op_history {

/// The children of an element that `View` represents, in document order, for use in a range-based `for` loop.
template <class View>
class Children {
 public:
  class Iterator {
   public:
    explicit Iterator(pugi::xml_node element) : element_(element) {}
    View operator*() const { return View(element_); }
    Iterator& operator++() {
      element_ = element_.next_sibling(View::element_name);
      return *this;
    }
    bool operator==(const Iterator& other) const { return element_ == other.element_; }

   private:
    pugi::xml_node element_;
  };

  explicit Children(pugi::xml_node parent) : parent_(parent) {}
  [[nodiscard]] Iterator begin() const { return Iterator(parent_.child(View::element_name)); }
  [[nodiscard]] Iterator end() const { return Iterator(pugi::xml_node()); }

 private:
  pugi::xml_node parent_;
};

/// The entries of one resource on one node.
class ResourceEntries {
 public:
  static constexpr const char* element_name = "lrm_resource";

  ResourceEntries() = default;
  explicit ResourceEntries(pugi::xml_node element) : element_(element) {}

  /// Returns whether the node has a history of the resource. That history may have no entries.
  explicit operator bool() const { return !element_.empty(); }
  [[nodiscard]] pugi::xml_node element() const { return element_; }
  /// Returns the ID of the resource. An instance of a unique clone has a number, as in `db:1`.
  [[nodiscard]] std::string_view id() const { return element_.attribute("id").value(); }

  /// Returns the entries in document order, which need not be the order of execution.
  [[nodiscard]] Children<Entry> entries() const { return Children<Entry>(element_); }
  /// Returns the entry with this ID, which may not exist.
  [[nodiscard]] Entry find(std::string_view entry_id) const;
  /// Returns the entry of the last non-recurring operation other than a migration step. It may not exist.
  [[nodiscard]] Entry last() const;
  /// Returns the entry of the last failure, which may not exist.
  [[nodiscard]] Entry last_failure() const;

  /// Appends an entry that has only an ID.
  Entry append(std::string_view entry_id);
  /// Removes the entry. Returns whether it existed.
  bool remove(Entry entry) { return entry && element_.remove_child(entry.element()); }
  /// Removes each entry for which `matches` returns true.
  template <class Predicate>
  void remove_if(Predicate matches) {
    for (auto child = element_.child(Entry::element_name); child;) {
      const Entry entry(child);
      child = child.next_sibling(Entry::element_name);
      if (matches(entry)) remove(entry);
    }
  }

 private:
  pugi::xml_node element_;
};

/// The operation history of one node.
class NodeHistory {
 public:
  explicit NodeHistory(pugi::xml_node node_state) : node_state_(node_state) {}

  /// Returns the `lrm_resources` element, which may not exist.
  [[nodiscard]] pugi::xml_node resource_list() const { return node_state_.child("lrm").child("lrm_resources"); }
  /// Returns the histories of all resources in document order.
  [[nodiscard]] Children<ResourceEntries> resources() const { return Children<ResourceEntries>(resource_list()); }
  /// Returns the history of a resource, which may not exist.
  [[nodiscard]] ResourceEntries find(std::string_view resource) const;
  /// Returns whether any operation on the node is pending.
  [[nodiscard]] bool has_pending() const;

  /// Creates an empty history if the node has none. Returns false if the `node_state` element does not exist.
  bool create();
  /// Appends a history for the resource that has only an ID. Call create() first.
  ResourceEntries append(std::string_view resource);
  /// Removes the history of a resource. Returns whether it existed.
  bool remove(ResourceEntries resource) { return resource && resource_list().remove_child(resource.element()); }
  /// Removes the whole history of the node.
  void erase() { node_state_.remove_child("lrm"); }

 private:
  pugi::xml_node node_state_;
};

}  // namespace relevo::op_history
