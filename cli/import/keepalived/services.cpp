// Groups the VRRP instances of all nodes into services. Instances belong to one service if they share an address, or
// if they are on different nodes and have the same virtual_router_id and address family.
#include "cli/import/keepalived/services.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

/// The instances that fail over together in one node's file: a sync group, or a single instance.
struct FailoverUnit {
  std::size_t server = 0;
  const SyncGroup* group = nullptr;
  std::vector<const Instance*> instances;
};

/// Returns the units of all nodes. An instance that is in several sync groups counts only for the first of them.
std::vector<FailoverUnit> units_of(const std::vector<NodeFile>& node_files) {
  std::vector<FailoverUnit> groups, singles;
  for (std::size_t i = 0; i < node_files.size(); ++i) {
    const auto& configuration = node_files[i].configuration;
    std::map<std::string, const Instance*> ungrouped;
    for (const auto& instance : configuration.instances) ungrouped[instance.name] = &instance;
    for (const auto& group : configuration.groups) {
      FailoverUnit unit{i, &group, {}};
      for (const auto& name : group.members) {
        const auto member = ungrouped.find(name);
        if (member == ungrouped.end()) continue;
        unit.instances.push_back(member->second);
        ungrouped.erase(member);
      }
      if (!unit.instances.empty()) groups.push_back(std::move(unit));
    }
    for (const auto& instance : configuration.instances)
      if (ungrouped.contains(instance.name)) singles.push_back({i, nullptr, {&instance}});
  }
  // Sync groups come first, so that the instances of a node without the group are merged into the group's service.
  groups.insert(groups.end(), singles.begin(), singles.end());
  return groups;
}

bool is_v6(const Instance& instance) {
  const auto& text = instance.addresses.empty() ? instance.source : instance.addresses.front().ip;
  return text.find(':') != std::string::npos;
}

/// Builds a candidate's list of checks, without duplicates.
class CheckListBuilder {
 public:
  CheckListBuilder(Candidate& candidate, const Configuration& configuration)
      : candidate_(candidate), configuration_(configuration) {}

  void add(const CheckId& check, Weight weight, const SourceLocation& at) {
    if (known_.emplace(check, weight).second) candidate_.checks.push_back({check, weight, at});
  }

  /// Adds an entry of a track_* block. `referrer` is the instance that has the entry, or null for a sync group.
  /// `is_member` is true for an instance in a sync group that does not allow weights on its members.
  void add(const CheckReference& reference, const Instance* referrer, bool is_member) {
    const bool is_interface = reference.check.kind == CheckKind::interface;
    // add_interfaces() already tracks the instance's own interface, unless dont_track_primary disables that.
    if (is_interface && referrer != nullptr && reference.check.name == referrer->interface) return;
    const auto found = configuration_.checks.find(reference.check);
    if (!is_interface && found == configuration_.checks.end()) return;
    auto weight = reference.weight.value_or(is_interface ? Weight{} : found->second.weight);
    // In such a sync group, a member's weighted check is ignored, and a weighted interface counts with weight 0.
    if (is_member && weight.points != 0) {
      if (!is_interface) return;
      weight = {};
    }
    add(reference.check, weight, reference.at);
  }

  /// Adds the implicit checks for the interfaces of the instance and of its addresses.
  void add_interfaces(const Instance& instance) {
    if (instance.watches_interface && !instance.interface.empty())
      add({CheckKind::interface, instance.interface}, {}, instance.at);
    for (const auto& address : instance.addresses)
      if (address.is_tracked && !address.interface.empty() && address.interface != instance.interface)
        add({CheckKind::interface, address.interface}, {}, address.at);
  }

 private:
  Candidate& candidate_;
  const Configuration& configuration_;
  std::set<std::pair<CheckId, Weight>> known_;
};

/// Sets a candidate's checks and settings from its node's instances. The priority is their average.
void fill_candidate(Candidate& candidate, const SyncGroup* group, const std::vector<const Instance*>& instances,
                    const NodeFile& server) {
  candidate.checks.clear();
  CheckListBuilder builder(candidate, server.configuration);
  int sum = 0;
  for (const auto* instance : instances) {
    sum += instance->priority;
    builder.add_interfaces(*instance);
    for (const auto& reference : instance->tracked)
      builder.add(reference, instance, group != nullptr && !group->has_own_weights);
  }
  if (group != nullptr)
    for (const auto& reference : group->tracked) builder.add(reference, nullptr, false);
  candidate.base_priority = sum / static_cast<int>(instances.size());
  candidate.nopreempt = instances.front()->nopreempt;
  candidate.source = parse_ip(instances.front()->source).value_or(server.address);
}

