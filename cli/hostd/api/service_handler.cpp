// Parses service requests, runs their procedures, and builds their previews.
#include "cli/hostd/api/service_handler.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/preview.hpp"
#include "cli/hostd/api/procedure_runner.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/plans/service/lifecycle.hpp"
#include "cli/plans/service/logs.hpp"
#include "cli/plans/service/options.hpp"
#include "cli/plans/service/preconditions.hpp"
#include "cli/plans/service/procedure.hpp"
#include "cli/plans/service/removal.hpp"
#include "cli/plans/service/status.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/planned_move.hpp"
#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/codes/prediction.hpp"
#include "common/message/codes/procedure.hpp"
#include "common/message/codes/service_api.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;
using service::Request;

Result<std::string> service_name_of(const json& body) {
  const auto name = body.value("service", json());
  if (!name.is_string()) return fail(ErrorKind::invalid, msg::api::request_string_expected("service"));
  return name.get<std::string>();
}

/// Stores one member of a request body.
Status read_service_option(const service::RequestOption& option, const json& value, Request& request) {
  const bool is_update = !request.service.empty();
  const auto name = option.api_name;
  if (is_update && option.is_clearable && value == json::array()) {
    option.set(request, {service::no_value});
    return {};
  }
  // An update treats an empty value as absent, so it would ignore an attempt to clear a setting in that way.
  if (is_update && !option.is_clearable && (value == json("") || value == json::array()))
    return fail(ErrorKind::invalid, msg::service_api::member_empty(name));
  const bool is_valid = std::visit([&](auto member) { return decode_into(value, request.*member); }, option.member);
  if (option.is_list() && (!is_valid || value.size() != option.values(request).size()))
    return fail(ErrorKind::invalid, msg::service_api::list_expected(name));
  if (!is_valid)
    return fail(ErrorKind::invalid,
                option.is_flag() ? msg::service_api::boolean_expected(name) : msg::api::request_string_expected(name));
  if (is_update && option.opposite != nullptr) request.*option.opposite = value == false;
  return {};
}

/// Parses the body of an addition or an update, and validates its syntax.
Result<Request> service_request_of(const json& body, bool is_update) {
  Request request;
  if (is_update) {
    const auto name = service_name_of(body);
    if (!name) return pass(name.error());
    if (name->empty()) return fail(ErrorKind::invalid, msg::service_api::member_empty("service"));
    request.service = *name;
  }
  for (const auto& option : service::request_options())
    if (const auto value = body.find(option.api_name); option.is_in_api(is_update) && value != body.end())
      if (const auto read = read_service_option(option, *value, request); !read) return pass(read.error());
  edit::EditResult mistakes;
  (void)service::parse_request(request, mistakes);
  if (!mistakes.errors.empty()) return fail(ErrorKind::invalid, join_messages(mistakes.errors, "\n"));
  return request;
}

std::string settings_command(const Request& request) {
  std::string command = request.service.empty() ? "relevo service add" : "relevo service update";
  for (const auto& [flag, value] : service::arguments_of(request)) {
    if (!flag.empty()) command += " " + flag;
    if (!value.empty()) command += " " + shell_argument(value);
  }
  return command;
}

using OnEnd = std::function<void(const ProcedureResult&)>;

/// The run continues if the client disconnects.
void run_procedure(const ServiceCall& call, std::unique_ptr<procedure::StepMachine> procedure, OnEnd on_end) {
  std::make_shared<ProcedureRunner>(call.changes, call.services, call.caller, std::move(procedure),
                                    ProcedureRunner::Callbacks{std::move(on_end)})
      ->start();
}

