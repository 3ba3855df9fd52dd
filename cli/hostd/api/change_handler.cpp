// Plans, authorizes and applies the changes that the web UI requests, and runs its queries on a worker thread.
#include "cli/hostd/api/change_handler.hpp"

#include <nlohmann/json.hpp>

#include "cli/hostd/api/preview.hpp"
#include "cli/hostd/api/procedure_runner.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/protocol/reply.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/undo_answer.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/procedure.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/procedure/procedure.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/text.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr Duration request_timeout = 60s, announce_timeout = 1s;
/// Fence devices are slow, and they are tried one after another.
constexpr Duration fence_timeout = 140s;

/// Returns the target node of each resource that the actions of a preview move.
std::map<std::string, std::string> moved_by(const json& actions) {
  std::map<std::string, std::string> moves;
  for (const auto& action : actions)
    if (action["from"] != "" && action["to"] != "" && action["from"] != action["to"])
      moves.emplace(action["resource"], action["to"]);
  return moves;
}

io::HttpResponse role_error_response(Role role, Role needed) {
  return error_response(403, "role", msg::api::role_insufficient(role_name(role), role_name(needed)));
}

io::HttpResponse password_required_response() { return error_response(403, "confirm", msg::api::password_required()); }

io::HttpResponse outdated_preview_response(const Preview& current) {
  return error_response(409, "changed", msg::api::preview_outdated(), current.body, current.index);
}

io::HttpResponse rejection_response(const Rejection& rejection) {
  if (rejection.fields.empty()) return error_response(rejection);
  auto index = rejection.index;
  json details{{"fields", rejection.fields}, {"rest", index.add(rejection.other_errors)}};
  return error_response(rejection, std::move(details), std::move(index));
}

}  // namespace

/// A change request with its planned result.
struct ChangeHandler::Job {
  ChangeRequest request;
  PlannedChange planned;
  Preview preview;
  Reading read;  ///< the CIB against which the change was planned
};

void ChangeHandler::wait_until_idle(ResmgrConnection::Done done, Duration limit) {
  cluster_.request({{"op", "wait_idle"}}, limit, std::move(done));
}

void ChangeHandler::end_run(std::uint64_t run, ResmgrConnection::Done done) {
  cluster_.request({{"op", "end_run"}, {"run", run}}, request_timeout, std::move(done));
}

void ChangeHandler::fetch_snapshot(std::function<void(Result<resmgr::Snapshot>)> done) {
  cluster_.snapshot(request_timeout, std::move(done));
}

void ChangeHandler::prepare(ChangeRequest request, const std::string& address, OnPlanned done) {
  fetch_snapshot(
      [=, this, request = std::move(request), done = std::move(done)](const Result<resmgr::Snapshot>& snapshot) {
        if (!snapshot) return done(pass(snapshot.error()));
        // An undo and the downtime estimates need the history. The cached one is current only while the web UI is open.
        if (request.action != "undo" || !publisher_.is_filtered())
          return publisher_.read_history(StatePublisher::recent_history, [=, this](const SharedText& journal) {
            plan_with(request, *snapshot, journal, address, done);
          });
        cluster_.request({{"op", "plan_undo"}}, request_timeout, [=, this](const Result<json>& answer) {
          const auto undo = answer.and_then(resmgr::undo_answer_from).and_then(session::undo_from);
          if (!undo) return done(pass(undo.error()));
          plan_with(request, *snapshot, publisher_.journal(), address, done, *undo);
        });
      });
}

