// The output of --plan and --check. The resource manager filters the history by the ACLs of the user.
#include "cli/commands/apply/report.hpp"

#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/change.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/manifest/forecast.hpp"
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

Status print_actions(const cib::Document& before, const cib::Document& after, const forecast::Conditions& conditions) {
  const auto text = status::plan_difference(before, after, conditions);
  if (!text) return pass(text.error());
  print_line(std::string_view(*text).substr(0, text->size() - 1));
  return {};
}

}  // namespace

void print_differences(session::Session& session, const std::string& file, const manifest::ApplyPlan& plan,
                       bool with_authors) {
  if (plan.differences.empty()) return say("The configuration matches {}.", file);
  const auto changes = with_authors && session.live() ? read_changes(session) : std::vector<events::Entry>();
  say("Changes that make the configuration match {}:", file);
  for (const auto& difference : plan.differences) {
    say("  {}", difference.message);
    if (const auto* change = last_change(changes, difference))
      say("      last changed by {} at {}",
          change->client.empty() ? "the cluster"
                                 : fmt::format("{}@{} via {}", change->user, change->origin, change->client),
          status::format_timestamp(change->at.seconds));
  }
}

void print_unlisted(const manifest::ApplyPlan& plan) {
  constexpr std::size_t max_names = 5;
  if (plan.unlisted.empty()) return;
  auto names = plan.unlisted;
  if (names.size() > max_names) {
    names.resize(max_names);
    names.back() += fmt::format(" and {} more", plan.unlisted.size() - max_names);
  }
  say("Not in the file, and kept unless --prune is given: {}", join(names, ", "));
}

Result<bool> print_forecast(const session::Session& session, const manifest::ApplyPlan& plan) {
  const auto conditions = session.conditions();
  const auto& current = session.document();
  if (cib::has_notice(current, cib::safe_mode_notice)) {
    say("The effect on resources is not shown, because a resource manager is in safe mode.");
    return true;
  }
  const auto forecast = manifest::forecast(current, plan, conditions);
  if (!forecast) return pass(forecast.error());
  if (forecast->disabled) {
    say("Step 1 disables the resources that are removed.");
    if (auto shown = print_actions(current, *forecast->disabled, conditions); !shown) return pass(shown.error());
    say("Step 2 applies the file.");
  }
  if (auto shown = print_actions(forecast->stopped ? *forecast->stopped : current, forecast->applied, conditions);
      !shown)
    return pass(shown.error());
  for (const auto& [resource, downtime] : forecast->downtimes)
    say("Expected downtime of {}: about {} (the timeouts allow {})", resource,
        status::readable_ms(downtime.expected.count()), status::readable_ms(downtime.longest.count()));
  return forecast->is_disruptive;
}

}  // namespace relevo::cli::apply_commands
