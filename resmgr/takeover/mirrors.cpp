// Compares what each node reports about its own disk and about its peer. A doubt on either side counts.
#include "resmgr/takeover/mirrors.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/message/codes/mirror.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::takeover {
namespace {

CopyState state_of_disk(const DrbdState& drbd) {
  if (drbd.has_failed_disk()) return CopyState::failed;
  if (drbd.has_current_disk()) return CopyState::current;
  if (drbd.is_connected()) return CopyState::synchronizing;
  return drbd.has_usable_disk() ? CopyState::outdated : CopyState::incomplete;
}

/// Corrects the state of a copy by what another node reports.
void compare_with_peer(MirrorCopy& copy, const DrbdState& peer) {
  if (copy.state == CopyState::unknown)
    copy.state = state_of_disk({.disk = peer.peer_disk, .connection = peer.connection});
  if (copy.state == CopyState::synchronizing) copy.percent = std::max(copy.percent, peer.percent);
  // A secondary does not notice that it misses the writes of a primary that it cannot reach.
  const bool is_cut_off = !peer.is_connected() || (copy.drbd && !copy.drbd->is_connected());
  if (copy.state == CopyState::current && peer.is_primary() && peer.has_current_disk() && is_cut_off)
    copy.state = CopyState::outdated;
}

/// Returns the constraint of DRBD's handler, or null.
const scheduler::Location* handler_constraint(const scheduler::ClusterState& cluster, scheduler::ResourceIndex index) {
  const auto top = scheduler::top_of(cluster, index);
  for (const auto& location : cluster.locations)
    if (location.resource == top && location.id.starts_with(model::drbd_constraint_prefix)) return &location;
  return nullptr;
}

Mirror read_mirror(const scheduler::ClusterState& cluster, const Dependencies& dependencies,
                   scheduler::ResourceIndex index) {
  const auto& resource = cluster.resources[index];
  const cib::ResourceView view(resource.element);
  Mirror mirror{.resource = std::string(resource.id),
                .is_disabled = resource.options.target_role == scheduler::Role::stopped};
  if (!view.own_meta(model::mirror_attribute).empty()) mirror.service = view.own_meta(model::service_attribute);
  const auto* constraint = handler_constraint(cluster, index);
  if (constraint != nullptr) mirror.constraint = constraint->id;
  for (const auto at : cluster.nodes.indexes()) {
    const auto& node = cluster.nodes[at];
    if (node.kind != scheduler::NodeKind::cluster) continue;
    const auto parameters = scheduler::parameters(cluster, *resource.instances.begin(), at);
    mirror.name = scheduler::value_of(parameters, "drbd_resource").value_or("");
    const auto states =
        decode_drbd_states(scheduler::value_of(node.attributes, model::mirror_states_attribute).value_or(""));
    const bool is_running = std::ranges::any_of(resource.histories, [&](auto one) {
      return cluster.histories[one].node == at && is_active(cluster.histories[one].role);
    });
    if (!is_running && mirror.service.empty() && !dependencies.may_run_on(index, at)) continue;
    MirrorCopy copy{.node = std::string(node.name), .is_expected = !node.standby && !node.shutdown};
    if (!node.online || node.unclean) {
      copy.state = CopyState::offline;
    } else if (const auto found = states.find(mirror.name); found != states.end()) {
      copy.drbd = found->second;
      copy.state = state_of_disk(found->second);
      copy.percent = found->second.percent;
    } else if (!is_running) {
      copy.state = CopyState::stopped;
    }
    // The constraint outlasts the primary that has placed it. The copy may still call itself current, also after it
    // has connected to a peer whose disk has failed.
    if (copy.state == CopyState::current && !copy.drbd->is_replicating() && constraint != nullptr &&
        std::ranges::count(constraint->scores, at, &scheduler::NodeScore::node) != 0)
      copy.state = CopyState::outdated;
    mirror.copies.push_back(std::move(copy));
  }
  for (auto& copy : mirror.copies)
    for (const auto& other : mirror.copies)
      if (&other != &copy && other.drbd) compare_with_peer(copy, *other.drbd);
  return mirror;
}

/// Returns what an administrator must do, or that the cluster recovers by itself.
UserMessage mirror_advice(const Mirror& mirror) {
  namespace text = msg::mirror;
  const auto first = [&](CopyState state) {
    const auto found = std::ranges::find_if(mirror.copies, [&](const auto& one) { return one.state == state; });
    return found == mirror.copies.end() ? nullptr : &*found;
  };
  const bool is_own = !mirror.service.empty();
  const auto holder = mirror.sole_current_node();
  if (mirror.is_split())
    return is_own ? text::resolve_split(mirror.service, holder.empty() ? "NODE" : holder)
                  : text::resolve_split_by_hand(mirror.name);
  if (first(CopyState::current) == nullptr) {
    const auto* stale = first(CopyState::outdated);
    if (stale == nullptr) return text::no_usable_copy();
    return is_own ? text::wait_or_force(mirror.service, stale->node) : text::wait_for_peer();
  }
  if (const auto* copy = first(CopyState::failed))
    return is_own ? text::replace_disk(copy->node, mirror.service)
                  : text::replace_disk_by_hand(copy->node, mirror.name);
  if (const auto* copy = first(CopyState::stopped); copy != nullptr && copy->is_expected && is_own)
    return text::initialize_if_replaced(copy->node, mirror.service);
  if (mirror.copies.size() < 2 && is_own) return text::add_second_node(mirror.service);
  const bool all_run = std::ranges::all_of(mirror.copies, [](const auto& one) { return one.drbd.has_value(); });
  return all_run && first(CopyState::synchronizing) == nullptr ? text::check_network() : text::recovers_by_itself();
}

}  // namespace