/// Returns the function that sends the result of a procedure.
OnEnd result_sender(const ResponseChannel& channel, const std::string& command) {
  return [channel, command](const ProcedureResult& result) {
    if (result.last.kind == service::Step::Kind::failed) {
      // The client may have lost its connection with the virtual IP, so the error is also logged.
      log::write(Level::error,
                 model::without_embedded_secrets(msg::procedure::log_failed(command, result.last.error.reason)));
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
  const auto& document = *result.read->document;
  const auto current = service::service_of(document, request).value_or(service::Service());
  const auto wanted = service::parse_request(request, ignored, current.definition);
  auto reports = service::decode_reports(result.node_answer, edit::node_names(document));
  service::refuse_unknown_options(request, reports);
  const auto differences = service::compare_nodes(wanted, reports);
  auto checks = json::array();
  for (const auto& [node, report] : reports) {
    const bool differs = std::ranges::any_of(
        differences, [name = verbatim(node)](const UserMessage& one) { return one.argument("node") == name; });
    checks.push_back({{"node", node}, {"passed", report.problems.empty() && !differs}});
  }
  return checks;
}

/// The actions of a preview show only `last.edit`, and a client assumes that a restart starts each resource where it
/// has stopped. Returns a warning for each other start or move that the commits of the restart cause.
Result<std::vector<UserMessage>> later_action_warnings(const Reading& read, const service::Step& last) {
  std::vector<UserMessage> warnings;
  if (last.previewed_commits.empty()) return warnings;
  const auto shown = forecast::effects_in_sequence(*read.document, {last.edit.operations}, read.conditions);
  const auto all = forecast::effects_in_sequence(*read.document, last.previewed_commits, read.conditions);
  if (!shown || !all) return pass(shown ? all.error() : shown.error());
  const procedure::Observation before(*read.document, read.conditions.now);
  for (const auto& change : all->changes) {
    const bool is_shown = std::ranges::any_of(shown->changes, [&](const forecast::Change& one) {
      return one.resource == change.resource && one.to == change.to;
    });
    const bool is_elsewhere =
        !change.to.empty() && before.active(model::primitive_id_string(change.resource), change.to).empty();
    if (!is_shown && (is_elsewhere || change.is_blocked))
      warnings.push_back(msg::prediction::later_action(status::change_message(change)));
  }
  return warnings;
}

/// `request` is set for the procedures that check the nodes.
Result<json> procedure_preview(const ServiceCall& call, const std::string& command,
                               const std::optional<Request>& request, const ProcedureResult& result) {
  const bool has_failed = result.last.kind == service::Step::Kind::failed;
  // The state of the service makes the action invalid. It is not a failure of the server.
  if (has_failed && !request && result.last.error.kind == ErrorKind::failed)
    return fail(ErrorKind::invalid, result.last.error.reason);
  if (has_failed && (result.node_answer.empty() || result.read->is_outdated)) return pass(result.last.error);
  PlannedChange planned;
  planned.equivalent_command = command;
  planned.warnings = result.last.warnings;
  const auto later = later_action_warnings(*result.read, result.last);
  if (!later) return pass(later.error());
  planned.warnings.insert(planned.warnings.end(), later->begin(), later->end());
  auto preview = service_preview(call, *result.read->document, result.read->conditions, result.last.edit.operations,
                                 std::move(planned));
  if (!preview) return pass(preview.error());
  auto& body = preview->body;
  if (request && !result.node_answer.empty()) body["checks"] = node_checks_json(*request, result);
  body["messages"] = preview->index.add_all(result.last.info);
  if (has_failed) body.update({{"refusal", preview->index.add(result.last.error.reason)}, {"in_force", false}});
  return preview->index.with_said(std::move(body));
}

/// Runs a procedure that was created with `mode`, and responds with its preview or its result.
void preview_or_apply(const ServiceCall& call, std::unique_ptr<procedure::StepMachine> procedure, service::Mode mode,
                      const std::string& command, const std::optional<Request>& request = {}) {
  if (mode == service::Mode::apply)
    return run_procedure(call, std::move(procedure), result_sender(call.channel, command));
  run_procedure(call, std::move(procedure), [=](const ProcedureResult& result) {
    call.changes.answer_without_cluster(call.channel,
                                        [=] { return procedure_preview(call, command, request, result); });
  });
}

void change_service_settings(const ServiceCall& call, const json& body, bool is_update, service::Mode mode) {
  const auto request = service_request_of(body, is_update);
  if (!request) return call.channel.answer(error_response(request.error()));
  if (mode == service::Mode::apply)
    log::write(Level::notice,
               msg::http_api::log_admin_request(call.caller.session.user, is_update ? "services/update" : "services"));
  const service::Environment environment{call.changes.agents(), session::address_checker(call.services.root.prefix),
                                         call.services.host};
  preview_or_apply(call,
                   is_update ? service::update(request->service, *request, environment, mode)
                             : service::addition(*request, environment, mode),
                   mode, settings_command(*request), *request);
}

void remove_service(const ServiceCall& call, const std::string& name, const std::string& command, service::Mode mode) {
  if (mode == service::Mode::apply) return preview_or_apply(call, service::removal(name), mode, command);
  const auto now = io::local_time(call.services.loop.wall());
  call.changes.respond_with_query(call.channel, [=](const ParsedSnapshot& read) -> Result<json> {
    const auto found = service::find_service(read.document, name);
    if (!found) return pass(found.error());
    PlannedChange planned;
    planned.equivalent_command = command;
    const auto deletion = service::deletion_of(read.document, *found);
    planned.warnings = deletion.warnings;
    auto preview = service_preview(call, read.document, status::conditions_of(read.snapshot, call.services.root, now),
                                   deletion.operations, std::move(planned));
    return preview ? Result<json>(std::move(preview->body)) : pass(preview.error());
  });
}

void respond_with_logs(const ServiceCall& call, const service::LogQueries& queries) {
  const auto on_replies = [call, queries](unsigned status, const json& replies) {
    if (status != 200) return call.channel.answer(error_response(status, "host", Reply{status, replies}.reason()));
    call.changes.answer_without_cluster(call.channel, [queries, replies] {
      const auto merged = service::merge_logs(queries, replies);
      MessageIndex index;
      json body{{"entries", encode(merged.entries)}, {"problems", index.add_all(merged.problems)}};
      return index.with_said(std::move(body));
    });
  };
  call.services.execute(call.caller.session.user, ops.service_logs.local_name, {{"requests", encode(queries)}},
                        on_replies);
}

}  // namespace

void get_services(const ServiceCall& call) {
  const auto now = io::local_time(call.services.loop.wall());
  // A health check can contain a password. An administrator needs it to edit the check, and can also export it.
  call.changes.respond_with_query(call.channel, [now, hides = call.caller.role != Role::admin](const auto& read) {
    auto list = json::array();
    for (auto& one : service::list_services(read.document, now)) {
      for (auto& check : one.service.definition.checks)
        if (hides) check.argument = model::without_embedded_secrets(std::string_view(check.argument));
      list.push_back(service::to_json(one));
    }
    return json{{"services", std::move(list)}};
  });
}

void get_service_logs(const ServiceCall& call, const std::string& name, const Target& target) {
  using Queries = Result<service::LogQueries>;
  const service::LogOptions options{name, std::string(target.value("lines")), std::string(target.value("since")),
                                    std::string(target.value("node"))};
  call.changes.fetch_snapshot([call, options](const Result<resmgr::Snapshot>& snapshot) {
    call.changes.offload<Queries>(
        [snapshot, options, now = io::local_time(call.services.loop.wall())]() -> Queries {
          const auto read = snapshot.and_then(parse_snapshot);
          return read ? service::log_queries(read->document, options, now) : pass(read.error());
        },
        [call](const Queries& queries) {
          queries ? respond_with_logs(call, *queries) : call.channel.answer(error_response(queries.error()));
        });
  });
}

void change_service(const ServiceCall& call, const Route& route, const json& body) {
  const auto mode = route.effect == Effect::changes ? service::Mode::apply : service::Mode::preview;
  // The path is `services[/VERB][/plan]`.
  const auto path = split(route.path, '/');
  const std::string verb = path.size() == 1 || path[1] == "plan" ? "add" : path[1];
  if (verb == "add" || verb == "update") return change_service_settings(call, body, verb == "update", mode);
  auto name = service_name_of(body);
  std::string node;
  if (!decode_into(body.value("node", json("")), node))
    name = fail(ErrorKind::invalid, msg::api::request_string_expected("node"));
  if (!name) return call.channel.answer(error_response(name.error()));
  const auto command = fmt::format("relevo service {} {}{}", verb, shell_argument(*name),
                                   node.empty() ? "" : " " + shell_argument(node));
  if (verb == "remove") return remove_service(call, *name, command, mode);
  const auto action = service::action_named(verb);
  RELEVO_ASSERT(action.has_value(), "the route {} has no action", route.path);
  preview_or_apply(call, service::lifecycle({*action, *name, node}, session::check_planned_move, mode), mode, command);
}

}  // namespace relevo::cli::hostd::api
