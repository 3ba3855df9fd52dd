// Combines the sources of facts on one host.
#include "cli/diagnosis/doctor/local.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include <nlohmann/json.hpp>

#include "cli/diagnosis/doctor/agents.hpp"
#include "cli/diagnosis/doctor/comparison.hpp"
#include "cli/diagnosis/doctor/firewall.hpp"
#include "cli/diagnosis/doctor/inventory.hpp"
#include "cli/diagnosis/doctor/listeners.hpp"
#include "cli/diagnosis/doctor/network.hpp"
#include "cli/diagnosis/doctor/publication.hpp"
#include "cli/diagnosis/doctor/storage.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/support/firewall.hpp"
#include "cli/support/process.hpp"
#include "cli/support/stalls.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/witness_report.hpp"
#include "common/witness/credentials.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/doctor/selinux.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

constexpr Duration daemon_timeout = 5s;

using FactsById = std::map<std::string, ResourceFacts>;

/// Returns the members `start` and `inventory` of each resource.
Result<FactsById> gather_starts(const io::Root& root, const LocalWork& work, Clock::time_point deadline) {
  auto stored = update_starts(root, work.scope, deadline);
  if (!stored) return pass(stored.error());
  // The margin lets this function return its other results after a timeout.
  auto facts = read_resource_inventories(root, work, *stored, deadline - 500ms);
  for (auto& [id, resource] : facts) {
    resource.start.evidence = (*stored)[id].evidence;
    resource.start.trial_error = (*stored)[id].trial_error;
  }
  return facts;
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
  if (const auto witness = quorum.find("witness"); witness != quorum.end())
    facts.witness = {resmgr::text_of(*witness, "state"), resmgr::text_of(*witness, "trouble"),
                     resmgr::signed_of(*witness, "checked_ms_ago")};
  else if (resmgr::flag_of(quorum, "device_configured"))
    facts.is_arbiter_unreachable = !resmgr::flag_of(quorum, "device_alive");
  facts.link_timeout_ms = resmgr::signed_of((*report)["options"], "link_timeout_ms");
  if (const auto statistics = (*daemon)->report("cmap-stats"))
    facts.longest_stall_ms = longest_stall_ms(*statistics, io::local_now().at, 24h);
  return std::move(*report);
}

/// Checks the file with the credentials of the witness, and records when a SAS token expires.
Status check_witness_credentials(const io::Root& root, const config::DeviceConfig& device, WitnessFacts& facts) {
  if (!device.witness) return {};
  const auto format = config::store_type(*device.witness).credentials;
  if (format == config::CredentialFormat::none) return {};
  const auto path = root.config_dir() + "/" + witness::credentials_file;
  const auto files = witness::select_files(
      device.witness->location, [&](const std::string& name) { return io::read_file(root.config_dir() + "/" + name); });
  if (!files) return pass(files.error());
  const auto credentials = witness::read_credentials(format, files->credentials);
  if (!credentials) return pass(credentials.error());
  facts.token_expiry = credentials->expires.value_or(WallTime{}).seconds;
  facts.has_temporary_key = credentials->is_temporary;
  struct stat file{};
  if (::stat(path.c_str(), &file) == 0 && (file.st_uid != ::geteuid() || (file.st_mode & (S_IRWXG | S_IRWXO)) != 0))
    return fail(msg::witness_report::credentials_exposed(path));
  return {};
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
  if (is_comparison_request(selection)) return gather_comparison_facts(root);
  constexpr std::size_t agent_threads = 4;
  const auto deadline = Clock::now() + 23s;
  const auto wants = [&](const char* area) { return selection.only.empty() || selection.only.starts_with(area); };
  const auto cib = read_local_cib(root);
  auto work = plan_work(cib, cib.node.empty() ? hosts.local : cib.node);
  auto& checks = work.scope.resources;
  if (!wants("takeover") && !selection.record) {
    checks.clear();
    work.data_units.clear();
  }
  if (!wants("fencing")) work.queries.clear();
  const auto find_starts = [root, work, deadline, is_due = !checks.empty() && !cib.node.empty()] {
    return is_due ? gather_starts(root, work, deadline) : FactsById();
  };
  Parallel<Result<FactsById>> starts({find_starts}, 1, deadline);
  // The checks may open sockets themselves, so the sockets are listed first.
  auto listeners = find_listeners(checks, work.virtual_addresses, Clock::now() + 3s);
  auto resources =
      std::async(std::launch::async, [&] { return check_resources(root, checks, agent_threads, deadline); });
  auto fences = std::async(std::launch::async, [&] { return query_devices(root, work.queries, deadline); });
  const auto to_check = cib.document && wants("storage")
                            ? storage_resources(*cib.document, cib.node.empty() ? hosts.local : cib.node)
                            : std::vector<StorageResource>();
  auto storage = std::async(std::launch::async, [&] { return gather_storage(to_check, deadline); });
  const auto searched = data_scope(root, work);
  auto data = std::async(std::launch::async, [&] { return scan_data(searched, deadline); });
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
  if (hosts.config)
    if (const auto checked = check_witness_credentials(root, hosts.config->quorum.device, facts.witness); !checked)
      facts.witness.credentials_error = checked.error().reason;
  if (wants("network"))
    gather_network(root, hosts, membership, facts);
  else if (wants("hosts"))
    facts.peers = measure_peers(root, hosts);
  facts.listeners = std::move(listeners);
  if (cib.document) facts.service_firewalls = read_service_firewalls(*cib.document, checks, deadline);
  facts.resources = resources.get();
  facts.fences = fences.get();
  facts.storage = storage.get();
  facts.denials = denials.get();
  const auto started = starts.take(0).value_or(fail(msg::doctor::no_answer()));
  for (const auto& [id, resource] : started.value_or(FactsById())) {
    facts.resources[id].start = resource.start;
    facts.resources[id].inventory = resource.inventory;
  }
  if (selection.record && !cib.node.empty()) facts.inventory = read_host_inventory();

  NewResults results;
  if (selection.record) results = {results_of(work, facts.resources), facts.listeners, facts.service_firewalls};
  results.data = data.get();
  auto known = searched.earlier;
  replace_data(known, searched.node, results.data);
  std::erase_if(known, [&](const takeover::DataPath& one) { return one.node != searched.node; });
  facts.data = std::move(known);
  if (wants("fencing") && work.may_query) results.fences = facts.fences;
  if (wants("storage")) results.storage = facts.storage;
  results.has_current_starts = started.has_value();
  if (results.record || results.fences || results.storage)
    if (const auto published = publish(root, results); !published) facts.record_error = published.error().reason;
  return facts;
}

