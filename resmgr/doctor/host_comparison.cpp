// `relevo doctor` and the periodic checks both call compare_host(), so they cannot disagree.
#include "resmgr/doctor/host_comparison.hpp"

#include <algorithm>
#include <functional>

#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/routes.hpp"
#include "resmgr/doctor/work.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::doctor {
namespace {

using takeover::Difference;
using takeover::DifferenceKind;

ManagedNetwork managed_network(const scheduler::ClusterState& cluster, scheduler::NodeIndex node) {
  ManagedNetwork managed{virtual_addresses(cluster, node)};
  for (const auto& resource : cluster.resources)
    if (takeover::is_service(resource) && resource.type == "Route")
      for (const auto& [name, value] : scheduler::parameters(cluster, resource.instances[0], node))
        if (name == "destination") managed.destinations.emplace(value);
  return managed;
}

std::map<std::string, DifferenceKind> path_differences(const ResourceFacts& own, const ResourceFacts& reference) {
  const bool may_generate_files = own.service.coverage.is_inconclusive && !own.lacks_storage;
  auto paths = file_differences(own.start.installed.files, reference.start.installed.files, may_generate_files);
  paths.merge(file_differences(own.inventory.named_files, reference.inventory.named_files, may_generate_files));
  for (const auto& certificate : reference.inventory.certificates) {
    const auto copy = std::ranges::find(own.inventory.certificates, certificate.path, &takeover::Certificate::path);
    if (copy == own.inventory.certificates.end()) {
      if (!may_generate_files) paths[certificate.path] = DifferenceKind::certificate_missing;
    } else if (copy->fingerprint != certificate.fingerprint) {
      paths[certificate.path] = DifferenceKind::certificate_differs;
    }
  }
  return paths;
}

/// Builds the comparison of one node.
class HostComparer {
 public:
  HostComparer(const Hosts& hosts, const scheduler::ClusterState& cluster, scheduler::NodeIndex node)
      : hosts_(hosts),
        cluster_(cluster),
        node_(node),
        name_(cluster.nodes[node].name),
        published_(takeover::comparison_of(cluster.nodes[node])) {}

  takeover::Comparison run() && {
    const auto* own = inventory_of(name_);
    if (own == nullptr) return std::move(published_);
    const auto references = reference_nodes(cluster_);
    std::set<std::string> resources;
    for (const auto& [id, facts] : hosts_.at(name_).resources) {
      resources.insert(id);
      add_own_facts(id, facts.inventory);
      if (const auto found = references.find(id); found != references.end() && found->second != name_)
        compare_resource(id, facts, *own, found->second);
    }
    for (const auto& reference : nodes_to_compare(cluster_, node_, resources)) compare_routes(*own, reference);
    return std::move(result_);
  }

 private:
  [[nodiscard]] const HostInventory* inventory_of(const std::string& host) const {
    const auto found = hosts_.find(host);
    if (found == hosts_.end()) return nullptr;
    const auto& inventory = found->second.inventory;
    return inventory ? &*inventory : nullptr;
  }

  void keep_published(const std::function<bool(const Difference&)>& test) {
    std::ranges::copy_if(published_.differences, std::inserter(result_.differences, result_.differences.end()), test);
  }

  void add_own_facts(const std::string& id, const ResourceInventory& inventory) {
    if (!inventory.is_known) {
      for (const auto& one : published_.certificates)
        if (one.resource == id) result_.certificates.insert(one);
      return keep_published([&](const Difference& one) { return one.resource == id && one.reference.empty(); });
    }
    for (auto one : inventory.certificates) {
      one.resource = id;
      result_.certificates.insert(std::move(one));
    }
    if (inventory.closed_probe_port != 0)
      result_.differences.insert(
          {DifferenceKind::probe_port_closed, id, "", std::to_string(inventory.closed_probe_port)});
  }

  void compare_resource(const std::string& id, const ResourceFacts& own, const HostInventory& own_host,
                        const std::string& reference) {
    // One resource must not use up the attribute. A finding names only the first files anyway.
    constexpr std::size_t max_files = 20;
    const auto keep = [&] {
      keep_published([&](const Difference& one) { return one.resource == id && one.reference == reference; });
    };
    const auto* other_host = inventory_of(reference);
    if (other_host == nullptr) return keep();
    const auto& resources = hosts_.at(reference).resources;
    // A node in maintenance checks no resource.
    if (!resources.contains(id)) return;
    const auto& other = resources.at(id);
    if (!own.inventory.is_known || !other.inventory.is_known) {
      result_.differences.insert({DifferenceKind::not_compared, id, reference});
      return keep();
    }
    const auto patterns = local_patterns(id);
    std::size_t files = 0;
    for (const auto& [path, kind] : path_differences(own, other))
      if (!takeover::matches_local_files(path, patterns) &&
          (kind < DifferenceKind::file_differs || ++files <= max_files))
        result_.differences.insert({kind, id, reference, path});
    if (!own.inventory.awaits_file_system) return;
    auto accounts = own.inventory.accounts;
    accounts.insert(other.inventory.accounts.begin(), other.inventory.accounts.end());
    for (auto one : owner_differences(accounts, own_host.accounts, other_host->accounts)) {
      one.resource = id;
      one.reference = reference;
      result_.differences.insert(std::move(one));
    }
  }