/// Merges units into services.
class ServiceBuilder {
 public:
  explicit ServiceBuilder(const std::vector<NodeFile>& node_files) : node_files_(node_files) {}

  void add(const FailoverUnit& unit) {
    const auto known = find(unit);
    const auto index = known.value_or(services_.size());
    if (!known) {
      const auto& first = *unit.instances.front();
      services_.push_back({unit.group != nullptr ? unit.group->name : first.name,
                           unit.group != nullptr ? unit.group->at : first.at,
                           {},
                           {},
                           {},
                           {}});
      node_indexes_.emplace_back();
    }
    auto& service = services_[index];
    auto& node_indexes = node_indexes_[index];
    const auto position = static_cast<std::size_t>(std::find(node_indexes.begin(), node_indexes.end(), unit.server) -
                                                   node_indexes.begin());
    if (position == node_indexes.size()) {
      node_indexes.push_back(unit.server);
      service.candidates.push_back({node_files_[unit.server].name, 100, false, {}, {}});
      service.instances.emplace_back();
      service.groups.push_back(unit.group);
    }
    auto& instances = service.instances[position];
    instances.insert(instances.end(), unit.instances.begin(), unit.instances.end());
    for (const auto* instance : unit.instances) index_instance(*instance, index);
  }

  std::vector<Service> finish() {
    for (std::size_t i = 0; i < services_.size(); ++i) {
      auto& service = services_[i];
      for (std::size_t k = 0; k < service.candidates.size(); ++k)
        fill_candidate(service.candidates[k], service.groups[k], service.instances[k],
                       node_files_[node_indexes_[i][k]]);
      // Only the nopreempt setting of the node with the highest priority matters, because that node would preempt.
      const auto best =
          std::max_element(service.candidates.begin(), service.candidates.end(),
                           [](const Candidate& a, const Candidate& b) { return a.base_priority < b.base_priority; });
      const bool nopreempt = best->nopreempt;
      for (auto& candidate : service.candidates) candidate.nopreempt = nopreempt;
    }
    return std::move(services_);
  }

 private:
  using RouterKey = std::pair<int, bool>;  ///< the virtual_router_id, and whether the instance uses IPv6

  [[nodiscard]] bool has_node(std::size_t service, std::size_t server) const {
    const auto& node_indexes = node_indexes_[service];
    return std::find(node_indexes.begin(), node_indexes.end(), server) != node_indexes.end();
  }

  /// Returns the index of the existing service to which the unit belongs, if there is one.
  [[nodiscard]] std::optional<std::size_t> find(const FailoverUnit& unit) const {
    for (const auto* instance : unit.instances)
      for (const auto& address : instance->addresses)
        if (const auto found = by_address_.find(address.identity()); found != by_address_.end()) return found->second;
    // One node can use a router ID on several networks, so the ID never merges two units of the same node.
    for (const auto* instance : unit.instances) {
      const auto found = by_router_.find({instance->router_id, is_v6(*instance)});
      if (instance->router_id != 0 && found != by_router_.end() && !has_node(found->second, unit.server))
        return found->second;
    }
    return std::nullopt;
  }

  void index_instance(const Instance& instance, std::size_t index) {
    auto& service = services_[index];
    by_router_[{instance.router_id, is_v6(instance)}] = index;
    for (const auto& address : instance.addresses)
      if (by_address_.emplace(address.identity(), index).second) service.addresses.push_back(address);
  }

  const std::vector<NodeFile>& node_files_;
  std::vector<Service> services_;
  std::vector<std::vector<std::size_t>> node_indexes_;  ///< for each service, the NodeFile index of each candidate
  std::map<std::string, std::size_t> by_address_;
  std::map<RouterKey, std::size_t> by_router_;
};

}  // namespace

UserMessage describe(const CheckId& check) {
  switch (check.kind) {
    case CheckKind::process:
      return msg::keepalived::process_check(check.name);
    case CheckKind::file:
      return msg::keepalived::file_check(check.name);
    case CheckKind::interface:
      return msg::keepalived::interface_check(check.name);
    case CheckKind::script:
      break;
  }
  return verbatim(check.name);
}

const VirtualAddress& address_on(const Service& service, std::size_t candidate, const VirtualAddress& address) {
  const auto* found = &address;
  for (const auto* instance : service.instances[candidate])
    for (const auto& own : instance->addresses)
      if (own.ip == address.ip && own.zone == address.zone) found = &own;
  return *found;
}

std::vector<Service> find_services(const std::vector<NodeFile>& node_files) {
  ServiceBuilder builder(node_files);
  for (const auto& unit : units_of(node_files)) builder.add(unit);
  return builder.finish();
}

}  // namespace relevo::cli::keepalived
