// `PUT config` is the asynchronous driver of manifest::ApplyProcedure.
#include "cli/hostd/api/config_handler.hpp"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/responses.hpp"
#include "cli/session/address_conflicts.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/codes/manifest.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/procedure.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Status updates do not change the tag, because the document does not contain the status.
std::string etag_of(const cib::Version& version) { return '"' + cib::configuration_version(version) + '"'; }

bool matches_etag(const std::string& condition, const std::string& etag) {
  return condition == "*" ||
         std::ranges::any_of(split(condition, ','), [&](const std::string& one) { return trim(one) == etag; });
}

Error conflict_error() { return {msg::manifest::concurrent_change(), ErrorKind::try_again}; }

json summary_of(const manifest::ApplyPlan& plan, const std::vector<UserMessage>& actions) {
  MessageIndex index;
  json body{{"changed", !plan.differences.empty()},
            {"differences", json::array()},
            {"actions", index.add_all(actions)},
            {"warnings", index.add_all(plan.warnings)}};
  for (const auto& difference : plan.differences) body["differences"].push_back(index.add(difference.message));
  return index.with_said(std::move(body));
}

manifest::Planner planner_of(const SharedText& text, const manifest::ApplyOptions& options) {
  return [options, text](const cib::Document& current) {
    auto planned = manifest::plan_apply(current, *text, options);
    if (!planned) planned = fail(planned.error().kind, edit::without_force_hint(planned.error().reason));
    return planned;
  };
}

/// The input and the progress of a `PUT config` request. The event loop and the worker thread use it in turn.
struct UpdateState {
  SharedText text;
  std::string if_match;
  bool is_preview = false, prune = false;
  bool tracks_ownership = false;
  json summary{};                               ///< the response body, from the first plan
  std::shared_ptr<const cib::Document> read{};  ///< the CIB that was read last
  cib::Version version{};                       ///< the newest version that was read or made
  cib::CommandSteps steps{};                    ///< links the changes, so that one undo reverts all of them
  std::optional<manifest::ApplyProcedure> procedure{};
  manifest::ProcedureStep step{};
  std::optional<forecast::Conditions> conditions{};  ///< those of `read`

  Status take(const Result<resmgr::Snapshot>& snapshot, const io::Root& root) {
    auto parsed = snapshot.and_then(parse_snapshot);
    if (!parsed) return pass(parsed.error());
    read = std::make_shared<const cib::Document>(std::move(parsed->document));
    version = read->version();
    conditions = status::conditions_of(*snapshot, root, io::local_now());
    return {};
  }

  /// Makes the summary, and starts the procedure unless the request is a preview.
  Status start(manifest::ApplyOptions options) {
    if (!matches_etag(if_match, etag_of(version))) return pass(conflict_error());
    const auto now = options.now;
    auto planned = planner_of(text, options)(*read);
    if (!planned) return pass(planned.error());
    const auto effects = forecast::effects_of(*read, planned->document, *conditions);
    if (!effects) return pass(effects.error());
    std::vector<UserMessage> actions;
    for (const auto& change : effects->changes) actions.push_back(status::change_message(change));
    planned->warnings = manifest::all_warnings(*read, *planned, now);
    planned->warnings.insert(planned->warnings.end(), effects->warnings.begin(), effects->warnings.end());
    summary = summary_of(*planned, actions);
    // Refuse before the first step if a removed resource cannot stop, for example because it is unmanaged.
    if (!manifest::resources_to_stop(*read, *planned, now).empty())
      if (const auto simulated = manifest::forecast(*read, *planned, *conditions); !simulated)
        return pass(simulated.error());
    if (is_preview) return {};
    options.probe = {};
    procedure.emplace(planner_of(text, options), manifest::ProcedureOptions(), read->clone(), std::move(*planned));
    step = procedure->start(*conditions);
    return {};
  }

  void respond(const ResponseChannel& channel, const Status& result) {
    if (result) {
      summary.update({{"applied", !is_preview}, {"version", cib::to_string(version)}, {"etag", etag_of(version)}});
      auto response = json_response(summary);
      response.headers.emplace_back("ETag", etag_of(version));
      channel.answer(std::move(response));
    } else if (procedure && procedure->enable_error()) {
      const auto message =
          msg::http_api::config_incomplete(result.error().reason, join(procedure->stopped_resources(), ", "));
      log::write(Level::error, message);
      channel.answer(error_response(409, "incomplete", message));
    } else if (result.error().reason.is(msg::manifest::concurrent_change)) {
      channel.answer(error_response(if_match == "*" ? 409 : 412, "changed", msg::http_api::config_changed()));
    } else {
      channel.answer(error_response(result.error()));
    }
  }
};

}  // namespace

/// A `PUT config` request. The worker thread gets only `state`, because the channel must be destroyed on the event
/// loop.
struct ConfigHandler::Update {
  AuthenticatedUser caller;
  ResponseChannel channel;
  std::shared_ptr<UpdateState> state;
};

