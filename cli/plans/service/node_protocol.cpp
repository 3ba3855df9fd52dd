// Converts requests and reports to and from JSON. Any input gives a value or an error.
#include "cli/plans/service/node_protocol.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/stored_message.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::cli::service {
namespace {

using nlohmann::json;

// The orders are those of the enumerations.
constexpr std::array action_names{"check", "prepare", "inspect", "restore", "connect", "release", "cleanup", "trial"};
constexpr std::array copy_names{"keep", "reload", "stop"};

constexpr std::array<std::pair<const char*, std::string Request::*>, 12> text_members{
    {{"unit", &Request::unit},
     {"vip", &Request::vip},
     {"name", &Request::name},
     {"http", &Request::http},
     {"tcp", &Request::tcp},
     {"gateway", &Request::gateway},
     {"device", &Request::device},
     {"directory", &Request::directory},
     {"fstype", &Request::fstype},
     {"start_timeout", &Request::start_timeout},
     {"stop_timeout", &Request::stop_timeout},
     {"service", &Request::service}}};
constexpr std::array<std::pair<const char*, Names Request::*>, 9> list_members{
    {{"units", &Request::units},
     {"vips", &Request::vips},
     {"checks", &Request::checks},
     {"add_units", &Request::add_units},
     {"add_vips", &Request::add_vips},
     {"add_checks", &Request::add_checks},
     {"remove_units", &Request::remove_units},
     {"remove_vips", &Request::remove_vips},
     {"remove_checks", &Request::remove_checks}}};

/// Returns the member, or null if `object` has none or is not an object.
json member(const json& object, const std::string& name) {
  return object.is_object() ? object.value(name, json()) : json();
}

std::string string_member(const json& object, const char* name) {
  const auto value = member(object, name);
  return value.is_string() ? value.get<std::string>() : "";
}

std::string dumped(const json& value) { return value.dump(-1, ' ', false, json::error_handler_t::replace); }

json encode_messages(const std::vector<UserMessage>& messages) {
  auto list = json::array();
  for (const auto& one : messages) list.push_back(hostd::protocol::with_message(json::object(), "text", one));
  return list;
}

std::vector<UserMessage> decode_messages(const json& list) {
  std::vector<UserMessage> messages;
  for (const auto& one : list)
    messages.push_back(hostd::protocol::stored_message(one, "text", msg::service::message_unreadable()));
  return messages;
}

UnitState decode_unit_state(const json& object) {
  return {member(object, "enabled") == true, member(object, "active") == true};
}

Names names_member(const json& object, const char* name) {
  Names names;
  for (const auto& one : member(object, name))
    if (one.is_string()) names.push_back(one.get<std::string>());
  return names;
}

std::uint32_t number_of(const json& value) { return value.is_number_unsigned() ? value.get<std::uint32_t>() : 0; }

std::vector<std::uint16_t> decode_port_list(const json& list) {
  std::vector<std::uint16_t> ports;
  for (const auto& port : list)
    if (port.is_number_unsigned()) ports.push_back(port.get<std::uint16_t>());
  return ports;
}

ServicePorts decode_ports(const json& object) {
  ServicePorts ports;
  for (const auto& [address, list] : object.items()) ports[address] = decode_port_list(list);
  return ports;
}

/// The names become arguments of systemctl.
bool are_member_names(const Names& names) {
  return std::ranges::all_of(
      names, [](const auto& name) { return model::can_be_member(name) && model::full_unit_name(name) == name; });
}

const char* copy_name(RunningCopy copy) { return copy_names.at(static_cast<std::size_t>(copy)); }

std::optional<NodeUnit> decode_unit(const json& object, const Names& members) {
  const auto* copy = std::ranges::find(copy_names, string_member(object, "copy"));
  if (copy == copy_names.end() || members.empty() || !are_member_names(members)) return std::nullopt;
  // Release 0.3.0 sends Booleans.
  const auto selected = [&](const char* name) {
    return member(object, name) == true ? members : names_member(object, name);
  };
  return NodeUnit{members, static_cast<RunningCopy>(copy - copy_names.begin()), selected("enabled"),
                  selected("active")};
}

void decode_unit_facts(const json& body, NodeReport& report) {
  const auto sets = member(body, "unit_sets"), states = member(body, "states");
  report.is_legacy = sets.is_null();
  for (const auto& [unit, set] : sets.items())
    if (const auto members = names_member(set, "members"); !members.empty() && are_member_names(members))
      report.unit_sets[unit] = {members, names_member(set, "unmanaged"), names_member(set, "leave_processes"),
                                1s * number_of(member(set, "start_timeout")),
                                1s * number_of(member(set, "stop_timeout"))};
    else
      report.problems.push_back(msg::service::message_unreadable());
  for (const auto& [unit, state] : states.items()) report.states[unit] = decode_unit_state(state);
}

NodeReport decode_reply(const json& reply) {
  if (member(reply, "status") != 200) {
    const auto cause = hostd::protocol::stored_message(reply, "message", msg::service::message_unreadable());
    // An earlier release rejects the request as unknown. The oldest ones send that error without a code.
    const bool is_old =
        member(reply, "status") == 404 && (cause.code().empty() || cause.is(msg::hostd::unknown_request));
    return {{is_old ? msg::service::node_too_old() : cause.empty() ? msg::service::message_unreadable() : cause}};
  }
  const auto body = parse_json(string_member(reply, "text"));
  if (!member(body, "problems").is_array()) return {{msg::service::message_unreadable()}};
  NodeReport report{decode_messages(member(body, "problems")), decode_messages(member(body, "warnings")),
                    decode_unit_state(body)};
  const auto files = member(body, "files");
  for (const auto& [path, exists] : files.items()) report.files[path] = exists == true;
  report.listeners = takeover::decode_listeners(string_member(body, "listeners"));
  report.file_system_uuid = string_member(body, "file_system_uuid");
  report.allows_nonlocal_bind = member(body, "nonlocal_bind") == true;
  report.has_passed_trial = member(body, "trial_passed") == true;
  report.open_ports = decode_port_list(member(body, "open_ports"));
  report.ports = decode_ports(member(body, "ports"));
  for (const auto& one : member(body, "blocked_ports"))
    report.blocked_ports.emplace(static_cast<std::uint16_t>(number_of(member(one, "port"))),
                                 hostd::protocol::stored_message(one, "text", msg::service::message_unreadable()));
  report.udp_ports = decode_port_list(member(body, "udp_ports"));
  const auto images = member(body, "images");
  for (const auto& [name, id] : images.items()) report.images[name] = string_member(images, name.c_str());
  decode_unit_facts(body, report);
  return report;
}

}  // namespace

