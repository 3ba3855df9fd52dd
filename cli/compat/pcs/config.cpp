// Prints the configuration with the headings and in the order of `pcs config`.
#include "cli/compat/pcs/config.hpp"

#include <fmt/format.h>

#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config_backup.hpp"
#include "cli/compat/pcs/constraint_text.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/property.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/stonith.hpp"
#include "cli/compat/pcs/tag_alert_acl_text.hpp"
#include "cli/reports/quorum_config.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

/// Indents each line by `indent` and drops empty lines.
std::string indented(const std::string& text, const std::string& indent) {
  std::string out;
  for (const auto& line : split(text, '\n'))
    if (!line.empty()) out += indent + line + "\n";
  return out;
}

bool is_fence_device(const pugi::xml_node& resource) { return cib::ResourceView(resource).is_fence_device(); }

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

std::string defaults_text(const pugi::xml_node& section, const RuleListing& listing) {
  std::string out;
  for (const auto& set : section.children("meta_attributes")) out += nvset_text("Meta Attrs", set, listing);
  return indented(out, "  ");
}

/// pcs 0.11 prints every section, with `placeholder` if it is empty. pcs 0.12 omits empty sections.
void print_config_section(const std::string& heading, const std::string& text, const char* placeholder = "",
                          bool follows_directly = false) {
  if (emulates_pcs_0_12() && text.empty()) return;
  fmt::print("{}{}{}", follows_directly && !emulates_pcs_0_12() ? "" : "\n", heading,
             text.empty() ? placeholder : text);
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

Status show_config(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("config show");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  print_config(with_displayed_secrets(session->document(), arguments), arguments);
  return {};
}

}  // namespace

void print_config(const cib::Document& document, const Arguments& arguments) {
  const auto membership = read_membership(arguments);
  const auto nodes = join(edit::node_names(document), " ");
  ConstraintListing listing;
  listing.ids = true;
  listing.evaluates_dates = false;
  fmt::print("Cluster Name: {}\nCorosync Nodes:\n{}\nPacemaker Nodes:\n{}{}\n", membership.name, membership.nodes,
             nodes.empty() ? "" : " ", nodes);
  print_config_section("Resources:\n", resources_text(with_explicit_promotable(document), false));
  print_config_section("Stonith Devices:\n", resources_text(document, true));
  print_config_section("Fencing Levels:\n", fencing_levels_text(document, "  "), "", true);
  print_config_section("", constraints_text(document, listing));
  print_config_section("Alerts:\n", alerts_text(document), " No alerts defined\n");
  print_config_section("Resources Defaults:\n", defaults_text(document.section("rsc_defaults"), listing),
                       "  No defaults set\n");
  print_config_section("Operations Defaults:\n", defaults_text(document.section("op_defaults"), listing),
                       "  No defaults set\n", true);
  print_config_section("", properties_text(document));
  print_config_section("Tags:\n", indented(tags_text(listing.children(document.section("tags"), "tag")), " "),
                       " No tags defined\n");
  // Without any settings, the quorum text has only one line, which is a heading.
  if (!emulates_pcs_0_12() || trim(membership.quorum).find('\n') != std::string_view::npos)
    print_config_section("Quorum:\n", indented(membership.quorum, "  "));
}

CommandTable config_table() {
  return {
      {"config,config show|", "[show]", "--corosync_conf --show-secrets", show_config,
       "Show the whole configuration as text.\n"
       "With --show-secrets, root also sees the values of secret parameters.\n"
       "Warning: the output always contains the passwords that are ordinary parameters.",
       default_listing},
      {"config backup", "[FILE]", "", config_backup,
       "Write the configuration and the cluster key to an archive, or to standard output.\n"
       "Warning: the archive contains the cluster key. Store it securely.\n"
       "Example: relevo config backup cluster-backup",
       writes_named_file},
      {"config restore", "[FILE]", "--local", config_restore,
       "Restore a backup from a file or from standard input.\n"
       "If the cluster is running on this node, only the CIB configuration is restored. Otherwise, all files are "
       "restored.\n"
       "--local requires the cluster to be stopped on this node."},
  };
}

}  // namespace relevo::cli::pcs
