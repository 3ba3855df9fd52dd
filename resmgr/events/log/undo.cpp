// Replays the history into a stack of changes that are still in effect. An undo reverts the top of that stack.
#include "resmgr/events/log/undo.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/change.hpp"
#include "common/message/codes/history.hpp"
#include "common/message/codes/mirror.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/events/log/agent_changes.hpp"
#include "resmgr/events/log/inverse_patch.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/manifest/state/present_state.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"

namespace relevo::events {
namespace {

/// Returns whether `item` changes a setting of an object that `later` deletes.
bool is_setting_deleted_by(const UserMessage& item, const Entry& later) {
  if (item.argument("name").empty()) return false;
  // The sentence of an earlier release does not tell the cluster from a resource named `cluster`.
  const auto object = verbatim(legacy_text(item.argument("object")));
  return std::any_of(later.description.begin(), later.description.end(), [&](const UserMessage& other) {
    return other.is(msg::change::deleted) && other.argument("object") == object;
  });
}

bool is_stop(const UserMessage& item) {
  return item.is_any_of({msg::change::set, msg::change::changed}) && item.argument("name") == verbatim("target-role") &&
         item.argument("value") == verbatim("Stopped");
}

/// Releases that write no digests do not link the steps of a command either. In their entries, a stop and a removal
/// of the same resource within a minute are taken as one `pcs resource delete`.
bool is_unlinked_stop_and_removal(const Entry& stop, const Entry& removal) {
  constexpr std::int64_t longest_stop_seconds = 60;
  if (!removal.digest_after.empty() || removal.at.seconds - stop.at.seconds > longest_stop_seconds) return false;
  return !stop.description.empty() &&
         std::all_of(stop.description.begin(), stop.description.end(),
                     [&](const UserMessage& item) { return is_stop(item) && is_setting_deleted_by(item, removal); });
}

/// Returns the changes that led to a configuration, the newest first. Changes that a separated node made, and that
/// were discarded when it rejoined, are left out.
std::vector<const Entry*> changes_leading_to(std::string_view configuration, const std::vector<Entry>& entries) {
  std::map<std::string_view, int> older;
  for (const auto& entry : entries) older[entry.fingerprint_after] += entry.version.empty() ? 0 : 1;
  std::vector<const Entry*> changes;
  for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
    if (entry->version.empty()) continue;
    --older[entry->fingerprint_after];
    if (!configuration.empty() && entry->fingerprint_after != configuration && older[configuration] > 0) continue;
    changes.push_back(&*entry);
    configuration = entry->fingerprint_before;
  }
  return changes;
}

/// Returns the version that the change was applied to. Entries of earlier releases do not record it.
std::string version_before(const Entry& entry) {
  if (!entry.from_version.empty()) return entry.from_version;
  const auto dot = entry.version.find('.');
  const auto epoch = parse_uint(std::string_view(entry.version).substr(dot + 1)).value_or(0);
  return fmt::format("{}.{}", entry.version.substr(0, dot), epoch - 1);
}

/// The changes that are in effect, oldest first. A command pushes one change, and only an undo pops one.
class ChangeStack {
 public:
  /// The changes in `skipped` are left out, like those that have no author.
  ChangeStack(const std::vector<Entry>& entries, std::string_view configuration, const AgentChanges* skipped = nullptr)
      : all_(changes_leading_to(configuration, entries)) {
    for (auto change = all_.rbegin(); change != all_.rend(); ++change) add(**change, skipped);
  }

  [[nodiscard]] const std::vector<Entry>& changes() const { return changes_; }
  /// The version that the newest entry made.
  [[nodiscard]] const std::string& version() const { return version_; }
  /// Returns whether the history lacks a change that came after the top of the stack.
  [[nodiscard]] bool has_gap_above_top() const { return changes_.size() <= size_at_gap_; }
  /// Returns the entries after the last step of the change with this version, newest first.
  [[nodiscard]] std::vector<const Entry*> entries_since(std::string_view version) const {
    const auto last_step = last_steps_.find(version);
    if (last_step == last_steps_.end()) return {};
    return {all_.begin(), std::ranges::find(all_, last_step->second)};
  }

