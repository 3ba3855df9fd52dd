// Collects the configuration and the state of this node, and passes them to the checks in checks.cpp.
#include "cli/import/pacemaker/preflight.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "cli/admin/sbd/devices.hpp"
#include "cli/diagnosis/doctor/storage.hpp"
#include "cli/import/pacemaker/boot_settings.hpp"
#include "cli/import/pacemaker/placement.hpp"
#include "cli/import/pacemaker/sbd_checks.hpp"
#include "cli/import/pacemaker/secret_files.hpp"
#include "cli/import/pacemaker/stack.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/dlm.hpp"
#include "common/io/echo.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/migrate.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::cli::migrate {
namespace {

void add(Findings& to, Findings from) { std::move(from.begin(), from.end(), std::back_inserter(to)); }

/// The input of the remaining checks. It is available only if the current stack is running and its files are readable.
struct PreflightInput {
  config::ClusterConfig config;
  cib::Document cib;
};

/// Checks the prerequisites, and reads the configuration and the CIB. Adds any failures to `out`.
std::optional<PreflightInput> read_preflight_input(const Stack& from, const Stack& to, Findings& out) {
  for (const auto* stack : {&from, &to})
    if (const auto installed = check_installed(*stack); !installed)
      out.push_back({Severity::fail, installed.error().reason});
  const io::Root root;
  if (io::file_exists(root.cluster_conf()))
    out.push_back({Severity::fail, msg::migrate::cluster_conf_exists(root.cluster_conf(), root.corosync_conf()),
                   msg::migrate::remedy_remove_cluster_conf(root.corosync_conf())});
  if (exit_code(out) != 0) return std::nullopt;
  auto config = supervisor::check_config(root);
  if (!config) out.push_back({Severity::fail, config.error().reason});
  if (config)
    if (const auto key = supervisor::check_key(root, *config); !key)
      out.push_back({Severity::fail, key.error().reason});
  if (!is_active(from.manager_unit)) {
    out.push_back({Severity::fail, msg::migrate::stack_not_running(from.name),
                   msg::migrate::remedy_start_stack(from.manager_unit)});
    return std::nullopt;
  }
  auto cib = read_cib(from);
  if (!cib) out.push_back({Severity::fail, msg::migrate::cib_unreadable(cib.error().reason)});
  if (!config || !cib) return std::nullopt;
  return PreflightInput{std::move(*config), std::move(*cib)};
}

/// Reports the online nodes that do not answer an ICMP echo request. Relevo detects a node failure sooner if they do.
/// Addresses that are host names are not checked.
Findings check_ping(const Stack& from, const std::set<std::string>& online, const config::ClusterConfig& config) {
  const auto self = run_stack_tool(from, "crm_node", {"--name"});
  const auto own = std::find_if(config.nodes.begin(), config.nodes.end(),
                                [&](const auto& node) { return self && node.name == trim(*self); });
  const auto local = own == config.nodes.end() ? std::nullopt : parse_ip(config::first_address(*own));
  if (!local) return {};
  auto socket = io::EchoSocket::open(*local);
  if (!socket) return {};
  std::map<Address, std::string> unanswered;
  for (const auto& node : config.nodes)
    if (const auto address = parse_ip(config::first_address(node));
        address && *address != *local && online.contains(node.name))
      unanswered[*address] = node.name;
  for (const auto& [address, name] : unanswered) socket->ask(address);
  (void)wait_until(
      [&] {
        for (const auto& address : socket->answers()) unanswered.erase(address);
        return unanswered.empty();
      },
      std::chrono::seconds(1));
  Findings out;
  for (const auto& [address, name] : unanswered)
    out.push_back(
        {Severity::warn, msg::migrate::no_ping_reply(name, ip_text(address)), msg::migrate::remedy_allow_icmp()});
  return out;
}

std::set<std::string> process_names() {
  std::set<std::string> names;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", ignored))
    if (const auto name = io::read_file(entry.path() / "comm", 64)) names.emplace(trim(*name));
  return names;
}

/// Checks that DRBD's handlers work with Pacemaker and, unless this is a rollback, with Relevo.
Findings check_handlers(const Stack& from, const cib::Document& cib, bool is_rollback) {
  const auto self = run_stack_tool(from, "crm_node", {"--name"});
  const auto host = doctor::local_host_view();
  Findings out;
  for (const auto& resource :
       doctor::storage_resources(cib, self ? std::string(trim(*self)) : sbd_admin::local_host_name())) {
    auto problems = relevo::doctor::check_handlers_under_pacemaker(host, resource);
    // The other storage checks do not depend on the stack.
    if (!is_rollback && relevo::doctor::checks_of(resource).contains(relevo::doctor::tools_check))
      for (auto& problem : relevo::doctor::check_storage(host, resource))
        if (problem.check == relevo::doctor::tools_check) problems.push_back(std::move(problem));
    for (const auto& one : problems)
      out.push_back({one.is_failure ? Severity::fail : Severity::warn, one.evidence, one.remedy});
  }
  return out;
}

/// The host is checked only after the resources have stopped, because its remedy does not apply to resources.
Findings check_dlm(const cib::Document& cib, std::string_view program) {
  auto resources = check_dlm_resources(cib, io::local_now(), program);
  return resources.empty() ? preflight_resume() : resources;
}

/// Does not open the watchdog, which the running stack uses.
sbd_admin::NodeReport inspect_sbd() { return sbd_admin::inspect_local_node({}, {}, sbd_admin::Inspection::devices); }

}  // namespace

