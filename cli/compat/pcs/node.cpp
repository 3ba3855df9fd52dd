// Declares and implements the `pcs node` commands. resmgr/edit/nodes implements the edits.
#include "cli/compat/pcs/node.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config_commands.hpp"
#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/config_listing.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/admin/node/mode.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/nodes.hpp"

namespace relevo::cli::pcs {
namespace {

Result<std::string> node_listing(const Arguments& arguments, const cib::Document& cib, ListingFormat format,
                                 edit::NodeBlock block, std::string node) {
  const bool is_utilization = block == edit::NodeBlock::utilization;
  if (format == ListingFormat::pcs_json) return nodes_json(cib.section("nodes"));
  if (format == ListingFormat::cmd)
    return node_commands(is_utilization ? "node utilization" : "node attribute", cib.section("nodes"),
                         is_utilization ? "utilization" : "instance_attributes");
  if (!node.empty()) {
    const auto found = edit::find_node(cib, node);
    if (found) node = std::string(xml::attribute_or(*found, "uname"));
    if (!found && is_utilization) return pass(found.error());
  }
  const auto all = edit::node_pairs(cib, block, node, arguments.option("--name"));
  if (format == ListingFormat::relevo_json) {
    auto out = nlohmann::json::object();
    for (const auto& one : all)
      for (const auto& [name, value] : one.pairs) out[one.node][name] = value;
    return out.dump(2) + "\n";
  }
  auto text = fmt::format("{}:\n", is_utilization ? "Node Utilization" : "Node Attributes");
  for (const auto& one : all) {
    text += fmt::format(" {}:", one.node);
    for (const auto& [name, value] : one.pairs) text += fmt::format(" {}={}", name, value);
    text += "\n";
  }
  return text;
}

Status node_pairs(Arguments arguments, edit::NodeBlock block) {
  const auto node = arguments.take();
  const bool has_name = arguments.options.contains("--name");
  if (arguments.empty())
    return show_section(arguments, has_name || !node.empty(), [&](const cib::Document& cib, ListingFormat format) {
      return node_listing(arguments, cib, format, block, node);
    });
  if (has_name || arguments.options.contains("--output-format"))
    return usage_error(block == edit::NodeBlock::attributes ? "node attribute" : "node utilization");
  auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  auto session = Session::open(arguments);
  if (!session) return fail(session.error().reason);  // a file that is not there is no missing attribute
  return cib_admin::run_edit(*session, arguments,
                             [&](const auto& asked) { return edit::set_node_pairs(asked, node, block, *pairs); });
}

int node_attribute(const Arguments& arguments) {
  const auto done = node_pairs(arguments, edit::NodeBlock::attributes);
  if (done) return 0;
  const int code = report_failure(done.error());
  // pcs exits with 2 if the attribute to remove does not exist.
  return arguments.words.size() > 1 && done.error().kind == ErrorKind::not_found ? 2 : code;
}

Status node_utilization(const Arguments& arguments) { return node_pairs(arguments, edit::NodeBlock::utilization); }

}  // namespace

Status set_node_mode(const Arguments& arguments) {
  using node_admin::NodeMode;
  const auto mode = arguments.verb().ends_with("standby") ? NodeMode::standby : NodeMode::maintenance;
  return node_admin::set_mode(arguments, {arguments.words, arguments.all}, mode, !arguments.verb().starts_with("un"));
}

CommandTable node_table() {
  return {
      {"node standby|unstandby", "[NODE...|--all]", "--all --wait", set_node_mode,
       "Move all resources off a node (standby), or allow the node to run resources again (unstandby).\n"
       "Example: relevo node standby node1"},
      {"node maintenance|unmaintenance", "[NODE...|--all]", "--all --wait", set_node_mode,
       "Put a node into maintenance mode, or take it out of maintenance mode.\n"
       "In maintenance mode, the resources keep running but are not recovered if they fail."},
      {"node attribute", "[NODE]", "--name --output-format", node_attribute, "Show node attributes.", read_only},
      {"node attribute", "NODE NAME=VALUE...", "--force", node_attribute,
       "Set node attributes for use in rules. An empty value removes an attribute.\n"
       "Example: relevo node attribute node1 site=east"},
      {"node utilization", "[NODE]", "--name --output-format", node_utilization,
       "Show node utilization attributes (the capacity that each node provides).", read_only},
      {"node utilization", "NODE NAME=NUMBER...", "", node_utilization,
       "Set the utilization attributes of a node. Utilization is ignored unless the placement-strategy property is "
       "set.\n"
       "Example: relevo node utilization node1 cpu=8 ram=32000"},
  };
}

}  // namespace relevo::cli::pcs