const char* copy_state_name(CopyState state) {
  constexpr std::array names{"current", "synchronizing", "outdated", "incomplete",
                             "failed",  "stopped",       "offline",  "unknown"};
  return names.at(static_cast<std::size_t>(state));
}

UserMessage MirrorCopy::text() const {
  namespace text = msg::mirror;
  if (state == CopyState::synchronizing) return text::copy_synchronizing(node, percent);
  const std::array codes{&text::copy_current, &text::copy_unknown, &text::copy_outdated, &text::copy_incomplete,
                         &text::copy_failed,  &text::copy_stopped, &text::copy_offline,  &text::copy_unknown};
  return (*codes.at(static_cast<std::size_t>(state)))(node);
}

bool Mirror::is_reported() const {
  return std::ranges::any_of(copies, [](const auto& one) { return one.drbd.has_value(); });
}

bool Mirror::is_replicated_on(std::string_view node) const {
  const auto is_replicating = [](const MirrorCopy& one) {
    return one.state == CopyState::current && (!one.drbd || one.drbd->is_replicating());
  };
  const auto copy = std::ranges::find(copies, node, &MirrorCopy::node);
  return copy != copies.end() && is_replicating(*copy) && std::ranges::count_if(copies, is_replicating) > 1;
}

bool Mirror::is_redundant() const {
  return std::ranges::any_of(copies, [&](const auto& one) { return is_replicated_on(one.node); });
}

bool Mirror::is_split() const {
  return std::ranges::count_if(copies, [](const auto& one) { return one.drbd && one.drbd->has_usable_disk(); }) > 1 &&
         std::ranges::any_of(copies, [](const auto& one) { return one.drbd && one.drbd->is_alone(); });
}

std::string Mirror::sole_current_node() const {
  const auto is_current = [](const MirrorCopy& one) { return one.state == CopyState::current; };
  if (is_redundant()) return {};
  // The reports of two nodes arrive one after the other, so both copies can appear current for a moment.
  for (const auto& one : copies)
    if (is_current(one) && (std::ranges::count_if(copies, is_current) == 1 || (one.drbd && one.drbd->is_primary())))
      return one.node;
  return {};
}

UserMessage Mirror::summary() const {
  std::vector<UserMessage> parts;
  parts.reserve(copies.size() + 1);
  for (const auto& one : copies) parts.push_back(one.text());
  if (is_split())
    parts.push_back(msg::mirror::split());
  else if (std::ranges::count_if(copies, [](const auto& one) { return one.drbd && !one.drbd->is_connected(); }) > 1)
    parts.push_back(msg::mirror::disconnected());
  return join_messages(parts, ", ");
}

UserMessage Mirror::warning() const {
  if (is_disabled || !is_reported() || is_redundant()) return {};
  return msg::mirror::warning(service.empty() ? resource : service, summary(), mirror_advice(*this));
}

bool is_drbd(const scheduler::Resource& resource) {
  return resource.provider == "linbit" && resource.type == "drbd" && !resource.orphan && !resource.instances.empty();
}

std::vector<Mirror> mirrors(const scheduler::ClusterState& cluster) {
  std::vector<Mirror> all;
  if (std::ranges::none_of(cluster.resources, is_drbd)) return all;
  const Dependencies dependencies(cluster);
  for (const auto index : cluster.resources.indexes())
    if (is_drbd(cluster.resources[index])) all.push_back(read_mirror(cluster, dependencies, index));
  return all;
}

std::vector<UserMessage> conversion_warnings(const scheduler::ClusterState& cluster) {
  std::vector<UserMessage> warnings;
  for (const auto& resource : cluster.resources) {
    if (resource.agent_class != "systemd" || resource.options.target_role != scheduler::Role::stopped) continue;
    const cib::ResourceView view(resource.element);
    const auto begun = words(view.own_meta(model::conversion_attribute));
    if (begun.size() != 3) continue;
    auto warning = msg::mirror_setup::unfinished(view.own_meta(model::service_attribute), begun[0], begun[1], begun[2]);
    if (std::ranges::count(warnings, warning) == 0) warnings.push_back(std::move(warning));
  }
  return warnings;
}

nlohmann::json to_json(const Mirror& mirror) {
  auto copies = nlohmann::json::array();
  for (const auto& one : mirror.copies) {
    const int percent = one.state == CopyState::synchronizing ? one.percent : 0;
    copies.push_back({{"node", one.node},
                      {"state", copy_state_name(one.state)},
                      {"percent", one.state == CopyState::current ? 100 : percent}});
  }
  return {{"resource", mirror.resource},
          {"redundant", mirror.is_redundant()},
          {"split", mirror.is_split()},
          {"copies", copies}};
}

std::string mirror_alert(const DrbdStates& states) {
  std::vector<std::string> texts;
  for (const auto& [name, one] : states)
    if (one.has_failed_disk())
      texts.push_back(msg::mirror::alert_disk(name).text());
    else if (one.is_alone())
      texts.push_back(msg::mirror::alert_split(name).text());
    else if (one.is_primary() && !one.is_replicating())
      texts.push_back(msg::mirror::alert_one_copy(name).text());
  return join(texts, " ");
}

}  // namespace relevo::takeover