void ChangeHandler::plan_with(const ChangeRequest& request, const resmgr::Snapshot& snapshot, const SharedText& journal,
                              const std::string& address, const OnPlanned& done,
                              const std::optional<events::Undo>& undo) {
  const auto& certificate = services_.shared_store().get("web/certificate");
  const auto certificate_names = decode<Names>(certificate).names;
  const auto work = [=, load_metadata = agents_, root = services_.root, now = services_.loop.wall()]() -> JobResult {
    auto parsed = parse_snapshot(snapshot);
    if (!parsed) return pass(parsed.error());
    const auto conditions = status::conditions_of(parsed->snapshot, root, io::local_time(now));
    const auto history = journal ? events::decode(*journal) : std::vector<events::Entry>();
    auto planned = plan_change(
        request, parsed->document,
        {conditions, load_metadata, session::address_checker(root.prefix), history, undo ? &*undo : nullptr});
    if (!planned) return tl::unexpected(planned.error());
    auto preview = preview_of(request, parsed->document, *planned, conditions, address, certificate_names, history);
    if (!preview) return pass(preview.error());
    return std::make_shared<Job>(Job{request,
                                     std::move(*planned),
                                     std::move(*preview),
                                     {std::make_shared<const cib::Document>(std::move(parsed->document)), conditions}});
  };
  offload<JobResult>(work, done);
}

void ChangeHandler::plan(const AuthenticatedUser& caller, const ResponseChannel& channel, const json& body,
                         const std::string& address) {
  auto request = parse_change_request(body);
  if (!request) return channel.answer(error_response(request.error()));
  const auto needed = minimum_role(*request);
  // The refusal of a duplicate alert recipient would confirm a guess of a password in its URL.
  if (const auto value = request->arg("value"); caller.role < needed && model::without_embedded_secrets(value) != value)
    return channel.answer(role_error_response(caller.role, needed));
  prepare(std::move(*request), address, [channel, needed, role = caller.role](const JobResult& job) {
    // A plan shows whether the value differs from the stored one, so it would confirm a guess of a secret.
    if (job && (*job)->planned.writes_secret && role < needed) return channel.answer(role_error_response(role, needed));
    channel.answer(job ? json_response((*job)->preview.body) : rejection_response(job.error()));
  });
}

void ChangeHandler::announce_moves(const json& body, std::function<void()> then) {
  auto request = parse_change_request(body);
  if (!request) return then();
  // The timeout ensures that an unresponsive cluster can still be stopped.
  const auto limit = std::make_shared<io::Timer>(services_.loop);
  const auto once = [then = std::move(then), was_called = std::make_shared<bool>(false)] {
    if (!std::exchange(*was_called, true)) then();
  };
  limit->after(announce_timeout, once);
  prepare(std::move(*request), "", [this, limit, once](const JobResult& job) {
    if (job) publisher_.announce_moves(moved_by((*job)->preview.body["actions"]));
    once();
  });
}

void ChangeHandler::apply(const AuthenticatedUser& caller, const ResponseChannel& channel, const json& body,
                          const std::string& address, Duration wait) {
  auto request = parse_change_request(body);
  if (!request) return channel.answer(error_response(request.error()));
  if (caller.role < minimum_role(*request))
    return channel.answer(role_error_response(caller.role, minimum_role(*request)));
  if (!authenticator_.may_change(caller)) return channel.answer(password_required_response());
  const auto digest = body.value("digest", json()).is_string() ? body["digest"].get<std::string>() : std::string();
  prepare(std::move(*request), address, [=, this](const JobResult& job) {
    if (!check_planned(caller, channel, job)) return;
    if ((*job)->preview.digest != digest) return channel.answer(outdated_preview_response((*job)->preview));
    execute(caller, channel, **job, address, wait);
  });
}

bool ChangeHandler::check_planned(const AuthenticatedUser& caller, const ResponseChannel& channel,
                                  const JobResult& job) {
  if (!job) {
    channel.answer(rejection_response(job.error()));
    return false;
  }
  if ((*job)->planned.writes_secret && !authenticator_.has_recent_password(caller)) {
    channel.answer(password_required_response());
    return false;
  }
  return true;
}

