// The command `relevo import keepalived`: reads the files, matches them to nodes and prints the plan.
// It creates a cluster if there is none, and passes the plan to apply_import().
#include "cli/import/keepalived/import.hpp"

#include <net/if.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/import/keepalived/apply.hpp"
#include "cli/import/keepalived/import_change.hpp"
#include "cli/import/keepalived/node_address.hpp"
#include "cli/import/keepalived/node_matching.hpp"
#include "cli/import/keepalived/plan.hpp"
#include "cli/import/keepalived/run_file_export.hpp"
#include "cli/import/keepalived/script_inspection.hpp"
#include "cli/import/keepalived/timers.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/import_checks.hpp"
#include "common/message/codes/keepalived.hpp"
#include "common/message/codes/run.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/priorities.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::cli::keepalived {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view example_command = "relevo import keepalived node1=FILE node2=FILE --plan";

/// Returns the local host name without its domain.
std::string this_host() {
  const auto whole = cluster_admin::host_name();
  return whole.substr(0, whole.find('.'));
}

bool is_this_host(const std::string& name) { return equals_ignoring_case(name.substr(0, name.find('.')), this_host()); }

Configuration read_with(NodeFileReader& reader, const ConfigSource& source) {
  const auto file = reader.read_main();
  if (!file) {
    Configuration out;
    out.file = source.path;
    out.findings.add(Finding::Kind::error, {source.path, 0}, file.error().reason);
    return out;
  }
  auto text = parse_config(*file, source.host,
                           [&](const auto& name, const auto& from) { return reader.read_included(name, from); });
  // A failed copy leaves an empty file. Importing it would remove every address from that node.
  if (text.statements.empty() && !text.findings.has_errors())
    text.findings.add(Finding::Kind::error, {source.path, 0}, msg::keepalived::file_empty());
  for (auto& missing : text.missing_includes) missing.pattern = reader.in_system_directory(missing.pattern);
  return read_configuration(source.path, std::move(text));
}

void read_files(const std::vector<ConfigSource>& sources, std::vector<NodeFile>& servers) {
  auto configurations = read_node_configs(sources);
  for (std::size_t i = 0; i < servers.size(); ++i) servers[i].configuration = std::move(configurations[i]);
}

/// One file argument of the command.
struct FileArgument {
  std::string node;  ///< the node name; empty if the argument has none
  std::string path;
};

/// Parses `NODE=FILE` or `FILE`. An `=` after a slash is part of the path.
FileArgument parse_file_argument(const std::string& word) {
  const auto equals = word.find('=');
  if (equals == std::string::npos || equals == 0 || word.find('/') < equals) return {"", word};
  return {word.substr(0, equals), word.substr(equals + 1)};
}

/// Names the nodes that have no name yet, for use when there is no cluster to match the files against.
///
/// With `is_local`, the file belongs to the local host. Otherwise the function uses the first of these that gives
/// unique names: the router_id, the file name without its extension, the full path.
Status assign_node_names(std::vector<NodeFile>& servers, bool is_local) {
  const auto are_different = [&servers](auto name_of) {
    std::set<std::string> names;
    return std::all_of(servers.begin(), servers.end(), [&](const NodeFile& server) {
      const auto name = name_of(server);
      return !name.empty() && names.insert(name).second;
    });
  };
  const auto by_router_id = [](const NodeFile& s) { return s.name.empty() ? s.configuration.router_id : s.name; };
  const auto stem = [](const NodeFile& s) {
    return s.name.empty() ? fs::path(s.configuration.file).stem().string() : s.name;
  };
  const auto whole = [](const NodeFile& s) { return s.name.empty() ? s.configuration.file : s.name; };
  const auto assign = [&servers](auto name_of) {
    for (auto& server : servers) server.name = name_of(server);
  };
  if (is_local && servers.front().name.empty()) servers.front().name = this_host();
  if (are_different(by_router_id))
    assign(by_router_id);
  else if (are_different(stem))
    assign(stem);
  else if (are_different(whole))
    assign(whole);
  else
    return fail(ErrorKind::invalid, msg::keepalived::ambiguous_node_names());
  return {};
}

/// Returns the cluster nodes. For a live cluster, each node has its addresses from cluster.conf.
std::vector<Host> hosts_of(const session::Session& session) {
  std::vector<Host> hosts;
  const auto config = supervisor::check_config(io::find_root(""));
  for (const auto& name : edit::node_names(session.document())) {
    Host host{name, {}};
    for (const auto& node : config ? config->nodes : std::vector<config::NodeConfig>())
      if (session.live() && node.name == name) host.addresses = config::link_addresses(node);
    hosts.push_back(std::move(host));
  }
  return hosts;
}

