// A trial starts the subject after the resources that the cluster would start before it on that node.
#include "cli/diagnosis/trial/plan/plan.hpp"

#include <algorithm>

#include "cli/plans/service/configuration.hpp"
#include "common/health/check.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/edit/resource_address.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/storage_agents.hpp"
#include "resmgr/scheduler/ordering/agent_meta.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::cli::trial {
namespace {

using relevo::doctor::ResourceCheck;
using scheduler::ClusterState;
using scheduler::ResourceIndex;

Subject subject_of(const ClusterState& cluster, const service::Service& service) {
  Subject subject{service.definition.name, {}};
  for (const auto& id : service.parts())
    if (const auto index = find_resource(cluster, id); index && id != service.gateway_id)
      subject.primitives.insert(*index);
  return subject;
}

/// One pass of a check proves the start. Further passes at a long interval could exceed the time limit of the trial.
std::string without_rise(const std::string& text) {
  auto options = health::parse_options(text);
  if (!options || options->rise == 0) return text;
  options->rise = 0;
  return health::options_text(*options).append(health::without_options(text));
}

Obstacle obstacle_of(const ClusterState& cluster, ResourceIndex index, const std::set<ResourceIndex>& prerequisites) {
  const auto& resource = cluster.resources[index];
  const auto is_storage = [&](ResourceIndex one) {
    return model::storage_layer(cluster.resources[one].type) != model::StorageLayer::none;
  };
  // Without its data, a service can still start and answer, which would prove nothing.
  if (is_storage(index) || std::ranges::any_of(prerequisites, is_storage)) return Obstacle::storage;
  return takeover::supports_trial(resource) ? Obstacle::none : Obstacle::agent;
}

}  // namespace

Result<Subject> find_subject(const cib::Document& document, const ClusterState& cluster, const std::string& name) {
  if (const auto service = service::find_service(document, name)) return subject_of(cluster, *service);
  const auto id = edit::resolve_resource(document, name);
  if (!id) return pass(id.error());
  for (const auto& service : service::find_services(document))
    if (service::is_listed(service.parts(), *id)) return subject_of(cluster, service);
  const auto index = find_resource(cluster, *id);
  if (!index || cluster.resources[*index].is_fence_device())
    return fail(ErrorKind::not_found, msg::trial::unknown_subject(name));
  const auto primitives = primitives_of(cluster, *index);
  return Subject{*id, {primitives.begin(), primitives.end()}};
}

std::vector<Subject> all_subjects(const cib::Document& document, const ClusterState& cluster) {
  std::vector<Subject> subjects;
  std::set<ResourceIndex> covered;
  std::set<std::string> groups;
  for (const auto& service : service::find_services(document)) {
    const auto& subject = subjects.emplace_back(subject_of(cluster, service));
    covered.insert(subject.primitives.begin(), subject.primitives.end());
    if (const auto gateway = find_resource(cluster, service.gateway_id)) covered.insert(*gateway);
    groups.insert({service.group_id, service.clone_id});
  }
  for (const auto index : cluster.resources.indexes()) {
    if (covered.contains(index) || !takeover::is_service(cluster.resources[index])) continue;
    // A resource that was added to the group of a service is not a part of that service.
    const auto top = top_of(cluster, index);
    const auto chosen = groups.contains(std::string(cluster.resources[top].id)) ? index : top;
    const auto primitives = primitives_of(cluster, chosen);
    subjects.push_back({std::string(cluster.resources[chosen].id), {primitives.begin(), primitives.end()}});
    covered.insert(primitives.begin(), primitives.end());
  }
  return subjects;
}

Step step_of(const ClusterState& cluster, ResourceIndex index, scheduler::NodeIndex node, const ResourceCheck& check) {
  Step step{check.id,         {},
            check.provider,   check.type,
            check.parameters, default_operation(cluster, index, "start").timeout.count()};
  for (const auto operation : cluster.resources[index].operations)
    if (cluster.operations[operation].name == "start") step.timeout_ms = cluster.operations[operation].timeout.count();
  if (check.standard == "systemd")
    step.units = model::unit_members(check.type, check.parameter(model::units_variable));
  else
    step.parameters = scheduler::agent_variables(cluster, scheduler::instance_on(cluster, index, node), node, "start");
  if (const auto text = step.parameters.find(health::check_parameter); text != step.parameters.end())
    text->second = without_rise(text->second);
  return step;
}

Plan plan_trial(const ClusterState& cluster, scheduler::NodeIndex node, const Subject& subject,
                const std::vector<ResourceCheck>& resources) {
  const takeover::Dependencies dependencies(cluster);
  const auto check_of = [&](ResourceIndex index) {
    return std::ranges::find(resources, cluster.resources[index].id, &ResourceCheck::id);
  };
  const auto is_address = [&](ResourceIndex index) {
    return !relevo::doctor::address_parameter(cluster.resources[index].type).empty();
  };
  // The files of a running copy are inconsistent, so only the addresses of such a service are tried.
  const bool has_copy = std::ranges::any_of(subject.primitives, [&](ResourceIndex index) {
    return !is_address(index) && takeover::is_in_use_on(cluster, index, node);
  });
  Plan plan{{.mount_points = relevo::doctor::managed_mount_points(cluster, node)}, {}};
  // A resource has more prerequisites than any of its prerequisites, so their number gives the order.
  std::set<std::pair<std::size_t, ResourceIndex>> ordered;
  for (const auto index : subject.primitives) {
    const auto check = check_of(index);
    if (check == resources.end() || check->is_active || (has_copy && !is_address(index))) continue;
    auto needed = is_address(index) ? std::set<ResourceIndex>() : dependencies.prerequisites(index);
    std::erase_if(needed, [&](ResourceIndex other) {
      return check_of(other) == resources.end() && takeover::supports_trial(cluster.resources[other]);
    });
    if (const auto obstacle = obstacle_of(cluster, index, needed); obstacle != Obstacle::none) {
      plan.omitted[check->id] = obstacle;
      continue;
    }
    needed.insert(index);
    for (const auto one : needed)
      if (takeover::supports_trial(cluster.resources[one]))
        ordered.emplace(dependencies.prerequisites(one).size(), one);
  }
  for (const auto& [count, index] : ordered) {
    const auto& step = plan.order.steps.emplace_back(step_of(cluster, index, node, *check_of(index)));
    if (!check_of(index)->is_active) std::ranges::copy(step.units, std::back_inserter(plan.order.stopped_units));
  }
  return plan;
}

}  // namespace relevo::cli::trial