void ConfigHandler::get(const ResponseChannel& channel) {
  changes_.fetch_snapshot([this, channel](const Result<resmgr::Snapshot>& snapshot) {
    const auto work = [snapshot] {
      const auto parsed = snapshot.and_then(parse_snapshot);
      if (!parsed) return error_response(parsed.error());
      io::HttpResponse response{200, common_headers("application/yaml"), manifest::export_manifest(parsed->document)};
      response.headers.emplace_back("ETag", etag_of(parsed->document.version()));
      return response;
    };
    changes_.offload<io::HttpResponse>(work, channel.answer);
  });
}

void ConfigHandler::put(const AuthenticatedUser& caller, const io::HttpRequest& request, const Target& target,
                        const ResponseChannel& channel) {
  // Ignoring a mistyped `plan` would apply a configuration that the client only wanted to preview.
  std::set<std::string> seen;
  for (const auto& [name, value] : target.query)
    if ((name != "plan" && name != "prune") || !parse_bool(value) || !seen.insert(name).second)
      return channel.answer(error_response(400, "invalid", msg::http_api::query_invalid(name)));
  const auto is_set = [&](std::string_view name) { return parse_bool(target.value(name)).value_or(false); };
  const bool is_conditional =
      std::ranges::any_of(request.headers, [](const auto& header) { return header.first == "if-match"; });
  const auto state = std::make_shared<UpdateState>(
      UpdateState{std::make_shared<const std::string>(request.body),
                  std::string(is_conditional ? request.header("if-match") : "*"), is_set("plan"), is_set("prune")});
  const auto update = std::make_shared<Update>(Update{caller, channel, state});
  // The ownership record covers all objects, so only a user with access to the whole CIB can maintain it.
  const auto check = [this, user = caller.account()](resmgr::Right right, std::function<void(const Status&)> done) {
    resmgr::check_right(services_.loop, services_.root, user, right, std::move(done));
  };
  check(resmgr::Right::read_all, [=, this](const Status& may_read) {
    check(resmgr::Right::write_cib, [=, this](const Status& may_write) {
      state->tracks_ownership = may_read && may_write;
      plan(update);
    });
  });
}

void ConfigHandler::plan(const std::shared_ptr<Update>& update) {
  changes_.fetch_snapshot([this, update](const Result<resmgr::Snapshot>& snapshot) {
    manifest::ApplyOptions options;
    options.prune = update->state->prune;
    options.live = true;
    options.track_ownership = update->state->tracks_ownership;
    options.load_metadata = changes_.agents();
    options.probe = session::address_checker(services_.root.prefix);
    options.now = io::local_time(services_.loop.wall());
    const auto work = [state = update->state, snapshot, options, root = services_.root] {
      const auto taken = state->take(snapshot, root);
      return taken ? state->start(options) : taken;
    };
    changes_.offload<Status>(work, [this, update](const Status& started) {
      if (!started || update->state->is_preview) return update->state->respond(update->channel, started);
      perform(update);
    });
  });
}

void ConfigHandler::perform(const std::shared_ptr<Update>& update) {
  using StepAction = manifest::ProcedureStep::Action;
  const auto report = [this, update](const Status& outcome) { advance(update, [outcome] { return outcome; }); };
  const auto state = update->state;
  const auto on_sent = [state, report](const Result<json>& answer) {
    if (!answer) return report(pass(answer.error()));
    state->version = resmgr::version_from(answer->value("version", json::object()));
    state->steps.record(state->read->version(), state->version);
    report({});
  };
  // The procedure pauses only while it waits for a rollback, which the API does not offer. The API has its own limit
  // for an idle cluster.
  switch (state->step.action) {
    case StepAction::read:
      return read(update);
    case StepAction::wait_idle:
      return changes_.wait_until_idle(
          [this, update, report](const Result<json>& idle) { idle ? read(update) : report(pass(idle.error())); });
    case StepAction::send:
      return changes_.send(update->caller,
                           cib::parse_client_name(state->steps.client_name(update->caller.client_name())), state->read,
                           {std::move(state->step.operations), cib::Guard::configuration}, on_sent,
                           [report] { report(pass(conflict_error())); });
    case StepAction::finish:
      return state->respond(update->channel, state->step.result);
  }
}

void ConfigHandler::read(const std::shared_ptr<Update>& update) {
  changes_.fetch_snapshot([this, update](const Result<resmgr::Snapshot>& snapshot) {
    advance(update, [state = update->state, snapshot, root = services_.root] { return state->take(snapshot, root); });
  });
}

void ConfigHandler::advance(const std::shared_ptr<Update>& update, std::function<Status()> outcome) {
  const auto work = [state = update->state, outcome = std::move(outcome), now = io::local_time(services_.loop.wall())] {
    const auto result = outcome();
    state->conditions->now = now;
    return state->procedure->next(result, *state->read, *state->conditions);
  };
  changes_.offload<manifest::ProcedureStep>(work, [this, update](manifest::ProcedureStep step) {
    update->state->step = std::move(step);
    perform(update);
  });
}

}  // namespace relevo::cli::hostd::api
