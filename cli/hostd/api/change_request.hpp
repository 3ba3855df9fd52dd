// Parses a change request of the web UI, such as `{"do": "standby", "node": "node1"}`, and converts it to CIB
// operations with the same code as the commands (resmgr/edit). Agent metadata and network checks come from the caller.
#pragma once

#include <memory>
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
#include "resmgr/forecast/conditions.hpp"

namespace relevo::procedure {
class Procedure;
}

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
/// Returns whether the request creates a location, colocation or ordering constraint.
[[nodiscard]] bool creates_constraint(const ChangeRequest& request);
/// Quotes a text as one argument of an equivalent command, if that is necessary.
[[nodiscard]] std::string shell_argument(const std::string& text);
/// The inputs that planning needs in addition to the CIB.
struct PlanningContext {
  forecast::Conditions conditions;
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
  std::string resource;                    ///< the ID of the resource, if the request names it or one of its instances
  std::string node;                        ///< the full name of the node, if the request names one
  std::vector<UserMessage> warnings;
  std::string equivalent_command;  ///< the equivalent command
  // Only for `undo`:
  std::string reverts;                ///< the version of the change that is reverted
  std::vector<UserMessage> reverted;  ///< the history's description of that change
  std::vector<UserMessage> deletes;   ///< the objects that the undo deletes
  /// The procedure of a move, a switchover, a restart or a deletion. `operations` is then its temporary edit, which
  /// may be empty. `after` shows the effect of that edit, or for a deletion that of both edits.
  std::shared_ptr<procedure::Procedure> procedure;
  std::vector<cib::Operation> final_operations;  ///< the procedure's final edit, which follows `operations`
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

}  // namespace relevo::cli::hostd::api
