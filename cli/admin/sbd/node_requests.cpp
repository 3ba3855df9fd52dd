// Both ends of the requests `inspect`, `change` and `restore`.
#include "cli/admin/sbd/node_requests.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/hostd/client/client.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::sbd_admin {

using hostd::ops;
using nlohmann::json;
using resmgr::flag_of;

// The codec finds these two functions through the namespace of NodeReport.
json to_wire(const NodeReport& report) {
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

void from_wire(const json& object, NodeReport& report) {
  report = {.running = flag_of(object, "running"),
            .enabled = flag_of(object, "enabled"),
            .active = flag_of(object, "active"),
            .variables = hostd::decode<hostd::SbdInspection>(object).variables,
            .lacks_watchdog = flag_of(object, "lacks_watchdog"),
            .uses_softdog = flag_of(object, "uses_softdog"),
            .may_reset_late = flag_of(object, "may_reset_late"),
            .grade = flag_of(object, "hardware") ? watchdog::Grade::hardware : watchdog::Grade::best_effort,
            .problem = hostd::protocol::stored_message(object, "problem")};
  for (const auto& sector :
       hostd::decode<std::vector<Bytes>>(object.contains("headers") ? object["headers"] : json())) {
    if (const auto header = sbd::decode_header(sector))
      report.headers.push_back(*header);
    else
      report.problem = header.error().reason;
  }
  if (object.contains("timeout"))
    report.granted = watchdog::Granted{std::chrono::seconds(resmgr::signed_of(object, "timeout")),
                                       std::chrono::seconds(resmgr::signed_of(object, "shorter_timeout"))};
}

namespace {

using SbdChanges = hostd::ByHost<hostd::SbdChange>;

/// Fails if any node fails.
Status run_changes(const io::Root& root, const hostd::Operation<hostd::SbdChange, hostd::Nothing>& operation,
                   const SbdChanges& changes) {
  const auto answers = hostd::client::request_each(root, operation, changes);
  if (!answers) return pass(answers.error());
  std::vector<UserMessage> errors;
  for (const auto& [node, answer] : *answers)
    if (!answer) errors.push_back(about_node(node, answer.error().reason));
  return errors.empty() ? Status() : fail(join_messages(errors, "\n"));
}

}  // namespace

Result<NodeReports> inspect_nodes(const io::Root& root, const NodeChanges& changes, Inspection level) {
  hostd::ByHost<hostd::SbdInspection> requests;
  for (const auto& [node, variables] : changes) requests[node] = {variables, static_cast<unsigned>(level)};
  const auto answers = hostd::client::request_each(root, ops.inspect_sbd, requests);
  if (!answers) return pass(answers.error());
  NodeReports reports;
  for (const auto& [node, answer] : *answers)
    reports[node] = answer ? *answer : NodeReport{.problem = answer.error().reason};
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
  SbdChanges requests;
  for (const auto& [node, change] : changes)
    requests[node] = {id, change.variables, change.loads_softdog_at_boot, change.enabled};
  auto done = run_changes(root, ops.change_sbd, requests).and_then(activate);
  if (done || done.error().kind == ErrorKind::timeout || done.error().reason.is(msg::hostd::setup_incomplete))
    return done;
  const auto restored = run_changes(root, ops.restore_sbd, requests);
  if (restored) return done;
  return fail(join_messages({done.error().reason, msg::sbd_command::restore_failed(restored.error().reason)}, "\n"));
}

void add_handlers(hostd::Handlers& handlers, const io::Root& root) {
  using hostd::Respond, hostd::SbdChange;
  handlers.add(ops.inspect_sbd, [root](const hostd::SbdInspection& request, const Respond<NodeReport>& respond) {
    if (request.level > static_cast<unsigned>(Inspection::softdog))
      return respond.fail(400, msg::sbd_command::request_invalid());
    respond(inspect_local_node(root, request.variables, static_cast<Inspection>(request.level)));
  });
  handlers.add(ops.change_sbd, [root](const SbdChange& change, const Respond<>& respond) {
    if (change.id.empty()) return respond.fail(400, msg::sbd_command::request_invalid());
    respond.with(change_local_files(root, change.id, {change.variables, change.softdog, change.enabled}));
  });
  handlers.add(ops.restore_sbd, [root](const SbdChange& change, const Respond<>& respond) {
    if (change.id.empty()) return respond.fail(400, msg::sbd_command::request_invalid());
    respond.with(restore_local_files(root, change.id));
  });
}

}  // namespace relevo::cli::sbd_admin
