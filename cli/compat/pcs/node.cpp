// The words of `node ...`; see node.hpp. What they do is resmgr/edit/nodes.
#include "cli/compat/pcs/node.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/config_commands.hpp"
#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/config_listing.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/node_admin/mode.hpp"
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

}  // namespace

Status node_command(Arguments arguments) {
  const auto verb = arguments.take();
  using node_admin::NodeMode;
  if (verb == "standby" || verb == "unstandby")
    return node_admin::set_mode(arguments, {arguments.words, arguments.all}, NodeMode::standby, verb == "standby");
  if (verb == "maintenance" || verb == "unmaintenance")
    return node_admin::set_mode(arguments, {arguments.words, arguments.all}, NodeMode::maintenance,
                                verb == "maintenance");
  if (verb == "attribute") return node_pairs(std::move(arguments), edit::NodeBlock::attributes);
  if (verb == "utilization") return node_pairs(std::move(arguments), edit::NodeBlock::utilization);
  return unknown_subcommand("node", verb);
}

}  // namespace relevo::cli::pcs