bool is_legacy_request(const Request& request) {
  return request.service.empty() && request.stop_timeout.empty() && !request.no_everywhere &&
         std::ranges::all_of(list_members, [&](const auto& one) { return (request.*one.second).empty(); });
}

std::string encode_requests(const std::map<std::string, NodeRequest>& by_node) {
  auto requests = json::object();
  for (const auto& [node, one] : by_node) {
    auto units = json::array();
    for (const auto& unit : one.units)
      units.push_back({{"members", unit.members},
                       {"copy", copy_name(unit.copy)},
                       {"enabled", unit.enabled},
                       {"active", unit.active}});
    // Release 0.3.0 reads the only unit from the top level.
    const auto first = one.units.empty() ? NodeUnit() : one.units.front();
    auto& out = requests[node] = {{"action", action_names.at(static_cast<std::size_t>(one.action))},
                                  {"copy", copy_name(first.copy)},
                                  {"enabled", !first.enabled.empty()},
                                  {"active", !first.active.empty()},
                                  {"holds_address", one.holds_address},
                                  {"everywhere", one.request.everywhere},
                                  {"no_everywhere", one.request.no_everywhere},
                                  {"service_name", one.service},
                                  {"node_units", units},
                                  {"released_units", one.released_units},
                                  {"resources", one.resources},
                                  {"ports", one.ports},
                                  {"udp_ports", one.udp_ports},
                                  {"holder", one.holder},
                                  {"settled", one.is_settled}};
    for (const auto& [name, field] : text_members) out[name] = one.request.*field;
    for (const auto& [name, field] : list_members) out[name] = one.request.*field;
  }
  return dumped({{"requests", requests}});
}