void ChangeHandler::execute(const AuthenticatedUser& caller, const ResponseChannel& channel, const Job& job,
                            const std::string& address, Duration wait) {
  const auto& request = job.request;
  if (job.planned.procedure) return run_procedure(caller, channel, job, address, wait);
  publisher_.announce_moves(moved_by(job.preview.body["actions"]));
  const auto on_answer = [=, this, read_version = job.read.document->version()](const Result<json>& answer) {
    if (!answer) {
      // Withdraw the moves that were announced above.
      publisher_.refresh();
      return channel.answer(error_response(answer.error()));
    }
    const auto version = answer->contains("version") ? resmgr::version_from((*answer)["version"]) : read_version;
    std::make_shared<ApplyResponse>(services_.loop, channel, cib::to_string(version), wait)->finish(cluster_);
  };
  if (request.action == "cleanup")
    return cluster_.request({{"op", "cleanup"},
                             {"resource", job.planned.resource},
                             {"node", ""},
                             {"refresh", false},
                             {"as_user", caller.account()}},
                            request_timeout, on_answer);
  if (is_fence(request)) {
    resmgr::FenceOrder fence;
    fence.node = job.planned.node;
    fence.confirm = request.action == "fence_confirm";
    fence.client = caller.session.user + (caller.token ? "" : web_client_suffix);
    auto message = resmgr::to_json(fence);
    message["as_user"] = caller.account();
    return cluster_.request(std::move(message), fence_timeout, on_answer);
  }
  if (job.planned.operations.empty()) return on_answer(json::object());
  const auto on_conflict = [=, this] {
    // Withdraw the moves that were announced above.
    publisher_.refresh();
    respond_with_new_preview(caller, channel, request, address);
  };
  // An undo reverts the latest change, so any other change conflicts with it. Other requests have the guard of pcs.
  const auto guard = request.action == "undo" ? cib::Guard::configuration : cib::Guard::rewrites;
  send(caller, {caller.client_name(), "", job.planned.reverts}, job.read.document, {job.planned.operations, guard},
       on_answer, on_conflict);
}

void ChangeHandler::respond_with_new_preview(const AuthenticatedUser& caller, const ResponseChannel& channel,
                                             const ChangeRequest& request, const std::string& address) {
  prepare(request, address, [this, caller, channel](const JobResult& job) {
    if (check_planned(caller, channel, job)) channel.answer(outdated_preview_response((*job)->preview));
  });
}

void ChangeHandler::run_procedure(const AuthenticatedUser& caller, const ResponseChannel& channel, const Job& job,
                                  const std::string& address, Duration wait, int conflicts) {
  publisher_.announce_moves(moved_by(job.preview.body["actions"]));
  // The response exists from the moment at which the cluster accepts the request.
  const auto response = std::make_shared<std::shared_ptr<ApplyResponse>>();
  const auto on_accepted = [=, this](const cib::Version& version) {
    *response = std::make_shared<ApplyResponse>(services_.loop, channel, cib::to_string(version), wait);
  };
  const auto on_outdated = [=, this, request = job.request, digest = job.preview.digest] {
    // Withdraw the moves that were announced above.
    publisher_.refresh();
    prepare(request, address, [=, this](const JobResult& again) {
      if (!check_planned(caller, channel, again)) return;
      if ((*again)->preview.digest != digest || conflicts + 1 >= procedure::Procedure::conflict_limit)
        return channel.answer(outdated_preview_response((*again)->preview));
      run_procedure(caller, channel, **again, address, wait, conflicts + 1);
    });
  };
  const auto on_end = [=, this, command = job.planned.equivalent_command](const ProcedureResult& ended) {
    const auto result = ended.last.result();
    if (result) return (*response)->finish(cluster_);
    publisher_.refresh();
    if (!*response) return channel.answer(error_response(result.error()));
    // A client that does not wait has already received its response, so the error is also logged.
    log::write(Level::error, msg::procedure::log_failed(command, result.error().reason));
    (*response)->report_incomplete(result.error().reason);
  };
  std::make_shared<ProcedureRunner>(*this, services_, caller, job.planned.procedure,
                                    ProcedureRunner::Callbacks{on_end, on_accepted, on_outdated})
      ->start(job.read);
}

