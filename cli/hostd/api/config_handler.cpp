// An update has one step, or two if it must stop resources first. See resmgr/manifest/stop_step.hpp.
#include "cli/hostd/api/config_handler.hpp"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/preview.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/session/address_conflicts.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/codes/manifest.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/state/objects.hpp"
#include "resmgr/manifest/stop_step.hpp"
#include "resmgr/status/conditions.hpp"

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

}  // namespace

/// A `PUT config` request and its progress.
struct ConfigHandler::Update {
  AuthenticatedUser caller;
  ResponseChannel channel;
  SharedText text;
  std::string if_match;
  bool is_preview = false, prune = false;
  bool tracks_ownership = false;
  json summary{};                                    ///< the response body, from the first plan
  std::shared_ptr<const manifest::StopStep> stop{};  ///< set after the stop step
  std::string stop_version{};                        ///< the configuration version that the stop step has made, if any

  void succeed(const cib::Version& version) {
    summary.update({{"applied", !is_preview}, {"version", cib::to_string(version)}, {"etag", etag_of(version)}});
    auto response = json_response(summary);
    response.headers.emplace_back("ETag", etag_of(version));
    channel.answer(std::move(response));
  }
  void report(const Error& error) const {
    if (!error.reason.is(msg::manifest::concurrent_change)) return channel.answer(error_response(error));
    channel.answer(error_response(if_match == "*" ? 409 : 412, "changed", msg::http_api::config_changed()));
  }
  void report_incomplete(const Error& error) const {
    const auto message = msg::http_api::config_incomplete(error.reason, join(stop->resources(), ", "));
    log::write(Level::error, message);
    channel.answer(error_response(409, "incomplete", message));
  }
};

/// The next step of an update.
struct ConfigHandler::Step {
  std::shared_ptr<const cib::Document> read;
  std::vector<cib::Operation> operations{};
  std::shared_ptr<const manifest::StopStep> stop{};  ///< if set, `operations` only disables resources
  json summary{};

  static Result<Step> from(const resmgr::Snapshot& snapshot) {
    auto parsed = parse_snapshot(snapshot);
    if (!parsed) return pass(parsed.error());
    return Step{std::make_shared<const cib::Document>(std::move(parsed->document))};
  }

  Status plan_first(const manifest::Planner& planner, const forecast::Conditions& conditions) {
    const auto now = conditions.now;
    auto planned = planner(*read);
    if (!planned) return pass(planned.error());
    const auto actions = predicted_actions(*read, planned->document, conditions);
    if (!actions) return pass(actions.error());
    planned->warnings = manifest::all_warnings(*read, *planned, now);
    summary = summary_of(*planned, *actions);
    operations = planned->operations;
    if (manifest::resources_to_stop(*read, *planned, now).empty()) return {};
    // Refuse before the first step if a removed resource cannot stop, for example because it is unmanaged.
    if (const auto simulated = manifest::forecast(*read, *planned, conditions); !simulated)
      return pass(simulated.error());
    auto made = manifest::StopStep::make(*read, *planned);
    if (!made) return pass(made.error());
    stop = std::make_shared<const manifest::StopStep>(std::move(*made));
    operations = {manifest::replace_configuration(stop->disabled())};
    return {};
  }

  Status plan_second(const manifest::Planner& planner, const manifest::StopStep& first, LocalTime now) {
    auto next = first.plan_main_step(*read, planner, now);
    if (!next) return pass(next.error());
    operations = std::move(next->plan.operations);
    return {};
  }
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
  const auto update = std::make_shared<Update>(
      Update{caller, channel, std::make_shared<const std::string>(request.body),
             std::string(is_conditional ? request.header("if-match") : "*"), is_set("plan"), is_set("prune")});
  // The ownership record covers all objects, so only a user with access to the whole CIB can maintain it.
  const auto check = [this, user = caller.account()](resmgr::Right right, std::function<void(const Status&)> done) {
    resmgr::check_right(services_.loop, services_.root, user, right, std::move(done));
  };
  check(resmgr::Right::read_all, [=, this](const Status& may_read) {
    check(resmgr::Right::write_cib, [=, this](const Status& may_write) {
      update->tracks_ownership = may_read && may_write;
      plan(update);
    });
  });
}

