// Converts requests and reports to and from JSON. Any input gives a value or an error.
#include "cli/plans/service/node_protocol.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/codec.hpp"
#include "cli/plans/service/options.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::cli::service {
namespace {

using nlohmann::json;

// The orders are those of the enumerations.
constexpr std::array action_names{"check",   "prepare", "inspect", "restore",     "connect",
                                  "release", "cleanup", "trial",   "assert_mount"};
constexpr std::array copy_names{"keep", "reload", "stop"};

/// The options that a node of release 0.4.0 reads. Later releases list their own in each report.
constexpr std::string_view options_of_0_4 =
    "unit vip name http tcp gateway device directory fstype start_timeout stop_timeout units vips checks add_units "
    "add_vips add_checks remove_units remove_vips remove_checks everywhere no_everywhere";

template <class T, class... Types>
concept IsOneOf = (std::same_as<std::remove_const_t<T>, Types> || ...);

// Each function calls `visit` with the name and the value of each member that is sent. It serves both directions.

void visit_members(IsOneOf<NodeUnit> auto& unit, const auto& visit) {
  visit("members", unit.members);
  visit("copy", unit.copy);
  visit("enabled", unit.enabled);
  visit("active", unit.active);
  // A unit without a mount is sent in the form of release 0.4.0.
  if (!std::is_const_v<std::remove_reference_t<decltype(unit)>> || !unit.mount_point.empty())
    visit("mount_point", unit.mount_point);
}

void visit_members(IsOneOf<NodeRequest> auto& order, const auto& visit) {
  visit("action", order.action);
  visit("service", order.request.service);
  for (const auto& option : request_options())
    std::visit([&](auto member) { visit(option.name, order.request.*member); }, option.member);
  visit("service_name", order.service);
  visit("node_units", order.units);
  visit("released_units", order.released_units);
  visit("resources", order.resources);
  visit("ports", order.ports);
  visit("udp_ports", order.udp_ports);
  visit("holder", order.holder);
  visit("holds_address", order.holds_address);
  visit("settled", order.is_settled);
}

void visit_members(IsOneOf<UnitState> auto& state, const auto& visit) {
  visit("enabled", state.is_enabled);
  visit("active", state.is_active);
}

void visit_members(IsOneOf<UnitSet> auto& set, const auto& visit) {
  visit("members", set.members);
  visit("unmanaged", set.unmanaged);
  visit("attached", set.attached);
  visit("leave_processes", set.leave_processes);
  visit("start_timeout", set.start_timeout);
  visit("stop_timeout", set.stop_timeout);
}

void visit_members(IsOneOf<NodeReport> auto& report, const auto& visit) {
  visit("problems", report.problems);
  visit("warnings", report.warnings);
  visit("files", report.files);
  visit("listeners", report.listeners);
  visit("file_system_uuid", report.file_system_uuid);
  visit("data_owners", report.data_owners);
  visit("nonlocal_bind", report.allows_nonlocal_bind);
  visit("open_ports", report.open_ports);
  visit("ports", report.ports);
  visit("udp_ports", report.udp_ports);
  visit("images", report.images);
  visit("unit_sets", report.unit_sets);
  visit("states", report.states);
  visit("blocked_ports", report.blocked_ports);
  visit("trial_passed", report.has_passed_trial);
  visit("data_paths", report.data_paths);
  visit("data_units", report.data_units);
  visit("asserted_mounts", report.asserted_mounts);
  visit("options", report.known_options);
}

/// Returns the member, or null if `object` has none or is not an object.
json member(const json& object, std::string_view name) {
  return object.is_object() ? object.value(std::string(name), json()) : json();
}

UserMessage message_in(const json& object, const char* name) {
  return hostd::protocol::stored_message(object, name, msg::service::message_unreadable());
}

std::string dumped(const json& value) { return value.dump(-1, ' ', false, json::error_handler_t::replace); }

// These members have types that the codec of relevo-hostd does not know.

using Messages = std::vector<UserMessage>;
using BlockedPorts = decltype(NodeReport::blocked_ports);

json encode_member(NodeAction action) { return action_names.at(static_cast<std::size_t>(action)); }
json encode_member(RunningCopy copy) { return copy_names.at(static_cast<std::size_t>(copy)); }
json encode_member(std::chrono::seconds time) { return time.count(); }
json encode_member(const std::optional<takeover::Listeners>& all) {
  return all ? takeover::encode_listeners(*all) : "";
}

json encode_member(const Messages& messages) {
  auto list = json::array();
  for (const auto& one : messages) list.push_back(hostd::protocol::with_message(json::object(), "text", one));
  return list;
}

json encode_member(const BlockedPorts& ports) {
  auto list = json::array();
  for (const auto& [port, cause] : ports)
    list.push_back(hostd::protocol::with_message(json{{"port", port}}, "text", cause));
  return list;
}

json encode_member(const auto& value) { return hostd::encode(value); }

/// Returns the position of a name, or the size of the list.
std::size_t position_in(const auto& names, const json& name) {
  return static_cast<std::size_t>(std::ranges::find(names, hostd::decode<std::string>(name)) - names.begin());
}

void decode_member(const json& in, NodeAction& out) { out = static_cast<NodeAction>(position_in(action_names, in)); }
void decode_member(const json& in, RunningCopy& out) { out = static_cast<RunningCopy>(position_in(copy_names, in)); }
void decode_member(const json& in, std::chrono::seconds& out) { out = 1s * hostd::decode<std::uint32_t>(in); }

void decode_member(const json& in, std::optional<takeover::Listeners>& out) {
  out = takeover::decode_listeners(hostd::decode<std::string>(in));
}

void decode_member(const json& in, Messages& out) {
  for (const auto& one : in) out.push_back(message_in(one, "text"));
}

void decode_member(const json& in, BlockedPorts& out) {
  for (const auto& one : in) out.emplace(hostd::decode<std::uint16_t>(member(one, "port")), message_in(one, "text"));
}

void decode_member(const json& in, auto& out) {
  if (!in.is_null()) hostd::decode_into(in, out);
}

}  // namespace

