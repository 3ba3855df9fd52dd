// Parses service requests, runs their procedures, and builds their previews.
#include "cli/hostd/api/service_handler.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/preview.hpp"
#include "cli/hostd/api/procedure_runner.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/service/preconditions.hpp"
#include "cli/service/procedure.hpp"
#include "cli/service/removal.hpp"
#include "cli/service/status.hpp"
#include "cli/session/address_conflicts.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/codes/procedure.hpp"
#include "common/message/codes/service_api.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/conditions.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;
using service::Request;

/// A string member of the request body, with its option in `relevo service add`.
struct ServiceMember {
  const char* name;
  const char* option;
  std::string Request::* value;
};
constexpr std::array service_members{ServiceMember{"unit", "", &Request::unit},
                                     ServiceMember{"vip", "--vip ", &Request::vip},
                                     ServiceMember{"service_name", "--name ", &Request::name},
                                     ServiceMember{"http", "--http ", &Request::http},
                                     ServiceMember{"tcp", "--tcp ", &Request::tcp},
                                     ServiceMember{"gateway", "--gateway ", &Request::gateway},
                                     ServiceMember{"device", "--device ", &Request::device},
                                     ServiceMember{"directory", "--directory ", &Request::directory},
                                     ServiceMember{"fstype", "--fstype ", &Request::fstype},
                                     ServiceMember{"start_timeout", "--start-timeout ", &Request::start_timeout}};

Result<Request> service_request_of(const json& body) {
  Request request;
  for (const auto& member : service_members) {
    const auto value = body.value(member.name, json(""));
    if (!value.is_string()) return fail(ErrorKind::invalid, msg::api::request_string_expected(member.name));
    request.*member.value = value.get<std::string>();
  }
  const auto everywhere = body.value("everywhere", json(false));
  if (!everywhere.is_boolean()) return fail(ErrorKind::invalid, msg::service_api::boolean_expected("everywhere"));
  request.everywhere = everywhere.get<bool>();
  return request;
}

Result<std::string> service_name_of(const json& body) {
  const auto name = body.value("service", json());
  if (!name.is_string()) return fail(ErrorKind::invalid, msg::api::request_string_expected("service"));
  return name.get<std::string>();
}

std::string addition_command(const Request& request) {
  std::string command = "relevo service add";
  for (const auto& member : service_members)
    if (const auto& value = request.*member.value; !value.empty())
      command += fmt::format(" {}{}", member.option, shell_argument(value));
  return command + (request.everywhere ? " --everywhere" : "");
}

std::string removal_command(const std::string& name) { return "relevo service remove " + shell_argument(name); }

using OnEnd = std::function<void(const ProcedureResult&)>;

/// The run continues if the client disconnects.
void run_procedure(const ServiceCall& call, std::unique_ptr<procedure::StepMachine> procedure, OnEnd on_end) {
  std::make_shared<ProcedureRunner>(call.changes, call.services, call.caller, std::move(procedure),
                                    ProcedureRunner::Callbacks{std::move(on_end)})
      ->start();
}

/// Validates the request, and runs an addition.
void run_addition(const ServiceCall& call, const Request& request, service::Mode mode, OnEnd on_end) {
  edit::EditResult mistakes;
  (void)service::parse_request(request, mistakes);
  if (!mistakes.errors.empty())
    return call.channel.answer(error_response(Error(join_messages(mistakes.errors, "\n"), ErrorKind::invalid)));
  service::Environment environment{call.changes.agents(), session::address_checker(call.services.root.prefix)};
  run_procedure(call, service::addition(request, std::move(environment), mode), std::move(on_end));
}

/// Returns the function that sends the result of an addition or a removal.
OnEnd result_sender(const ResponseChannel& channel, const std::string& command) {
  return [channel, command](const ProcedureResult& result) {
    if (result.last.kind == service::Step::Kind::failed) {
      // The client may have lost its connection with the virtual IP, so the error is also logged.
      log::write(Level::error, msg::procedure::log_failed(command, result.last.error.reason));
      return channel.answer(error_response(result.last.error));
    }
    MessageIndex index;
    json body{{"messages", index.add_all(result.last.info)}, {"warnings", index.add_all(result.last.warnings)}};
    channel.answer(json_response(index.with_said(std::move(body))));
  };
}