void ChangeHandler::send(const AuthenticatedUser& caller, const cib::ClientName& client,
                         const std::shared_ptr<const cib::Document>& read, cib::Edit edit,
                         const ResmgrConnection::Done& done, const std::function<void()>& on_conflict) {
  const auto guarded = std::make_shared<const cib::GuardedChange>(
      *read, std::move(edit), cib::Author{services_.host, to_string(client), caller.session.user},
      services_.loop.wall());
  const auto on_answer = [=, this](Result<json> answer) {
    if (answer) return done(std::move(answer));
    const auto report_refusal = [=, refusal = answer.error()] {
      done(pass(guarded->error_without_guard(*read, refusal)));
    };
    // Only a refusal can be a conflict. After a timeout, for example, the change may have been applied.
    if (!guarded->may_be_conflict(answer.error())) return report_refusal();
    fetch_snapshot([=](const Result<resmgr::Snapshot>& snapshot) {
      const auto current = snapshot.and_then(parse_snapshot);
      if (current && guarded->conflicts_with(current->document)) return on_conflict();
      report_refusal();
    });
  };
  cluster_.request({{"op", "apply"}, {"change", resmgr::to_json(guarded->change())}, {"as_user", caller.account()}},
                   request_timeout, on_answer);
}

void ChangeHandler::respond_with_query(const ResponseChannel& channel, Query query) {
  fetch_snapshot([=, this, query = std::move(query)](const Result<resmgr::Snapshot>& snapshot) {
    if (!snapshot) return channel.answer(error_response(snapshot.error()));
    answer_without_cluster(channel, [snapshot = *snapshot, query]() -> Result<json> {
      const auto parsed = parse_snapshot(snapshot);
      return parsed ? query(*parsed) : pass(parsed.error());
    });
  });
}

void ChangeHandler::answer_without_cluster(const ResponseChannel& channel, std::function<Result<json>()> query) {
  offload<Result<json>>(std::move(query), [channel](const Result<json>& answer) {
    channel.answer(answer ? json_response(*answer) : error_response(answer.error()));
  });
}

void ChangeHandler::build_events(std::shared_ptr<const std::string> journal, const EventRange& range,
                                 std::function<void(const json&)> done) {
  const auto build = [this, journal = std::move(journal), range,
                      done = std::move(done)](const Result<resmgr::Snapshot>& snapshot) {
    const auto work = [journal, range, load_metadata = agents_, snapshot, root = services_.root] {
      const auto parsed = snapshot.and_then(parse_snapshot);
      const auto history = events::decode(*journal);
      const auto* document = parsed ? &parsed->document : nullptr;
      return events_of(history, range, detection_time(root), session::secrets_in(load_metadata, document, history),
                       document);
    };
    offload<json>(work, [done](const json& events) { done(events); });
  };
  // The configuration tells which parameters are secret.
  if (const auto latest = publisher_.latest_snapshot()) return build(*latest);
  fetch_snapshot(build);
}

void ChangeHandler::respond_with_status_text(const ResponseChannel& channel) {
  fetch_snapshot([=, this](const Result<resmgr::Snapshot>& snapshot) {
    if (!snapshot) return channel.answer(error_response(snapshot.error()));
    const auto work = [snapshot = *snapshot, now = services_.loop.wall()]() -> Result<std::string> {
      const auto parsed = parse_snapshot(snapshot);
      if (!parsed) return pass(parsed.error());
      const auto cluster = status::build(parsed->document, parsed->snapshot, io::local_time(now));
      return cluster ? Result<std::string>(status::render(*cluster, {})) : pass(cluster.error());
    };
    offload<Result<std::string>>(work, [channel](const Result<std::string>& text) {
      channel.answer(text ? text_response(*text) : error_response(text.error()));
    });
  });
}

}  // namespace relevo::cli::hostd::api
