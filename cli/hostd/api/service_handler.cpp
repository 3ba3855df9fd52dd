// Parses service requests, drives their procedures without blocking, and builds their previews.
#include "cli/hostd/api/service_handler.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/preview.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/protocol/reply.hpp"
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
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_api.hpp"
#include "resmgr/client/protocol.hpp"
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
  std::string Request::*value;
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

/// The result of a procedure.
struct ServiceResult {
  service::Step last;                          ///< its `info` and `warnings` have the messages of all steps
  std::shared_ptr<const ParsedSnapshot> read;  ///< the CIB from which the last step was derived; null if unreadable
  std::string node_answer;                     ///< the latest answer of the nodes, or empty if none was asked
};

/// One run of a procedure. Its pending request keeps the object alive, so the run continues if the client disconnects.
class ServiceRunner : public std::enable_shared_from_this<ServiceRunner> {
 public:
  using OnEnd = std::function<void(const ServiceResult&)>;

  ServiceRunner(ServiceCall call, std::string name, std::unique_ptr<service::Procedure> procedure, OnEnd on_end)
      : call_(std::move(call)), name_(std::move(name)), procedure_(std::move(procedure)), on_end_(std::move(on_end)) {}

  /// Reads the CIB, and performs the next step.
  void advance(const service::Outcome& outcome) {
    call_.changes.fetch_snapshot([self = shared_from_this(), outcome](const Result<resmgr::Snapshot>& snapshot) {
      // The procedure reads agent metadata and probes the network, so it runs on the worker thread.
      const auto derive = [self, outcome, snapshot, now = io::local_time(self->call_.services.loop.wall())] {
        auto parsed = snapshot.and_then(parse_snapshot);
        if (!parsed) return self->unreadable(parsed.error());
        self->read_ = std::make_shared<const ParsedSnapshot>(std::move(*parsed));
        return self->procedure_->next(self->read_->document, now, outcome, self->answer_);
      };
      self->call_.changes.offload<service::Step>(derive,
                                                 [self](service::Step step) { self->perform(std::move(step)); });
    });
  }

 private:
  service::Step unreadable(const Error& error) {
    const bool has_begun = std::exchange(read_, nullptr) != nullptr;
    return {.kind = service::Step::Kind::failed,
            .error = has_begun ? Error(msg::service::outcome_unknown(error.reason, name_), error.kind) : error};
  }

  void perform(service::Step step) {
    using Kind = service::Step::Kind;
    info_.insert(info_.end(), step.info.begin(), step.info.end());
    warnings_.insert(warnings_.end(), step.warnings.begin(), step.warnings.end());
    if (step.kind == Kind::ask_nodes) return ask_nodes(step.request);
    if (step.kind == Kind::commit) return commit(std::move(step.edit));
    if (step.kind == Kind::wait)
      return call_.changes.wait_until_idle(
          [self = shared_from_this()](const Result<json>& idle) {
            self->advance(service::Outcome::of(idle ? Status{} : Status(pass(idle.error()))));
          },
          service::wait_limit);
    step.info = std::move(info_);
    step.warnings = std::move(warnings_);
    on_end_({std::move(step), read_, answer_});
  }

  void ask_nodes(const std::string& request) {
    const auto args = resmgr::read_json(request);
    if (!args) return advance(service::Outcome::of(pass(args.error())));
    call_.services.execute(call_.caller.session.user, ops.service.local_name, *args,
                           [self = shared_from_this()](unsigned status, const json& answer) {
                             if (status != 200)
                               return self->advance(service::Outcome::of(fail(Reply{status, answer}.reason())));
                             self->answer_ = resmgr::write_json(answer);
                             self->advance({});
                           });
  }

  void commit(cib::Edit edit) {
    const auto self = shared_from_this();
    const auto on_answer = [self, read_version = read_->document.version()](const Result<json>& answer) {
      if (!answer) return self->advance(service::Outcome::of(pass(answer.error())));
      self->steps_.record(read_version, resmgr::version_from(answer->value("version", json::object())));
      self->advance({});
    };
    call_.changes.send(call_.caller, cib::parse_client_name(steps_.client_name(call_.caller.client_name())),
                       {read_, &read_->document}, std::move(edit), on_answer,
                       [self] { self->advance({service::Outcome::Kind::conflict}); });
  }