// The codec of relevo-hostd finds these two functions through the namespace of their arguments.

template <IsOneOf<NodeUnit, NodeRequest, UnitState, UnitSet, NodeReport> T>
json to_wire(const T& value) {
  auto object = json::object();
  visit_members(value, [&](std::string_view name, const auto& part) {
    if (auto encoded = encode_member(part); !encoded.is_null()) object[std::string(name)] = std::move(encoded);
  });
  return object;
}

template <IsOneOf<NodeUnit, NodeRequest, UnitState, UnitSet, NodeReport> T>
void from_wire(const json& in, T& out) {
  visit_members(out, [&](std::string_view name, auto& part) { decode_member(member(in, name), part); });
}

namespace {

/// The names become arguments of systemctl.
bool are_member_names(const Names& names) {
  return std::ranges::all_of(
      names, [](const auto& name) { return model::can_be_member(name) && model::full_unit_name(name) == name; });
}

bool is_valid_order(const NodeRequest& order) {
  return static_cast<std::size_t>(order.action) < action_names.size() && are_member_names(order.released_units) &&
         std::ranges::all_of(
             order.units,
             [](const NodeUnit& unit) {
               return static_cast<std::size_t>(unit.copy) < copy_names.size() && !unit.members.empty() &&
                      are_member_names(unit.members);
             });
}

NodeReport decode_reply(const json& reply) {
  if (member(reply, "status") != 200) {
    const auto cause = message_in(reply, "message");
    // An earlier release rejects the request as unknown. The oldest ones send that error without a code.
    const bool is_old =
        member(reply, "status") == 404 && (cause.code().empty() || cause.is(msg::hostd::unknown_request));
    return {{is_old ? msg::service::node_too_old() : cause.empty() ? msg::service::message_unreadable() : cause}};
  }
  const auto body = parse_json(hostd::decode<std::string>(member(reply, "text")));
  if (!member(body, "problems").is_array() || !member(body, "unit_sets").is_object())
    return {{msg::service::message_unreadable()}};
  auto report = hostd::decode<NodeReport>(body);
  const auto is_invalid = [](const auto& one) {
    return one.second.members.empty() || !are_member_names(one.second.members);
  };
  if (std::erase_if(report.unit_sets, is_invalid) != 0) report.problems.push_back(msg::service::message_unreadable());
  if (report.known_options.empty()) report.known_options = words(options_of_0_4);
  return report;
}

}  // namespace

std::string encode_requests(const std::map<std::string, NodeRequest>& by_node) {
  return dumped({{"requests", hostd::encode(by_node)}});
}

Result<NodeRequest> decode_request(std::string_view text) {
  const auto in = parse_json(text);
  auto order = hostd::decode<NodeRequest>(in);
  // Without this list, the node would report a success and leave the units as they are.
  if (!member(in, "node_units").is_array() || !is_valid_order(order))
    return fail(ErrorKind::invalid, msg::service::message_unreadable());
  return order;
}

std::string encode_report(NodeReport report) {
  for (const auto& option : request_options()) report.known_options.emplace_back(option.name);
  report.known_options.emplace_back(check_options_feature);
  return dumped(hostd::encode(report));
}

NodeReports decode_reports(std::string_view answer, const std::vector<std::string>& nodes) {
  const auto replies = parse_json(answer);
  NodeReports reports;
  for (const auto& node : nodes) reports[node] = decode_reply(member(replies, node));
  return reports;
}

}  // namespace relevo::cli::service