/// Creates a one-node cluster on this host, on the network that keepalived uses.
Status create_first_node(const ImportPlan& plan) {
  if (::geteuid() != 0) return fail(ErrorKind::permission, msg::keepalived::root_required());
  if (std::ranges::none_of(plan.services, is_importable))
    return fail(ErrorKind::not_found, msg::keepalived::no_addresses());
  const auto host = this_host();
  const auto local = std::find_if(plan.node_files.begin(), plan.node_files.end(), [&host](const NodeFile& server) {
    return server.name.substr(0, server.name.find('.')) == host;
  });
  if (local == plan.node_files.end())
    return fail(ErrorKind::invalid,
                msg::keepalived::no_file_for_local_host(host, plan.node_files.front().configuration.file));
  const auto addresses = net::addresses();
  if (!addresses) return pass(addresses.error());
  std::map<std::string, int> interfaces;
  for (const auto& instance : local->configuration.instances)
    interfaces[instance.interface] = static_cast<int>(::if_nametoindex(instance.interface.c_str()));
  const auto own = select_node_address(plan, local->configuration, *addresses, interfaces);
  if (!own) return fail(ErrorKind::not_found, msg::import_checks::no_node_address(local->configuration.file));
  return cluster_admin::create_cluster(*own, ip_text(*own));
}

/// Returns the nodes of the plan that have not joined the cluster yet.
std::vector<std::string> unjoined_nodes(const session::Session& session, const ImportPlan& plan) {
  std::vector<std::string> out;
  const auto known = edit::node_names(session.document());
  for (const auto& server : plan.node_files)
    if (std::find(known.begin(), known.end(), server.node) == known.end()) out.push_back(server.name);
  return out;
}

/// Returns the nodes that publish a score for one of the plan's services but have no file in this import.
std::vector<std::string> nodes_without_file(const session::Session& session, const ImportPlan& plan) {
  std::vector<std::string> out;
  for (const auto& service : plan.services)
    for (const auto& [node, value] :
         edit::vip::transient_attribute_values(session.document(), vip_score::attribute_of(sanitize_id(service.name))))
      if (std::none_of(plan.node_files.begin(), plan.node_files.end(),
                       [&node = node](const NodeFile& server) { return server.node == node; }))
        out.push_back(node);
  return out;
}

/// Creates a `relevo vip join` command for each of these nodes. Returns the commands by node name.
Result<std::map<std::string, std::string>> join_commands(const std::vector<std::string>& servers) {
  std::map<std::string, std::string> out;
  for (const auto& server : servers) {
    const auto line = cluster_admin::create_join_command();
    if (!line) return pass(line.error());
    out[server] = *line;
  }
  return out;
}

/// Prints a join command for each of these nodes, and the ports that must be open.
void print_join_commands(const std::vector<std::string>& servers, bool takes_over) {
  const auto lines = join_commands(servers);
  if (!lines) return (void)hostd::client::print_errors(lines.error());
  for (const auto& [server, line] : *lines)
    say("\n{} has not joined the cluster yet. Run this command on that host as root, within 10 minutes:\n{}", server,
        line);
  say("\nAllow UDP port 5405, TCP port {} and ICMP echo (ping) between the nodes.",
      hostd::read_settings(io::find_root("")).value_or(hostd::Settings{}).port);
  if (takes_over) say("Then run this import again. Until then, keepalived continues to manage the virtual IPs.");
}

/// Applies the plan, and prints join commands for the nodes that are not in the cluster yet. Returns the exit code.
int apply_and_invite(session::Session& session, ImportPlan plan, const ImportOptions& settings) {
  const auto missing = session.live() ? unjoined_nodes(session, plan) : std::vector<std::string>();
  if (!missing.empty() && settings.as_json) {
    auto lines = join_commands(missing);
    if (!lines) return hostd::client::print_errors(lines.error());
    plan.join_commands = std::move(*lines);
  }
  // A takeover must wait until all nodes have joined. Otherwise keepalived on a missing node would claim the
  // addresses as soon as it stops here.
  const bool waits = !missing.empty() && settings.take_over;
  if (waits && settings.as_json) return finish_import(plan, settings, false, "");
  const int code = waits ? exit_ok : apply_import(session, std::move(plan), settings);
  if (code == exit_ok && !missing.empty() && !settings.as_json) print_join_commands(missing, settings.take_over);
  return code;
}

