// The command `relevo import keepalived`: reads the files, matches them to nodes and prints the plan.
// It creates a cluster if there is none, and passes the plan to carry_out().
#include "cli/keepalived/import.hpp"

#include <glob.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/access/session.hpp"
#include "cli/cluster/preflight.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/hosts/ask.hpp"
#include "cli/keepalived/carry_out.hpp"
#include "cli/keepalived/owners.hpp"
#include "cli/keepalived/plan.hpp"
#include "cli/keepalived/speed.hpp"
#include "cli/keepalived/takeover.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/vip/first_server.hpp"
#include "cli/vip/standing.hpp"
#include "common/base/text.hpp"
#include "common/base/worth.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::keepalived {
namespace {

namespace fs = std::filesystem;

/// Reads a configuration file. Accepts only regular files, because reading a pipe or a device might never finish.
Result<SourceFile> read_source(const std::string& path) {
  std::error_code problem;
  if (!fs::exists(path, problem)) return fail(ErrorKind::not_found, "there is no file {}", path);
  if (!fs::is_regular_file(path, problem)) return fail(ErrorKind::invalid, "{} is no plain file", path);
  auto text = io::read_file(path, largest_file);
  if (!text) return pass(text.error());
  return SourceFile{path, std::move(*text)};
}

/// Reads the files that match the `include` pattern `name`. A relative pattern starts in the directory of `from`.
Result<std::vector<SourceFile>> read_included_files(const std::string& name, const std::string& from) {
  // Only the included name is a pattern. The directory of the including file may contain any character.
  std::string directory;
  for (const char c : fs::path(from).parent_path().string()) {
    if (std::string_view("*?[]{}\\").find(c) != std::string_view::npos) directory += '\\';
    directory += c;
  }
  const auto pattern = (fs::path(directory) / name).string();
  glob_t found{};
  const int code = ::glob(pattern.c_str(), GLOB_BRACE, nullptr, &found);
  std::vector<std::string> paths;
  for (std::size_t i = 0; code == 0 && i < found.gl_pathc; ++i) paths.emplace_back(found.gl_pathv[i]);
  ::globfree(&found);
  std::vector<SourceFile> files;
  for (const auto& path : paths) {
    std::error_code ignored;
    if (name.find_first_of("*?[") != std::string::npos && fs::is_directory(path, ignored)) continue;
    auto file = read_source(path);
    if (!file) return pass(file.error());
    files.push_back(std::move(*file));
  }
  return files;
}

/// Returns the local host name without its domain.
std::string this_host() {
  const auto whole = vip::host_name();
  return whole.substr(0, whole.find('.'));
}

/// One file argument of the command.
struct Given {
  std::string server;  ///< the node name; empty if the argument has none
  std::string path;
};

/// Parses `NODE=FILE` or `FILE`. An `=` after a slash is part of the path.
Given read_given(const std::string& word) {
  const auto equals = word.find('=');
  if (equals == std::string::npos || equals == 0 || word.find('/') < equals) return {"", word};
  return {word.substr(0, equals), word.substr(equals + 1)};
}

/// Names the nodes that have no name yet, for use when there is no cluster to match the files against.
///
/// With `is_this_host`, the file belongs to the local host. Otherwise the function uses the first of these that gives
/// unique names: the router_id, the file name without its extension, the full path.
Status name_servers(std::vector<Server>& servers, bool is_this_host) {
  const auto are_different = [&servers](auto name_of) {
    std::set<std::string> names;
    return std::all_of(servers.begin(), servers.end(), [&](const Server& server) {
      const auto name = name_of(server);
      return !name.empty() && names.insert(name).second;
    });
  };
  const auto own = [](const Server& s) { return s.name.empty() ? s.configuration.router_id : s.name; };
  const auto stem = [](const Server& s) {
    return s.name.empty() ? fs::path(s.configuration.file).stem().string() : s.name;
  };
  const auto whole = [](const Server& s) { return s.name.empty() ? s.configuration.file : s.name; };
  const auto give = [&servers](auto name_of) {
    for (auto& server : servers) server.name = name_of(server);
  };
  if (is_this_host && servers.front().name.empty()) servers.front().name = this_host();
  if (are_different(own))
    give(own);
  else if (are_different(stem))
    give(stem);
  else if (are_different(whole))
    give(whole);
  else
    return fail(ErrorKind::invalid, "two of the files are for the same server: say whose each is, as in nodo1=FILE");
  return {};
}

/// Returns the cluster nodes. For a live cluster, each node has its addresses from cluster.conf.
std::vector<Host> hosts_of(const access::Session& session) {
  std::vector<Host> hosts;
  const auto config = cluster::check_config(io::find_root(""));
  for (const auto& name : verbs::node_names(session.document())) {
    Host host{name, {}};
    for (const auto& node : config ? config->nodes : std::vector<config::NodeConfig>())
      if (session.live() && node.name == name) host.addresses = node.addresses;
    hosts.push_back(std::move(host));
  }
  return hosts;
}

/// Creates a one-node cluster on this host, on the network of the first virtual IP that is in a local subnet.
Status begin(const Plan& plan) {
  if (::geteuid() != 0) return fail(ErrorKind::permission, "only root may do that here");
  const auto host = this_host();
  const bool is_here = std::any_of(plan.servers.begin(), plan.servers.end(), [&host](const Server& server) {
    return server.name.substr(0, server.name.find('.')) == host;
  });
  if (!is_here)
    return fail(ErrorKind::invalid,
                "none of these files is for this server: say whose each is, by the name that 'hostname' prints there: "
                "relevo import keepalived {}={} ...",
                host, plan.servers.front().configuration.file);
  Status begun = fail(ErrorKind::not_found, "there is no address in these files");
  // not_found means that no local subnet contains the address, so the next address is tried.
  for (const auto& service : plan.services)
    for (const auto& address : service.addresses)
      if (const auto ip = parse_ip(address.ip); ip && !begun && begun.error().kind == ErrorKind::not_found)
        begun = vip::begin(*ip);
  return begun;
}

/// Returns the nodes of the plan that have not joined the cluster yet.
std::vector<std::string> missing_servers(const access::Session& session, const Plan& plan) {
  std::vector<std::string> out;
  const auto known = verbs::node_names(session.document());
  for (const auto& server : plan.servers)
    if (std::find(known.begin(), known.end(), server.node) == known.end()) out.push_back(server.name);
  return out;
}

/// Returns the nodes that publish a score for one of the plan's services but have no file in this import.
std::vector<std::string> forgotten_servers(const access::Session& session, const Plan& plan) {
  std::vector<std::string> out;
  for (const auto& service : plan.services)
    for (const auto& [node, value] : vip::published(session.document(), worth::attribute_of(plain_name(service.name))))
      if (std::none_of(plan.servers.begin(), plan.servers.end(),
                       [&node = node](const Server& server) { return server.node == node; }))
        out.push_back(node);
  return out;
}

/// Creates a `relevo vip join` command for each of these nodes. Returns the commands by node name.
Result<std::map<std::string, std::string>> invitations(const std::vector<std::string>& servers) {
  std::map<std::string, std::string> out;
  for (const auto& server : servers) {
    const auto line = vip::invitation();
    if (!line) return pass(line.error());
    out[server] = *line;
  }
  return out;
}

/// Prints a join command for each of these nodes, and the ports that must be open.
void invite(const std::vector<std::string>& servers, bool takes_over) {
  const auto lines = invitations(servers);
  if (!lines) return (void)hosts::print_errors(lines.error());
  for (const auto& [server, line] : *lines)
    say("\n{} has not joined yet. Type there within 10 minutes, as root:\n{}", server, line);
  say("\nBetween the servers UDP port 5405, TCP port {} and ping must pass.",
      hostd::read_settings(io::find_root("")).value_or(hostd::Settings{}).port);
  if (takes_over) say("Then type this import again: until then keepalived goes on, and nothing is taken over.");
}

/// Applies the plan, and prints join commands for the nodes that are not in the cluster yet. Returns the exit code.
int bring_over(access::Session& session, Plan plan, const Wishes& wishes) {
  const auto missing = session.live() ? missing_servers(session, plan) : std::vector<std::string>();
  if (!missing.empty() && wishes.as_json) {
    auto lines = invitations(missing);
    if (!lines) return hosts::print_errors(lines.error());
    plan.joins = std::move(*lines);
  }
  // A takeover must wait until all nodes have joined. Otherwise keepalived on a missing node would claim the
  // addresses as soon as it stops here.
  const bool waits = !missing.empty() && wishes.take_over;
  if (waits && wishes.as_json) return finish(plan, wishes, false, "");
  const int code = waits ? exit_ok : carry_out(session, std::move(plan), wishes);
  if (code == exit_ok && !missing.empty() && !wishes.as_json) invite(missing, wishes.take_over);
  return code;
}

int import_keepalived(const std::vector<std::string>& args) {
  Wishes wishes;
  std::vector<std::string> words;
  Options options("relevo import keepalived [SERVER=]FILE... [--plan] [--json] [--checks-decide] [--take-over]",
                  "Takes over the addresses, priorities, checks and scripts of keepalived: give the keepalived.conf of "
                  "each server. Says who holds which address when, and what in the files never worked.");
  options.flag("--plan", "only say it, change nothing; works before there is a cluster, too", wishes.only_plan);
  options.flag("--json", "for programs", wishes.as_json);
  options.flag("--checks-decide", "a failed check moves the address, whatever the priorities are",
               wishes.checks_decide);
  options.flag("--take-over", "where keepalived still runs: end it, and go on with its addresses", wishes.take_over);
  options.value("-f,--file", "CIB", "change this file instead of the cluster", wishes.place.file);
  if (const auto ended = options.words(0, 64).parse_or_end(args, words)) return *ended;
  if (words.empty())
    return print_usage_error("name the keepalived.conf of each server",
                             "relevo import keepalived nodo1=FILE nodo2=FILE --plan");

  std::vector<Server> servers;
  for (const auto& word : words) {
    const auto given = read_given(word);
    const auto host = given.server.empty() && words.size() == 1 ? this_host() : given.server;
    servers.push_back({given.server, read_server(given.path, host)});
  }
  auto session = access::Session::open(wishes.place);
  // True if this host has no cluster yet, or if an earlier attempt to create one was interrupted.
  const bool is_new =
      (session ? session->live() && vip::has_begun() : session.error().kind == ErrorKind::not_connected) &&
      vip::needs_setup();
  const bool has_servers = session && !verbs::node_names(session->document()).empty();
  const auto named = has_servers ? find_owners(servers, hosts_of(*session), session->snapshot().local_node)
                                 : name_servers(servers, words.size() == 1);
  if (!named) return print_usage_error(named.error().message);

  auto plan = make_plan(std::move(servers), wishes.checks_decide, session && session->live() && is_sped_up());
  if (!wishes.as_json)
    for (const auto& line : plan_lines(plan)) print_line(line);
  if (plan.findings.has_errors()) {
    if (wishes.as_json) print_json(plan_json(plan, false));
    return print_error({"these files cannot be taken over before the errors are mended"});
  }
  if (plan.services.empty()) return finish(plan, wishes, false, "There is no address to take over.");
  if (wishes.only_plan) return finish(plan, wishes, false, "Nothing was changed.");
  if (is_new) {
    if (const auto begun = begin(plan); !begun) return hosts::print_errors(begun.error());
    session = access::Session::open(wishes.place);
    if (!session) return print_error(session.error());
    // The node names were only guessed so far. Match the files to the new cluster and build the plan again.
    if (const auto owned = find_owners(plan.servers, hosts_of(*session), session->snapshot().local_node); !owned)
      return print_usage_error(owned.error().message);
    plan = make_plan(std::move(plan.servers), wishes.checks_decide);
  }
  if (!session && session.error().kind == ErrorKind::permission && ::geteuid() != 0)
    return print_error({"only root may do that here", ErrorKind::permission});
  if (!session) return print_error(session.error());
  // A user might run the import on each node with only that node's file. Each run would make the other nodes
  // ineligible for the addresses, so refuse it.
  if (const auto others = forgotten_servers(*session, plan); words.size() == 1 && !others.empty())
    return print_error(
        {fmt::format("{} shares these addresses, too, and would not any more: nothing was changed", others[0]),
         ErrorKind::invalid},
        "give the files of all servers in one import, on one of them");
  const int code = bring_over(*session, std::move(plan), wishes);
  // If the import failed and the new cluster is empty, destroy it so that this host can still join another cluster.
  if (is_new && code != exit_ok && session->refresh() && verbs::resource_ids(session->document()).empty()) vip::undo();
  return code;
}

}  // namespace

