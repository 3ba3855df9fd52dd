// Both ends of the requests `inspect`, `change` and `restore`.
#include "cli/sbd_admin/node_requests.hpp"

#include <unistd.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/stored_message.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::sbd_admin {
namespace {

using nlohmann::json;
using resmgr::flag_of;
using resmgr::number_of;
using resmgr::text_of;

json member_of(const json& object, const std::string& name) { return object.contains(name) ? object[name] : json(); }

sbd::Variables variables_in(const json& object) {
  sbd::Variables variables;
  const auto values = member_of(object, "variables");
  for (const auto& [name, value] : values.items())
    if (value.is_string()) variables[name] = value.get<std::string>();
  return variables;
}

json report_json(const NodeReport& report) {
  json out{{"running", report.running},
           {"enabled", report.enabled},
           {"active", report.active},
           {"variables", report.variables},
           {"lacks_watchdog", report.lacks_watchdog},
           {"uses_softdog", report.uses_softdog},
           {"may_reset_late", report.may_reset_late},
           {"hardware", report.grade == watchdog::Grade::hardware}};
  for (const auto& header : report.headers) out["headers"].push_back(sbd::encode_header(header));
  if (report.granted) {
    out["timeout"] = report.granted->timeout.count();
    out["shorter_timeout"] = report.granted->shorter.count();
  }
  return hostd::protocol::with_message(std::move(out), "problem", report.problem);
}

NodeReport report_from(const json& object) {
  NodeReport report{.running = flag_of(object, "running"),
                    .enabled = flag_of(object, "enabled"),
                    .active = flag_of(object, "active"),
                    .variables = variables_in(object),
                    .lacks_watchdog = flag_of(object, "lacks_watchdog"),
                    .uses_softdog = flag_of(object, "uses_softdog"),
                    .may_reset_late = flag_of(object, "may_reset_late"),
                    .grade = flag_of(object, "hardware") ? watchdog::Grade::hardware : watchdog::Grade::best_effort,
                    .problem = hostd::protocol::stored_message(object, "problem")};
  for (const auto& numbers : member_of(object, "headers")) {
    Bytes sector;
    for (const auto& number : numbers)
      if (number.is_number_unsigned()) sector.push_back(number.get<std::uint8_t>());
    if (const auto header = sbd::decode_header(sector))
      report.headers.push_back(*header);
    else
      report.problem = header.error().reason;
  }
  if (object.contains("timeout"))
    report.granted = watchdog::Granted{std::chrono::seconds(resmgr::signed_of(object, "timeout")),
                                       std::chrono::seconds(resmgr::signed_of(object, "shorter_timeout"))};
  return report;
}

/// Returns the answer in the reply of one host.
Result<json> answer_of(const json& replies, const std::string& node) {
  const auto reply = member_of(replies, node);
  if (number_of(reply, "status") == 200) return resmgr::read_json(text_of(reply, "text"));
  const auto error = hostd::protocol::stored_message(reply, "message", msg::sbd_command::request_invalid());
  const bool is_unknown_request =
      number_of(reply, "status") == 404 && (error.is(msg::hostd::unknown_request) || error.code().empty());
  return fail(is_unknown_request ? msg::sbd_command::host_too_old(node) : error);
}

/// Sends requests that have no answer, and fails if any node fails.
Status run_requests(const io::Root& root, const json& requests) {
  const auto answers = ask_nodes(root, requests);
  if (!answers) return pass(answers.error());
  std::vector<UserMessage> errors;
  for (const auto& [node, answer] : *answers)
    if (!answer) errors.push_back(about_node(node, answer.error().reason));
  return errors.empty() ? Status() : fail(join_messages(errors, "\n"));
}

}  // namespace

Result<std::map<std::string, Result<json>>> ask_nodes(const io::Root& root, const json& requests) {
  const auto replies = hostd::client::request_hostd(root, "sbd", {{"requests", requests}});
  if (!replies) return pass(replies.error());
  std::map<std::string, Result<json>> answers;
  for (const auto& [node, request] : requests.items()) answers.emplace(node, answer_of(*replies, node));
  return answers;
}

Result<NodeReports> inspect_nodes(const io::Root& root, const NodeChanges& changes, Inspection level) {
  auto requests = json::object();
  for (const auto& [node, variables] : changes)
    requests[node] = {{"action", "inspect"}, {"variables", variables}, {"level", static_cast<unsigned>(level)}};
  const auto answers = ask_nodes(root, requests);
  if (!answers) return pass(answers.error());
  NodeReports reports;
  for (const auto& [node, answer] : *answers)
    reports[node] = answer ? report_from(*answer) : NodeReport{.problem = answer.error().reason};
  return reports;
}

FileChanges file_changes(const NodeChanges& changes, const NodeReports& reports) {
  FileChanges files;
  for (const auto& [node, variables] : changes) files[node] = {variables, reports.at(node).uses_softdog};
  return files;
}

Status change_nodes(const io::Root& root, const FileChanges& changes, const std::function<Status()>& activate) {
  if (changes.empty()) return activate();
  const auto id = fmt::format("{}-{}", std::chrono::system_clock::now().time_since_epoch().count(), ::getpid());
  auto requests = json::object(), undo = json::object();
  for (const auto& [node, change] : changes) {
    requests[node] = {
        {"action", "change"}, {"id", id}, {"variables", change.variables}, {"softdog", change.loads_softdog_at_boot}};
    if (change.enabled) requests[node]["enabled"] = *change.enabled;
    undo[node] = {{"action", "restore"}, {"id", id}};
  }
  auto done = run_requests(root, requests).and_then(activate);
  if (done || done.error().kind == ErrorKind::timeout || done.error().reason.is(msg::hostd::setup_incomplete))
    return done;
  const auto restored = run_requests(root, undo);
  if (restored) return done;
  return fail(join_messages({done.error().reason, msg::sbd_command::restore_failed(restored.error().reason)}, "\n"));
}

Result<std::string> serve_node_request(const io::Root& root, std::string_view text) {
  const auto request = resmgr::read_json(text);
  if (!request) return pass(request.error());
  const auto action = text_of(*request, "action"), id = text_of(*request, "id");
  if (const auto level = number_of(*request, "level");
      action == "inspect" && level <= static_cast<unsigned>(Inspection::softdog))
    return resmgr::write_json(
        report_json(inspect_local_node(root, variables_in(*request), static_cast<Inspection>(level))));
  if (id.empty() || (action != "change" && action != "restore"))
    return fail(ErrorKind::invalid, msg::sbd_command::request_invalid());
  FileChange change{variables_in(*request), flag_of(*request, "softdog")};
  if (request->contains("enabled")) change.enabled = flag_of(*request, "enabled");
  const auto done = action == "change" ? change_local_files(root, id, change) : restore_local_files(root, id);
  if (!done) return pass(done.error());
  return "{}";
}

}  // namespace relevo::cli::sbd_admin
