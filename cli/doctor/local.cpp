// Combines the sources of facts on one host.
#include "cli/doctor/local.hpp"

#include <filesystem>

#include <nlohmann/json.hpp>

#include "cli/doctor/agents.hpp"
#include "cli/doctor/firewall.hpp"
#include "cli/doctor/listeners.hpp"
#include "cli/doctor/network.hpp"
#include "cli/doctor/storage.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/support/firewall.hpp"
#include "cli/support/process.hpp"
#include "cli/support/stalls.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/doctor/selinux.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

constexpr Duration daemon_timeout = 5s;

/// The work of this node, and the results that it has published.
struct LocalWork {
  std::vector<ResourceCheck> checks;
  std::vector<FenceQuery> queries;
  std::set<std::string> virtual_addresses;
  takeover::Record published;
  std::optional<takeover::Listeners> published_listeners;
};

LocalWork plan_work(const LocalCib& cib, const std::string& name, bool with_checks, bool with_queries) {
  LocalWork work;
  if (!cib.document) return work;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(*cib.document, now.at, now.utc_offset);
  const auto node = scheduler::find_node(cluster, name);
  if (!node) return work;
  if (with_checks) work.checks = plan_resource_checks(cluster, *node);
  if (with_queries && !cib.is_fencing) work.queries = plan_fence_queries(*cib.document, cluster, name);
  work.published = takeover::record_of(cluster.nodes[*node]);
  work.published_listeners = takeover::listeners_of(cluster.nodes[*node]);
  work.virtual_addresses = virtual_addresses(cluster, *node);
  return work;
}

/// Returns the results of the checks in the form that the node publishes.
takeover::Record results_of(const LocalWork& work, const std::map<std::string, ResourceFacts>& facts) {
  takeover::Record record;
  for (const auto& check : work.checks) {
    const auto old = work.published.find(check.key);
    if (const auto result = published_result(facts.at(check.id)))
      record[check.key] = *result;
    else if (old != work.published.end() && old->second.has_finding())
      record.insert(*old);  // a timeout must not clear a warning
  }
  return record;
}

/// Writes the results if they have changed. The write makes the DC plan again, so it normally needs an idle cluster.
Status publish(const io::Root& root, const LocalWork& work, const takeover::Record& record,
               const std::optional<takeover::Listeners>& listeners, bool needs_idle) {
  if (record == work.published && listeners == work.published_listeners) return {};
  const auto cib = read_local_cib(root);
  if (needs_idle ? !cib.is_idle : !cib.snapshot.synced || !cib.snapshot.quorate || cib.is_fencing)
    return fail(ErrorKind::try_again, msg::doctor::cluster_busy());
  auto client = resmgr::Client::connect(root.resmgr_socket(), daemon_timeout);
  if (!client) return pass(client.error());
  resmgr::AttributeUpdate update{cib.node, std::string(takeover::record_attribute)};
  if (!record.empty()) update.value = takeover::encode_record(record, listeners);
  return client->update_attribute(update);
}

void gather_free_space(const io::Root& root, HostFacts& facts) {
  for (const auto& directory : {root.state_dir(), root.log_dir()}) {
    // Before setup, only a parent of the directory exists.
    std::filesystem::path path = directory;
    while (path.has_relative_path() && !io::file_exists(path)) path = path.parent_path();
    std::error_code error;
    const auto space = std::filesystem::space(path, error);
    facts.free_bytes[directory] = error ? 0 : space.available;
  }
}

/// Returns the status report of the membership daemon, or null.
nlohmann::json gather_membership(const io::Root& root, HostFacts& facts) {
  const auto daemon = RingDaemon::connect(root.prefix, daemon_timeout);
  auto report = daemon ? (*daemon)->report("status") : pass(daemon.error());
  if (!report) {
    facts.daemon_error = report.error().reason;
    return {};
  }
  const auto& quorum = (*report)["quorum"];
  facts.is_arbiter_unreachable =
      resmgr::flag_of(quorum, "device_configured") && !resmgr::flag_of(quorum, "device_alive");
  facts.link_timeout_ms = resmgr::signed_of((*report)["options"], "link_timeout_ms");
  if (const auto statistics = (*daemon)->report("cmap-stats"))
    facts.longest_stall_ms = longest_stall_ms(*statistics, io::local_now().at, 24h);
  return std::move(*report);
}

/// Queries the devices in parallel. The queries to one device run in turn, because many devices allow only one session.
std::vector<FenceFacts> query_devices(const io::Root& root, const std::vector<FenceQuery>& queries,
                                      Clock::time_point deadline) {
  std::map<std::string, Parallel<Status>::Jobs> jobs;
  for (const auto& query : queries)
    jobs[query.device].emplace_back([=] { return query_fence_device(root, query, deadline); });
  std::map<std::string, Parallel<Status>> running;
  for (auto& [device, of_device] : jobs) running.try_emplace(device, std::move(of_device), 1U, deadline);
  std::map<std::string, std::size_t> next;
  std::vector<FenceFacts> facts;
  for (const auto& query : queries) {
    const auto result = running.at(query.device).take(next[query.device]++).value_or(fail(msg::doctor::no_answer()));
    facts.push_back({query.device, query.target, result ? UserMessage() : result.error().reason});
  }
  return facts;
}

}  // namespace