Result<Preview> service_preview(const ServiceCall& call, const cib::Document& document,
                                const forecast::Conditions& conditions, const std::vector<cib::Operation>& operations,
                                PlannedChange planned) {
  auto applied = cib::apply(document, {operations, "", "", "", conditions.now.at});
  if (!applied) return pass(applied.error());
  planned.after = std::move(applied->document);
  return preview_of({"service", json::object()}, document, planned, conditions, call.address);
}

/// Returns whether each node has passed its checks.
json node_checks_json(const Request& request, const ProcedureResult& result) {
  edit::EditResult ignored;
  const auto reports = service::decode_reports(result.node_answer, edit::node_names(*result.read->document));
  const auto differences = service::compare_nodes(service::parse_request(request, ignored), reports);
  auto checks = json::array();
  for (const auto& [node, report] : reports) {
    const bool differs = std::ranges::any_of(
        differences, [name = verbatim(node)](const UserMessage& one) { return one.argument("node") == name; });
    checks.push_back({{"node", node}, {"passed", report.problems.empty() && !differs}});
  }
  return checks;
}

Result<json> addition_preview(const ServiceCall& call, const Request& request, const ProcedureResult& result) {
  const bool has_failed = result.last.kind == service::Step::Kind::failed;
  if (has_failed && (result.node_answer.empty() || result.read->is_outdated)) return pass(result.last.error);
  PlannedChange planned;
  planned.equivalent_command = addition_command(request);
  planned.warnings = result.last.warnings;
  auto preview = service_preview(call, *result.read->document, result.read->conditions, result.last.edit.operations,
                                 std::move(planned));
  if (!preview) return pass(preview.error());
  auto& body = preview->body;
  body["checks"] = node_checks_json(request, result);
  body["messages"] = preview->index.add_all(result.last.info);
  if (has_failed) body.update({{"refusal", preview->index.add(result.last.error.reason)}, {"in_force", false}});
  return preview->index.with_said(std::move(body));
}

}  // namespace

void get_services(const ServiceCall& call) {
  call.changes.respond_with_query(call.channel, [now = io::local_time(call.services.loop.wall())](const auto& read) {
    auto list = json::array();
    for (const auto& one : service::list_services(read.document, now)) list.push_back(service::to_json(one));
    return json{{"services", std::move(list)}};
  });
}

void plan_service_addition(const ServiceCall& call, const json& body) {
  const auto request = service_request_of(body);
  if (!request) return call.channel.answer(error_response(request.error()));
  run_addition(call, *request, service::Mode::preview, [call, request = *request](const ProcedureResult& result) {
    call.changes.answer_without_cluster(call.channel, [=] { return addition_preview(call, request, result); });
  });
}

void apply_service_addition(const ServiceCall& call, const json& body) {
  const auto request = service_request_of(body);
  if (!request) return call.channel.answer(error_response(request.error()));
  log::write(Level::notice, msg::http_api::log_admin_request(call.caller.session.user, "services"));
  run_addition(call, *request, service::Mode::apply, result_sender(call.channel, addition_command(*request)));
}

void plan_service_removal(const ServiceCall& call, const json& body) {
  const auto name = service_name_of(body);
  if (!name) return call.channel.answer(error_response(name.error()));
  const auto now = io::local_time(call.services.loop.wall());
  call.changes.respond_with_query(call.channel, [call, now, name = *name](const ParsedSnapshot& read) -> Result<json> {
    const auto found = service::find_service(read.document, name);
    if (!found) return pass(found.error());
    PlannedChange planned;
    planned.equivalent_command = removal_command(name);
    auto preview = service_preview(call, read.document, status::conditions_of(read.snapshot, call.services.root, now),
                                   service::delete_service(read.document, *found), std::move(planned));
    return preview ? Result<json>(std::move(preview->body)) : pass(preview.error());
  });
}

void apply_service_removal(const ServiceCall& call, const json& body) {
  const auto name = service_name_of(body);
  if (!name) return call.channel.answer(error_response(name.error()));
  run_procedure(call, service::removal(*name), result_sender(call.channel, removal_command(*name)));
}

}  // namespace relevo::cli::hostd::api
