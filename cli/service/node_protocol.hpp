// The requests that `relevo service add` sends to the nodes, and their answers. relevo-hostd carries them, and
// the operation `service` performs them. The JSON member names are part of the protocol between releases.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/service/request.hpp"
#include "common/base/result.hpp"
#include "resmgr/takeover/listeners.hpp"

namespace relevo::cli::service {

/// What a node must do.
enum class NodeAction : std::uint8_t {
  check,    ///< test whether the node could run the service; changes nothing
  prepare,  ///< disable the unit at boot, and treat a running copy as `copy` says
  inspect,  ///< report the sockets of the running service; changes nothing
  restore,  ///< return the unit to `previous`
};
/// What happens to a copy of the unit that is already running.
enum class RunningCopy : std::uint8_t { keep, reload, stop };

/// The state of a unit outside the cluster's control.
struct UnitState {
  bool is_enabled = false, is_active = false;
};

/// A request to one node. The node validates `request` again, and derives the resources from its own CIB.
struct NodeRequest {
  NodeAction action = NodeAction::check;
  Request request{};
  RunningCopy copy = RunningCopy::keep;
  UnitState previous{};
  bool holds_address = false;  ///< for `inspect`: also connect to the ports of the unit
};

/// The answer of one node.
struct NodeReport {
  std::vector<UserMessage> problems{}, warnings{};
  UnitState unit{};
  std::map<std::string, bool> files{};  ///< whether each file in the unit's command exists
  std::optional<takeover::Listeners> listeners{};
  std::string file_system_uuid{};
  bool allows_nonlocal_bind = false;
  std::vector<std::uint16_t> open_ports{};  ///< the unit's TCP ports that accept a connection to the virtual IP
};

/// The reports by node. For a node that has not answered, the cause is the only problem.
using NodeReports = std::map<std::string, NodeReport>;

/// Returns the arguments of the relevo-hostd request `service`, as JSON text.
[[nodiscard]] std::string encode_requests(const std::map<std::string, NodeRequest>& by_node);
/// Parses the part of those arguments that one node receives. Errors: invalid.
Result<NodeRequest> decode_request(std::string_view text);
/// Returns the text that a node prints.
[[nodiscard]] std::string encode_report(const NodeReport& report);
/// Parses the answer of relevo-hostd. The result has an entry for each of `nodes`.
[[nodiscard]] NodeReports decode_reports(std::string_view answer, const std::vector<std::string>& nodes);

}  // namespace relevo::cli::service
