// An update has one step, or two if it removes active resources. The first step then only stops those resources, so
// that they stop with their definitions and their ordering constraints.
#include "cli/hostd/api/config_handler.hpp"

#include <algorithm>
#include <set>

#include "cli/hostd/api/preview.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/session/address_conflicts.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/http_api.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/manifest.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Status updates do not change the tag, because the document does not contain the status.
std::string etag_of(const cib::Version& version) { return '"' + cib::configuration_version(version) + '"'; }

bool matches_etag(const std::string& condition, const std::string& etag) {
  return condition == "*" ||
         std::ranges::any_of(split(condition, ','), [&](const std::string& one) { return trim(one) == etag; });
}

}  // namespace

/// A `PUT config` request and its progress.
struct ConfigHandler::Update {
  AuthenticatedUser caller;
  ResponseChannel channel;
  SharedText text;
  std::string if_match;
  bool is_preview = false, prune = false;
  bool has_sent_step = false, tracks_ownership = false;
  json summary{};                       ///< the response body, from the first plan
  std::string stop_version{};           ///< the configuration version after the stop step; empty before that step
  std::vector<std::string> disabled{};  ///< the resources that the stop step has disabled

  void succeed(const cib::Version& version) {
    summary.update({{"applied", !is_preview}, {"version", cib::to_string(version)}, {"etag", etag_of(version)}});
    auto response = json_response(summary);
    response.headers.emplace_back("ETag", etag_of(version));
    channel.answer(std::move(response));
  }
  void report(const Error& error) const {
    if (stop_version.empty()) return channel.answer(error_response(error));
    const auto message = msg::http_api::config_incomplete(error.reason, join(disabled, ", "));
    log::write(Level::error, message);
    channel.answer(error_response(409, "incomplete", message));
  }
  void report_conflict() const {
    if (!stop_version.empty()) return report({msg::http_api::config_changed(), ErrorKind::failed});
    channel.answer(error_response(if_match == "*" ? 409 : 412, "changed", msg::http_api::config_changed()));
  }
};

/// The next step of an update.
struct ConfigHandler::Step {
  std::shared_ptr<const cib::Document> read;
  bool is_stale = false;  ///< the configuration is not the expected one, so nothing was planned
  std::vector<cib::Operation> operations{};
  std::vector<std::string> stops{};  ///< if not empty, `operations` only disables these resources
  json summary{};

  static Result<Step> make(const resmgr::Snapshot& snapshot, const std::string& text, const std::string& expected_etag,
                           const manifest::ApplyOptions& options, LocalTime now) {
    auto parsed = parse_snapshot(snapshot);
    if (!parsed) return pass(parsed.error());
    Step step{std::make_shared<const cib::Document>(std::move(parsed->document))};
    step.is_stale = !matches_etag(expected_etag, etag_of(step.read->version()));
    if (step.is_stale) return step;
    auto planned = manifest::plan_apply(*step.read, text, options);
    if (!planned) return fail(planned.error().kind, edit::without_force_hint(planned.error().reason));
    const auto actions = predicted_actions(*step.read, planned->document, now, snapshot.holds);
    if (!actions) return pass(actions.error());
    MessageIndex index;
    json body{{"changed", !planned->differences.empty()},
              {"differences", json::array()},
              {"actions", index.add_all(*actions)},
              {"warnings", index.add_all(planned->warnings)}};
    for (const auto& difference : planned->differences) body["differences"].push_back(index.add(difference.message));
    step.summary = index.with_said(std::move(body));
    step.stops = manifest::active_removed_resources(*step.read, *planned, now);
    // Refuse before the first step if a removed resource cannot stop, for example because it is unmanaged.
    if (!step.stops.empty())
      if (const auto simulated = manifest::forecast(*step.read, *planned, now); !simulated)
        return pass(simulated.error());
    step.operations =
        step.stops.empty() ? std::move(planned->operations) : manifest::stop_operations(*step.read, *planned, now);
    return step;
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
    if (!snapshot) return update->report(snapshot.error());
    manifest::ApplyOptions options;
    options.prune = update->prune;
    options.live = true;
    options.track_ownership = update->tracks_ownership;
    options.load_metadata = changes_.agents();
    options.probe = session::address_checker(services_.root.prefix);
    const auto work = [snapshot, options, text = update->text, etag = update->if_match,
                       now = io::local_time(services_.loop.wall())] {
      return Step::make(*snapshot, *text, etag, options, now);
    };
    changes_.offload<Result<Step>>(work, [this, update](Result<Step> step) {
      if (!step) return update->report(step.error());
      if (step->is_stale) return update->report_conflict();
      if (update->stop_version.empty())
        update->summary = step->summary;
      else if (!step->stops.empty())
        return update->report({msg::http_api::config_stop_failed(), ErrorKind::failed});
      if (update->is_preview) return update->succeed(step->read->version());
      commit(update, std::move(*step));
    });
  });
}

void ConfigHandler::commit(const std::shared_ptr<Update>& update, Step step) {
  const auto on_applied = [this, update, stops = step.stops](const cib::Version& version) {
    if (stops.empty()) return update->succeed(version);
    update->disabled = stops;
    update->stop_version = cib::configuration_version(version);
    update->if_match = etag_of(version);
    changes_.wait_until_idle([this, update](const Result<json>& idle) {
      if (!idle) return update->report(idle.error());
      plan(update);
    });
  };
  if (step.operations.empty()) return on_applied(step.read->version());
  const auto on_answer = [update, on_applied](const Result<json>& answer) {
    if (!answer) return update->report(answer.error());
    update->has_sent_step = true;
    on_applied(resmgr::version_from(answer->value("version", json::object())));
  };
  // Linking the steps lets one undo revert both.
  const cib::ClientName client{update->caller.client_name(), update->has_sent_step ? update->stop_version : ""};
  changes_.send(update->caller, client, step.read, {std::move(step.operations), cib::Guard::configuration}, on_answer,
                [update] { update->report_conflict(); });
}

}  // namespace relevo::cli::hostd::api
