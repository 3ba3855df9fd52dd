// Stores the rollback record, and decides whether to keep or revert the change.
#include "resmgr/manifest/state/rollback.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/rollback.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/manifest/state/ownership.hpp"
#include "resmgr/manifest/state/revert.hpp"

namespace relevo::manifest {
namespace {

using Stage = PendingRollback::Stage;

constexpr std::string_view rollback_record_prefix = "relevo-apply-rollback-";
constexpr Stage all_stages[] = {Stage::preparing, Stage::applied, Stage::reverting};
/// The other nodes revert this long after the deadline, because the DC may run a release that has no rollback.
constexpr std::int64_t other_node_delay_seconds = 5;
/// The cluster can still appear idle just after a change. After this time, idle means that no stop will follow.
constexpr std::int64_t stop_delay_seconds = 5;

/// An earlier release keeps a change as soon as it sees the number of instances in `started`, without any monitor.
/// It never sees this number, so it leaves that decision to the other nodes. It still reverts at the deadline.
constexpr int unreachable_instance_count = 1'000'000;

/// Each stage has its own ID. An undo patch then deletes the record instead of modifying it, which also works after
/// the cluster has removed the record.
std::string record_id(Stage stage) { return fmt::format("{}{}", rollback_record_prefix, static_cast<int>(stage)); }

void remove_rollback(cib::Document& document) {
  auto section = document.section("crm_config");
  for (const auto stage : all_stages)
    section.remove_child(xml::child(section, "cluster_property_set", record_id(stage)));
}

std::string baseline_text(const FailureBaseline& baseline) {
  std::string text = "<baseline>";
  for (const auto& [key, known] : baseline.counts)
    text += fmt::format(R"(<failures key="{}" count="{}" last="{}"/>)", xml::escape(key), known.count, known.last);
  for (const auto& [id, digests] : baseline.old_digests)
    for (const auto& digest : digests)
      text += fmt::format(R"(<digest id="{}" value="{}"/>)", xml::escape(id), xml::escape(digest));
  return text + "</baseline>";
}

FailureBaseline read_baseline(const pugi::xml_node& element) {
  FailureBaseline baseline;
  for (const auto& known : element.children("failures"))
    baseline.counts[known.attribute("key").value()] = {known.attribute("count").as_llong(),
                                                       known.attribute("last").as_llong()};
  for (const auto& digest : element.children("digest"))
    baseline.old_digests[digest.attribute("id").value()].emplace(digest.attribute("value").value());
  return baseline;
}

/// The change has no author, so `relevo undo` skips it. Undoing it would bring the expired record back.
RollbackStep step_to(const cib::Document& current, const cib::Document& result, Note event) {
  return {{{cib::version_guard(current), replace_configuration(result)}, "", "", "", {}}, std::move(event)};
}

RollbackStep abandon(const cib::Document& document, const UserMessage& cause) {
  return step_to(document, without_rollback(document), {Level::error, msg::rollback::abandoned(cause)});
}

bool is_last_change(const cib::Document& document, const PendingRollback& rollback) {
  return rollback.last_version == cib::configuration_version(document.version());
}

/// Resources must stop while they are still configured, because orphans stop in any order.
RollbackStep disable_added(const cib::Document& document, const cib::Document& restored, PendingRollback rollback,
                           WallTime now) {
  const auto added = removed_resources(document, restored);
  auto disabled = with_disabled(without_rollback(document), added);
  if (!disabled) return abandon(document, disabled.error().reason);
  rollback.stage = Stage::reverting;
  rollback.deadline = {now.seconds + stop_delay_seconds};
  rollback.last_version = is_last_change(document, rollback) ? next_version(document) : "";
  rollback.changes = changed_objects(restored, *disabled);
  store_rollback(*disabled, rollback);
  return step_to(document, *disabled, {Level::warning, msg::rollback::stopping(join(added, ", "))});
}

std::optional<RollbackStep> revert_step(const cib::Document& document, const PendingRollback& rollback,
                                        const RollbackContext& context) {
  const auto restored = revert(without_rollback(document), rollback.changes);
  if (!restored) return abandon(document, restored.error().reason);
  const auto added = removed_resources(document, *restored);
  // Even a stopped resource is disabled first, because its start may be about to begin.
  if (!added.empty() && rollback.stage != Stage::reverting)
    return disable_added(document, *restored, rollback, context.now.at);
  if (const auto active = active_or_enabled(document, added, context.now); !active.empty()) {
    if (!context.is_idle || context.now.at < rollback.deadline) return std::nullopt;
    // A restored resource may be the same service under another name, and must not start beside it.
    if (!removed_resources(*restored, document).empty())
      return abandon(document, msg::rollback::not_stopped(join(active, ", ")));
  }
  std::vector<std::string> failed;
  failed.reserve(rollback.expected.resources.size());
  for (const auto& [id, count] : rollback.expected.resources) failed.push_back(id);
  auto step = step_to(document, *restored,
                      {Level::warning, failed.empty() ? msg::rollback::reverted_incomplete()
                                                      : msg::rollback::reverted(join(failed, ", "))});
  step.cleanup = std::move(failed);
  // `reverts` also removes all later changes from the undo stack, so it is only correct if there are none.
  if (is_last_change(document, rollback)) {
    step.change.user = rollback.user;
    step.change.client = to_string(cib::ClientName{"rollback", "", rollback.first_version});
  }
  return step;
}

}  // namespace

bool is_rollback_record(const pugi::xml_node& element) {
  return has_tag(element, {"cluster_property_set"}) &&
         xml::attribute_or(element, "id").starts_with(rollback_record_prefix);
}

bool has_rollback(const cib::Document& document) {
  return !document.section("crm_config").find_child(is_rollback_record).empty();
}

std::optional<PendingRollback> pending_rollback(const cib::Document& document) {
  for (const auto stage : all_stages) {
    const auto text = read_record(document, record_id(stage));
    if (text.empty()) continue;
    const auto parsed = xml::parse(text);
    if (!parsed) return PendingRollback{Stage::preparing};
    const auto record = (*parsed)->first_child();
    PendingRollback rollback{stage,
                             {record.attribute("deadline").as_llong()},
                             record.attribute("user").value(),
                             record.attribute("first-version").value(),
                             record.attribute("last-version").value()};
    rollback.expected.available_nodes = std::max(0, record.attribute("nodes").as_int());
    for (const auto& resource : record.children("expected"))
      rollback.expected.resources[resource.attribute("id").value()] = {
          resource.attribute("monitored").as_int(resource.attribute("started").as_int()),
          resource.attribute("promoted").as_int()};
    if (const auto changes = record.child("changes")) rollback.changes = xml::print(changes, xml::Style::compact);
    if (const auto baseline = record.child("baseline")) rollback.baseline = read_baseline(baseline);
    return rollback;
  }
  return std::nullopt;
}

void store_rollback(cib::Document& document, const PendingRollback& rollback) {
  auto text = fmt::format(R"(<rollback deadline="{}" user="{}" first-version="{}" last-version="{}" nodes="{}">)",
                          rollback.deadline.seconds, xml::escape(rollback.user), xml::escape(rollback.first_version),
                          xml::escape(rollback.last_version), rollback.expected.available_nodes);
  for (const auto& [id, count] : rollback.expected.resources)
    text += fmt::format(R"(<expected id="{}" started="{}" monitored="{}" promoted="{}"/>)", xml::escape(id),
                        unreachable_instance_count, count.started, count.promoted);
  if (rollback.baseline) text += baseline_text(*rollback.baseline);
  remove_rollback(document);
  // The old objects can contain passwords. Because of this name, reports and the history hide the value.
  write_record(document, record_id(rollback.stage), "relevo-apply-rollback-secret",
               text + rollback.changes + "</rollback>");
}

cib::Document without_rollback(const cib::Document& document) {
  auto copy = document.clone();
  remove_rollback(copy);
  return copy;
}

std::string next_version(const cib::Document& document) {
  auto version = document.version();
  ++version.epoch;
  return cib::configuration_version(version);
}

ObservedFailures observe_failures(const cib::Document& document, ObservedFailures known, LocalTime now) {
  const auto rollback = pending_rollback(document);
  if (!rollback) return {};
  if (known.first_version != rollback->first_version) known = {rollback->first_version};
  if (rollback->baseline && !cib::has_notice(document, cib::safe_mode_notice))
    known.resources.merge(failed_since(document, *rollback->baseline, now));
  return known;
}

std::optional<RollbackStep> next_rollback_step(const cib::Document& document, const RollbackContext& context) {
  auto rollback = pending_rollback(document);
  // In safe mode, evaluating the configuration would crash this process again.
  if (!rollback || cib::has_notice(document, cib::safe_mode_notice)) return std::nullopt;
  const bool is_due = context.is_dc ? rollback->stage == Stage::reverting || context.now.at >= rollback->deadline
                                    : context.now.at.seconds - other_node_delay_seconds >= rollback->deadline.seconds;
  if (rollback->stage == Stage::applied && (is_due || context.is_idle)) {
    const auto missing =
        missing_resources(document, rollback->expected, context.failures.resources, Evidence::monitored, context.now);
    if (missing.empty())
      return step_to(document, without_rollback(document), {Level::notice, msg::rollback::not_needed()});
    std::erase_if(rollback->expected.resources,
                  [&](const auto& entry) { return !std::ranges::binary_search(missing, entry.first); });
  }
  return is_due ? revert_step(document, *rollback, context) : std::nullopt;
}

}  // namespace relevo::manifest