 private:
  void add(const Entry& entry, const AgentChanges* skipped) {
    const bool is_by_cluster = entry.user.empty() && entry.client.empty();
    if (version_before(entry) != version_) size_at_gap_ = changes_.size();
    version_ = entry.version;
    if (is_by_cluster || pop_reverted(entry)) return;
    if (skipped != nullptr && !is_next_step(entry) && skipped->contains(entry)) return;
    if (is_next_step(entry)) {
      merge_into_top(entry);
    } else if (entry.digest_after.empty() || entry.digest_before != entry.digest_after) {
      changes_.push_back(entry);
    } else {
      return;  // only the version has changed
    }
    last_step_ = entry.version;
    last_steps_[changes_.back().version] = &entry;
  }

  /// Only an undo removes a change from the stack. A command that happens to restore an earlier configuration, such
  /// as `unstandby` after `standby`, is a change of its own.
  bool pop_reverted(const Entry& entry) {
    if (entry.reverts.empty() && entry.client != "undo") return false;
    // The undo of an earlier release does not say what it reverted, and may have reverted several entries.
    const auto reverted = std::find_if(changes_.rbegin(), changes_.rend(), [&](const Entry& change) {
      return entry.reverts.empty() ? change.fingerprint_before == entry.fingerprint_after
                                   : change.version == entry.reverts;
    });
    if (reverted == changes_.rend() || entry.undo.empty()) return false;
    changes_.erase(std::prev(reverted.base()), changes_.end());
    size_at_gap_ = std::min(size_at_gap_, changes_.size());
    last_step_.clear();
    return true;
  }

  [[nodiscard]] bool is_next_step(const Entry& entry) const {
    if (last_step_.empty() || has_gap_above_top()) return false;
    const auto& top = changes_.back();
    if (top.user != entry.user || top.client != entry.client || top.origin != entry.origin) return false;
    if (top.undo.empty() || entry.undo.empty()) return false;
    return entry.continues == last_step_ || is_unlinked_stop_and_removal(top, entry);
  }

  void merge_into_top(const Entry& step) {
    auto& top = changes_.back();
    // Changes to an object that the same command then deleted are omitted from the description.
    std::erase_if(top.description, [&](const UserMessage& item) { return is_setting_deleted_by(item, step); });
    top.description.insert(top.description.end(), step.description.begin(), step.description.end());
    // If an agent or the cluster made a change between the steps, the result of an undo has no known digest.
    if (top.digest_after != step.digest_before) top.digest_before.clear();
    top.fingerprint_after = step.fingerprint_after;
    top.digest_after = step.digest_after;
    top.undo.insert(top.undo.begin(), step.undo.begin(), step.undo.end());
  }