  ServiceCall call_;
  std::string name_;
  std::unique_ptr<service::Procedure> procedure_;
  OnEnd on_end_;
  std::shared_ptr<const ParsedSnapshot> read_;
  std::string answer_;
  cib::CommandSteps steps_;  ///< links the commits, so that one undo reverts all of them
  std::vector<UserMessage> info_, warnings_;
};

/// Validates the request, and runs an addition.
void run_addition(const ServiceCall& call, const Request& request, service::Mode mode, ServiceRunner::OnEnd on_end) {
  edit::EditResult mistakes;
  const auto name = service::parse_request(request, mistakes).name;
  if (!mistakes.errors.empty())
    return call.channel.answer(error_response(Error(join_messages(mistakes.errors, "\n"), ErrorKind::invalid)));
  call.changes.fetch_snapshot([=, on_end = std::move(on_end)](const Result<resmgr::Snapshot>& snapshot) {
    if (!snapshot) return call.channel.answer(error_response(snapshot.error()));
    const auto& root = call.services.root;
    service::Environment environment{call.changes.agents(), session::address_checker(root.prefix),
                                     status::conditions_of(*snapshot, root, io::local_time(call.services.loop.wall()))};
    std::make_shared<ServiceRunner>(call, name, service::addition(request, std::move(environment), mode), on_end)
        ->advance({});
  });
}

/// Returns the function that sends the result of an addition or a removal.
ServiceRunner::OnEnd result_sender(const ResponseChannel& channel, const std::string& command) {
  return [channel, command](const ServiceResult& result) {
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

Result<Preview> service_preview(const ServiceCall& call, const ParsedSnapshot& read, LocalTime now,
                                const std::vector<cib::Operation>& operations, PlannedChange planned) {
  auto applied = cib::apply(read.document, {operations, "", "", "", now.at});
  if (!applied) return pass(applied.error());
  planned.after = std::move(applied->document);
  return preview_of({"service", json::object()}, read.document, planned,
                    status::conditions_of(read.snapshot, call.services.root, now), call.address);
}

/// Returns whether each node has passed its checks.
json node_checks_json(const Request& request, const ServiceResult& result) {
  edit::EditResult ignored;
  const auto reports = service::decode_reports(result.node_answer, edit::node_names(result.read->document));
  const auto differences = service::compare_nodes(service::parse_request(request, ignored), reports);
  auto checks = json::array();
  for (const auto& [node, report] : reports) {
    const bool differs = std::ranges::any_of(
        differences, [name = verbatim(node)](const UserMessage& one) { return one.argument("node") == name; });
    checks.push_back({{"node", node}, {"passed", report.problems.empty() && !differs}});
  }
  return checks;
}

Result<json> addition_preview(const ServiceCall& call, const Request& request, const ServiceResult& result,
                              LocalTime now) {
  const bool has_failed = result.last.kind == service::Step::Kind::failed;
  if (has_failed && (result.node_answer.empty() || !result.read)) return pass(result.last.error);
  PlannedChange planned;
  planned.equivalent_command = addition_command(request);
  planned.warnings = result.last.warnings;
  auto preview = service_preview(call, *result.read, now, result.last.edit.operations, std::move(planned));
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
  run_addition(call, *request, service::Mode::preview, [call, request = *request](const ServiceResult& result) {
    call.changes.answer_without_cluster(call.channel, [=, now = io::local_time(call.services.loop.wall())] {
      return addition_preview(call, request, result, now);
    });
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
    auto preview = service_preview(call, read, now, service::delete_service(read.document, *found), std::move(planned));
    return preview ? Result<json>(std::move(preview->body)) : pass(preview.error());
  });
}

void apply_service_removal(const ServiceCall& call, const json& body) {
  const auto name = service_name_of(body);
  if (!name) return call.channel.answer(error_response(name.error()));
  std::make_shared<ServiceRunner>(call, *name, service::removal(*name),
                                  result_sender(call.channel, removal_command(*name)))
      ->advance({});
}

}  // namespace relevo::cli::hostd::api
