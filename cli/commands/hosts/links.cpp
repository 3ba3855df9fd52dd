// Edits the links in the configuration and reloads it. The running cluster applies the change on all members or on
// none.
#include "cli/commands/hosts/links.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/cluster_admin/config_options.hpp"
#include "cli/cluster_admin/config_target.hpp"
#include "cli/cluster_admin/new_cluster.hpp"
#include "cli/commands/hosts/names.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/session/config_change.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/config/options.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/hosts.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hosts {
namespace {

using Args = std::vector<std::string>;

/// Parses `NODE=ADDRESS... [options NAME=VALUE...]`. Errors: invalid; not_found, for an unknown node.
Result<config::LinkChange> read_change(const Args& words, const config::LinkList& links) {
  config::LinkChange change;
  bool in_options = false;
  for (const auto& word : words) {
    if (word == "options" && !in_options) {
      in_options = true;
      continue;
    }
    if (auto valid = cluster_admin::check_config_value(word); !valid) return pass(valid.error());
    const auto equals = word.find('=');
    if (equals == std::string::npos || equals == 0)
      return fail(ErrorKind::invalid, msg::hosts::option_value_missing(word));
    auto name = word.substr(0, equals), value = word.substr(equals + 1);
    if (in_options && config::find_option("totem.interface", cluster_admin::link_option(name)) == nullptr)
      return fail(ErrorKind::invalid,
                  msg::hosts::link_option_invalid(name,
                                                  "'link_priority', 'linknumber', 'mcastport', 'ping_interval', "
                                                  "'ping_precision', 'ping_timeout', 'pong_count', 'transport'"));
    if (in_options) {
      change.options.emplace_back(cluster_admin::link_option(name), std::move(value));
      continue;
    }
    name = full_name(name, links.nodes);
    if (std::find(links.nodes.begin(), links.nodes.end(), name) == links.nodes.end())
      return fail(ErrorKind::not_found, msg::hosts::node_not_in_cluster(name));
    change.addresses[name] = std::move(value);
  }
  return change;
}

/// Moves the option `linknumber`, if it is given, to `change.number`.
Status extract_link_number(config::LinkChange& change) {
  const auto found = std::find_if(change.options.begin(), change.options.end(),
                                  [](const auto& one) { return one.first == "linknumber"; });
  if (found == change.options.end()) return {};
  const auto number = parse_uint(found->second);
  if (!number || *number > 7) return fail(ErrorKind::invalid, msg::hosts::link_number_invalid(found->second));
  change.number = *number;
  change.options.erase(found);
  return {};
}

/// Parses the arguments of `link add`. The link number defaults to the lowest unused one.
Result<config::LinkChange> new_link(const Args& words, const config::LinkList& links) {
  auto change = read_change(words, links);
  if (!change) return change;
  while (std::find(links.numbers.begin(), links.numbers.end(), change->number) != links.numbers.end()) ++change->number;
  if (change->number > 7) return fail(ErrorKind::invalid, msg::hosts::too_many_links());
  if (auto extracted = extract_link_number(*change); !extracted) return pass(extracted.error());
  if (std::find(links.numbers.begin(), links.numbers.end(), change->number) != links.numbers.end())
    return fail(ErrorKind::exists, msg::hosts::link_exists(change->number));
  Args missing;
  for (const auto& node : links.nodes)
    if (const auto found = change->addresses.find(node); found == change->addresses.end() || found->second.empty())
      missing.push_back("'" + node + "'");
  if (!missing.empty()) return fail(ErrorKind::invalid, msg::hosts::link_addresses_missing(join(missing, ", ")));
  return change;
}

/// Returns the configuration text after the subcommand `verb`: add, update or delete.
Result<std::string> edited_config(const std::string& verb, const Args& words, const std::string& text) {
  const auto links = config::links_in(text);
  if (!links) return pass(links.error());
  if (verb == "add") {
    const auto change = new_link(words, *links);
    return change ? config::change_link(text, *change) : pass(change.error());
  }
  Args rest(words.begin(), words.end());
  auto result = text;
  for (const auto& word : verb == "update" ? Args{words.front()} : words) {
    const auto number = parse_uint(word);
    if (!number || std::find(links->numbers.begin(), links->numbers.end(), *number) == links->numbers.end())
      return fail(ErrorKind::not_found, msg::hosts::link_unknown(word));
    if (verb == "update") {
      rest.erase(rest.begin());
      auto change = read_change(rest, *links);
      if (!change) return pass(change.error());
      change->number = *number;
      if (auto extracted = extract_link_number(*change); !extracted) return pass(extracted.error());
      if (change->number != *number) return fail(ErrorKind::invalid, msg::cluster_config::link_number_fixed());
      return config::change_link(text, *change);
    }
    auto without = config::remove_link(result, *number);
    if (!without) return without;
    result = std::move(*without);
  }
  return result;
}

bool has_number_gap(const config::LinkList& links) {
  return !links.numbers.empty() && links.numbers.back() >= links.numbers.size();
}

/// Fails if a node runs a release that rejects a gap in the link numbers. A member would also vote against the reload,
/// but a stopped node has no vote and could not join again.
Status check_nodes_accept_gap(const io::Root& root, const Args& nodes) {
  const auto states = hostd::client::request_hostd(root, "states", {{"hosts", nodes}}, false);
  if (!states) return {};  // links can be changed without relevo-hostd
  Args earlier;
  for (const auto& [name, state] : states->items())
    if (resmgr::number_of(state, "status") == 200 &&
        !resmgr::flag_of(state.value("answer", nlohmann::json::object()), "link_gaps"))
      earlier.push_back(name);
  if (earlier.empty()) return {};
  return fail(ErrorKind::unsupported, msg::hosts::link_gap_needs_upgrade(join(earlier, ", ")));
}

/// The other nodes, as the local membership daemon sees them before links are removed.
struct PeersAtRisk {
  Args cut_off;  ///< they are connected, but not on any of the remaining links
  Args offline;
};

PeersAtRisk peers_at_risk(const std::string& prefix, const config::LinkList& remaining) {
  PeersAtRisk out;
  const auto daemon = RingDaemon::connect(prefix);
  const auto report = daemon ? (*daemon)->report("status") : pass(daemon.error());
  if (!report) return out;  // the reload reports this error
  const auto works = [&](const nlohmann::json& link) {
    return resmgr::flag_of(link, "up") && std::ranges::count(remaining.numbers, resmgr::number_of(link, "link")) != 0;
  };
  for (const auto& peer : report->value("peers", nlohmann::json::array())) {
    const auto links = peer.value("links", nlohmann::json::array());
    if (!resmgr::flag_of(peer, "up"))
      out.offline.push_back(resmgr::text_of(peer, "name"));
    else if (std::none_of(links.begin(), links.end(), works))
      out.cut_off.push_back(resmgr::text_of(peer, "name"));
  }
  return out;
}

/// Checks that no node is lost when the links change from the text `before` to the text `after`.
Status check_no_node_is_lost(const std::string& prefix, const std::string& before, const std::string& after,
                             bool force) {
  const auto was = config::links_in(before), is = config::links_in(after);
  if (!was || !is) return {};
  const bool opens_gap = has_number_gap(*is) && !has_number_gap(*was);
  if (opens_gap)
    if (auto accepted = check_nodes_accept_gap(io::find_root(prefix), is->nodes); !accepted) return accepted;
  const bool removes_link = is->numbers.size() < was->numbers.size();
  if (!opens_gap && !removes_link) return {};
  // A link that was just added needs a moment to come up.
  PeersAtRisk peers;
  const auto is_safe = [&] {
    peers = peers_at_risk(prefix, *is);
    return force || peers.cut_off.empty();
  };
  if (!wait_until(is_safe, 3s, 200ms))
    return fail(ErrorKind::invalid, msg::hosts::link_removal_splits_cluster(join(peers.cut_off, ", ")));
  if (opens_gap && !peers.offline.empty())
    print_warning(msg::hosts::link_gap_with_offline_nodes(join(peers.offline, ", ")));
  return {};
}

/// The name and the help of a subcommand.
struct LinkHelp {
  const char *verb, *operands, *about;
};
constexpr LinkHelp add_help{"add", "NODE=ADDRESS... [options NAME=VALUE...]",
                            "Add a network link between the nodes. Specify an address for every node.\n\n"
                            "Examples:\n"
                            "  pcs cluster link add node1=10.0.1.11 node2=10.0.1.12"};
constexpr LinkHelp delete_help{"delete", "NUMBER...",
                               "Remove network links by link number.\n\n"
                               "Examples:\n"
                               "  pcs cluster link delete 1"};
constexpr LinkHelp update_help{"update", "NUMBER [NODE=ADDRESS]... [options NAME=VALUE...]",
                               "Change the addresses or options of a network link.\n\n"
                               "Examples:\n"
                               "  pcs cluster link update 1 options link_priority=10"};

int change_links(const LinkHelp& help, const Args& args) {
  const std::string verb = help.verb;
  std::string prefix;
  Options options(fmt::format("pcs cluster link {} {}", help.verb, help.operands), help.about);
  bool force = false;
  if (verb == "delete")
    options.flag("--force", "Remove the links even if a node is unreachable on the remaining links", force);
  options.ignored(verb == "delete" ? "--skip-offline" : "--force,--skip-offline",
                  "accepted for compatibility with pcs");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", prefix);
  Args words;
  if (const auto ended = options.words(verb == "update" ? 2 : 1, 99).parse_or_end(args, words)) return *ended;
  const auto file = session::read_config_file(io::find_root(prefix));
  if (!file) return hostd::client::print_errors(file.error());
  const auto text = edited_config(verb, words, file->text);
  if (!text) return hostd::client::print_errors(text.error());
  if (const auto safe = check_no_node_is_lost(prefix, file->text, *text, force); !safe)
    return hostd::client::print_errors(safe.error());
  if (const auto done = session::change_everywhere(prefix, *file, *text); !done)
    return hostd::client::print_errors(done.error());
  cluster_admin::warn_about_ignored_options(file->text, *text);
  return exit_ok;
}

}  // namespace

int link_main(const Args& args) {
  const auto verb = [](LinkHelp help) { return [help](const Args& words) { return change_links(help, words); }; };
  return run_command("pcs cluster link",
                     {{"add", "Add a network link between the nodes", verb(add_help)},
                      {"delete", "Remove network links", verb(delete_help)},
                      {"remove", "", verb(delete_help)},
                      {"update", "Change the addresses or options of a network link", verb(update_help)}},
                     args);
}

}  // namespace relevo::cli::hosts
