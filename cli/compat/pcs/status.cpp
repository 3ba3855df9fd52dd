// The status commands; see status.hpp. The layout itself is resmgr/status's.
#include "cli/compat/pcs/status.hpp"

#include <unistd.h>

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "cli/admin/cluster/config_target.hpp"
#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/status_filter.hpp"
#include "cli/compat/pcs/status_nodes_json.hpp"
#include "cli/admin/node/node_status.hpp"
#include "cli/reports/quorum_text.hpp"
#include "cli/reports/service_summary.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/output.hpp"
#include "cli/support/terminal_size.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/config/edit/section_options.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/comparison.hpp"
#include "common/message/codes/local_data.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/pcs_options.hpp"
#include "common/message/codes/status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/fences.hpp"
#include "resmgr/status/json.hpp"
#include "resmgr/status/membership_settings.hpp"
#include "resmgr/status/takeover.hpp"
#include "resmgr/status/text.hpp"
#include "resmgr/status/xml.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::cli::pcs {
namespace {

/// Prints the members, after the quorum status if `with_quorum` is set. A partition without quorum is not an error.
/// The output and the error lines are those of corosync-quorumtool.
Status print_membership(const std::string& root, bool with_quorum) {
  const auto daemon = RingDaemon::connect(root);
  if (!daemon) fmt::print(stderr, "Cannot initialize CMAP service\n");
  const auto text = daemon ? reports::query_quorum_text(**daemon, {}) : pass(daemon.error());
  if (!text) {
    fmt::print(stderr, "corosync-quorumtool: {}\n", text.error().reason);
    return fail(msg::pcs::membership_status_failed());
  }
  fmt::print("{}{}", with_quorum ? text->status : "", text->members);
  return {};
}

using Failover = std::vector<forecast::Readiness>;

Failover read_failover(const Session& session, std::size_t work_limit) {
  return status::read_takeover_readiness(session.document(), session.conditions(), work_limit);
}

/// For a live cluster, also sets `*failover` and `*summary` if they are given and the output needs them.
Result<status::ClusterView> read_view(const Arguments& arguments, std::optional<Failover>* failover = nullptr,
                                      std::optional<reports::StatusSummary>* summary = nullptr) {
  auto session = Session::open(arguments);
  // Only root can tell a missing configuration from an unreadable one.
  if (!session && session.error().kind == ErrorKind::not_connected && !arguments.is_called_as_pcs &&
      arguments.root.empty() && ::geteuid() == 0 && !cluster_admin::has_cluster_config())
    return fail(ErrorKind::not_connected, msg::status::no_cluster());
  if (!session) return pass(session.error());
  status::announce_safe_mode(session->document());
  auto cluster = status::build(session->document(), session->snapshot(), io::local_now());
  const auto membership =
      session->live() ? status::read_membership_settings(io::find_root(arguments.root)) : std::nullopt;
  if (cluster) cluster->safety_warnings = relevo::explain::safety_warnings(session->document(), membership);
  const bool is_shown =
      arguments.json || ::isatty(STDOUT_FILENO) == 1 || takeover::has_published_problem(session->document());
  if (!cluster || failover == nullptr || !session->live() || !is_shown) return cluster;
  const auto& readiness = failover->emplace(read_failover(*session, forecast::interactive_work_limit));
  if (summary != nullptr && !arguments.json && !arguments.is_called_as_pcs && ::isatty(STDOUT_FILENO) == 1)
    *summary = reports::summarize_services(session->document(), *cluster, reports::vip_statuses(*session), readiness,
                                           io::local_now());
  return cluster;
}

/// As pcs does: the name stands in the membership's configuration, the CIB may not know it.
Result<std::string> cluster_name(const status::ClusterView& cluster, const Arguments& arguments) {
  const auto path = arguments.option("--corosync_conf");
  if (path.empty() && !cluster.cluster_name.empty()) return cluster.cluster_name;
  const auto file = cluster_admin::read_config({arguments.root, path});
  if (!file && !path.empty()) return pass(file.error());
  return file ? config::options_at(file->sections, "totem")["cluster_name"] : std::string{};
}

/// Returns the warnings that pcs prints before the status.
std::vector<UserMessage> leading_warnings(const status::ClusterView& cluster, const Failover& failover) {
  std::vector<UserMessage> warnings;
  if (cluster.fencing_enabled && !cluster.has_fence_device) warnings.push_back(msg::pcs::status_no_fence_devices());
  if (!cluster.fencing_enabled) warnings.push_back(msg::pcs::status_fencing_disabled());
  warnings.insert(warnings.end(), cluster.safety_warnings.begin(), cluster.safety_warnings.end());
  if (!cluster.moved.empty()) {
    warnings.push_back(msg::pcs::status_move_constraints(join(cluster.moved, "', '")));
    warnings.push_back(msg::pcs::status_move_constraints_hint());
  }
  for (auto& warning : forecast::check_warnings(failover)) warnings.push_back(std::move(warning));
  return warnings;
}

/// The resource manager answers also when its membership daemon is gone or hangs, so that one is asked itself.
std::string_view state_of_membership(const std::string& root) {
  const auto daemon = RingDaemon::connect(root, std::chrono::seconds(2));
  if (daemon) return "active";
  if (daemon.error().kind == ErrorKind::not_connected) return "inactive";
  return daemon.error().kind == ErrorKind::timeout ? "not responding" : "unknown (query failed)";
}

/// Runs `status failover`.
Status failover_status(const Arguments& arguments) {
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  status::announce_safe_mode(session->document());
  const auto all = read_failover(*session, SIZE_MAX);
  fmt::print("{}", arguments.json ? status::failover_json(all) + "\n" : status::render_takeover(all));
  return {};
}

/// Returns everything that needs attention apart from the resources, because the details may not fit on the screen.
std::vector<std::string> screen_warnings(const status::ClusterView& cluster, const Failover& failover,
                                         std::string_view membership) {
  std::vector<std::string> lines;
  const auto add = [&](const auto& warning) { lines.push_back(fmt::format("Warning: {}", warning)); };
  if (membership != "active") add(fmt::format("relevo-membershipd is {}", membership));
  if (!cluster.quorate) add(cluster.quorum_reason.empty() ? "this node has no quorum" : cluster.quorum_reason.text());
  if (cluster.maintenance_mode) add("the cluster is in maintenance mode, so it does not start, stop or recover resources");
  if (cluster.stop_all) add("stop-all-resources is set, so the cluster keeps all resources stopped");
  std::ranges::for_each(cluster.warnings, add);
  for (const auto& fence : status::newest_of_each(cluster.fences))
    if (fence.state == resmgr::FenceState::pending || fence.state == resmgr::FenceState::failed)
      add(status::fence_sentence(fence, false));
  for (const auto& warning : leading_warnings(cluster, failover))
    if (warning.is(msg::pcs::status_move_constraints_hint))
      lines.back() += ". " + warning.text();
    else
      add(warning);
  return lines;
}

std::string daemon_section(std::string_view membership) {
  return fmt::format("\nDaemon Status:\n  relevo-membershipd: {}\n  relevo-resmgrd: active\n", membership);
}

/// Prints `relevo status` on a terminal: the summary, the warnings, and then the details that fit.
void print_screen(const Arguments& arguments, reports::StatusSummary summary, status::ClusterView cluster,
                  const std::string& name, const status::TextOptions& options, const Failover& failover) {
  const auto membership = state_of_membership(arguments.root);
  if (arguments.hide_inactive) std::erase_if(summary.entries, [](const auto& one) { return !one.is_active; });
  if (summary.entries.empty())
    summary.entries.push_back({"Resources", "Resources", arguments.hide_inactive ? "none active" : "none configured"});
  summary.warnings = screen_warnings(cluster, failover, membership);
  cluster.warnings.clear();
  const auto details = fmt::format("Cluster name: {}\n{}", name, status::render(cluster, options));
  if (arguments.full)
    return fmt::print("{}\n{}{}{}", reports::summary_text(summary), details,
                      failover.empty() ? "" : "\n" + status::render_takeover(failover), daemon_section(membership));
  const reports::ScreenSize usual;
  fmt::print("{}", reports::screen_text(summary, details + daemon_section(membership),
                                        {terminal_rows().value_or(usual.rows), terminal_columns().value_or(usual.columns)}));
}

Status full_status(const Arguments& arguments) {
  std::optional<Failover> failover;
  std::optional<reports::StatusSummary> summary;
  auto cluster = read_view(arguments, &failover, &summary);
  if (!cluster) return pass(cluster.error());
  if (arguments.json) {
    fmt::print("{}\n", status::to_json(*cluster, failover ? &*failover : nullptr));
    return {};
  }
  status::TextOptions options;
  options.inactive = !arguments.hide_inactive;
  options.failcounts = options.attributes = options.fences_succeeded = options.all_fences = arguments.full;
  const auto name = cluster_name(*cluster, arguments);
  if (!name) return pass(name.error());
  if (summary) {
    print_screen(arguments, std::move(*summary), std::move(*cluster), *name, options, failover.value_or(Failover{}));
    return {};
  }
  fmt::print("Cluster name: {}\n", *name);
  if (const auto warnings = leading_warnings(*cluster, failover.value_or(Failover{})); !warnings.empty())
    fmt::print("\nWARNINGS:\n{}\n\n", join_messages(warnings, "\n"));
  fmt::print("{}", status::render(*cluster, options));
  // Scripts search this output for the names of resources and nodes, so only a terminal gets the section.
  if (failover && !failover->empty() && ::isatty(STDOUT_FILENO) == 1)
    fmt::print("\n{}", status::render_takeover(*failover));
  // This line names nothing, for the same reason.
  if (!cluster->local_data.empty() && !arguments.is_called_as_pcs)
    fmt::print("\n{}\n", msg::local_data::status_note(cluster->local_data.size()));
  if (!cluster->comparison_notes.empty() && !arguments.is_called_as_pcs)
    fmt::print("\n{}\n", msg::comparison::status_note(cluster->comparison_notes.size()));
  if (arguments.file.empty())  // a file says nothing of daemons
    fmt::print("{}", daemon_section(state_of_membership(arguments.root)));
  return {};
}

/// No other daemon than the cluster's own has to be reached on a node.
Status reachable_nodes(const Arguments& arguments) {
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto ring = supervisor::ask_ring_summary(io::find_root(arguments.root), std::chrono::seconds(5));
  if (!ring) return pass(ring.error());
  auto known = ring->members;
  known.insert(known.end(), ring->missing.begin(), ring->missing.end());
  for (const auto& name : arguments.empty() ? known : arguments.words) {
    const auto node = std::ranges::find_if(known, [&](const auto& one) { return (one + ".").starts_with(name + "."); });
    if (node == known.end()) return fail(ErrorKind::not_found, msg::hosts::node_not_in_cluster(name));
    fmt::print("  {}: {}\n", *node, std::ranges::count(ring->members, *node) != 0 ? "Online" : "Offline");
  }
  return {};
}

/// Runs `status nodes config --corosync_conf FILE`.
Status configured_nodes_in_file(const Arguments& arguments) {
  const auto file = cluster_admin::read_config({.file = arguments.option("--corosync_conf")});
  const auto listed = file ? config::links_in(file->text) : pass(file.error());
  if (!listed) return pass(listed.error());
  if (arguments.json) return print_nodes_json(arguments, node_admin::NodeView::config, listed->nodes);
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  fmt::print("Corosync Nodes:\n {}\nPacemaker Nodes:\n {}\n", join(listed->nodes, " "),
             join(edit::node_names(session->document()), " "));
  return {};
}

Status nodes(Arguments arguments) {
  const auto view = node_admin::node_view_named(arguments.take());
  if (!view || !arguments.empty()) return usage_error("status nodes");
  if (view == node_admin::NodeView::config && arguments.options.contains("--corosync_conf"))
    return configured_nodes_in_file(arguments);
  return arguments.json ? print_nodes_json(arguments, *view) : node_admin::print_node_status(arguments, *view);
}

/// Runs `status wait [TIMEOUT]`.
Status wait_until_settled(const Arguments& arguments) {
  if (arguments.words.size() > 1) return usage_error("status wait");
  const auto limit = parse_duration(arguments.empty() ? "0" : arguments.words[0]);
  if (!limit || limit->count() < 0)
    return fail(ErrorKind::invalid, msg::pcs_options::invalid_timeout(arguments.words[0]));
  if (auto ok = need_live(arguments); !ok) return ok;
  auto client = session::connect_to_cluster(arguments.root);
  if (!client) return pass(client.error());
  return client->wait_idle(limit->count() == 0 ? std::chrono::hours(1) : *limit);
}

/// The summary and the nodes, without the resources.
Status cluster_summary(const Arguments& arguments) {
  auto cluster = read_view(arguments);
  if (!cluster) return pass(cluster.error());
  status::TextOptions options;
  options.resources = options.failures = options.fences_failed = options.fences_pending = false;
  fmt::print("Cluster Status:\n");
  for (const auto& line : split(status::render(*cluster, options), '\n'))
    if (!line.empty()) fmt::print(" {}\n", line);
  return {};
}

/// The members of a tag, or the resource itself. Errors: there is neither.
Result<std::set<std::string>> named_resources(const cib::Document& document, const std::string& name) {
  std::set<std::string> names;
  for (const auto& member : xml::child(document.section("tags"), "tag", name).children("obj_ref"))
    names.emplace(xml::attribute_or(member, "id"));
  if (names.empty()) {
    if (auto found = edit::find_resource(document, name); !found) return pass(found.error());
    names.insert(name);
  }
  return names;
}

/// What the words choose: `[RESOURCE|TAG] [node=NODE]`.
Result<cib::Document> chosen_part(const Session& session, const Arguments& arguments, bool fence_devices) {
  const auto& whole = session.document();
  std::string name, node = arguments.node;
  for (const auto& word : arguments.words) {
    const bool is_node = word.starts_with("node=");
    if (!is_node && !name.empty()) return usage_error("resource status");
    const auto value = is_node ? word.substr(5) : word;
    if (is_node && value.empty()) return fail(ErrorKind::invalid, msg::pcs::option_value_missing("node"));
    if (is_node && !node.empty() && node != value)
      return fail(ErrorKind::invalid, msg::pcs::duplicate_option("node", node, value));
    (is_node ? node : name) = value;
  }
  std::set<std::string> names;
  if (!name.empty()) {
    auto found = named_resources(whole, name);
    if (!found) return pass(found.error());
    names = std::move(*found);
  }
  const auto is_wanted = [&](const pugi::xml_node& primitive) {
    if (cib::ResourceView(primitive).is_fence_device() != fence_devices) return false;
    for (auto element = primitive; element; element = element.parent())
      if (names.contains(std::string(xml::attribute_or(element, "id")))) return true;
    return names.empty();
  };
  auto part = only_primitives(whole, is_wanted, names.empty() && !fence_devices);
  if (node.empty()) return part;
  const auto known = edit::find_node(whole, node);
  // Without resources, the answer is the same for every node. A new CIB does not list its nodes yet.
  if (!known && !xml::first_element(part.section("resources"))) {
    print_warning(known.error().reason);
    return part;
  }
  if (!known) return pass(known.error());
  const auto cluster = status::build(whole, session.snapshot(), io::local_now());
  if (!cluster) return pass(cluster.error());
  return only_node(part, std::string(xml::attribute_or(*known, "uname")), *cluster);
}

}  // namespace

