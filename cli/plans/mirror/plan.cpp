// Each plan is tested with the nodes' own rules first, so a refusal comes before the first change.
#include "cli/plans/mirror/plan.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/plans/mirror/node_rules.hpp"
#include "common/message/codes/mirror.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"

namespace relevo::cli::mirror {
namespace {

namespace setup = msg::mirror_setup;

constexpr std::uint64_t mebibyte = 1U << 20;
constexpr std::uint32_t first_port = 7789;

Task task_of(const std::string& node, Action action, const Intent& intent, const Settings& settings) {
  Task task{node, intent.order};
  task.order.action = action;
  task.order.settings = settings;
  return task;
}

/// Fails with the refusals of all nodes, so that the user can correct them together.
Status check_tasks(const std::vector<Task>& tasks, const Surveys& nodes) {
  std::vector<UserMessage> problems;
  for (const auto& [node, order] : tasks)
    if (const auto allowed = check_order(order, nodes.at(node)); !allowed)
      problems.push_back(msg::service::on_node(node, allowed.error().reason));
  return problems.empty() ? Status() : fail(ErrorKind::invalid, join_messages(problems, "\n"));
}

Result<std::string> peer_of(const Surveys& nodes, const std::string& node) {
  if (nodes.size() != 2 || !nodes.contains(node)) return fail(ErrorKind::invalid, setup::two_nodes_required());
  return (nodes.begin()->first == node ? nodes.rbegin()->first : nodes.begin()->first);
}

std::uint32_t first_unused(const Surveys& nodes, std::vector<std::uint32_t> Survey::* used, std::uint32_t number) {
  while (std::ranges::any_of(nodes, [&](const auto& one) { return std::ranges::count(one.second.*used, number) != 0; }))
    ++number;
  return number;
}

Settings with_addresses(Settings settings, const Surveys& nodes) {
  settings.addresses.clear();
  for (const auto& [node, survey] : nodes) settings.addresses[node] = survey.address;
  return settings;
}

Settings settings_for_conversion(const Intent& intent, const Surveys& nodes) {
  auto settings = with_addresses(intent.fresh, nodes);
  // A device can still have the file system of an earlier attempt, which only its ID identifies.
  for (const auto& [node, survey] : nodes)
    if (survey.record) settings.id = survey.record->settings.id;
  settings.directory = intent.order.settings.directory;
  settings.minor = first_unused(nodes, &Survey::used_minors, 0);
  settings.port = static_cast<std::uint16_t>(first_unused(nodes, &Survey::used_ports, first_port));
  return settings;
}

Status check_size(const std::string& node, const Intent& intent, const Survey& survey, std::uint64_t needed) {
  if (survey.device.bytes >= needed) return {};
  return fail(ErrorKind::invalid,
              msg::service::on_node(node, setup::device_too_small(intent.order.device, size_text(survey.device.bytes),
                                                                  size_text(needed + mebibyte))));
}

std::vector<Task> abandonment(const Intent& intent, const std::string& source, const std::string& peer) {
  return {task_of(source, Action::abandon, intent, intent.order.settings),
          task_of(peer, Action::abandon, intent, intent.order.settings)};
}

/// Returns the steps after the commit.
std::vector<Task> completion(const Intent& intent, const std::string& peer, const Settings& settings) {
  return {task_of(peer, Action::activate, intent, settings),
          task_of(intent.local_node, Action::activate, intent, settings),
          task_of(intent.local_node, Action::connect, intent, settings)};
}

/// A unit that runs on the source proves that its directory is the current one. An earlier attempt has seen that proof.
Status check_source_has_data(const Intent& intent, const Survey& source, const std::string& peer, const Survey& other) {
  const auto& directory = intent.order.settings.directory;
  if (source.runs_units || !intent.source.empty()) return {};
  if (other.runs_units) return fail(ErrorKind::invalid, setup::runs_elsewhere(intent.service, peer));
  if (source.directory.is_asserted && !source.record)
    return fail(ErrorKind::invalid, setup::was_mount_point(directory, intent.order.units.front().front()));
  if (other.directory.changed_at > source.directory.changed_at)
    return fail(ErrorKind::invalid, setup::newer_elsewhere(directory, peer));
  return {};
}

Result<Plan> plan_copy(const Intent& intent, const Surveys& nodes, const std::string& peer) {
  const auto& source = intent.local_node;
  const auto& data = nodes.at(source).directory;
  const auto settings = settings_for_conversion(intent, nodes);
  const auto task = [&](const std::string& node, Action action) { return task_of(node, action, intent, settings); };
  if (auto allowed = check_tasks({task(source, Action::initialize), task(peer, Action::initialize)}, nodes); !allowed)
    return pass(allowed.error());
  if (!data.exists) return fail(ErrorKind::invalid, setup::directory_missing(settings.directory, source));
  if (auto current = check_source_has_data(intent, nodes.at(source), peer, nodes.at(peer)); !current)
    return pass(current.error());
  // The rest is for the journal and the inode tables of ext4, for DRBD's metadata, and for the first writes.
  const auto needed = data.bytes + data.bytes / 8 + 64 * mebibyte;
  for (const auto& [node, survey] : nodes)
    if (auto fits = check_size(node, intent, survey, needed); !fits) return pass(fits.error());

  // DRBD needs seconds to notice a lost peer, so the peer itself must answer before the commit.
  Plan plan{.tasks = {task(source, Action::guard), task(peer, Action::guard), task(source, Action::initialize),
                      task(peer, Action::initialize), task(source, Action::copy), task(peer, Action::connect),
                      task(source, Action::commit)},
            .revert = abandonment(intent, source, peer),
            .hazard = setup::confirm_format(intent.order.device, source, peer, intent.service)};
  std::ranges::copy(completion(intent, peer, settings), std::back_inserter(plan.tasks));
  const auto smaller = std::min(nodes.at(source).device.bytes, nodes.at(peer).device.bytes);
  plan.description = {
      setup::will_format(intent.order.device, size_text(smaller), settings.addresses.at(source),
                         settings.addresses.at(peer), settings.port),
      setup::will_copy(size_text(data.bytes), settings.directory, source),
      setup::will_rename(settings.directory + old_directory_suffix, peer, size_text(nodes.at(peer).directory.bytes))};
  return plan;
}

/// Fails unless both disks still have what DRBD has written. The user may have mounted one after a removal.
Status check_disks_are_untouched(const Surveys& nodes, const std::string& id) {
  const auto &one = nodes.begin()->second.disk, &other = nodes.rbegin()->second.disk;
  for (const auto& [node, survey] : nodes)
    if (survey.disk.is_busy || !has_copy_of(survey, survey.disk, id)) return fail(setup::disk_was_used(node));
  // With different generations, DRBD knows which copy is newer.
  return one.generation == other.generation && one.superblock != other.superblock ? fail(setup::copies_differ())
                                                                                  : Status();
}

/// Returns the plan for a mirror that is in use, but is not in the configuration. Either the conversion was
/// interrupted after its commit, or the service was removed.
Result<Plan> plan_completion(const Intent& intent, const Surveys& nodes, const std::string& peer) {
  const auto& local = nodes.at(intent.local_node);
  const auto settings = with_addresses(local.record->settings, nodes);
  const auto& name = intent.order.name;
  const auto refuse = [&](const UserMessage& cause) {
    return fail(ErrorKind::invalid,
                join_messages({cause, setup::already_in_use(name, resource_path(name), record_path(name))}, "\n"));
  };
  if (settings.directory != intent.order.settings.directory || !local.device.is_recorded)
    return fail(ErrorKind::invalid, setup::other_arguments(local.record->device, settings.directory));
  // Without the assertion, the service may have run on the directory since, which would then have newer data.
  for (const auto& [node, survey] : nodes)
    if (survey.record && !survey.directory.is_asserted) return refuse(setup::ran_without_mirror(node));
  if (intent.source.empty())
    if (const auto untouched = check_disks_are_untouched(nodes, settings.id); !untouched)
      return refuse(untouched.error().reason);
  Plan plan{.tasks = completion(intent, peer, settings), .description = {setup::will_reuse(intent.order.device)}};
  // The peer was reinstalled before the service has ever run on the mirror.
  const bool is_replaced = !nodes.at(peer).record;
  if (is_replaced) {
    plan.tasks.front().order.action = Action::replace;
    plan.hazard = setup::confirm_replacement(intent.order.device, peer, intent.local_node);
  }
  if (auto allowed = check_tasks({plan.tasks[0], plan.tasks[1]}, nodes); !allowed) return pass(allowed.error());
  if (is_replaced) plan.tasks.insert(plan.tasks.begin(), task_of(peer, Action::guard, intent, settings));
  return plan;
}

Status check_source(const Intent& intent) {
  if (intent.source.empty() || intent.source == intent.local_node) return {};
  return fail(ErrorKind::invalid, setup::began_elsewhere(intent.service, intent.source));
}

bool has_disk(const Survey& node) {
  const auto state = node.state();
  return state && !state->has_failed_disk();
}

}  // namespace

Result<Plan> plan_conversion(const Intent& intent, const Surveys& nodes) {
  if (auto here = check_source(intent); !here) return pass(here.error());
  return peer_of(nodes, intent.local_node).and_then([&](const std::string& peer) {
    return nodes.at(intent.local_node).is_in_use() ? plan_completion(intent, nodes, peer)
                                                   : plan_copy(intent, nodes, peer);
  });
}

Result<Plan> plan_abandonment(const Intent& intent, const Surveys& nodes) {
  if (auto here = check_source(intent); !here) return pass(here.error());
  const auto peer = peer_of(nodes, intent.local_node);
  if (!peer) return pass(peer.error());
  if (std::ranges::any_of(nodes, [](const auto& one) { return one.second.is_in_use(); }))
    return fail(ErrorKind::invalid, setup::too_late_to_abandon(intent.service));
  return Plan{.tasks = abandonment(intent, intent.local_node, *peer),
              .description = {setup::will_abandon(intent.order.settings.directory, intent.local_node)}};
}

Result<Plan> plan_replacement(const Intent& intent, const Surveys& nodes, const takeover::Mirror& mirror) {
  if (auto two = peer_of(nodes, intent.local_node); !two) return pass(two.error());
  const auto& device = intent.order.device;
  const auto is_recorded = [](const auto& one) { return one.second.device.is_recorded; };
  if (std::ranges::all_of(nodes, [](const auto& one) { return has_disk(one.second); })) {
    if (std::ranges::any_of(nodes, is_recorded)) return Plan();
    return fail(ErrorKind::invalid, setup::both_disks_work(device, intent.order.name));
  }
  // The cluster stops the mirror on a node in standby.
  for (const auto& copy : mirror.copies)
    if (const auto found = nodes.find(copy.node);
        !copy.is_expected && found != nodes.end() && found->second.is_in_use() && found->second.device.is_recorded &&
        has_copy_of(found->second, found->second.device, found->second.record->settings.id))
      return Plan();
  // A new disk takes whatever its peer has, so old data would become current without a decision.
  const auto kept = mirror.sole_current_node();
  const auto current = nodes.find(kept);
  if (current == nodes.end() || !current->second.is_in_use() ||
      !current->second.state().value_or(takeover::DrbdState{.disk = ""}).has_current_disk())
    return fail(ErrorKind::invalid, setup::peer_not_current(mirror.summary()));
  const auto node = *peer_of(nodes, kept);
  const auto settings = with_addresses(current->second.record->settings, nodes);
  Plan plan{
      .tasks = {task_of(node, Action::guard, intent, settings), task_of(kept, Action::configure, intent, settings),
                task_of(node, Action::replace, intent, settings), task_of(kept, Action::connect, intent, settings)}};
  if (auto allowed = check_tasks({plan.tasks[1], plan.tasks[2]}, nodes); !allowed) return pass(allowed.error());
  if (has_copy_of(nodes.at(node), nodes.at(node).device, settings.id)) {
    plan.description = {setup::will_attach(device, node)};
    return plan;
  }
  // DRBD's metadata needs 36 KiB, and one bit for each 4 KiB.
  const auto bytes = current->second.mirror_bytes;
  if (auto fits = check_size(node, intent, nodes.at(node), bytes + bytes / 32768 + 36 * 1024ULL); !fits)
    return pass(fits.error());
  plan.hazard = setup::confirm_replacement(device, node, kept);
  plan.description = {setup::will_replace(device, node, kept)};
  return plan;
}

Result<Plan> plan_recovery(const Intent& intent, const Surveys& nodes, const takeover::Mirror& mirror,
                           const std::string& kept) {
  const auto winner = nodes.find(kept);
  const auto state = winner == nodes.end() ? std::nullopt : winner->second.state();
  if (!state || !state->has_usable_disk() || !winner->second.is_in_use())
    return fail(ErrorKind::invalid, setup::nothing_to_keep(kept, mirror.summary()));
  const auto& settings = winner->second.record->settings;
  const auto peer = peer_of(nodes, kept);
  const auto other = peer ? nodes.at(*peer).state() : std::nullopt;
  // The configuration changes before the tasks run, so a node must not refuse them only then.
  if (auto allowed = check_tasks({task_of(kept, Action::force, intent, settings)}, nodes); !allowed)
    return pass(allowed.error());
  if (other && other->has_usable_disk()) {
    if (state->is_connected()) return fail(ErrorKind::invalid, setup::recovery_not_needed(mirror.summary()));
    if (auto allowed = check_tasks({task_of(*peer, Action::connect, intent, settings)}, nodes); !allowed)
      return pass(allowed.error());
    // Without a split-brain, DRBD knows which copy is newer as soon as the nodes connect.
    if (!state->is_alone() && !other->is_alone()) return fail(ErrorKind::invalid, setup::connect_first());
    // DRBD discards data only in a split-brain. If the kept copy is merely older, DRBD would overwrite it instead.
    // Forcing it gives it a generation of its own. The disconnection first proves that the peer is not a primary.
    return Plan{
        .tasks = {task_of(*peer, Action::disconnect, intent, settings), task_of(kept, Action::force, intent, settings),
                  task_of(*peer, Action::discard, intent, settings), task_of(kept, Action::connect, intent, settings)},
        .hazard = setup::confirm_discard(*peer, kept, intent.service)};
  }
  if (mirror.sole_current_node() == kept) return fail(ErrorKind::invalid, setup::recovery_not_needed(mirror.summary()));
  return Plan{.tasks = {task_of(kept, Action::force, intent, settings)},
              .hazard = setup::confirm_force(kept, intent.service)};
}

std::string size_text(std::uint64_t bytes) {
  constexpr std::uint64_t gibibyte = mebibyte << 10;
  if (bytes < mebibyte) return fmt::format("{} KiB", bytes >> 10);
  return bytes < 10 * gibibyte ? fmt::format("{} MiB", bytes / mebibyte) : fmt::format("{} GiB", bytes / gibibyte);
}

}  // namespace relevo::cli::mirror
