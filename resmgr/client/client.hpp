// Typed calls to relevo-resmgrd over its local socket, and events for live views. protocol.hpp has the JSON encoding.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/loop.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/client/access.hpp"
#include "resmgr/model/feature_level.hpp"
#include "resmgr/model/fence.hpp"
#include "resmgr/model/health.hpp"
#include "resmgr/model/holds.hpp"

namespace relevo::resmgr {

using model::Fence;
using model::FenceOrder;
using model::FenceState;

/// What a snapshot says besides the CIB.
struct Snapshot {
  std::string cib;         ///< whole document with status
  std::string local_node;  ///< this node's name
  std::string dc;          ///< the DC's name, or empty while there is none
  bool quorate = false;
  UserMessage quorum_reason;
  bool synced = false;     ///< the state is the cluster's, not only what this node had on disk
  bool idle = false;       ///< no transition is running and nothing is pending
  std::vector<Fence> fences{};  ///< what was fenced, the newest first, at most 500
  model::Holds holds{};         ///< the volatile holds that the node knows; earlier releases send none
  std::vector<attributes::PrivateAttribute> private_attributes{};  ///< of all nodes; they are not in `cib`
  /// The lowest protocol level among the members. It is 0 if this node is not synced, or runs a release before 0.5.
  std::uint8_t feature_level = 0;

  /// Returns whether a command may write the forms that release 0.4.0 cannot read.
  [[nodiscard]] bool all_members_run_0_5() const { return feature_level >= model::level_of_0_5; }
};

/// A request to set or remove a transient node attribute.
struct AttributeUpdate {
  std::string node, name;
  std::optional<std::string> value{};  ///< no value removes the attribute
  std::chrono::milliseconds delay{};   ///< the scheduler reacts after this time
  bool is_private = false;             ///< a new attribute stays out of the CIB
};

/// The undo of the last configuration change, as the resource manager sends it. events::Undo describes the members.
struct UndoAnswer {
  std::string entry;  ///< the change that is reverted, as a line of the event history
  std::vector<cib::Operation> operations;
  std::vector<std::string> deletes;
  bool changes_nothing = false;
};

/// A blocking connection for command line tools. Each call waits at most `timeout` and then gives ErrorKind::timeout,
/// which says that a change may have been applied.
class Client {
 public:
  /// Errors: not_connected ("the cluster is not running on this node: ... start it with 'relevo cluster start'").
  static Result<Client> connect(const std::string& socket_path, Duration timeout = std::chrono::seconds(60));
  Client(Client&&) noexcept;
  Client& operator=(Client&&) noexcept;
  ~Client();

  Result<Snapshot> snapshot();
  /// Acknowledged only when safely delivered in a quorate configuration and on disk on every member.
  /// Errors: no_quorum, invalid, not_found, exists, timeout; the message is for people.
  /// `extra_time` is added to the client's timeout.
  Result<cib::Version> apply(const cib::Change& change, std::chrono::milliseconds extra_time = {});
  /// Forgets failures (`refresh` = whole history) of a resource, or of all when empty, on a node, or on all, and
  /// re-probes. Gives "RESOURCE on NODE" of each that was cleaned.
  Result<std::vector<std::string>> cleanup(const std::string& resource, const std::string& node, bool refresh);
  /// Waits until the node is fenced, which may take longer than this client's time-out: the order's own counts.
  /// Errors: not_found (the node), failed (with the devices' reason), no_quorum, timeout (it may go on).
  Result<Fence> fence(const FenceOrder& order);
  /// Forgets the failed ones in the history of a node, or of all when empty.
  Status forget_failed_fences(const std::string& node);
  /// Waits until no transition runs and none is needed. Errors: timeout, with what is still pending.
  Status wait_idle(Duration limit);
  /// Blocks for events: calls `on_change` with a fresh snapshot at once and after every change, until it returns false
  /// or `wake_fd` (if >= 0) becomes readable, then also calls `on_wake`; false from it ends the call too.
  Status watch(const std::function<bool(const Snapshot&)>& on_change, int wake_fd = -1,
               const std::function<bool()>& on_wake = {});
  /// Succeeds if the resource manager answers. With `node`, that of the named node must answer too.
  Status ping(const std::string& node = {});
  /// Sets or removes a transient node attribute. It needs no quorum.
  Status update_attribute(const AttributeUpdate& update);
  /// Sends the keys that encrypt secret parameters to the other nodes. Errors: permission; invalid, from an earlier
  /// release.
  Status share_secret_keys(const std::set<std::string>& keys);
  /// Succeeds if the ACLs give the caller the right. Errors: permission.
  Status check_access(Right right, const std::optional<std::string>& resource = {});
  /// Returns the end of the event history, with the entries that the caller may read. events::decode() parses it.
  Result<std::string> history();
  /// Returns the undo of the last configuration change. It changes nothing.
  Result<UndoAnswer> plan_undo();
  /// Runs one health check on this node. model::parse_health_check() defines the paths.
  Result<model::Health> health(const std::string& path);

 private:
  struct Impl;
  explicit Client(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace relevo::resmgr