/// Adds the findings that need the files on this host. Every output uses it. Returns the error if the import must stop.
Status inspect_files(ImportPlan& plan, const std::vector<ConfigSource>& sources) {
  const auto script_findings = plan.services.empty() ? Findings() : inspect_scripts(plan, sources);
  plan.findings.add(script_findings);
  plan.findings.add(check_node_addresses(plan));
  if (!plan.findings.has_errors()) return {};
  return fail(script_findings.has_errors() ? msg::import_checks::scripts_refused()
                                           : msg::keepalived::files_have_errors());
}

/// Returns the scripts in each node's files, and whether this host has keepalived's default user.
NodeFacts node_facts(const std::vector<ConfigSource>& sources) {
  NodeFacts facts{.has_default_user = ::getpwnam(default_script_user) != nullptr};
  for (std::size_t i = 0; i < sources.size(); ++i)
    facts.read_script.emplace_back(
        [reader = NodeFileReader(sources, i)](const std::string& path) { return reader.read_script(path); });
  return facts;
}

/// Writes the file of `relevo run`. It neither reads nor changes a cluster. Returns the exit code.
int write_run_file(const Arguments& args, std::vector<NodeFile> servers, const std::vector<ConfigSource>& sources) {
  for (const auto* option : {"plan", "json", "checks-decide", "take-over", "file"})
    if (args.has(option)) return print_usage_error(msg::run::option_conflict(option));
  if (const auto named = assign_node_names(servers, sources.size() == 1); !named)
    return print_usage_error(named.error().reason);
  auto plan = make_plan(std::move(servers), true);
  const auto inspected = inspect_files(plan, sources);
  auto converted = to_run_file(plan, args.values("address"), node_facts(sources));
  if (!inspected) {
    plan.findings = std::move(converted.findings);
    for (const auto& line : plan_lines(plan)) print_line(line);
    return print_error(inspected.error());
  }
  const auto path = args.value("run-file");
  if (io::file_exists(path)) return print_error({msg::run::run_file_exists(path), ErrorKind::exists});
  for (const auto& finding : converted.findings.list()) (void)std::fputs((to_string(finding) + "\n").c_str(), stderr);
  if (!converted.file) return print_error(converted.file.error());
  if (const auto written = io::write_file_durably(path, run_file::format(*converted.file), 0644); !written)
    return print_error(written.error());
  say("Wrote {}. Copy it to every host, together with a key in the file 'authkey' beside it.", path);
  return exit_ok;
}

int import_keepalived(const Arguments& args) {
  ImportOptions settings;
  settings.dry_run = args.has("plan");
  settings.as_json = args.has("json");
  settings.checks_decide = args.has("checks-decide");
  settings.take_over = args.has("take-over");
  settings.target.file = args.value("file");
  auto words = args.words();
  if (words.empty()) return print_usage_error(msg::keepalived::files_required(), verbatim(example_command));

  std::vector<NodeFile> servers;
  std::vector<ConfigSource> sources;
  for (const auto& word : words) {
    const auto argument = parse_file_argument(word);
    const auto host = argument.node.empty() && words.size() == 1 ? this_host() : argument.node;
    const bool is_local =
        host.empty() ? is_in_system_directory(argument.path) && fs::path(argument.path).filename() == "keepalived.conf"
                     : is_this_host(host);
    sources.push_back({argument.path, host, is_local});
    servers.push_back({argument.node, {}});
  }
  read_files(sources, servers);
  if (args.has("run-file")) return write_run_file(args, std::move(servers), sources);
  if (args.has("address")) return print_usage_error(msg::run::address_needs_run_file());
  auto session = session::Session::open(settings.target);
  // True if this host has no cluster yet, or if an earlier attempt to create one was interrupted.
  const bool is_new = (session ? session->live() && cluster_admin::has_cluster_config()
                               : session.error().kind == ErrorKind::not_connected) &&
                      cluster_admin::needs_setup();
  const bool has_nodes = session && !edit::node_names(session->document()).empty();
  const auto named = has_nodes ? match_files_to_nodes(servers, hosts_of(*session), session->snapshot().local_node)
                               : assign_node_names(servers, words.size() == 1);
  if (!named) return print_usage_error(named.error().reason);
  // Only now is it certain which file belongs to this host, and therefore where its includes are.
  if (has_nodes && session->live()) {
    for (std::size_t i = 0; i < servers.size(); ++i)
      sources[i].is_local = servers[i].node == session->snapshot().local_node;
    read_files(sources, servers);
  }

  auto plan =
      make_plan(std::move(servers), settings.checks_decide, session && session->live() && has_imported_timers());
  const auto inspected = inspect_files(plan, sources);
  if (!settings.as_json)
    for (const auto& line : plan_lines(plan)) print_line(line);
  if (!inspected) {
    if (settings.as_json) print_json(plan_json(plan, false));
    return print_error(inspected.error());
  }
  if (plan.services.empty()) return finish_import(plan, settings, false, "The files contain no virtual IP to import.");
  if (settings.dry_run) return finish_import(plan, settings, false, "Nothing was changed.");
  if (is_new) {
    if (const auto created = create_first_node(plan); !created) return hostd::client::print_errors(created.error());
    session = session::Session::open(settings.target);
    if (!session) return print_error(session.error());
    // The node names were only guessed so far. Match the files to the new cluster and build the plan again.
    if (const auto matched = match_files_to_nodes(plan.node_files, hosts_of(*session), session->snapshot().local_node);
        !matched)
      return print_usage_error(matched.error().reason);
    plan = make_plan(std::move(plan.node_files), settings.checks_decide);
  }
  if (!session && session.error().kind == ErrorKind::permission && ::geteuid() != 0)
    return print_error({msg::keepalived::root_required(), ErrorKind::permission});
  if (!session) {
    const auto alone = settings.target.file.empty() ? cluster_admin::check_no_corosync() : Status{};
    return print_error(alone ? session.error() : Error{alone.error().reason, session.error().kind});
  }
  // A user might run the import on each node with only that node's file. Each run would make the other nodes
  // ineligible for the addresses, so refuse it.
  if (const auto others = nodes_without_file(*session, plan); words.size() == 1 && !others.empty())
    return print_error({msg::keepalived::node_without_file(others[0]), ErrorKind::invalid},
                       msg::keepalived::hint_import_all_files());
  const int code = apply_and_invite(*session, std::move(plan), settings);
  // If the import failed and the new cluster is empty, destroy it so that this host can still join another cluster.
  if (is_new && code != exit_ok && session->refresh() && edit::resource_ids(session->document()).empty())
    cluster_admin::destroy_cluster();
  return code;
}

}  // namespace