Configuration read_server(const std::string& path, const std::string& host) {
  const auto file = read_source(path);
  if (file) {
    auto text = read_text(*file, host, read_included_files);
    // A failed copy leaves an empty file. Importing it would remove every address from that node.
    if (text.statements.empty() && !text.findings.has_errors())
      text.findings.add(Finding::Kind::error, {path, 0},
                        "the file is empty or contains no configuration. Copy it again, or leave this server out");
    if (host.substr(0, host.find('.')) != this_host())
      for (const auto& place : text.absolute_includes)
        text.findings.add(Finding::Kind::warning, place,
                          "this include has an absolute path, so it is read on this host. If the file differs on the "
                          "other server, copy that version here and include it by a relative path");
    return read_values(path, std::move(text));
  }
  Configuration out;
  out.file = path;
  out.findings.add(Finding::Kind::error, {path, 0}, file.error().message);
  return out;
}

int import_main(const std::vector<std::string>& args) {
  const bool asks_help = args.size() == 1 && (args[0] == "--help" || args[0] == "-h");
  if (!args.empty() && args[0] == "keepalived") return import_keepalived({args.begin() + 1, args.end()});
  if (asks_help) return import_keepalived({"--help"});
  return print_usage_error("import needs the word keepalived and the files of your servers",
                           "relevo import keepalived nodo1=FILE nodo2=FILE --plan");
}

}  // namespace relevo::cli::keepalived
