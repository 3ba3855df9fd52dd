// The output of `relevo apply`. The resource manager filters the history by the ACLs of the user.
#include "cli/commands/apply/report.hpp"

#include <nlohmann/json.hpp>

#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/change.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/status/plan_text.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::cli::apply_commands {
namespace {

std::vector<events::Entry> read_changes(session::Session& session) {
  const auto text = session.client().history();
  if (!text) print_warning(text.error().reason);
  auto entries = events::decode(text.value_or(""));
  std::erase_if(entries, [](const events::Entry& entry) { return entry.version.empty(); });
  return entries;
}

/// Returns the newest change of the setting, or else the newest change of its object. The result may be null.
const events::Entry* last_change(const std::vector<events::Entry>& changes, const manifest::Difference& difference) {
  const auto object = difference.object.empty() ? msg::change::cluster() : verbatim(difference.object);
  const events::Entry* of_object = nullptr;
  for (auto entry = changes.rbegin(); entry != changes.rend(); ++entry)
    for (const auto& item : entry->description) {
      if (item.argument("object") != object) continue;
      // The history puts a label before some names, such as `monitor every 10s timeout`.
      if ((" " + events::legacy_text(item.argument("name"))).ends_with(" " + difference.setting)) return &*entry;
      if (of_object == nullptr && !difference.object.empty()) of_object = &*entry;
      if (item.is(msg::change::created)) return of_object;
    }
  return of_object;
}

nlohmann::json differences_json(const Report& report) {
  auto list = nlohmann::json::array();
  for (std::size_t i = 0; i < report.differences.size(); ++i) {
    const auto& [object, setting, message] = report.differences[i];
    nlohmann::json entry{{"id", message.code()}, {"object", object}, {"setting", setting}, {"text", message.text()}};
    if (const auto change = i < report.last_changes.size() ? report.last_changes[i] : std::nullopt)
      entry["last_change"] = {
          {"user", change->user}, {"node", change->node}, {"client", change->client}, {"at", change->at.seconds}};
    list.push_back(std::move(entry));
  }
  return list;
}

}  // namespace

std::vector<std::optional<LastChange>> last_changes(session::Session& session,
                                                    const std::vector<manifest::Difference>& differences) {
  std::vector<std::optional<LastChange>> found;
  if (!session.live() || differences.empty()) return found;
  const auto changes = read_changes(session);
  for (const auto& difference : differences) {
    found.emplace_back();
    if (const auto* change = last_change(changes, difference))
      found.back() = LastChange{change->user, change->origin, change->client, change->at};
  }
  return found;
}

Result<Effect> predict_effect(const session::Session& session, const manifest::ApplyPlan& plan) {
  const auto conditions = session.conditions();
  const auto& current = session.document();
  if (cib::has_notice(current, cib::safe_mode_notice)) return Effect{.is_known = false};
  auto forecast = manifest::forecast(current, plan, conditions);
  if (!forecast) return pass(forecast.error());
  Effect effect{.is_disruptive = forecast->is_disruptive, .downtimes = std::move(forecast->downtimes)};
  const auto add_step = [&](const cib::Document& before, const cib::Document& after) -> Status {
    const auto step = forecast::effects_of(before, after, conditions);
    if (!step) return pass(step.error());
    effect.steps.push_back(status::effects_text(*step));
    for (const auto& change : step->changes) effect.actions.push_back(status::change_message(change));
    effect.warnings.insert(effect.warnings.end(), step->warnings.begin(), step->warnings.end());
    return {};
  };
  if (forecast->disabled)
    if (auto added = add_step(current, *forecast->disabled); !added) return pass(added.error());
  if (auto added = add_step(forecast->stopped ? *forecast->stopped : current, forecast->applied); !added)
    return pass(added.error());
  return effect;
}

void print_differences(const Report& report, const std::string& file, bool is_check) {
  if (!report.differences.empty())
    say("Changes that make the configuration match {}:", file);
  else if (is_check && report.has_drift())
    say("The configuration has objects that are not in {}.", file);
  else
    say("The configuration matches {}.", file);
  for (std::size_t i = 0; i < report.differences.size(); ++i) {
    say("  {}", report.differences[i].message);
    if (const auto change = i < report.last_changes.size() ? report.last_changes[i] : std::nullopt)
      say("      last changed by {} at {}",
          change->client.empty() ? "the cluster"
                                 : fmt::format("{}@{} via {}", change->user, change->node, change->client),
          status::format_timestamp(change->at.seconds));
  }
  constexpr std::size_t max_names = 5;
  auto names = report.unlisted;
  if (!is_check && names.size() > max_names) {
    names.resize(max_names);
    names.back() += fmt::format(" and {} more", report.unlisted.size() - max_names);
  }
  if (!names.empty()) say("Not in the file, and kept unless --prune is given: {}", join(names, ", "));
}

void print_effect(const Effect& effect) {
  if (!effect.is_known) say("The effect on resources is not shown, because a resource manager is in safe mode.");
  for (std::size_t i = 0; i < effect.steps.size(); ++i) {
    if (effect.steps.size() > 1)
      print_line(i == 0 ? "Step 1 disables the resources that are removed." : "Step 2 applies the file.");
    print_line(std::string_view(effect.steps[i]).substr(0, effect.steps[i].size() - 1));
  }
  for (const auto& [resource, downtime] : effect.downtimes)
    say("Expected downtime of {}: {} (the timeouts allow {})", resource,
        downtime.is_measured ? "about " + status::readable_ms(downtime.expected.count()) : "not measured",
        status::readable_ms(downtime.longest.count()));
}

void print_json_report(const Report& report) {
  nlohmann::json body{{"changed", !report.differences.empty()},
                      {"drift", report.has_drift()},
                      {"applied", report.is_applied},
                      {"differences", differences_json(report)},
                      {"unlisted", report.unlisted},
                      {"disruptive", report.effect && report.effect->is_disruptive},
                      {"actions", nlohmann::json::array()},
                      {"downtimes", nlohmann::json::array()},
                      {"warnings", texts_of(report.warnings)},
                      {"errors", texts_of(report.errors)}};
  if (report.effect) {
    body["actions"] = texts_of(report.effect->actions);
    for (const auto& warning : report.effect->warnings) body["warnings"].push_back(warning.text());
    for (const auto& [resource, downtime] : report.effect->downtimes)
      body["downtimes"].push_back({{"resource", resource},
                                   {"expected_ms", downtime.expected.count()},
                                   {"measured", downtime.is_measured},
                                   {"longest_ms", downtime.longest.count()}});
    if (!report.effect->is_known) body["actions"] = nullptr;
  }
  print_json(body);
}

}  // namespace relevo::cli::apply_commands
