// Writes operation results, fail counts and node states into the status section of a CIB, as the controller would.
// Only simulations use it. The running cluster has its own code in resmgr/controller.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "common/base/time.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::forecast {

/// The result of one completed operation.
struct OperationResult {
  std::string resource;  ///< the name in the history, which the instances of an anonymous clone share
  std::string standard, provider, type;
  std::string operation;  ///< start, monitor, migrate_to and so on
  std::chrono::milliseconds interval{0};
  int rc = model::ocf_ok;
  int expected = model::ocf_ok;  ///< the exit code that counts as success
  std::string reason{};          ///< the exit reason
  std::string migrate_source{}, migrate_target{};
  std::string digest{};  ///< the digest of the parameters, or empty to record none
};

/// An editor for the status section of one document. It indexes the histories, so while it is in use, no other code
/// may add or remove one.
class StatusWriter {
 public:
  /// `root` is the `<cib>` element, which the methods modify in place.
  StatusWriter(pugi::xml_node root, WallTime now) : root_(root), now_(now) {}

  /// Returns the node's `node_state` element, and creates it if it is missing and `create` is set. A new element for a
  /// node that is not in the configuration is marked as a remote node.
  [[nodiscard]] pugi::xml_node node_state(std::string_view node, bool create = true);

  /// Adds a result to the operation history. It does not change the fail count.
  void write(std::string_view node, const OperationResult& result);
  /// Removes the entry of a recurring operation, unless it records a failure.
  void cancel(std::string_view node, std::string_view resource, std::string_view operation,
              std::chrono::milliseconds interval);
  /// Deletes the resource's whole history on the node, as if it had never been probed there.
  void delete_history(std::string_view node, std::string_view resource);

  /// Adds `increase` to the fail count, and sets the time of the last failure. `operation` has the form
  /// `monitor_10000`.
  void count_failure(std::string_view node, std::string_view resource, std::string_view operation, int increase = 1);
  /// Deletes the resource's fail counts and failure times on the node.
  void clear_failures(std::string_view node, std::string_view resource);
  /// Removes the failed operations from the history. If no entry remains, the resource counts as not yet probed.
  void delete_failed_operations(std::string_view node, std::string_view resource);
  /// Sets a transient node attribute.
  void set_transient(std::string_view node, std::string_view name, std::string_view value);
  /// Removes a transient node attribute.
  void remove_transient(std::string_view node, const std::string& name);
  /// Returns a transient node attribute, or an empty string.
  [[nodiscard]] std::string transient(std::string_view node, std::string_view name);

  /// Sets the shutdown lock of a resource that has a history on the node.
  void lock(std::string_view node, std::string_view resource);
  /// Removes the shutdown locks of the node. Returns whether it had any.
  bool unlock(std::string_view node);

  /// Marks the node as down after a clean shutdown. Its history stays, because it shows what the node has left running.
  void set_stopped(std::string_view node);
  /// Marks the node as down after fencing, and deletes its history and transient attributes.
  void set_down(std::string_view node);
  /// Deletes the node's history and transient attributes, but keeps its state. For a guest node whose container was
  /// restarted.
  void delete_node_history(std::string_view node);

 private:
  op_history::ResourceEntries history(std::string_view node, const OperationResult& result);
  pugi::xml_node attributes(std::string_view node);
  op_history::ResourceEntries find_history(const pugi::xml_node& state, std::string_view resource);
  void remove_history(const pugi::xml_node& state, op_history::ResourceEntries history);

  /// The histories of one node, by the ID of their primitive.
  using HistoryIndex = std::map<std::string, std::vector<op_history::ResourceEntries>, std::less<>>;
  HistoryIndex& index_of(const pugi::xml_node& state);

  pugi::xml_node root_;
  WallTime now_;
  std::map<pugi::xml_node, HistoryIndex> indexes_;  ///< by `node_state`; it makes a plan linear in its actions
};

/// Returns the child element with that name, and creates it if it is missing.
pugi::xml_node child_of(pugi::xml_node parent, const char* name);
/// Returns the configuration's `node` element with that name, ignoring case, or an empty element.
[[nodiscard]] pugi::xml_node configured_node(const pugi::xml_node& root, std::string_view name);

}  // namespace relevo::forecast
