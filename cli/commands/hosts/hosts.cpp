// Argument parsing, prompts and output for the commands that act on several hosts.
#include "cli/commands/hosts/hosts.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>

#include "cli/admin/cluster/cloud.hpp"
#include "cli/admin/cluster/config_target.hpp"
#include "cli/admin/cluster/host_names.hpp"
#include "cli/admin/cluster/membership_check.hpp"
#include "cli/admin/cluster/new_cluster.hpp"
#include "cli/admin/sbd/new_nodes.hpp"
#include "cli/commands/hosts/credentials.hpp"
#include "cli/commands/hosts/default_address.hpp"
#include "cli/commands/hosts/links.hpp"
#include "cli/commands/hosts/nodes.hpp"
#include "cli/commands/hosts/renew.hpp"
#include "cli/commands/hosts/setup_arguments.hpp"
#include "cli/commands/hosts/setup_validation.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/prompt.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/edit/section_options.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/sbd_command.hpp"

namespace relevo::cli::hosts {
namespace {

using Args = std::vector<std::string>;
using cluster_admin::configured_nodes;
using cluster_admin::expand_host_names;
using cluster_admin::full_name;
using hostd::names_in;
using hostd::ops;
using Addresses = hostd::ByHost<hostd::HostAddress>;
using FoundKeys = hostd::ByHost<hostd::FoundKey>;

/// Parses `(NAME [addr=ADDRESS[:PORT]])...`.
Result<Addresses> read_hosts(const Args& words) {
  Addresses out;
  std::string last;
  for (const auto& word : words) {
    const auto equals = word.find('=');
    if (word.empty()) return fail(ErrorKind::invalid, msg::hosts::host_name_empty());
    if (equals == std::string::npos) {
      if (out.contains(word)) return fail(ErrorKind::invalid, msg::hosts::host_repeated(word));
      last = word;
      out[last].address = word;
      continue;
    }
    if (last.empty() || word.substr(0, equals) != "addr")
      return fail(ErrorKind::invalid, msg::hosts::host_option_invalid(word));
    auto address = word.substr(equals + 1);
    // ADDRESS:PORT, and [ADDRESS]:PORT for IPv6
    const auto colon = address.rfind(':');
    const bool has_port = colon != std::string::npos && (address.find(':') == colon || address[colon - 1] == ']');
    if (has_port) {
      const auto port = parse_uint(address.substr(colon + 1));
      if (!port || *port == 0 || *port > 65535) return fail(ErrorKind::invalid, msg::hosts::port_invalid(word));
      out[last].port = static_cast<std::uint16_t>(*port);
      address.resize(colon);
    }
    if (address.starts_with('[') && address.ends_with(']')) address = address.substr(1, address.size() - 2);
    if (address.empty()) return fail(ErrorKind::invalid, msg::hosts::address_empty(last));
    out[last].address = address;
  }
  if (out.empty())
    return fail(ErrorKind::invalid,
                msg::command::usage(
                    "relevo host auth (<host name> [addr=<address>[:<port>]])... [-u <username>] [-p <password>]"));
  return out;
}

/// Detects swapped addresses: another host's name leads to this host, and this host's name leads to another.
Status check_addresses(const FoundKeys& found, const Addresses& hosts) {
  std::array<char, 256> buffer{};
  ::gethostname(buffer.data(), buffer.size() - 1);
  const std::string machine = buffer.data();
  std::string own, wrong;
  for (const auto& [name, host] : found) {
    const bool is_local = host.state == "self";
    const bool is_own = machine == name || machine.starts_with(name + ".");
    if (is_own && !is_local) own = name;
    if (!is_own && is_local) wrong = name;
  }
  if (own.empty() || wrong.empty()) return {};
  return fail(ErrorKind::invalid, msg::hosts::addresses_swapped(hosts.at(wrong).address, own, wrong));
}

/// Prints the keys of new hosts before any password is sent, so that the user can still cancel. Adds each key to
/// `hosts`, and removes the unreachable hosts from it.
///
/// Errors: permission, if a key has changed or is not `expected`; failed, if some hosts are unreachable.
Status show_keys(const FoundKeys& found, Addresses& hosts, const std::string& expected) {
  std::vector<UserMessage> errors;
  for (const auto& [name, host] : found) {
    if (!host.error.empty()) {
      errors.push_back(host.error);
      hosts.erase(name);
    } else if (host.state == "changed") {
      return fail(ErrorKind::permission, msg::hosts::key_changed(name, host.stored, host.fingerprint));
    } else if (!expected.empty() && host.fingerprint != expected) {
      return fail(ErrorKind::permission, msg::hosts::fingerprint_mismatch(name, host.fingerprint));
    } else {
      hosts[name].key = host.key;
      if (host.state == "new") say("{}: key {}", name, host.fingerprint);
    }
  }
  return errors.empty() ? Status{} : fail(join_messages(errors, "\n"));
}

const std::vector<Option>& login_options() {
  static const std::vector<Option> options{
      {"-u NAME", "Log in as this user (default: prompt for the name)"},
      {"-p PASSWORD", "Log in with this password (default: prompt for it)"},
      {"--fingerprint KEY", "Require the relevo-hostd host key to have this fingerprint"},
      root_option};
  return options;
}

int authenticate(const Args& words, const Arguments& args) {
  auto user = args.value("u");
  auto password = args.value("p");
  auto hosts = read_hosts(words);
  if (!hosts) return print_usage_error(hosts.error().reason);
  const auto root = io::find_root(args.value("root"));
  const auto found = hostd::client::request(root, ops.fetch_host_keys, {*hosts});
  if (!found) return hostd::client::print_errors(found.error());
  if (const auto valid = check_addresses(*found, *hosts); !valid) return hostd::client::print_errors(valid.error());
  const auto keys_checked = show_keys(*found, *hosts, args.value("fingerprint"));
  if (!keys_checked && keys_checked.error().kind == ErrorKind::permission)
    return hostd::client::print_errors(keys_checked.error());
  // An unreachable host makes the command fail, but the other hosts are still authenticated.
  int code = keys_checked ? exit_ok : hostd::client::print_errors(keys_checked.error());
  if (hosts->empty()) return code;
  if (user.empty()) user = prompt_line("Username: ", false);
  if (password.empty()) password = prompt_line("Password: ", true);
  const auto joined = hostd::client::request(root, ops.authenticate_hosts, {*hosts, user, password});
  if (!joined) return hostd::client::print_errors(joined.error());
  for (const auto& [name, answer] : *joined) {
    if (answer.status == 200)
      say("{}: Authorized", name);
    else
      code = print_error({msg::general::context(name, answer.message), ErrorKind::permission});
  }
  return code;
}

int auth(const Arguments& args) { return authenticate(args.words(), args); }

/// `pcs cluster auth`: authenticates the named hosts, or all configured nodes if none is named.
int auth_nodes(const Arguments& args) {
  if (!args.words().empty()) return auth(args);
  if (const auto names = configured_nodes(io::find_root("")); !names) return hostd::client::print_errors(names.error());
  const auto config = supervisor::check_config(io::find_root(""));
  if (!config) return hostd::client::print_errors(config.error());
  Args words;
  for (const auto& node : config->nodes) words.insert(words.end(), {node.name, "addr=" + config::first_address(node)});
  return authenticate(words, args);
}

int deauth(const Arguments& args) {
  auto names = args.words();
  const auto root = io::find_root("");
  if (const auto all_known = expand_host_names(root, names); !all_known)
    return hostd::client::print_errors(all_known.error());
  const auto done = hostd::client::request(root, ops.deauthenticate_hosts, {names});
  return done ? exit_ok : hostd::client::print_errors(done.error());
}

/// Rejects options that contradict each other, and warns about those that have no effect.
Status check_setup_options(const Arguments& args) {
  const bool writes_file = args.has("corosync_conf");
  if (!writes_file && args.has("overwrite"))
    return fail(ErrorKind::invalid, msg::cluster_config::option_needs_option("--overwrite", "--corosync_conf"));
  if (writes_file && (args.has("start") || args.has("enable")))
    return fail(ErrorKind::invalid,
                msg::cluster_config::options_conflict(args.has("start") ? "--start" : "--enable", "--corosync_conf"));
  if (args.has("wait") && !args.has("start")) warn_no_effect("--wait");
  if (args.has("force") && writes_file) warn_no_effect("--force");
  return {};
}

/// Runs `pcs cluster setup --corosync_conf`. The same cluster keeps its UUID, so a second run writes the same file.
Status write_setup_file(const Arguments& args, cluster_admin::NewCluster cluster) {
  const auto file = args.value("corosync_conf");
  if (auto valid = validate_setup_file(cluster); !valid) return valid;
  if (io::file_exists(file) && !args.has("overwrite"))
    return fail(ErrorKind::exists, msg::cluster_config::file_exists(file));
  const cluster_admin::ConfigTarget target{.file = file};
  if (const auto previous = cluster_admin::read_config(target); previous && !args.has("no-cluster-uuid")) {
    auto totem = config::options_at(previous->sections, "totem");
    if (totem["cluster_name"] == cluster.name && totem.contains("cluster_uuid")) cluster.uuid = totem["cluster_uuid"];
  }
  return cluster_admin::write_config(target, {file, ""}, cluster_admin::config_text(cluster));
}

int setup(const Arguments& args) {
  if (const auto valid = check_setup_options(args); !valid) return print_error(valid.error());
  auto cluster = read_setup(args.words());
  if (!cluster) return print_usage_error(cluster.error().reason);
  const auto fencing = sbd_admin::parse_fencing_choice(args.value("fencing", "auto"));
  if (!fencing) return print_usage_error(fencing.error().reason);
  if (args.has("corosync_conf") &&
      (*fencing == sbd_admin::FencingChoice::watchdog || *fencing == sbd_admin::FencingChoice::softdog))
    return print_error(Error(msg::sbd_command::fencing_needs_hosts(args.value("fencing", "auto"))));
  const auto root = io::find_root(args.value("root"));
  // A node without addr= gets the address that was used for `pcs host auth`.
  const auto known =
      !args.has("corosync_conf") ? hostd::client::request(root, ops.known_hosts) : hostd::ByHost<hostd::KnownHost>();
  if (!known) return hostd::client::print_errors(known.error());
  // A cluster name that is also a host name usually means that the user forgot the cluster name.
  if (const auto host = full_name(cluster->name, names_in(*known)); known->contains(host) && !args.has("force")) {
    const auto is_same_host = [&](const auto& node) { return full_name(node.name, names_in(*known)) == host; };
    if (std::none_of(cluster->nodes.begin(), cluster->nodes.end(), is_same_host))
      return print_usage_error(msg::hosts::cluster_name_is_host(cluster->name),
                               msg::hosts::cluster_name_is_host_hint(cluster->name));
  }
  std::vector<std::string> names;
  for (auto& node : cluster->nodes) {
    node.name = full_name(node.name, names_in(*known));
    names.push_back(node.name);
  }
  for (auto& node : cluster->nodes) {
    const auto address = known->contains(node.name) ? known->at(node.name).address : "";
    if (!node.addresses.empty()) continue;
    // A misspelled keyword is parsed as a node name.
    if (const auto word = did_you_mean(node.name, {"transport", "totem", "quorum"});
        word && !args.has("corosync_conf") && !known->contains(node.name))
      return print_usage_error(msg::hosts::host_unknown(node.name), msg::hosts::suggestion(*word));
    node.addresses.push_back(address.empty() ? node.name : default_node_address(root, node.name, address, names));
    say("No addresses specified for host '{}', using '{}'", node.name, node.addresses.back());
  }
  if (!args.has("no-cluster-uuid")) cluster->uuid = cluster_admin::generate_cluster_uuid();
  if (args.has("corosync_conf")) {
    const auto written = write_setup_file(args, *cluster);
    return written ? exit_ok : print_error(written.error());
  }
  if (const auto valid = validate_setup_option_names(*cluster); !valid) return print_error(valid.error());
  const auto text = cluster_admin::config_text(*cluster);
  if (auto valid = config::parse_cluster_config(text, msg::hosts::configuration().text()); !valid)
    return hostd::client::print_errors(valid.error());
  cluster_admin::warn_about_ignored_options("", text);
  const auto create = [&](const std::string& final_text) {
    const auto created = hostd::client::request(root, ops.set_up, {names, final_text, args.has("force")});
    if (created) cluster_admin::print_cloud_timers(root, final_text);
    return created ? Status() : pass(created.error());
  };
  const auto done =
      sbd_admin::create_with_fencing(root, cluster_admin::with_cloud_timers(root, text, false),
                                     cluster_admin::with_cloud_timers(root, text, true), *fencing, create);
  if (!done) return hostd::client::print_errors(done.error());
  if (cluster->transport != "knet")
    say("Note: Relevo always encrypts cluster traffic, even with 'transport {}'.", cluster->transport);
  int code = args.has("enable") ? hostd::client::run_on_hosts(root, ops.enable_hosts, {names}) : exit_ok;
  if (args.has("start")) code = std::max(code, cluster_admin::start_and_verify(root, names, args.number("wait")));
  if (args.has("start") && code == exit_ok)
    if (const auto armed = sbd_admin::verify_started(root); !armed) return hostd::client::print_errors(armed.error());
  return code;
}

/// `pcs pcsd status`. Returns 2 if any host is offline, which scripts rely on.
int show_hosts(const Arguments& args) {
  auto names = args.words();
  const auto root = io::find_root("");
  if (const auto all_known = expand_host_names(root, names); !all_known)
    return hostd::client::print_errors(all_known.error());
  const auto states = hostd::client::request(root, ops.node_states, {names});
  if (!states) return hostd::client::print_errors(states.error());
  int code = exit_ok;
  for (const auto& [name, state] : *states) {
    const bool is_online = state.status == 200;
    say("  {}: {}", name, is_online ? "Online" : "Offline");
    if (!is_online) code = 2;
    // The host is reachable, but authentication failed. Print the reason.
    if (state.status == 401 || state.status == 403) print_warning(state.message);
  }
  return code;
}

int pcsd_deauth(const Arguments& args) {
  const auto& names = args.words();
  int code = exit_ok;
  for (const auto& name : names.empty() ? Args{"all"} : names)
    if (const auto done = hostd::client::request(io::find_root(""), ops.revoke_login_token, {name}); !done)
      code = hostd::client::print_errors(done.error());
  return code;
}

int sync_certificates(const Arguments& /*args*/) {
  const auto done = hostd::client::request(io::find_root(""), ops.distribute_certificate);
  if (!done) return hostd::client::print_errors(done.error());
  say("All hosts have the same certificate.");
  return exit_ok;
}

int install_certificate(const Arguments& args) {
  const auto certificate = io::read_file(args.words()[0], 1U << 20), key = io::read_file(args.words()[1], 1U << 20);
  if (!certificate || !key) return hostd::client::print_errors(certificate ? key.error() : certificate.error());
  const auto done = hostd::client::request(io::find_root(""), ops.install_certificate, {*certificate, *key});
  if (!done) return hostd::client::print_errors(done.error());
  say("Certificate and key updated on all hosts.");
  return exit_ok;
}

Command status_command(const char* name, const char* summary) {
  return Command(name, summary, show_hosts,
                 Usage("[<host name>...]", 0, any_number,
                       "Show whether relevo-hostd is reachable on the named hosts, or on all known hosts.\n"
                       "The exit status is 2 if any host is offline.\n\n"
                       "Examples:\n"
                       "  relevo pcsd status node1 node2"));
}

Command certkey_command(const char* summary) {
  return Command(
      "certkey", summary, install_certificate,
      Usage("<certificate file> <key file>", 2, 2,
            "Install a TLS certificate and its key for the web UI on all hosts. Both files must be in PEM format.\n\n"
            "Examples:\n"
            "  relevo pcsd certkey cluster.crt cluster.key"));
}

}  // namespace

CommandTable host_commands() {
  auto table = credential_commands();
  table.insert(
      table.begin(),
      {Command("auth", "Authenticate hosts to each other with a password", auth,
               Usage("(<host name> [addr=<address>[:<port>]])... [-u <username>] [-p <password>]", 0, any_number,
                     "Authenticate the named hosts, so that they and this host can manage each other.\n"
                     "The command logs in to each named host with a user name and password.\n\n"
                     "Examples:\n"
                     "  relevo host auth node1 node2 -u hacluster\n"
                     "  relevo host auth node1 addr=192.168.1.11 node2 addr=192.168.1.12",
                     login_options())),
       Command("deauth", "Deauthenticate the named hosts, or all hosts", deauth,
               Usage("[<host name>...]", 0, any_number,
                     "Deauthenticate the named hosts, or all hosts if none are specified.\n"
                     "The change is propagated to all other authenticated hosts.\n\n"
                     "Examples:\n"
                     "  relevo host deauth node3"))});
  return table;
}

CommandTable cluster_commands() {
  return {
      Command(
          "setup", "Create a cluster on authenticated hosts", setup,
          Usage("<cluster name> (<node name> [addr=<address>]...)... [transport ...] [totem ...] [quorum ...]", 0,
                any_number,
                "Create a cluster on authenticated hosts. Run 'relevo host auth' first.\n"
                "If setup fails on any host, no hosts are changed.\n"
                "By default, watchdog fencing is enabled if there are at least three nodes and each has a watchdog.\n"
                "Warning: --force destroys any existing cluster on these hosts.\n\n"
                "Examples:\n"
                "  relevo cluster setup mycluster node1 node2 --start --enable",
                {{"--force", "Destroy any existing cluster on these hosts first"},
                 {"--start", "Start the cluster after creating it"},
                 {"--enable", "Enable the cluster to start at boot"},
                 {"--fencing METHOD", "Set the fencing method: auto (default), watchdog, softdog or none"},
                 number_option("--wait[=N]", "Wait for the cluster to start (default); --wait=N waits up to N seconds",
                               1, 3600),
                 {"--no-keys-sync", "Ignored; all nodes always receive the cluster key"},
                 {"--no-cluster-uuid", "Do not generate a cluster UUID"},
                 {"--overwrite", "With --corosync_conf, overwrite the file if it exists"},
                 {"--corosync_conf FILE", "Write the configuration to FILE instead of creating the cluster"},
                 root_option})),
      {"node", "Add or remove a node while the cluster is running", node_commands},
      {"link", "Add, remove or change a network link between the nodes", link_commands},
      Command("auth", "Authenticate all nodes of the cluster to each other", auth_nodes,
              Usage("[-u <username>] [-p <password>]", 0, any_number,
                    "Authenticate all nodes of the cluster to each other.\n\n"
                    "Examples:\n"
                    "  relevo cluster auth -u hacluster",
                    login_options())),
      renew_command(),
      status_command("pcsd-status", ""),
      certkey_command("")};
}

CommandTable pcsd_commands() {
  return {status_command("status", "Show which hosts are reachable"),
          certkey_command("Install your own TLS certificate for the web UI on all hosts"),
          Command("deauth", "Revoke the login tokens of external pcs clients", pcsd_deauth,
                  Usage("[<name>...]", 0, any_number,
                        "Revoke the named login tokens of external pcs clients, or all tokens if you name none.\n"
                        "Run 'relevo host tokens' to list the tokens.\n\n"
                        "Examples:\n"
                        "  relevo pcsd deauth")),
          Command("sync-certificates", "", sync_certificates,
                  Usage("", 0, 0,
                        "Send the TLS certificate of the web UI to all hosts.\n\n"
                        "Examples:\n"
                        "  relevo pcsd sync-certificates"))};
}

}  // namespace relevo::cli::hosts
