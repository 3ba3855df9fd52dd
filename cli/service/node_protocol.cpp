// Converts requests and reports to and from JSON. Any input gives a value or an error.
#include "cli/service/node_protocol.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/stored_message.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::service {
namespace {

using nlohmann::json;

// The orders are those of the enumerations.
constexpr std::array action_names{"check", "prepare", "inspect", "restore"};
constexpr std::array copy_names{"keep", "reload", "stop"};

constexpr std::array<std::pair<const char*, std::string Request::*>, 10> text_members{
    {{"unit", &Request::unit},
     {"vip", &Request::vip},
     {"name", &Request::name},
     {"http", &Request::http},
     {"tcp", &Request::tcp},
     {"gateway", &Request::gateway},
     {"device", &Request::device},
     {"directory", &Request::directory},
     {"fstype", &Request::fstype},
     {"start_timeout", &Request::start_timeout}}};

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
  for (const auto& port : member(body, "open_ports"))
    if (port.is_number_unsigned()) report.open_ports.push_back(port.get<std::uint16_t>());
  return report;
}

}  // namespace

std::string encode_requests(const std::map<std::string, NodeRequest>& by_node) {
  auto requests = json::object();
  for (const auto& [node, one] : by_node) {
    auto& out = requests[node] = {{"action", action_names.at(static_cast<std::size_t>(one.action))},
                                  {"copy", copy_names.at(static_cast<std::size_t>(one.copy))},
                                  {"enabled", one.previous.is_enabled},
                                  {"active", one.previous.is_active},
                                  {"holds_address", one.holds_address},
                                  {"everywhere", one.request.everywhere}};
    for (const auto& [name, field] : text_members) out[name] = one.request.*field;
  }
  return dumped({{"requests", requests}});
}

Result<NodeRequest> decode_request(std::string_view text) {
  const auto in = parse_json(text);
  const auto* action = std::ranges::find(action_names, string_member(in, "action"));
  const auto* copy = std::ranges::find(copy_names, string_member(in, "copy"));
  if (action == action_names.end() || copy == copy_names.end())
    return fail(ErrorKind::invalid, msg::service::message_unreadable());
  NodeRequest out{static_cast<NodeAction>(action - action_names.begin()),
                  {},
                  static_cast<RunningCopy>(copy - copy_names.begin()),
                  decode_unit_state(in),
                  member(in, "holds_address") == true};
  for (const auto& [name, field] : text_members) out.request.*field = string_member(in, name);
  out.request.everywhere = member(in, "everywhere") == true;
  return out;
}

std::string encode_report(const NodeReport& report) {
  return dumped({{"problems", encode_messages(report.problems)},
                 {"warnings", encode_messages(report.warnings)},
                 {"enabled", report.unit.is_enabled},
                 {"active", report.unit.is_active},
                 {"files", report.files},
                 {"listeners", report.listeners ? takeover::encode_listeners(*report.listeners) : ""},
                 {"file_system_uuid", report.file_system_uuid},
                 {"nonlocal_bind", report.allows_nonlocal_bind},
                 {"open_ports", report.open_ports}});
}

NodeReports decode_reports(std::string_view answer, const std::vector<std::string>& nodes) {
  const auto replies = parse_json(answer);
  NodeReports reports;
  for (const auto& node : nodes) reports[node] = decode_reply(member(replies, node));
  return reports;
}

}  // namespace relevo::cli::service
