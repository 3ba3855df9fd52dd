// The words of `node ...`; see node.hpp. What they do is resmgr/edit/nodes.
#include "cli/compat/pcs/node.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/node_admin/mode.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/nodes.hpp"

namespace relevo::cli::pcs {
namespace {

Status show_pairs(const Arguments& arguments, edit::NodeBlock block, std::string node) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const bool is_utilization = block == edit::NodeBlock::utilization;
  if (!node.empty()) {
    const auto found = edit::find_node(session->document(), node);
    if (found) node = std::string(xml::attribute_or(*found, "uname"));
    if (!found && is_utilization) return pass(found.error());
  }
  const auto all = edit::node_pairs(session->document(), block, node, arguments.option("--name"));
  if (arguments.json) {
    auto out = nlohmann::json::object();
    for (const auto& one : all)
      for (const auto& [name, value] : one.pairs) out[one.node][name] = value;
    fmt::print("{}\n", out.dump(2));
    return {};
  }
  fmt::print("{}:\n", is_utilization ? "Node Utilization" : "Node Attributes");
  for (const auto& one : all) {
    fmt::print(" {}:", one.node);
    for (const auto& [name, value] : one.pairs) fmt::print(" {}={}", name, value);
    fmt::print("\n");
  }
  return {};
}

Status node_pairs(Arguments arguments, edit::NodeBlock block) {
  const auto node = arguments.take();
  if (arguments.empty()) return show_pairs(arguments, block, node);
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