  [[nodiscard]] std::vector<std::string> local_patterns(const std::string& id) const {
    if (const auto index = scheduler::find_resource(cluster_, id))
      for (const auto& [name, value] : scheduler::meta_attributes(cluster_, *index))
        if (name == "relevo-local-files") return split(value, ',');
    return {};
  }

  void compare_routes(const HostInventory& own, const std::string& reference) {
    constexpr std::size_t max_routes = 10;
    if (const auto* other = inventory_of(reference)) {
      std::size_t routes = 0;
      for (const auto& destination : missing_routes(own, *other, managed_network(cluster_, node_)))
        if (++routes <= max_routes || destination.ends_with("/0"))
          result_.differences.insert({DifferenceKind::route_missing, "", reference, destination});
      return;
    }
    keep_published([&](const Difference& one) {
      return one.kind == DifferenceKind::route_missing && one.reference == reference &&
             std::ranges::count(own.routes, one.subject, destination_text) == 0;
    });
    // An earlier release sends no inventory, or rejects the request for one. No administrator can repair that.
    const auto host = hosts_.find(reference);
    const bool is_earlier_release =
        host != hosts_.end() &&
        (host->second.error.empty() || !host->second.error.find(msg::doctor::request_invalid).empty());
    const auto index = scheduler::find_node(cluster_, reference);
    if (!is_earlier_release && index && cluster_.nodes[*index].online)
      result_.differences.insert({DifferenceKind::not_compared, "", reference});
  }

  const Hosts& hosts_;
  const scheduler::ClusterState& cluster_;
  scheduler::NodeIndex node_;
  std::string name_;
  takeover::Comparison published_, result_;
};

}  // namespace

std::map<std::string, std::string> reference_nodes(const scheduler::ClusterState& cluster) {
  std::map<std::string, std::string> references;
  for (const auto& resource : cluster.resources) {
    if (!takeover::is_service(resource)) continue;
    std::set<std::pair<bool, std::string_view>> candidates;
    for (const auto index : resource.histories) {
      const auto& history = cluster.histories[index];
      const auto& node = cluster.nodes[history.node];
      if (is_active(history.role) && node.kind == scheduler::NodeKind::cluster)
        candidates.emplace(history.role != scheduler::Role::promoted, node.name);
    }
    if (!candidates.empty()) references.emplace(resource.id, candidates.begin()->second);
  }
  return references;
}

std::set<std::string> nodes_to_compare(const scheduler::ClusterState& cluster, scheduler::NodeIndex node,
                                       const std::set<std::string>& resources) {
  std::set<std::string> nodes;
  for (const auto& [id, reference] : reference_nodes(cluster))
    if (resources.contains(id)) nodes.insert(reference);
  // A failover to a node that lacks a route must not end the finding, because clients are affected from then on.
  for (const auto& one : takeover::comparison_of(cluster.nodes[node]).differences)
    if (one.kind == DifferenceKind::route_missing && scheduler::find_node(cluster, one.reference))
      nodes.insert(one.reference);
  nodes.erase(std::string(cluster.nodes[node].name));
  return nodes;
}

std::map<std::string, DifferenceKind> file_differences(const FileDigests& own, const FileDigests& reference,
                                                       bool may_generate_files) {
  std::map<std::string, DifferenceKind> files;
  for (const auto& [path, digests] : reference)
    if (const auto found = own.find(path); found == own.end()) {
      if (!may_generate_files) files[path] = DifferenceKind::file_missing;
    } else if (std::ranges::find_first_of(digests, found->second) == digests.end()) {
      files[path] = DifferenceKind::file_differs;
    }
  for (const auto& [path, digests] : own)
    if (!reference.contains(path)) files[path] = DifferenceKind::file_extra;
  return files;
}

std::vector<Difference> owner_differences(const std::set<std::string>& accounts, const AccountIds& own,
                                          const AccountIds& reference) {
  std::vector<Difference> differences;
  for (const auto& name : accounts)
    if (own.contains(name) && reference.contains(name) && own.at(name) != reference.at(name))
      differences.push_back({DifferenceKind::owner_differs, "", "", name, own.at(name), reference.at(name)});
  return differences;
}

takeover::Comparison compare_host(const Hosts& hosts, const scheduler::ClusterState& cluster,
                                  scheduler::NodeIndex node) {
  return HostComparer(hosts, cluster, node).run();
}

}  // namespace relevo::doctor
