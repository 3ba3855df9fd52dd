// attrd_updater: sets, queries and deletes transient node attributes, which last until the node leaves the cluster.
// Resource agents use it to publish measurements.
#include <map>

#include "cli/admin/cib/attributes.hpp"
#include "cli/admin/cib/node_lookup.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/session.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/pattern.hpp"

namespace relevo::cli::pacemaker {
namespace {

struct TransientValue {
  std::string value;
  bool is_utilization = false;
};
using TransientValues = std::map<std::string, TransientValue>;

/// Returns the transient attributes, including the private ones, by node and then by name.
std::map<std::string, TransientValues> transient_attributes(const session::Session& session) {
  std::map<std::string, TransientValues> by_node;
  for (const auto& state : session.document().section("status").children("node_state"))
    for (const auto& set : state.child("transient_attributes").children())
      for (const auto& nvpair : set.children("nvpair"))
        by_node[state.attribute("uname").value()].emplace(
            xml::attribute_or(nvpair, "name"),
            TransientValue{nvpair.attribute("value").value(), std::string_view(set.name()) == "utilization"});
  for (const auto& attribute : session.snapshot().private_attributes)
    by_node[attribute.node][attribute.name] = {attribute.value};
  return by_node;
}

Status check_attrd_options(const Arguments& arguments) {
  if (arguments.has("pattern") && arguments.has("name")) return fail(msg::pacemaker_tool::name_with_pattern());
  if (!arguments.has("pattern") && arguments.value("name").empty())
    return fail(msg::pacemaker_tool::attribute_name_missing());
  if (!parse_duration(arguments.value("delay", "0")))
    return fail(msg::pacemaker_tool::invalid_delay(arguments.value("delay")));
  if (const auto lifetime = arguments.value("lifetime", "reboot"); section_of(lifetime) != "status")
    print_warning(msg::tool_option::no_effect("--lifetime " + lifetime));
  return check_attribute_wait(arguments);
}

int query_transient(const Arguments& arguments) {
  if (const auto valid = check_attrd_options(arguments); !valid)
    return report_usage_error("attrd_updater", valid.error().reason);
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("attrd_updater", session.error());
  const auto name = arguments.value("name");
  std::map<std::string, std::string> values;  // by node
  for (const auto& [node, attributes] : transient_attributes(*session))
    if (const auto found = attributes.find(name); found != attributes.end()) values[node] = found->second.value;
  if (values.empty()) {
    write_error(fmt::format("Could not query value of {}: attribute does not exist", name));
    return exit_config;
  }
  // Once any node has the attribute, Pacemaker gives an empty value for the others.
  if (const auto node = cib_admin::node_name(*session, arguments.value("node"));
      !arguments.has("all") && (session->live() || arguments.has("node")))
    values = {{node, values[node]}};
  for (const auto& [node, value] : values) {
    write_line("name=\"{}\" host=\"{}\" value=\"{}\"", name, node, value);
    add_element(xml_result(), "attribute", {{"name", name}, {"value", value}, {"host", node}});
  }
  return exit_ok;
}

/// Returns the attributes of a node that --name or --pattern selects. An existing attribute keeps its kind.
Result<TransientValues> attributes_to_change(TransientValues existing, const Arguments& arguments) {
  if (!arguments.has("pattern"))
    return TransientValues{*existing
                                .emplace(arguments.value("name"),
                                         TransientValue{"", arguments.has("utilization") && !arguments.has("private")})
                                .first};
  const auto pattern = model::Pattern::compile(arguments.value("pattern"));
  if (!pattern) return in_context(pattern.error(), "--pattern");
  std::erase_if(existing, [&](const auto& attribute) { return !pattern->matches(attribute.first); });
  return existing;
}

int update_transient(const Arguments& arguments) {
  if (const auto valid = check_attrd_options(arguments); !valid)
    return report_usage_error("attrd_updater", valid.error().reason);
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("attrd_updater", session.error());
  const auto node = cib_admin::node_name(*session, arguments.value("node"));
  const auto selected = attributes_to_change(transient_attributes(*session)[node], arguments);
  if (!selected) return report("attrd_updater", selected.error());
  const auto value = option_value(arguments, "update");
  const auto delay = *parse_duration(arguments.value("delay", "0"));
  for (const auto& [name, attribute] : *selected) {
    if (attribute.is_utilization && delay.count() > 0)
      print_warning(msg::tool_option::no_effect_with("--delay", "--utilization"));
    const auto done =
        attribute.is_utilization
            ? cib_admin::change_attribute(
                  *session, {.section = "status", .node = node, .utilization = true, .name = name, .quiet = true},
                  value)
            : session->set_transient(node, name, value, delay, arguments.has("private"));
    if (!done) return report("attrd_updater", done.error());
  }
  return exit_ok;
}

/// Implements --from-stdin, which only ocf:relevo:tracker uses. Each entry ends with a null character. `NAME=VALUE`
/// sets an attribute of this node, and `NAME` deletes it.
int update_from_stdin(const Arguments& arguments) {
  constexpr std::size_t max_input_size = 16U << 20;
  const auto input = session::read_input("-", max_input_size);
  if (!input) return report("attrd_updater", input.error());
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("attrd_updater", session.error());
  const auto node = cib_admin::node_name(*session, "");
  int code = exit_ok;
  auto entries = split(*input, '\0');
  std::erase(entries, "");
  for (const auto& entry : entries) {
    // A plan after each entry would slow down the following ones, so only the last entry starts one at once.
    const auto delay = &entry == &entries.back() ? 0ms : 1000ms;
    const auto sign = entry.find('=');
    const auto value = sign == std::string::npos ? std::nullopt : std::optional(entry.substr(sign + 1));
    // An attribute that the cluster refuses must not hold back the others.
    if (const auto done = session->set_transient(node, entry.substr(0, sign), value, delay); !done)
      code = report("attrd_updater", done.error());
  }
  return code;
}

/// Implements --refresh and --update-delay. The CIB always has the current values, and each update has its own delay.
int warn_of_attrd_command(const Arguments& arguments) {
  print_warning(msg::tool_option::no_effect(arguments.has("update-delay") ? "--update-delay" : "--refresh"));
  return exit_ok;
}

constexpr tool::ToolCommand attrd_commands[] = {
    {{"-U, --update VALUE", "Set the attribute to VALUE (aliases: -v, -B, --update-both)", "-v -B --update-both"},
     "name pattern node delay private utilization wait lifetime",
     update_transient},
    {{"-Q, --query", "Print the value of the attribute"},
     "name node all private utilization lifetime",
     query_transient},
    {{"-D, --delete", "Delete the attribute"},
     "name pattern node delay private utilization wait lifetime",
     update_transient},
    {{"-Y, --update-delay", ""}, "name pattern delay", warn_of_attrd_command},
    {{"--from-stdin", ""}, "", update_from_stdin},
    {{"-R, --refresh", ""}, "", warn_of_attrd_command}};

constexpr Option attrd_options[] = {
    {"-n, --name NAME", "Select the attribute"},
    {"-P, --pattern REGEX", "With -U or -D, select the attributes whose names match"},
    {"-N, --node NODE", "Select the node (default: this node)"},
    {"-A, --all", "With -Q, print the value on every node"},
    {"-d, --delay TIME", "Wait this long for further changes before the cluster acts on the new value"},
    {"-p, --private", "Keep a new attribute out of the CIB, so that it does not affect resources"},
    {"-z, --utilization", "Create a new attribute as a utilization attribute"},
    attribute_wait_option,
    {"-l, --lifetime TIME", "Accept reboot, which is the only lifetime", "-S --section"},
    {"-s, --set ID", ""},
    {"-q, --quiet", quiet_option.help}};

}  // namespace

const tool::Tool attrd_updater_tool{.name = "attrd_updater",
                                    .introduction =
                                        "Usage: attrd_updater COMMAND -n NAME [options]\n"
                                        "Show, set or delete a transient node attribute.",
                                    .commands = attrd_commands,
                                    .options = attrd_options,

                                    .conflict = tool::CommandConflict::first_in_table,
                                    .refused_if_unused = "pattern query delete"};

int attrd_updater(const std::vector<std::string>& args) { return tool::run(attrd_updater_tool, args); }

}  // namespace relevo::cli::pacemaker