  std::vector<const Entry*> all_;  ///< the newest first
  std::vector<Entry> changes_;
  std::map<std::string, const Entry*, std::less<>> last_steps_;  ///< by the version of the change
  std::string version_;
  std::string last_step_;  ///< the version that the last step of the top change made; empty after an undo
  std::size_t size_at_gap_ = 0;
};

/// Returns the name of a remaining service that loses its file system of the agent `type`, or an empty string. The
/// cluster would unmount a deleted file system while the units still write to it.
std::string service_losing_file_system(const cib::Document& before, const cib::Document& after, const char* type) {
  const auto services_with = [](const cib::Document& document, const std::string& path) {
    std::set<std::string> names;
    for (const auto& found : document.section("resources").select_nodes(path.c_str()))
      names.insert(cib::ResourceView(found.node()).own_meta(model::service_attribute));
    return names;
  };
  const auto file_systems = fmt::format(".//primitive[@type='{}']", type);
  for (const auto& name : services_with(before, file_systems))
    if (!name.empty() && !services_with(after, file_systems).contains(name) &&
        services_with(after, ".//primitive[@class='systemd']").contains(name))
      return name;
  return {};
}

/// Returns the current configuration with the nodes and the state that `change` has left. Its undo patch refers to
/// those: it addresses a node by an ID that another node may have now, and a value that an agent may have deleted.
cib::Document with_state_after(const Entry& change, const std::vector<const Entry*>& later,
                               const cib::Document& document) {
  auto result = document.clone();
  if (later.empty()) return result;
  const auto after = document.clone();
  for (const auto* entry : later)
    if (!rewind(after, *entry)) return result;
  // The history can lack an entry, or have one without an undo patch.
  if (fingerprint(after) == change.fingerprint_after)
    manifest::keep_present_state(after, result, manifest::Origin::change);
  return result;
}

/// Returns the operations that install the configuration of `wanted`.
std::vector<cib::Operation> replacement_by(const cib::Document& wanted, const cib::Document& document) {
  std::vector operations{manifest::replace_configuration(wanted)};
  if (const auto schema = xml::attribute(wanted.root(), "validate-with");
      schema && schema != xml::attribute(document.root(), "validate-with"))
    operations.push_back({cib::Verb::modify, "cib", fmt::format(R"(<cib validate-with="{}"/>)", xml::escape(*schema))});
  return operations;
}

/// Returns the operations that revert `undo.change` and keep the present state, and adds the warnings to `undo`.
Result<std::vector<cib::Operation>> revert_operations(const cib::Document& document, const ChangeStack& stack,
                                                      Undo& undo) {
  const auto& change = undo.change;
  const auto base = with_state_after(change, stack.entries_since(change.version), document);
  const auto restored = reverted(base, change);
  if (!restored) return pass(restored.error());
  const auto base_digest = configuration_digest(base), old_digest = configuration_digest(*restored);
  if (base_digest == change.digest_after && !change.digest_before.empty() && old_digest != change.digest_before)
    return fail(ErrorKind::unsupported, msg::history::undo_inexact());
  undo.warnings = manifest::keep_present_state(document, *restored, manifest::Origin::change, &base);
  // Where the patch alone has the same result, it is much smaller than the whole configuration.
  if (base_digest == configuration_digest(document) && configuration_digest(*restored) == old_digest)
    return inverse_operations(document, change);
  return replacement_by(*restored, document);
}

}  // namespace

std::vector<Entry> changes_in_effect(const std::vector<Entry>& entries, std::string_view configuration) {
  return ChangeStack(entries, configuration).changes();
}

std::vector<Entry> undoable_changes(const cib::Document& document, const std::vector<Entry>& history) {
  const AgentChanges skipped(document, history);
  return ChangeStack(history, fingerprint(document), &skipped).changes();
}

std::vector<const Entry*> changes_since(const std::vector<Entry>& history, std::string_view version) {
  return ChangeStack(history, {}).entries_since(version);
}

Result<Undo> plan_undo(const cib::Document& document, const std::vector<Entry>& history) {
  const AgentChanges skipped(document, history);
  const ChangeStack stack(history, fingerprint(document), &skipped);
  if (stack.version().empty()) return fail(ErrorKind::not_found, msg::history::nothing_to_undo());
  if (stack.version() != cib::configuration_version(document.version()))
    return fail(ErrorKind::try_again, msg::history::change_not_recorded_yet());
  if (stack.changes().empty()) return fail(ErrorKind::not_found, msg::history::nothing_to_undo());
  Undo undo{stack.changes().back(), {}, {}};
  const auto& change = undo.change;
  const auto current = configuration_digest(document);
  if (stack.has_gap_above_top() && current != change.digest_after)
    return fail(ErrorKind::unsupported, msg::history::change_missing());
  if (change.undo.empty()) return fail(ErrorKind::unsupported, msg::history::change_combined(change.origin));
  auto operations = revert_operations(document, stack, undo);
  if (!operations) return pass(operations.error());
  // The bump records the undo in the history even if the configuration stays the same.
  undo.operations = {cib::version_guard(document), {cib::Verb::bump, "", ""}};
  undo.operations.insert(undo.operations.end(), operations->begin(), operations->end());
  const auto applied = cib::apply(document, {undo.operations, "", "", "", {}});
  if (!applied) return pass(applied.error());
  if (const auto name = service_losing_file_system(document, applied->document, model::mirror_mount_agent);
      !name.empty())
    return fail(ErrorKind::invalid, msg::mirror::undo_refused(name));
  if (const auto name = service_losing_file_system(document, applied->document, "Filesystem"); !name.empty())
    return fail(ErrorKind::invalid, msg::service_update::undo_unmounts(name));
  undo.deletes = deleted_objects(document, applied->document);
  undo.changes_nothing = configuration_digest(applied->document) == current;
  return undo;
}

}  // namespace relevo::events
