// The words of `node ...`; see node.hpp. What they do is resmgr/edit/nodes.
#include "cli/compat/pcs/node.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/run_edit.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/nodes.hpp"

namespace relevo::cli::pcs {
namespace {

Result<std::vector<std::string>> chosen_nodes(const Session& session, const Arguments& arguments) {
  if (arguments.all && !arguments.words.empty()) return fail(ErrorKind::invalid, msg::pcs::all_and_nodes());
  if (arguments.all) return edit::node_names(session.document());
  if (!arguments.words.empty()) return arguments.words;
  if (!session.live()) return fail(ErrorKind::invalid, msg::pcs::node_required_with_file());
  return std::vector<std::string>{session.snapshot().local_node};
}

Status switch_nodes(const Arguments& arguments, const std::string& attribute, bool on) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  auto names = chosen_nodes(*session, arguments);
  if (!names) return pass(names.error());
  return run_edit(*session, arguments,
                   [&](const auto& asked) { return edit::set_node_flag(asked, *names, attribute, on); });
}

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
  return run_edit(*session, arguments,
                   [&](const auto& asked) { return edit::set_node_pairs(asked, node, block, *pairs); });
}

}  // namespace

Status node_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "standby" || verb == "unstandby") return switch_nodes(arguments, "standby", verb == "standby");
  if (verb == "maintenance" || verb == "unmaintenance")
    return switch_nodes(arguments, "maintenance", verb == "maintenance");
  if (verb == "attribute") return node_pairs(std::move(arguments), edit::NodeBlock::attributes);
  if (verb == "utilization") return node_pairs(std::move(arguments), edit::NodeBlock::utilization);
  return unknown_subcommand("node", verb);
}

}  // namespace relevo::cli::pcs