Result<NodeRequest> decode_request(std::string_view text) {
  const auto in = parse_json(text);
  const auto* action = std::ranges::find(action_names, string_member(in, "action"));
  NodeRequest out{.service = string_member(in, "service_name"),
                  .released_units = names_member(in, "released_units"),
                  .resources = names_member(in, "resources"),
                  .ports = decode_ports(member(in, "ports")),
                  .udp_ports = decode_port_list(member(in, "udp_ports")),
                  .holder = string_member(in, "holder"),
                  .holds_address = member(in, "holds_address") == true,
                  .is_settled = member(in, "settled") == true,
                  .is_legacy = member(in, "node_units").is_null()};
  if (action == action_names.end() || !are_member_names(out.released_units))
    return fail(ErrorKind::invalid, msg::service::message_unreadable());
  out.action = static_cast<NodeAction>(action - action_names.begin());
  for (const auto& [name, field] : text_members) out.request.*field = string_member(in, name);
  for (const auto& [name, field] : list_members) out.request.*field = names_member(in, name);
  out.request.everywhere = member(in, "everywhere") == true;
  out.request.no_everywhere = member(in, "no_everywhere") == true;
  edit::EditResult mistakes;
  if (out.is_legacy) out.service = parse_request(out.request, mistakes).name;
  if (!mistakes.errors.empty()) return fail(ErrorKind::invalid, mistakes.errors.front());
  for (const auto& one : out.is_legacy ? json::array({in}) : member(in, "node_units")) {
    auto unit =
        decode_unit(one, out.is_legacy ? Names{model::full_unit_name(out.request.unit)} : names_member(one, "members"));
    if (!unit) return fail(ErrorKind::invalid, msg::service::message_unreadable());
    out.units.push_back(std::move(*unit));
  }
  return out;
}

std::string encode_report(const NodeReport& report) {
  auto sets = json::object(), states = json::object(), blocked = json::array();
  for (const auto& [unit, set] : report.unit_sets)
    sets[unit] = {{"members", set.members},
                  {"unmanaged", set.unmanaged},
                  {"leave_processes", set.leave_processes},
                  {"start_timeout", set.start_timeout.count()},
                  {"stop_timeout", set.stop_timeout.count()}};
  for (const auto& [unit, state] : report.states)
    states[unit] = {{"enabled", state.is_enabled}, {"active", state.is_active}};
  for (const auto& [port, cause] : report.blocked_ports)
    blocked.push_back(hostd::protocol::with_message(json{{"port", port}}, "text", cause));
  return dumped({{"problems", encode_messages(report.problems)},
                 {"warnings", encode_messages(report.warnings)},
                 {"enabled", report.unit.is_enabled},
                 {"active", report.unit.is_active},
                 {"files", report.files},
                 {"listeners", report.listeners ? takeover::encode_listeners(*report.listeners) : ""},
                 {"file_system_uuid", report.file_system_uuid},
                 {"nonlocal_bind", report.allows_nonlocal_bind},
                 {"trial_passed", report.has_passed_trial},
                 {"open_ports", report.open_ports},
                 {"ports", report.ports},
                 {"udp_ports", report.udp_ports},
                 {"images", report.images},
                 {"unit_sets", sets},
                 {"states", states},
                 {"blocked_ports", blocked}});
}

NodeReports decode_reports(std::string_view answer, const std::vector<std::string>& nodes) {
  const auto replies = parse_json(answer);
  NodeReports reports;
  for (const auto& node : nodes) reports[node] = decode_reply(member(replies, node));
  return reports;
}

}  // namespace relevo::cli::service