LocalCib read_local_cib(const io::Root& root) {
  LocalCib local;
  auto client = resmgr::Client::connect(root.resmgr_socket(), daemon_timeout);
  auto snapshot = client ? client->snapshot() : pass(client.error());
  if (snapshot) {
    local.node = snapshot->local_node;
    local.is_fencing = std::ranges::count(snapshot->fences, model::FenceState::pending, &model::Fence::state) != 0;
    local.is_idle = snapshot->idle && snapshot->quorate && snapshot->synced && !local.is_fencing;
  } else {
    local.error = snapshot.error().reason;
  }
  auto document =
      snapshot ? cib::Document::parse(snapshot->cib) : io::read_file(root.cib_file()).and_then(cib::Document::parse);
  // In safe mode, the configuration could crash this process too.
  if (document && cib::has_notice(*document, cib::safe_mode_notice))
    local.error = join_messages(cib::notices(*document), "; ");
  else if (document)
    local.document = std::move(*document);
  else if (snapshot)
    local.error = document.error().reason;
  if (snapshot) {
    local.snapshot = std::move(*snapshot);
    local.snapshot.cib.clear();
  }
  return local;
}

HostFacts gather_facts(const io::Root& root, const HostList& hosts, const Selection& selection) {
  constexpr std::size_t agent_threads = 4;
  const auto deadline = Clock::now() + 23s;
  const auto wants = [&](const char* area) { return selection.only.empty() || selection.only.starts_with(area); };
  const auto cib = read_local_cib(root);
  const auto work = plan_work(cib, cib.node.empty() ? hosts.local : cib.node, wants("takeover") || selection.record,
                              wants("fencing"));
  // The checks may open sockets themselves, so the sockets are listed first.
  auto listeners = find_listeners(work.checks, work.virtual_addresses, Clock::now() + 3s);
  auto resources =
      std::async(std::launch::async, [&] { return check_resources(root, work.checks, agent_threads, deadline); });
  auto fences = std::async(std::launch::async, [&] { return query_devices(root, work.queries, deadline); });
  const auto to_check = cib.document && wants("storage")
                            ? storage_resources(*cib.document, cib.node.empty() ? hosts.local : cib.node)
                            : std::vector<StorageResource>();
  auto storage = std::async(std::launch::async, [&] { return gather_storage(to_check, deadline); });
  auto denials = std::async(std::launch::async, [&] {
    return wants("hosts") ? read_denials(local_host_view(), io::local_now().at) : Denials{};
  });

  HostFacts facts;
  facts.version = RELEVO_VERSION;
  facts.is_configured = hosts.config.has_value();
  facts.config_error = hosts.config_error;
  facts.is_running = !cib.node.empty() || supervisor::any_daemon(supervisor::what_runs(root));
  if (facts.is_running) facts.daemon_error = cib.error;
  facts.starts_at_boot = supervisor::ServiceManager::select(root)->is_enabled();
  gather_free_space(root, facts);
  facts.firewall = local_firewall();
  const auto membership = facts.is_running ? gather_membership(root, facts) : nlohmann::json();
  if (wants("network"))
    gather_network(root, hosts, membership, facts);
  else if (wants("hosts"))
    facts.peers = measure_peers(root, hosts);
  facts.listeners = std::move(listeners);
  if (cib.document) facts.service_firewalls = read_service_firewalls(*cib.document, work.checks, deadline);
  facts.resources = resources.get();
  facts.fences = fences.get();
  facts.storage = storage.get();
  facts.denials = denials.get();
  if (!selection.record) return facts;
  const auto record = results_of(work, facts.resources);
  // The writes of the other hosts keep the cluster busy for a moment. A longer transition must not hide the results.
  auto published = publish(root, work, record, facts.listeners, true);
  for (const auto until = std::min(Clock::now() + 3s, deadline);
       !published && !cib.node.empty() && Clock::now() < until;) {
    pause_for(200ms);
    published = publish(root, work, record, facts.listeners, true);
  }
  if (!published) published = publish(root, work, record, facts.listeners, false);
  if (!published) facts.record_error = published.error().reason;
  return facts;
}

Status run_periodic_checks(const io::Root& root, bool all) {
  const auto cib = read_local_cib(root);
  if (!cib.is_idle) return fail(ErrorKind::try_again, msg::doctor::cluster_busy());
  auto work = plan_work(cib, cib.node, true, false);
  const auto listeners = find_listeners(work.checks, work.virtual_addresses, Clock::now() + 1min);
  takeover::Record passed;
  for (auto& check : work.checks) {
    // An unattended run leaves a running resource alone, unless its result is needed to judge another node's failure.
    check.may_test_configuration = !check.is_active || check.is_invalid_elsewhere;
    check.may_validate &= check.may_test_configuration;
    // A node makes fewer checks while it runs the resource, so it repeats them after a move.
    const auto old = work.published.find(check.key);
    if (old != work.published.end() && !old->second.has_finding() && old->second.coverage.made != 0 &&
        !old->second.coverage.is_inconclusive && old->second.was_active == check.is_active &&
        !(check.is_active && check.is_invalid_elsewhere))
      passed.insert(*old);
  }
  if (!all) std::erase_if(work.checks, [&](const ResourceCheck& check) { return passed.contains(check.key); });
  auto record = results_of(work, check_resources(root, work.checks, 1, Clock::now() + 8min));
  for (const auto& [key, old] : passed) {
    const auto now = record.find(key);
    // On the active node, the result of `relevo doctor` covers more checks than that of this run.
    if (!all || (old.was_active && now != record.end() && !now->second.has_finding())) record[key] = old;
  }
  return publish(root, work, record, listeners, true);
}

}  // namespace relevo::cli::doctor