void ConfigHandler::plan(const std::shared_ptr<Update>& update) {
  changes_.fetch_snapshot([this, update](const Result<resmgr::Snapshot>& snapshot) {
    if (!snapshot) return abandon(update, snapshot.error());
    manifest::ApplyOptions options;
    options.prune = update->prune;
    options.live = true;
    options.track_ownership = update->tracks_ownership;
    options.load_metadata = changes_.agents();
    if (!update->stop) options.probe = session::address_checker(services_.root.prefix);
    const auto planner = [options, text = update->text](const cib::Document& current) {
      auto planned = manifest::plan_apply(current, *text, options);
      if (!planned) planned = fail(planned.error().kind, edit::without_force_hint(planned.error().reason));
      return planned;
    };
    const auto work = [snapshot, planner, stop = update->stop, etag = update->if_match, root = services_.root,
                       now = io::local_time(services_.loop.wall())]() -> Result<Step> {
      auto step = Step::from(*snapshot);
      if (!step) return step;
      if (!stop && !matches_etag(etag, etag_of(step->read->version()))) return pass(conflict_error());
      const auto planned = stop ? step->plan_second(planner, *stop, now)
                                : step->plan_first(planner, status::conditions_of(*snapshot, root, now));
      if (!planned) return pass(planned.error());
      return step;
    };
    changes_.offload<Result<Step>>(work, [this, update](Result<Step> step) {
      if (!step) return abandon(update, step.error());
      if (!update->stop) update->summary = step->summary;
      if (update->is_preview || step->operations.empty()) return update->succeed(step->read->version());
      commit(update, std::move(*step));
    });
  });
}

void ConfigHandler::commit(const std::shared_ptr<Update>& update, Step step) {
  const auto on_answer = [this, update, stop = step.stop, before = step.read->version()](const Result<json>& answer) {
    // Without an answer, the change may have been applied.
    if (!answer && answer.error().kind == ErrorKind::timeout) return update->report(answer.error());
    if (!answer) return abandon(update, answer.error());
    const auto version = resmgr::version_from(answer->value("version", json::object()));
    if (!stop) return update->succeed(version);
    update->stop = stop;
    if (version.epoch != before.epoch) update->stop_version = cib::configuration_version(version);
    changes_.wait_until_idle([this, update](const Result<json>& idle) {
      if (!idle) return abandon(update, idle.error());
      plan(update);
    });
  };
  send(*update, std::move(step), on_answer);
}

void ConfigHandler::abandon(const std::shared_ptr<Update>& update, const Error& error) {
  if (!update->stop) return update->report(error);
  changes_.fetch_snapshot([=, this](const Result<resmgr::Snapshot>& snapshot) {
    const auto work = [snapshot, stop = update->stop]() -> Result<Step> {
      auto step = snapshot.and_then(Step::from);
      const auto enabled = step ? stop->reverted(*step->read) : pass(step.error());
      if (!enabled) return pass(enabled.error());
      step->operations = {manifest::replace_configuration(*enabled)};
      return step;
    };
    changes_.offload<Result<Step>>(work, [=, this](Result<Step> step) {
      if (!step) return update->report_incomplete(error);
      send(*update, std::move(*step),
           [=](const Result<json>& answer) { answer ? update->report(error) : update->report_incomplete(error); });
    });
  });
}

void ConfigHandler::send(const Update& update, Step step, const ResmgrConnection::Done& done) {
  // Linking the steps lets one undo revert both.
  changes_.send(update.caller, {update.caller.client_name(), update.stop_version}, step.read,
                {std::move(step.operations), cib::Guard::configuration}, done,
                [done] { done(pass(conflict_error())); });
}

}  // namespace relevo::cli::hostd::api