Status status_resources(const Arguments& arguments, bool fence_devices) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto part = chosen_part(*session, arguments, fence_devices);
  if (!part) return pass(part.error());
  auto cluster = status::build(*part, session->snapshot(), io::local_now());
  if (!cluster) return pass(cluster.error());
  if (arguments.json)
    fmt::print("{}\n", status::resources_json(*cluster));
  else if (cluster->resources.empty() && cluster->collections.empty())
    fmt::print("{}\n", !arguments.empty() || !arguments.node.empty() ? "No matching resources"
                       : fence_devices                               ? "NO stonith devices configured"
                                                                     : "NO resources configured");
  else
    fmt::print("{}", status::render_resources(*cluster, !arguments.hide_inactive));
  return {};
}

Status status_command(Arguments arguments) {
  const auto what = arguments.take();
  static const std::set<std::string> without_arguments{"status", "cluster", "corosync", "quorum", "xml", "failover"};
  if (without_arguments.contains(what) && !arguments.empty()) return usage_error("status");
  if (what == "wait") return wait_until_settled(arguments);
  if (what.empty() || what == "status") return full_status(arguments);
  if (what == "resources") return status_resources(arguments);
  if (what == "failover") return failover_status(arguments);
  if (what == "nodes") return nodes(std::move(arguments));
  if (what == "cluster") return cluster_summary(arguments);
  if (what == "pcsd") return reachable_nodes(arguments);
  if (what == "corosync" || what == "quorum") {
    if (auto ok = need_live(arguments); !ok) return ok;
    return print_membership(arguments.root, what == "quorum");
  }
  if (what == "xml") {
    auto cluster = read_view(arguments);
    if (!cluster) return pass(cluster.error());
    fmt::print("{}", status::to_xml(*cluster, "crm_mon --one-shot --inactive --output-as xml"));
    return {};
  }
  return unknown_subcommand("status", what);
}

}  // namespace relevo::cli::pcs