Status run_periodic_checks(const io::Root& root, bool all) {
  const auto cib = read_local_cib(root);
  if (!cib.is_idle) return fail(ErrorKind::try_again, msg::doctor::cluster_busy());
  auto work = plan_work(cib, cib.node);
  auto checks = work.scope.resources;
  const auto listeners = find_listeners(checks, work.virtual_addresses, Clock::now() + 1min);
  takeover::Record passed;
  for (auto& check : checks) {
    // An unattended run leaves a running resource alone, unless its result is needed to judge another node's failure.
    check.may_test_configuration = !check.is_active || check.is_invalid_elsewhere;
    check.may_validate &= check.may_test_configuration;
    // A node makes fewer checks while it runs the resource, so it repeats them after a move.
    const auto old = work.record.find(check.key);
    if (old != work.record.end() && !old->second.has_finding() && old->second.coverage.made != 0 &&
        !old->second.coverage.is_inconclusive && old->second.was_active == check.is_active &&
        !(check.is_active && check.is_invalid_elsewhere))
      passed.insert(*old);
  }
  if (!all) std::erase_if(checks, [&](const ResourceCheck& check) { return passed.contains(check.key); });
  auto record = results_of(work, check_resources(root, checks, 1, Clock::now() + 8min));
  for (const auto& [key, old] : passed) {
    const auto now = record.find(key);
    // On the active node, the result of `relevo doctor` covers more checks than that of this run.
    if (!all || (old.was_active && now != record.end() && !now->second.has_finding())) record[key] = old;
  }
  NewResults results{record, listeners};
  if (!cib.document) return {};
  results.data = scan_data(data_scope(root, work), Clock::now() + 1min);
  const auto deadline = Clock::now() + 1min;
  results.firewalls = read_service_firewalls(*cib.document, work.scope.resources, deadline);
  // Only `relevo doctor` looks for these two kinds of fault, but their repair must not need a command.
  restore_findings(root, work);
  results.has_all_fences = false;
  std::erase_if(work.queries, [&](const FenceQuery& one) {
    return !work.observations.failed_queries.contains({work.device_keys[one.device], one.target});
  });
  if (work.may_query && read_local_cib(root).is_idle) results.fences = query_devices(root, work.queries, deadline);
  if (!work.observations.storage_failures.empty())
    results.storage = gather_storage(storage_resources(*cib.document, cib.node), deadline);
  results.has_current_starts =
      update_starts(root, plan_work(read_local_cib(root), cib.node).scope, Clock::now() + 1min).has_value();
  return publish_if_idle(root, results).map([&] { compare_periodically(root, all); });
}

Status refresh_starts(const io::Root& root) {
  const auto cib = read_local_cib(root);
  if (!cib.is_idle) return fail(ErrorKind::try_again, msg::doctor::cluster_busy());
  const auto work = plan_work(cib, cib.node);
  const auto starts = update_starts(root, work.scope, Clock::now() + 1min);
  // The results of the static checks are lost at a reboot, and while a resource is banned from the node.
  if (starts && std::ranges::any_of(work.scope.resources, [&](const ResourceCheck& one) {
        return starts->at(one.id).evidence.has_passed && !work.record.contains(one.key);
      }))
    return run_periodic_checks(root, false);
  return publish_if_idle(root, {.has_current_starts = starts.has_value()});
}

}  // namespace relevo::cli::doctor