Findings preflight_resume() { return check_dlm_host(process_names(), io::dlm_lockspaces()); }

Findings preflight_migration() {
  Findings out;
  const auto input = read_preflight_input(pacemaker_stack(), relevo_stack(), out);
  if (!input) return out;
  const auto online = online_nodes(input->cib, io::local_now());
  add(out, check_members(online, input->config, input->cib));
  add(out, check_ping(pacemaker_stack(), online, input->config));
  add(out, check_corosync_conf(input->config, io::Root{}.corosync_conf(), input->cib));
  add(out, check_cib(input->cib));
  add(out, check_handlers(pacemaker_stack(), input->cib, false));
  add(out, check_secret_import({}, input->cib));
  auto processes = process_names();
  if (uses_sbd(input->cib)) {
    processes.erase("sbd");
    add(out, check_sbd(input->config, input->cib, sbd_admin::local_host_name(), inspect_sbd()));
  }
  add(out, check_host(processes));
  add(out, check_other_starters());
  add(out, check_dlm(input->cib, "pcs"));
  add(out, check_agents(input->cib, [](const auto& standard, const auto& provider, const auto& type) {
        const auto installed = metadata::types(standard, provider);
        return std::find(installed.begin(), installed.end(), type) != installed.end();
      }));
  for (const auto* file :
       {"/etc/default/corosync", "/etc/default/pacemaker", "/etc/sysconfig/corosync", "/etc/sysconfig/pacemaker"})
    if (const auto text = io::read_file(file)) add(out, check_defaults_file(file, *text));
  add(out, check_placement(input->cib, io::local_now()));
  return out;
}

Findings preflight_rollback() {
  Findings out;
  const auto input = read_preflight_input(relevo_stack(), pacemaker_stack(), out);
  if (!input) return out;
  add(out, check_members(online_nodes(input->cib, io::local_now()), input->config, input->cib));
  if (const auto valid = run_stack_tool(pacemaker_stack(), "corosync", {"-t"}); !valid)
    out.push_back({Severity::fail, msg::migrate::corosync_conf_rejected(valid.error().reason)});
  const auto key = io::read_file(io::Root{}.corosync_authkey());
  add(out, check_rollback(input->cib, input->config, key.value_or("")));
  add(out, check_dlm(input->cib, "relevo"));
  add(out, check_handlers(relevo_stack(), input->cib, true));
  add(out, check_secret_export({}, input->cib));
  if (uses_sbd(input->cib))
    add(out, check_sbd_rollback(input->cib, inspect_sbd(),
                                run_tool("systemctl", {"is-enabled", "sbd.service"}).has_value()));
  return out;
}

}  // namespace relevo::cli::migrate
