// Groups the VRRP instances of all nodes into services. Instances belong to one service if they share an address, or
// if they are on different nodes and have the same virtual_router_id and address family.
#include "cli/keepalived/services.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace relevo::cli::keepalived {
namespace {

/// The instances that fail over together in one node's file: a sync group, or a single instance.
struct Unit {
  std::size_t server = 0;
  const SyncGroup* group = nullptr;
  std::vector<const Instance*> instances;
};

/// Returns the units of all nodes. An instance that is in several sync groups counts only for the first of them.
std::vector<Unit> units_of(const std::vector<Server>& servers) {
  std::vector<Unit> groups, singles;
  for (std::size_t i = 0; i < servers.size(); ++i) {
    const auto& configuration = servers[i].configuration;
    std::map<std::string, const Instance*> free;
    for (const auto& instance : configuration.instances) free[instance.name] = &instance;
    for (const auto& group : configuration.groups) {
      Unit unit{i, &group, {}};
      for (const auto& name : group.members) {
        const auto member = free.find(name);
        if (member == free.end()) continue;
        unit.instances.push_back(member->second);
        free.erase(member);
      }
      if (!unit.instances.empty()) groups.push_back(std::move(unit));
    }
    for (const auto& instance : configuration.instances)
      if (free.contains(instance.name)) singles.push_back({i, nullptr, {&instance}});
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
class Parts {
 public:
  Parts(Candidate& candidate, const Configuration& configuration)
      : candidate_(candidate), configuration_(configuration) {}

  void add(const CheckId& check, Weight weight, const Place& at) {
    if (known_.emplace(check, weight).second) candidate_.parts.push_back({check, weight, at});
  }

  /// Adds an entry of a track_* block. `user` is the instance that has the entry, or null for a sync group.
  /// `is_member` is true for an instance in a sync group that does not allow weights on its members.
  void add(const Use& use, const Instance* user, bool is_member) {
    const bool is_interface = use.check.kind == CheckKind::interface;
    // add_interfaces() already tracks the instance's own interface, unless dont_track_primary disables that.
    if (is_interface && user != nullptr && use.check.name == user->interface) return;
    const auto found = configuration_.checks.find(use.check);
    if (!is_interface && found == configuration_.checks.end()) return;
    auto weight = use.weight.value_or(is_interface ? Weight{} : found->second.weight);
    // In such a sync group, a member's weighted check is ignored, and a weighted interface counts with weight 0.
    if (is_member && weight.points != 0) {
      if (!is_interface) return;
      weight = {};
    }
    add(use.check, weight, use.at);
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
void fill(Candidate& candidate, const SyncGroup* group, const std::vector<const Instance*>& instances,
          const Server& server) {
  candidate.parts.clear();
  Parts parts(candidate, server.configuration);
  int sum = 0;
  for (const auto* instance : instances) {
    sum += instance->priority;
    parts.add_interfaces(*instance);
    for (const auto& use : instance->uses) parts.add(use, instance, group != nullptr && !group->has_own_weights);
  }
  if (group != nullptr)
    for (const auto& use : group->uses) parts.add(use, nullptr, false);
  candidate.base = sum / static_cast<int>(instances.size());
  candidate.nopreempt = instances.front()->nopreempt;
  candidate.source = parse_ip(instances.front()->source).value_or(server.address);
}

/// Merges units into services.
class Gatherer {
 public:
  explicit Gatherer(const std::vector<Server>& servers) : servers_(servers) {}

  void add(const Unit& unit) {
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
      owners_.emplace_back();
    }
    auto& service = services_[index];
    auto& owners = owners_[index];
    const auto place = static_cast<std::size_t>(std::find(owners.begin(), owners.end(), unit.server) - owners.begin());
    if (place == owners.size()) {
      owners.push_back(unit.server);
      service.candidates.push_back({servers_[unit.server].name, 100, false, {}, {}});
      service.instances.emplace_back();
      service.groups.push_back(unit.group);
    }
    auto& instances = service.instances[place];
    instances.insert(instances.end(), unit.instances.begin(), unit.instances.end());
    for (const auto* instance : unit.instances) remember(*instance, index);
  }

  std::vector<Service> finish() {
    for (std::size_t i = 0; i < services_.size(); ++i) {
      auto& service = services_[i];
      for (std::size_t k = 0; k < service.candidates.size(); ++k)
        fill(service.candidates[k], service.groups[k], service.instances[k], servers_[owners_[i][k]]);
      // Only the nopreempt setting of the node with the highest priority matters, because that node would preempt.
      const auto best = std::max_element(service.candidates.begin(), service.candidates.end(),
                                         [](const Candidate& a, const Candidate& b) { return a.base < b.base; });
      const bool stays = best->nopreempt;
      for (auto& candidate : service.candidates) candidate.nopreempt = stays;
    }
    return std::move(services_);
  }

 private:
  using RouterKey = std::pair<int, bool>;  ///< the virtual_router_id, and whether the instance uses IPv6

  [[nodiscard]] bool has_server(std::size_t service, std::size_t server) const {
    const auto& owners = owners_[service];
    return std::find(owners.begin(), owners.end(), server) != owners.end();
  }

  /// Returns the index of the existing service to which the unit belongs, if there is one.
  [[nodiscard]] std::optional<std::size_t> find(const Unit& unit) const {
    for (const auto* instance : unit.instances)
      for (const auto& address : instance->addresses)
        if (const auto found = by_address_.find(address.identity()); found != by_address_.end()) return found->second;
    // One node can use a router ID on several networks, so the ID never merges two units of the same node.
    for (const auto* instance : unit.instances) {
      const auto found = by_router_.find({instance->router_id, is_v6(*instance)});
      if (instance->router_id != 0 && found != by_router_.end() && !has_server(found->second, unit.server))
        return found->second;
    }
    return std::nullopt;
  }

  void remember(const Instance& instance, std::size_t index) {
    auto& service = services_[index];
    by_router_[{instance.router_id, is_v6(instance)}] = index;
    for (const auto& address : instance.addresses)
      if (by_address_.emplace(address.identity(), index).second) service.addresses.push_back(address);
  }

  const std::vector<Server>& servers_;
  std::vector<Service> services_;
  std::vector<std::vector<std::size_t>> owners_;  ///< for each service, the Server index of each candidate
  std::map<std::string, std::size_t> by_address_;
  std::map<RouterKey, std::size_t> by_router_;
};

}  // namespace

std::string describe(const CheckId& check) {
  switch (check.kind) {
    case CheckKind::process:
      return fmt::format("process check {}", check.name);
    case CheckKind::file:
      return fmt::format("file check {}", check.name);
    case CheckKind::interface:
      return fmt::format("interface {}", check.name);
    case CheckKind::script:
      break;
  }
  return check.name;
}

const VirtualAddress& address_on(const Service& service, std::size_t candidate, const VirtualAddress& address) {
  const auto* found = &address;
  for (const auto* instance : service.instances[candidate])
    for (const auto& own : instance->addresses)
      if (own.ip == address.ip && own.zone == address.zone) found = &own;
  return *found;
}

std::vector<Service> find_services(const std::vector<Server>& servers) {
  Gatherer gatherer(servers);
  for (const auto& unit : units_of(servers)) gatherer.add(unit);
  return gatherer.finish();
}

}  // namespace relevo::cli::keepalived
