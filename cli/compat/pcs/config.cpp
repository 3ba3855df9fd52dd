// Prints the configuration with the headings and in the order of `pcs config`.
#include "cli/compat/pcs/config.hpp"

#include <fmt/format.h>

#include "cli/compat/pcs/checkpoint.hpp"
#include "cli/compat/pcs/config_backup.hpp"
#include "cli/compat/pcs/constraint_text.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "cli/compat/pcs/stonith.hpp"
#include "cli/compat/pcs/tag_alert_acl_text.hpp"
#include "cli/reports/quorum_config.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::pcs {
namespace {

/// Indents each line by `indent` and drops empty lines.
std::string indented(const std::string& text, const std::string& indent) {
  std::string out;
  for (const auto& line : split(text, '\n'))
    if (!line.empty()) out += indent + line + "\n";
  return out;
}

bool is_fence_device(const pugi::xml_node& resource) { return xml::attribute_or(resource, "class") == "stonith"; }

/// Formats either the top-level fence devices or all other resources.
std::string resources_text(const cib::Document& document, bool fence_devices) {
  std::vector<pugi::xml_node> chosen;
  const auto resources = document.section("resources");
  for (auto r = xml::first_element(resources); r; r = xml::next_element(r))
    if (is_fence_device(r) == fence_devices) chosen.push_back(r);
  std::string out;
  for (const auto& resource : in_order_of_kind(chosen)) out += resource_text(resource, 2);
  return out;
}

std::string defaults_text(const cib::Document& document, const char* section) {
  std::string out;
  const ConstraintListing listing{.ids = true};
  for (const auto& set : document.section(section).children("meta_attributes")) {
    const auto score = xml::attribute(set, "score");
    out += fmt::format("  Meta Attrs: {}{}\n", xml::attribute_or(set, "id"),
                       score ? fmt::format(" score={}", *score) : "");
    for (const auto& [name, value] : sorted_pairs(set)) out += fmt::format("    {}={}\n", name, value);
    if (const auto rule = set.child("rule")) out += rule_text(rule, listing, 4, true);
  }
  return out.empty() ? "  No defaults set\n" : out;
}

struct MembershipConfig {
  std::string name, nodes, quorum;
};

/// Reads cluster.conf or corosync.conf. A missing file gives empty fields, because a CIB file can be shown on any host.
MembershipConfig read_membership(const Arguments& arguments) {
  const auto root = io::find_root(arguments.root);
  auto path = arguments.option("--corosync_conf");
  if (path.empty()) path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  MembershipConfig out;
  const auto text = io::read_file(path);
  if (!text) return out;
  if (const auto config = config::parse_cluster_config(*text, path)) {
    out.name = config->totem.cluster_name;
    for (const auto& node : config->nodes) out.nodes += " " + node.name;
  }
  if (const auto sections = config::parse_sections(*text, path)) out.quorum = reports::quorum_config_text(*sections);
  return out;
}

}  // namespace

void print_config(const cib::Document& document, const Arguments& arguments) {
  const auto membership = read_membership(arguments);
  std::string properties;
  for (const auto& [name, value] : edit::properties(document)) properties += fmt::format(" {}: {}\n", name, value);
  auto nodes = join(edit::node_names(document), " ");
  const auto alerts = alerts_text(document), tags = tags_text(document);
  fmt::print("Cluster Name: {}\nCorosync Nodes:\n{}\nPacemaker Nodes:\n{}{}\n\n", membership.name, membership.nodes,
             nodes.empty() ? "" : " ", nodes);
  fmt::print("Resources:\n{}\n", resources_text(with_explicit_promotable(document), false));
  fmt::print("Stonith Devices:\n{}Fencing Levels:\n{}\n", resources_text(document, true),
             fencing_levels_text(document, "  "));
  fmt::print("{}\n", constraints_text(document, {.ids = true}));
  fmt::print("Alerts:\n{}\n", alerts.empty() ? " No alerts defined\n" : alerts);
  fmt::print("Resources Defaults:\n{}", defaults_text(document, "rsc_defaults"));
  fmt::print("Operations Defaults:\n{}\n", defaults_text(document, "op_defaults"));
  fmt::print("Cluster Properties:\n{}\n", properties);
  fmt::print("Tags:\n{}\n", tags.empty() ? " No tags defined\n" : indented(tags, " "));
  fmt::print("Quorum:\n{}", indented(membership.quorum, "  "));
}

Status config_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "checkpoint") return checkpoint_command(std::move(arguments));
  if (verb == "backup") return config_backup(arguments);
  if (verb == "restore") return config_restore(arguments);
  if (!verb.empty() && verb != "show") return unknown_subcommand("config", verb);
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  print_config(session->document(), arguments);
  return {};
}

}  // namespace relevo::cli::pcs
