// Parses a change request of the web UI, such as `{"do": "standby", "node": "node1"}`, and converts it to CIB
// operations with the same code as the commands (resmgr/edit). Agent metadata and network checks come from the caller.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/said.hpp"
#include "cli/hostd/daemon/accounts.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/undo.hpp"

namespace relevo::cli::hostd::api {

/// A change request.
struct ChangeRequest {
  std::string action;   ///< the value of `do`
  nlohmann::json args;  ///< the other members; only those that this request allows
  /// Returns a string member, or an empty string if it is missing.
  [[nodiscard]] std::string arg(const char* name) const;
  /// Returns the member `parameters`, which is empty if it is missing.
  [[nodiscard]] edit::Pairs parameters() const;
};
/// Parses and validates a request body. Ignores `digest`, which identifies the preview and is not part of the change.
/// Errors: invalid, with the name of the member.
Result<ChangeRequest> parse_change_request(const nlohmann::json& body);
/// Returns the minimum role for a request. An unknown request requires `admin`.
[[nodiscard]] Role minimum_role(const ChangeRequest& request);
/// Returns whether the request fences a node or confirms that a node is powered off.
[[nodiscard]] bool is_fence(const ChangeRequest& request);
/// The inputs that planning needs in addition to the CIB.
struct PlanningContext {
  LocalTime now;
  edit::MetadataLoader load_metadata;         ///< returns agent metadata
  edit::AddressProbe probe_address;           ///< checks a new IP address for conflicts on the network
  const std::vector<events::Entry>& history;  ///< the event history, for `undo`
  /// The undo that the resource manager has planned for a user who may read only a part of the history.
  const events::Undo* undo = nullptr;
};

/// A planned change.
struct PlannedChange {
  cib::Document after;                     ///< the CIB as it would be after the change
  std::vector<cib::Operation> operations;  ///< empty for `cleanup` and fencing, which are not CIB changes
  std::string node;                        ///< the full name of the node, if the request names one
  std::vector<UserMessage> warnings;
  std::string equivalent_command;  ///< the equivalent command
  // Only for `undo`:
  std::string reverts;                ///< the version of the change that is reverted
  std::vector<UserMessage> reverted;  ///< the history's description of that change
  std::vector<UserMessage> deletes;   ///< the objects that the undo deletes
  /// True for a move, a restart and a deletion. `operations` is then only the first step; see second_step().
  bool has_second_step = false;
  std::string previous_role;   ///< for a restart, the target-role that the second step restores
  bool writes_secret = false;  ///< the change sets a secret value, which requires a recent password entry
};

/// The reason why a change request was rejected.
struct Rejection : Error {
  Rejection(Error error) : Error(std::move(error)) {}
  /// Maps the name of each invalid form field to its error: `id`, `values` and `text`.
  nlohmann::json fields = nlohmann::json::object();
  MessageIndex index{};        ///< the messages whose texts are in `fields`
  UserMessage other_errors{};  ///< the errors that concern no field; used only if `fields` is not empty
};
/// Validates a request against the CIB and plans the change. Does not modify the cluster.
tl::expected<PlannedChange, Rejection> plan_change(const ChangeRequest& request, const cib::Document& document,
                                                   const PlanningContext& context);

/// Returns the operations to apply after the cluster has completed the first step. For a move, they remove the
/// temporary constraint. For a deletion, they remove the resource, but only if it has stopped. For a restart, they
/// restore the target-role in the member `previous_role`.
[[nodiscard]] std::vector<cib::Operation> second_step(const ChangeRequest& request, const cib::Document& document,
                                                      LocalTime now);

}  // namespace relevo::cli::hostd::api
