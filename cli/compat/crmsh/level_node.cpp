// The commands of the `node` level.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <optional>

#include "cli/admin/cib/attributes.hpp"
#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/node/fence.hpp"
#include "cli/admin/node/mode.hpp"
#include "cli/admin/node/node_list.hpp"
#include "cli/admin/node/node_status.hpp"
#include "cli/admin/resource/location.hpp"
#include "cli/compat/crmsh/language/ids.hpp"
#include "cli/compat/crmsh/language/resource_state.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Returns the full names of the nodes that a command selects. The default is the local node.
Result<Words> selected_nodes(const session::Session& session, Words names, bool all) {
  if (all && !names.empty()) return fail(ErrorKind::invalid, msg::pcs::all_and_nodes());
  if (all) return edit::node_names(session.document());
  if (names.empty() && !session.live()) return fail(ErrorKind::invalid, msg::pcs::node_required_with_file());
  if (names.empty()) names = {session.snapshot().local_node};
  for (auto& name : names) {
    const auto node = edit::find_node(session.document(), name);
    if (!node) return pass(node.error());
    name = name_of(*node);
  }
  return names;
}

/// Returns the resources of `document` that are not active outside the nodes.
Elements resources_limited_to(const session::Session& session, const cib::Document& document, const Words& nodes) {
  auto objects = objects_of(document);
  std::erase_if(objects, [&](Element object) {
    if (has_tag(object, {"node"}) ||
        (state_pairs(object, "maintenance").empty() && state_pairs(object, "is-managed").empty()))
      return true;
    const auto active = resource_admin::active_nodes(session, name_of(object));
    return std::any_of(active.begin(), active.end(), [&](const auto& at) { return !has_word(nodes, at.node); });
  });
  return objects;
}

Status set_node_attribute(session::Session& session, const Arguments& arguments, const Words& nodes,
                          const std::string& name, const std::string& value) {
  return cib_admin::run_edit(session, arguments, [&](const edit::EditContext& context) -> Result<edit::EditResult> {
    edit::Draft draft(context.document);
    if (name == "maintenance" && value == "true")
      remove_maintenance_overrides(draft.document(), resources_limited_to(session, draft.document(), nodes), confirm);
    edit::EditResult result;
    result.add(draft.operations());
    for (const auto& uname : nodes) {
      const auto node = edit::find_node(context.document, uname);
      if (!node) return pass(node.error());
      auto owner = cib::edit::node_pairs(context.document, attr(*node, "id"), "instance_attributes");
      if (name == "standby" && std::isalpha(static_cast<unsigned char>(uname[0])) != 0)
        owner.new_block_id = uname + "-instance_attributes";
      result.add(value.empty() ? cib::edit::unset_pair(owner, name)
                               : cib::edit::set_pair(context.document, owner, name, value));
    }
    return result;
  });
}

/// Sets or removes the standby mode that lasts until a node leaves the cluster.
Status set_transient_standby(session::Session& session, const Arguments& arguments, const Words& nodes, bool on) {
  for (const auto& node : nodes) {
    const auto state = session.document().section("status").find_child_by_attribute("uname", node.c_str());
    if (!on &&
        !state.child("transient_attributes").find_node([](Element pair) { return attr(pair, "name") == "standby"; }))
      continue;
    if (arguments.plan) return fail(ErrorKind::invalid, msg::crm::option_refused("--plan"));
    if (auto done = session.set_transient(node, "standby", on ? std::optional<std::string>("on") : std::nullopt); !done)
      return done;
  }
  return {};
}

/// Returns a command that sets the node attribute standby or maintenance. An empty value removes the attribute.
Command mode_command(const char* verb, const std::string& name, const std::string& value) {
  const bool has_lifetime = name == "standby" && !value.empty();
  const auto run = [=](const Arguments& arguments) -> Status {
    auto names = arguments.words;
    const bool until_reboot = has_lifetime && !names.empty() && names.back() == "reboot";
    if (until_reboot || (has_lifetime && !names.empty() && names.back() == "forever")) names.pop_back();
    auto session = session::Session::open(arguments);
    if (!session) return pass(session.error());
    const auto nodes = selected_nodes(*session, names, arguments.all);
    if (!nodes) return pass(nodes.error());
    if (until_reboot || value.empty())
      if (auto done = set_transient_standby(*session, arguments, *nodes, until_reboot); !done) return done;
    return set_node_attribute(*session, arguments, *nodes, name, until_reboot ? "" : value);
  };
  return edit_command(verb, has_lifetime ? "[NODE...] [reboot|forever]" : "[NODE...]", run, "--all");
}

