// Exports the configuration, and previews or applies one with manifest::ApplyProcedure.
#include "cli/hostd/api/config_handler.hpp"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/procedure_runner.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/session/address_conflicts.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/codes/manifest.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/procedure.hpp"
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
  json summary{};                    ///< the response body, from the first plan
  std::optional<Reading> reading{};  ///< the basis of that plan
  std::shared_ptr<manifest::ApplyProcedure> procedure{};

  /// Makes the summary, and creates the procedure unless the request is a preview.
  Status prepare(const Reading& current, manifest::ApplyOptions options) {
    reading = current;
    const auto& read = current.document;
    const auto& conditions = current.conditions;
    if (!matches_etag(if_match, etag_of(read->version()))) return pass(conflict_error());
    const auto now = options.now;
    auto planned = planner_of(text, options)(*read);
    if (!planned) return pass(planned.error());
    const auto effects = forecast::effects_of(*read, planned->document, conditions);
    if (!effects) return pass(effects.error());
    std::vector<UserMessage> actions;
    for (const auto& change : effects->changes) actions.push_back(status::change_message(change));
    planned->warnings = manifest::all_warnings(*read, *planned, now);
    planned->warnings.insert(planned->warnings.end(), effects->warnings.begin(), effects->warnings.end());
    summary = summary_of(*planned, actions);
    // Refuse before the first step if a removed resource cannot stop, for example because it is unmanaged.
    if (!manifest::resources_to_stop(*read, *planned, now).empty())
      if (const auto simulated = manifest::forecast(*read, *planned, conditions); !simulated)
        return pass(simulated.error());
    if (is_preview) return {};
    options.probe = {};
    procedure = std::make_shared<manifest::ApplyProcedure>(planner_of(text, options), manifest::ProcedureOptions(),
                                                           read->clone(), std::move(*planned));
    return {};
  }

  /// The tag must not cover a change that another client has made after the last commit.
  void respond(const ResponseChannel& channel, const Status& result, std::optional<cib::Version> committed = {}) {
    if (result) {
      const auto version = committed.value_or(reading->document->version());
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
      return Reading::of(snapshot, root, options.now.at).and_then([&](const Reading& current) {
        return state->prepare(current, options);
      });
    };
    changes_.offload<Status>(work, [this, update](const Status& prepared) {
      if (!prepared || update->state->is_preview) return update->state->respond(update->channel, prepared);
      const auto on_end = [update](const ProcedureResult& ended) {
        update->state->respond(update->channel, ended.last.result(), ended.committed);
      };
      std::make_shared<ProcedureRunner>(changes_, services_, update->caller, update->state->procedure,
                                        ProcedureRunner::Callbacks{on_end})
          ->start(update->state->reading);
    });
  });
}

}  // namespace relevo::cli::hostd::api