Configuration read_node_config(const std::string& path, const std::string& host) {
  return std::move(read_node_configs({{path, host, is_this_host(host)}}).front());
}

std::vector<Configuration> read_node_configs(const std::vector<ConfigSource>& sources) {
  std::vector<Configuration> configurations;
  std::map<std::string, std::size_t> first_reader;
  for (std::size_t i = 0; i < sources.size(); ++i) {
    NodeFileReader reader(sources, i);
    auto& configuration = configurations.emplace_back(read_with(reader, sources[i]));
    for (const auto& file : std::set(reader.included().begin(), reader.included().end()))
      if (const auto [first, is_new] = first_reader.emplace(file, i); !is_new)
        configuration.findings.add(Finding::Kind::warning, {sources[i].path, 0},
                                   msg::keepalived::include_shared(file, sources[first->second].path));
  }
  return configurations;
}

int import_main(const std::vector<std::string>& args) {
  const bool wants_help = args.size() == 1 && (args[0] == "--help" || args[0] == "-h");
  if (wants_help || (!args.empty() && args[0] == "keepalived"))
    return run_with_usage(
        "relevo import keepalived",
        Usage(
            "[NODE=]FILE... [--plan] [--json] [--checks-decide] [--take-over]", 0, 64,
            "Import the virtual IPs, priorities, health checks and notify scripts from keepalived.\n"
            "Specify each node's keepalived.conf. The output shows which node would hold each\n"
            "virtual IP in each failure scenario, and warns about settings that have no effect in keepalived.\n\n"
            "Examples:\n"
            "  relevo import keepalived node1=a.conf node2=b.conf --plan\n"
            "  relevo import keepalived node1=a.conf node2=b.conf --take-over",
            {{"--plan", "Preview the import without applying it (does not require a cluster)"},
             {"--json", "Print the result as JSON"},
             {"--checks-decide", "Fail over to a healthy node when a check fails, regardless of priorities"},
             {"--take-over", "Stop keepalived on all nodes, and take over its virtual IPs"},
             {"--run-file FILE", "Write a file for 'relevo run' instead of changing a cluster"},
             repeatable_option("--address NODE=IP", "Set the address of a node in that file (default: unicast_src_ip)"),
             {"-f, --file CIB", "Change this CIB file instead of the running cluster"}}),
        import_keepalived, {args.begin() + (wants_help ? 0 : 1), args.end()});
  return print_usage_error(msg::keepalived::source_format_required(), verbatim(example_command));
}

}  // namespace relevo::cli::keepalived
