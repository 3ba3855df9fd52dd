// The standby node fetches the digests of the active node through relevo-hostd. Both sides are therefore read at the
// same time, and no digest of a file reaches the CIB.
#include "cli/diagnosis/doctor/comparison.hpp"

#include <unistd.h>

#include "cli/diagnosis/doctor/codec.hpp"
#include "cli/diagnosis/doctor/inventory.hpp"
#include "cli/diagnosis/doctor/service_host.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/check_options.hpp"
#include "resmgr/doctor/host_comparison.hpp"
#include "resmgr/doctor/routes.hpp"
#include "resmgr/model/comparison_attributes.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/takeover/comparison_findings.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

/// `relevo doctor` requests whole areas. Release 0.4.0 rejects this ID, and so does not run all checks instead.
constexpr const char* comparison_selection = "takeover.certificates";

scheduler::ClusterState present_state(const cib::Document& document) {
  const auto now = io::local_now();
  return scheduler::read_cluster_state(document, now.at, now.utc_offset);
}

HostFacts comparison_facts(const io::Root& root, const LocalWork& work) {
  HostFacts facts;
  facts.inventory = read_host_inventory();
  facts.resources = read_resource_inventories(root, work, std::nullopt, Clock::now() + 20s);
  for (const auto& check : work.scope.resources) {
    auto& resource = facts.resources[check.id];
    resource.lacks_storage = check.lacks_storage;
    if (work.record.contains(check.key)) resource.service.coverage = work.record.at(check.key).coverage;
  }
  return facts;
}

HostFacts request_comparison_facts(const io::Root& root, const std::string& node) {
  const auto reply = hostd::client::request_on(root, node, hostd::ops.doctor_facts, {comparison_selection, false});
  if (reply) return decode_facts(reply->text);
  HostFacts facts;
  facts.error = reply.error().reason;
  return facts;
}

/// Returns a digest of the inputs that are cheap to read. A change of them does not wait for the hourly comparison.
std::string comparison_trigger(const scheduler::ClusterState& cluster, const LocalWork& work) {
  const auto host = local_service_host(Clock::now(), [] {});
  std::string text;
  for (const auto& check : work.scope.resources)
    text += fmt::format("{} {}\n", check.key, join(local_file_patterns(check), ","));
  for (const auto& [id, node] : reference_nodes(cluster)) text += fmt::format("{} {}\n", id, node);
  for (const auto& route : read_host_inventory().value_or(HostInventory()).routes)
    if (!route.is_dynamic || route.prefix == 0) text += destination_text(route) + "\n";
  for (const auto& node : cluster.nodes) {
    const auto comparison = takeover::comparison_of(node);
    for (const auto& one : comparison.certificates) {
      text += one.fingerprint;
      if (node.name == work.scope.node) text += host.read(one.path, max_service_file).value_or("");
    }
    // A certificate gets closer to its expiry without any change.
    if (node.name == work.scope.node) text += takeover::certificate_alert(node.name, comparison, cluster.now);
  }
  return model::md5_hex(text);
}

/// A periodic run has only the facts for the comparison of the local node, and writes only while the cluster is idle.
Status write_comparisons(const io::Root& root, const Hosts& hosts, bool is_periodic) {
  const auto cib = read_local_cib(root);
  if (!cib.document || cib.node.empty()) return fail(ErrorKind::not_connected, msg::doctor::cluster_busy());
  const auto cluster = present_state(*cib.document);
  std::vector<resmgr::AttributeUpdate> updates;
  for (const auto& [name, host] : hosts) {
    const auto index = scheduler::find_node(cluster, name);
    if (!host.inventory || !index || !cluster.nodes[*index].online || (is_periodic && name != cib.node)) continue;
    const auto comparison = compare_host(hosts, cluster, *index);
    for (const auto& [attribute, value] :
         {std::pair(model::comparison_attribute, takeover::encode_comparison(comparison, takeover::max_record_size)),
          std::pair(model::certificate_alert_attribute, takeover::certificate_alert(name, comparison, cluster.now))})
      if (value != takeover::node_attribute(cluster.nodes[*index], attribute))
        updates.push_back({name, attribute, value.empty() ? std::nullopt : std::optional(value)});
  }
  if (updates.empty()) return {};
  if (is_periodic ? !cib.is_idle : !cib.snapshot.synced || !cib.snapshot.quorate || cib.is_fencing)
    return fail(ErrorKind::try_again, msg::doctor::cluster_busy());
  auto client = resmgr::Client::connect(root.resmgr_socket(), 5s);
  if (!client) return pass(client.error());
  for (const auto& update : updates)
    if (auto written = client->update_attribute(update); !written) return written;
  return {};
}

}  // namespace

bool is_comparison_request(const Selection& selection) {
  return !selection.record && selection.only == comparison_selection;
}

HostFacts gather_comparison_facts(const io::Root& root) {
  const auto cib = read_local_cib(root);
  return comparison_facts(root, plan_work(cib, cib.node));
}

Status publish_comparisons(const io::Root& root, const Hosts& hosts) { return write_comparisons(root, hosts, false); }

void compare_periodically(const io::Root& root, bool is_forced) {
  const auto cib = read_local_cib(root);
  if (!cib.document) return;
  const auto cluster = present_state(*cib.document);
  const auto node = scheduler::find_node(cluster, cib.node);
  if (!node) return;
  const auto work = plan_work(cib, cib.node);
  const auto file = root.run_dir() + "/comparison.trigger";
  const auto trigger = comparison_trigger(cluster, work);
  if (!is_forced && io::read_file(file) == trigger && takeover::comparison_of(cluster.nodes[*node]).differences.empty())
    return;
  ::unlink(file.c_str());
  Hosts hosts{{cib.node, comparison_facts(root, work)}};
  std::set<std::string> resources;
  for (const auto& check : work.scope.resources) resources.insert(check.id);
  for (const auto& other : nodes_to_compare(cluster, *node, resources))
    hosts[other] = request_comparison_facts(root, other);
  // The results of the other checks have just been written, which keeps the cluster busy for a moment.
  const bool is_published = wait_until([&] { return write_comparisons(root, hosts, true).has_value(); }, 10s, 500ms);
  // A node loses its attribute when it leaves. Without the file, it then finds its differences again at once.
  if (is_published && compare_host(hosts, cluster, *node).differences.empty())
    (void)io::write_file_durably(file, trigger, 0600);
}

}  // namespace relevo::cli::doctor