Command attribute_command(const char* verb, const char* section, bool utilization) {
  return value_command(verb, "NODE", [section, utilization](const ValueOperands& operands) {
    const cib_admin::AttributeRequest request{
        .section = section, .node = operands.owner, .utilization = utilization, .name = operands.name};
    if (operands.verb == "set") return cib_admin::set_attribute(request, operands.value);
    return operands.verb == "show" ? cib_admin::show_attribute(request) : cib_admin::delete_attribute(request);
  });
}

Status node_status(const Arguments& arguments) {
  return node_admin::print_node_status(arguments,
                                       *node_admin::node_view_named(arguments.words.empty() ? "" : arguments.words[0]));
}

int print_nodes(const Words& names, void (*print)(Element)) {
  const auto session = session::Session::open({session::selected_file(), ""});
  if (!session) return report_error(session.error().reason);
  const auto nodes = selected_nodes(*session, names, names.empty());
  if (!nodes) return report_error(nodes.error().reason);
  for (const auto& name : *nodes) print(*edit::find_node(session->document(), name));
  return 0;
}

void print_server(Element node) { fmt::print("{}\n", name_of(node)); }

void print_definition(Element node) {
  const auto id = attr(node, "id");
  fmt::print("{}{}: {}\n", name_of(node), id == name_of(node) ? "" : "(" + id + ")",
             xml::attribute_or(node, "type", "member"));
  for (const auto set : children_of(node, "instance_attributes")) {
    Words pairs;
    for (const auto pair : children_of(set, "nvpair"))
      pairs.push_back(attr(pair, "name") + "=" + quote(attr(pair, "value")));
    if (!pairs.empty()) fmt::print("\t{}\n", join(pairs, " "));
  }
}

int show_nodes(const Words& words) {
  return words.empty() ? node_admin::list_nodes("") : print_nodes(words, print_definition);
}

int send_fence_request(const resmgr::FenceOrder& request) {
  const auto fenced = node_admin::fence_node(request, "");
  return fenced ? 0 : pacemaker::report("stonith_admin", fenced.error());
}

int fence(const Words& words) {
  const bool is_forced = words.size() > 1 || is_enabled("force");
  if (!is_forced && ::isatty(STDIN_FILENO) == 0) return report_error(msg::crm::fence_needs_terminal(words[0]));
  if (!is_forced && !confirm(msg::crm::fence_prompt(words[0]))) return 1;
  return send_fence_request({.node = words[0], .action = "reboot", .client = "stonith_admin.crm"});
}

int clear_state(const Words& words) {
  if (!confirm(msg::crm::clearstate_prompt(words[0])))
    return report_error(msg::crm::clearstate_not_confirmed(words[0]));
  return send_fence_request({.node = words[0], .action = "off", .confirm = true, .client = "stonith_admin.crm"});
}

}  // namespace

CommandTable node_commands() {
  return {mode_command("standby", "standby", "on"),
          mode_command("online", "standby", ""),
          mode_command("maintenance", "maintenance", "true"),
          mode_command("ready", "maintenance", "off"),
          tool_command("list,show", "[NODE]", show_nodes),
          {"server", "[NODE...]", "", [](const Words& w) { return print_nodes(w, print_server); }},
          {"status", "[corosync|both|config]", "-f --root", node_status},
          tool_command("fence", "NODE [force]", fence),
          tool_command("clearstate", "NODE", clear_state),
          tool_command("delete", "NODE",
                       [](const Words& w) { return node_admin::remove_node({.name = w[0], .force = true}); }),
          attribute_command("attribute", "nodes", false),
          attribute_command("status-attr", "status", false),
          attribute_command("utilization", "nodes", true)};
}

}  // namespace relevo::cli::crmsh
