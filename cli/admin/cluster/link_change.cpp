// Edits the links in the configuration and reloads it. The running cluster applies the change on all members or on
// none.
#include "cli/admin/cluster/link_change.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/admin/cluster/config_options.hpp"
#include "cli/admin/cluster/config_target.hpp"
#include "cli/admin/cluster/host_names.hpp"
#include "cli/admin/cluster/new_cluster.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/session/config_change.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/config/link_numbers.hpp"
#include "common/config/options.hpp"
#include "common/io/dlm.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/supervisor.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::cluster_admin {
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
    if (auto valid = check_config_value(word); !valid) return pass(valid.error());
    const auto equals = word.find('=');
    if (equals == std::string::npos || equals == 0)
      return fail(ErrorKind::invalid, msg::hosts::option_value_missing(word));
    auto name = word.substr(0, equals), value = word.substr(equals + 1);
    if (in_options && config::find_option("totem.interface", link_option(name)) == nullptr)
      return fail(ErrorKind::invalid,
                  msg::hosts::link_option_invalid(name,
                                                  "'link_priority', 'linknumber', 'mcastport', 'ping_interval', "
                                                  "'ping_precision', 'ping_timeout', 'pong_count', 'transport'"));
    if (in_options) {
      change.options.emplace_back(link_option(name), std::move(value));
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

/// Returns the configuration text after the change.
Result<std::string> edited_config(LinkAction action, const Args& words, const std::string& text) {
  const auto links = config::links_in(text);
  if (!links) return pass(links.error());
  if (action == LinkAction::add) {
    const auto change = new_link(words, *links);
    return change ? config::change_link(text, *change) : pass(change.error());
  }
  Args rest(words.begin(), words.end());
  auto result = text;
  for (const auto& word : action == LinkAction::update ? Args{words.front()} : words) {
    const auto number = parse_uint(word);
    if (!number || std::find(links->numbers.begin(), links->numbers.end(), *number) == links->numbers.end())
      return fail(ErrorKind::not_found, msg::hosts::link_unknown(word));
    if (action == LinkAction::update) {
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

/// Fails if the first address of a node changes while any node has DLM lockspaces. DLM reads that address only when the
/// node joins, so nodes that join before and after the change could not connect to each other.
Status check_dlm_keeps_addresses(const std::string& prefix, const std::string& before, const std::string& after) {
  const auto was = config::parse_cluster_config(before, ""), is = config::parse_cluster_config(after, "");
  if (!was || !is || std::ranges::equal(was->nodes, is->nodes, {}, config::first_address, config::first_address))
    return {};
  const auto refuse = [](const Args& lockspaces) {
    return fail(msg::supervisor::dlm_uses_link(join(lockspaces, ", ")));
  };
  if (const auto lockspaces = io::dlm_lockspaces(); !lockspaces.empty()) return refuse(lockspaces);
  Args nodes;
  for (const auto& node : was->nodes) nodes.push_back(node.name);
  const auto states = hostd::client::request(io::find_root(prefix), hostd::ops.node_states, {nodes});
  if (!states) return {};  // links can be changed without relevo-hostd
  for (const auto& [name, state] : *states)
    if (!state.answer.lockspaces.empty()) return refuse({state.answer.lockspaces});
  return {};
}

}  // namespace

int change_links(const LinkRequest& request) {
  const auto file = session::read_config_file(io::find_root(request.root));
  if (!file) return hostd::client::print_errors(file.error());
  const auto text = edited_config(request.action, request.operands, file->text);
  if (!text) return hostd::client::print_errors(text.error());
  if (const auto kept = request.force ? Status{} : check_dlm_keeps_addresses(request.root, file->text, *text); !kept)
    return hostd::client::print_errors(kept.error());
  if (const auto safe = check_no_node_is_lost(request.root, file->text, *text, request.force); !safe)
    return hostd::client::print_errors(safe.error());
  if (const auto done = session::change_everywhere(request.root, *file, *text); !done)
    return hostd::client::print_errors(done.error());
  warn_about_ignored_options(file->text, *text);
  return exit_ok;
}

}  // namespace relevo::cli::cluster_admin
