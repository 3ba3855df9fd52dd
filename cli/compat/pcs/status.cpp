// The status commands; see status.hpp. The layout itself is resmgr/status's.
#include "cli/compat/pcs/status.hpp"

#include <set>

#include <fmt/format.h>

#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/status_filter.hpp"
#include "cli/node_admin/node_status.hpp"
#include "cli/reports/quorum_text.hpp"
#include "cli/session/membership_query.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/ring.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/json.hpp"
#include "resmgr/status/membership_settings.hpp"
#include "resmgr/status/text.hpp"
#include "resmgr/status/xml.hpp"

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

Result<status::ClusterView> read_view(const Arguments& arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  status::announce_safe_mode(session->document());
  auto cluster = status::build(session->document(), session->snapshot(), io::local_now());
  const auto membership =
      session->live() ? status::read_membership_settings(io::find_root(arguments.root)) : std::nullopt;
  if (cluster) cluster->safety_warnings = relevo::explain::safety_warnings(session->document(), membership);
  return cluster;
}

/// As pcs does: the name stands in the membership's configuration, the CIB may not know it.
std::string cluster_name(const status::ClusterView& cluster, const Arguments& arguments) {
  if (!cluster.cluster_name.empty()) return cluster.cluster_name;
  const auto root = io::find_root(arguments.root);
  const auto path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  const auto text = io::read_file(path);
  const auto config = text ? config::parse_cluster_config(*text, path) : Result<config::ClusterConfig>(pass(text.error()));
  return config ? config->totem.cluster_name : std::string{};
}

void print_warnings(const status::ClusterView& cluster) {
  std::vector<UserMessage> warnings;
  if (cluster.fencing_enabled && !cluster.has_fence_device) warnings.push_back(msg::pcs::status_no_fence_devices());
  if (!cluster.fencing_enabled) warnings.push_back(msg::pcs::status_fencing_disabled());
  warnings.insert(warnings.end(), cluster.safety_warnings.begin(), cluster.safety_warnings.end());
  if (!cluster.moved.empty()) {
    warnings.push_back(msg::pcs::status_move_constraints(join(cluster.moved, "', '")));
    warnings.push_back(msg::pcs::status_move_constraints_hint());
  }
  if (warnings.empty()) return;
  fmt::print("\nWARNINGS:\n");
  for (const auto& warning : warnings) fmt::print("{}\n", warning);
  fmt::print("\n");
}

/// The resource manager answers also when its membership daemon is gone or hangs, so that one is asked itself.
std::string_view state_of_membership(const std::string& root) {
  const auto daemon = RingDaemon::connect(root, std::chrono::seconds(2));
  if (daemon) return "active";
  if (daemon.error().kind == ErrorKind::not_connected) return "inactive";
  return daemon.error().kind == ErrorKind::timeout ? "not responding" : "unknown (query failed)";
}

Status full_status(const Arguments& arguments) {
  auto cluster = read_view(arguments);
  if (!cluster) return pass(cluster.error());
  if (arguments.json) {
    fmt::print("{}\n", status::to_json(*cluster));
    return {};
  }
  status::TextOptions options;
  options.inactive = !arguments.hide_inactive;
  options.failcounts = options.attributes = options.fences_succeeded = options.all_fences = arguments.full;
  fmt::print("Cluster name: {}\n", cluster_name(*cluster, arguments));
  print_warnings(*cluster);
  fmt::print("{}", status::render(*cluster, options));
  if (arguments.file.empty())  // a file says nothing of daemons
    fmt::print("\nDaemon Status:\n  relevo-membershipd: {}\n  relevo-resmgrd: active\n",
               state_of_membership(arguments.root));
  return {};
}

/// No other daemon than the cluster's own has to be reached on a node.
Status reachable_nodes(const Arguments& arguments) {
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto report = supervisor::ask_ring(io::find_root(arguments.root), std::chrono::seconds(5));
  if (!report) return pass(report.error());
  const auto ring = supervisor::summarize(*report);
  for (const auto& name : ring.members) fmt::print("  {}: Online\n", name);
  for (const auto& name : ring.missing) fmt::print("  {}: Offline\n", name);
  return {};
}

Status nodes(Arguments arguments) {
  const auto view = node_admin::node_view_named(arguments.take());
  if (!view) return usage_error("status nodes");
  return node_admin::print_node_status(arguments, *view);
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
    (is_node ? node : name) = is_node ? word.substr(5) : word;
  }
  std::set<std::string> names;
  if (!name.empty()) {
    auto found = named_resources(whole, name);
    if (!found) return pass(found.error());
    names = std::move(*found);
  }
  const auto is_wanted = [&](const pugi::xml_node& primitive) {
    if ((xml::attribute_or(primitive, "class") == "stonith") != fence_devices) return false;
    for (auto element = primitive; element; element = element.parent())
      if (names.contains(std::string(xml::attribute_or(element, "id")))) return true;
    return names.empty();
  };
  auto part = only_primitives(whole, is_wanted, names.empty() && !fence_devices);
  if (node.empty()) return part;
  const auto known = edit::find_node(whole, node);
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
  else if (cluster->resource_texts.empty())
    fmt::print("{}\n", !arguments.empty() || !arguments.node.empty() ? "No matching resources"
                       : fence_devices                               ? "NO stonith devices configured"
                                                                     : "NO resources configured");
  else
    fmt::print("{}", status::render_resources(*cluster, !arguments.hide_inactive));
  return {};
}

Status status_command(Arguments arguments) {
  const auto what = arguments.take();
  if (what.empty() || what == "status") return full_status(arguments);
  if (what == "resources") return status_resources(arguments);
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
