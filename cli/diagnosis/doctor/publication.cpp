// Several processes of a node can publish at once. Each merges its part into the attribute under a lock.
#include "cli/diagnosis/doctor/publication.hpp"

#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

std::string findings_file(const io::Root& root) { return root.state_dir() + "/findings"; }

void merge_findings(const NewResults& results, LocalWork& work) {
  auto& out = work.observations;
  replace_data(out.data, work.scope.node, results.data);
  if (results.firewalls) {
    out.closed_ports.clear();
    for (const auto& [resource, firewall] : *results.firewalls)
      for (const auto& closed : firewall.closed)
        for (const auto& [first, last] : closed.ranges)
          out.closed_ports.insert({resource, closed.is_udp ? "UDP" : "TCP", first, last});
  }
  if (results.fences) {
    if (results.has_all_fences) out.failed_queries.clear();
    for (const auto& query : *results.fences) {
      out.failed_queries.erase({work.device_keys[query.device], query.target});
      if (!query.error.empty()) out.failed_queries.emplace(work.device_keys[query.device], query.target);
    }
  }
  if (results.storage) {
    // A check that has timed out shows no repair.
    std::erase_if(out.storage_failures, [&](const auto& old) {
      return std::ranges::none_of(*results.storage, [&](const StorageProblem& one) {
        return one.resource == old.first && one.evidence.is(msg::doctor::no_answer);
      });
    });
    for (const auto& problem : *results.storage)
      if (problem.is_failure && !problem.resource.empty()) out.storage_failures[problem.resource] = problem.check;
  }
}

/// Drops the data that is no longer a finding, and copies the findings of the other nodes.
void refresh_data(const LocalCib& cib, LocalWork& work) {
  // A configuration that may be outdated does not show that a service was removed.
  if (!cib.document || !cib.snapshot.synced || work.scope.node.empty()) return;
  auto& data = work.observations.data;
  const auto now = io::local_now();
  data = takeover::data_to_publish(scheduler::read_cluster_state(*cib.document, now.at, now.utc_offset),
                                   work.scope.node, data);
  if (data.empty()) return;
  const auto mounts = read_local_mounts(work.scope.mount_points);
  std::erase_if(data, [&](const takeover::DataPath& one) { return mounts.is_excluded(one.path); });
}

void replace_starts(const io::Root& root, const std::string& node, bool are_current, takeover::Observations& out) {
  out.starts.clear();
  for (const auto& [id, stored] : read_starts(root, node))
    if (stored.evidence != takeover::StartEvidence() &&
        ((are_current && !stored.stamp.empty()) || !takeover::is_proven(stored.evidence)))
      out.starts[stored.key] = stored.evidence;
}

Status write_results(const io::Root& root, const NewResults& results, bool needs_idle) {
  const auto lock = take_lock(root, "takeover", Clock::now() + 3s);
  const auto cib = read_local_cib(root);
  auto work = plan_work(cib, cib.node);
  const auto before = takeover::encode_record(work.record, work.listeners, work.observations);
  if (results.record) {
    work.record = *results.record;
    work.listeners = results.listeners;
  }
  restore_findings(root, work);
  merge_findings(results, work);
  refresh_data(cib, work);
  // With a full disk, the attribute still has the findings until the node leaves.
  const auto lasting = takeover::encode_observations(
      {{}, work.observations.failed_queries, work.observations.storage_failures, {}, work.observations.data},
      takeover::max_record_size);
  if (lock && io::read_file(findings_file(root)).value_or("") != lasting)
    (void)io::write_file_durably(findings_file(root), lasting, 0600);
  if (!results.keeps_starts) replace_starts(root, cib.node, results.has_current_starts, work.observations);
  const auto text = takeover::encode_record(work.record, work.listeners, work.observations);
  if (text == before) return {};
  if (!lock || (needs_idle ? !cib.is_idle : !cib.snapshot.synced || !cib.snapshot.quorate || cib.is_fencing))
    return fail(cib.node.empty() ? ErrorKind::not_connected : ErrorKind::try_again, msg::doctor::cluster_busy());
  auto client = resmgr::Client::connect(root.resmgr_socket(), 5s);
  if (!client) return pass(client.error());
  resmgr::AttributeUpdate update{cib.node, std::string(takeover::record_attribute)};
  if (!text.empty()) update.value = text;
  return client->update_attribute(update);
}

}  // namespace

LocalWork plan_work(const LocalCib& cib, const std::string& node) {
  LocalWork work;
  if (!cib.document) return work;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(*cib.document, now.at, now.utc_offset);
  const auto index = scheduler::find_node(cluster, node);
  if (!index) return work;
  work.scope = {node, plan_resource_checks(cluster, *index), {}, managed_mount_points(cluster, *index)};
  for (const auto one : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[one];
    work.scope.configured.emplace(resource.id);
    if (resource.is_fence_device() && !resource.instances.empty())
      work.device_keys.emplace(resource.id, takeover::record_key(cluster, one, *index));
  }
  if (!cib.is_fencing) work.queries = plan_fence_queries(*cib.document, cluster, node);
  work.may_query = !cib.is_fencing && std::ranges::none_of(cluster.nodes, &scheduler::Node::unclean);
  work.record = takeover::record_of(cluster.nodes[*index]);
  work.listeners = takeover::listeners_of(cluster.nodes[*index]);
  work.observations = takeover::observations_of(cluster.nodes[*index]);
  work.virtual_addresses = virtual_addresses(cluster, *index);
  work.data_units = takeover::data_units(cluster);
  return work;
}

void restore_findings(const io::Root& root, LocalWork& work) {
  auto stored = takeover::decode_observations(io::read_file(findings_file(root)).value_or(""));
  work.observations.failed_queries.merge(stored.failed_queries);
  work.observations.storage_failures.merge(stored.storage_failures);
  work.observations.data.merge(stored.data);
}

DataScope data_scope(const io::Root& root, LocalWork work) {
  restore_findings(root, work);
  return {work.scope.node, work.data_units, work.scope.mount_points, work.observations.data};
}

takeover::Record results_of(const LocalWork& work, const std::map<std::string, ResourceFacts>& facts) {
  takeover::Record record;
  for (const auto& check : work.scope.resources) {
    const auto old = work.record.find(check.key);
    const auto checked = facts.find(check.id);
    if (const auto result = checked == facts.end() ? std::nullopt : published_result(checked->second))
      record[check.key] = *result;
    else if (old != work.record.end() && (old->second.has_finding() || checked == facts.end()))
      record.insert(*old);  // a timeout must not clear a warning
  }
  return record;
}

Status publish_if_idle(const io::Root& root, const NewResults& results) { return write_results(root, results, true); }

Status publish(const io::Root& root, const NewResults& results) {
  // The writes of the other hosts keep the cluster busy for a moment.
  Status published;
  const auto is_settled = [&] {
    return (published = publish_if_idle(root, results)) || published.error().kind != ErrorKind::try_again;
  };
  return wait_until(is_settled, 3s, 200ms) ? published : write_results(root, results, false);
}

}  // namespace relevo::cli::doctor
