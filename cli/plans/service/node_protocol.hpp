// The requests that `relevo service` sends to the nodes, and their answers. relevo-hostd carries them, and
// the operation `service` performs them. The JSON member names are part of the protocol between releases.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/plans/service/request.hpp"
#include "cli/plans/service/unit_set.hpp"
#include "common/base/result.hpp"
#include "resmgr/takeover/listeners.hpp"

namespace relevo::cli::service {

/// What a node must do.
enum class NodeAction : std::uint8_t {
  check,         ///< test whether the node could run the service; changes nothing
  prepare,       ///< disable the units at boot, and treat their running copies
  inspect,       ///< wait for the start guards, and report the sockets of the running service
  restore,       ///< return the units to their previous state
  connect,       ///< examine the firewall, and connect to the service
  release,       ///< wait until the start guards of a removed service are gone
  cleanup,       ///< clear the failures of resources on the node
  trial,         ///< run the trial start; any result other than a pass is a warning
  assert_mount,  ///< let the units start only while their `mount_point` is mounted
};
/// What happens to a copy of the unit that is already running.
enum class RunningCopy : std::uint8_t { keep, reload, stop };

/// The state of a unit outside the cluster's control.
struct UnitState {
  bool is_enabled = false, is_active = false;
};

/// One unit that the user has named, on one node.
struct NodeUnit {
  Names members{};
  RunningCopy copy = RunningCopy::keep;
  Names enabled{}, active{};  ///< the members that had this state before the change
  std::string mount_point{};  ///< for `restore` and `assert_mount`: what the unit must require, or empty
};

/// The TCP ports on which a service accepts connections, by virtual IP.
using ServicePorts = std::map<std::string, std::vector<std::uint16_t>>;

/// A request to one node. The node validates `request` again, and derives the resources from its own CIB.
struct NodeRequest {
  NodeAction action = NodeAction::check;
  Request request{};
  std::string service{};  ///< the name of the service after the change
  std::vector<NodeUnit> units{};
  Names released_units{};  ///< for `inspect` and `release`: the units that have left the service
  Names resources{};       ///< for `cleanup`
  ServicePorts ports{};    ///< this and the next two members are for `connect`
  std::vector<std::uint16_t> udp_ports{};
  std::string holder{};  ///< the node with the addresses
  bool holds_address = false;
  bool is_settled = false;  ///< for `inspect`: no unit has just started, so no further port will open
};

/// The answer of one node.
struct NodeReport {
  std::vector<UserMessage> problems{}, warnings{};
  std::map<std::string, bool> files{};  ///< whether each file in the unit's command exists
  std::optional<takeover::Listeners> listeners{};
  std::string file_system_uuid{};
  /// For a service with a file system: the accounts that probably own its data, each with `UID:GID`.
  std::map<std::string, std::string> data_owners{};
  bool allows_nonlocal_bind = false;
  std::vector<std::uint16_t> open_ports{};  ///< the entry of `ports` for the first address
  ServicePorts ports{};
  std::vector<std::uint16_t> udp_ports{};
  std::map<std::string, std::string> images{};  ///< the ID of each container image
  UnitSets unit_sets{};
  std::map<std::string, UnitState> states{};  ///< of all members
  std::set<std::pair<std::uint16_t, UserMessage>> blocked_ports{};
  bool has_passed_trial = false;
  Names data_paths{};  ///< the data that does not move with the service, except what the user has accepted
  /// For `check`: the resources of the units that have such data, also if it is accepted. Release 0.4.0 sends none.
  std::optional<Names> data_units{};
  /// The directory without whose mount a unit cannot start, by unit.
  std::map<std::string, std::string> asserted_mounts{};
  Names known_options{};  ///< the names of the options that the node's release reads; encode_report() adds them
};

/// This entry of NodeReport::known_options means that the node reads the options of a health check, and `at node`.
inline constexpr const char* check_options_feature = "check_options";

/// The reports by node. For a node that has not answered, the cause is the only problem.
using NodeReports = std::map<std::string, NodeReport>;

/// Returns the arguments of the relevo-hostd request `service`, as JSON text.
[[nodiscard]] std::string encode_requests(const std::map<std::string, NodeRequest>& by_node);
/// Parses the part of those arguments that one node receives. Errors: invalid.
Result<NodeRequest> decode_request(std::string_view text);
/// Returns the text that a node prints.
[[nodiscard]] std::string encode_report(NodeReport report);
/// Parses the answer of relevo-hostd. The result has an entry for each of `nodes`.
[[nodiscard]] NodeReports decode_reports(std::string_view answer, const std::vector<std::string>& nodes);

}  // namespace relevo::cli::service
