// attrd_updater: sets, queries and deletes transient node attributes, which last until the node leaves the cluster.
// Resource agents use it to publish measurements.
#include <map>

#include "cli/cib_admin/node_lookup.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* attrd_usage =
    "Usage: attrd_updater -n NAME (-U VALUE | -Q | -D) [-N NODE | -A]\n"
    "  -n, --name NAME        Select the transient node attribute\n"
    "  -U, --update VALUE     Set the attribute to VALUE (aliases: -v, -B)\n"
    "  -Q, --query            Print the value of the attribute\n"
    "  -D, --delete           Delete the attribute\n"
    "  -N, --node NODE        Select the node (default: this node)\n"
    "  -A, --all              With -Q, print the value on every node\n"
    "  -d, --delay TIME       Wait this long for further changes before the cluster acts on the new value\n"
    "  -p, --private          Keep a new attribute out of the CIB, so that it does not affect resources\n"
    "  -s, --set ID           Ignored; accepted for compatibility\n"
    "  -l, --lifetime TIME    Ignored; accepted for compatibility\n"
    "  -R, --refresh          Ignored; accepted for compatibility\n"
    "  -Y, --update-delay     Ignored; accepted for compatibility\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

const std::vector<tool::Option>& attrd_options() {
  static const std::vector<tool::Option> all{{'n', "name", true},    {'U', "update", true},
                                             {'v', "update", true},  {'B', "update-both", true},
                                             {'Y', "update-delay"},  {'Q', "query"},
                                             {'D', "delete"},        {'R', "refresh"},
                                             {'N', "node", true},    {'A', "all"},
                                             {'d', "delay", true},   {'s', "set", true},
                                             {'S', "section", true}, {'l', "lifetime", true},
                                             {'p', "private"},       {'q', "quiet"},
                                             {'V', "verbose"},       {0, "root", true},
                                             {'h', "help"},          {'?', "help"}};
  return all;
}

/// Prints the attribute's value on `only_node`, or on all nodes if that is empty. Returns the exit code.
int print_values(const session::Session& session, const std::string& name, const std::string& only_node) {
  std::map<std::string, std::string> values;  // by node
  for (const auto& state : session.document().section("status").children("node_state")) {
    const std::string node(xml::attribute_or(state, "uname"));
    if (const auto value = cib_admin::transient_value(session.document(), node, name); value && *value)
      values[node] = **value;
  }
  for (const auto& attribute : session.private_attributes())
    if (attribute.name == name) values[attribute.node] = attribute.value;
  if (!values.empty()) {
    // Once any node has the attribute, Pacemaker gives an empty value for the others.
    if (!only_node.empty()) values.try_emplace(only_node);
    for (const auto& [node, value] : values)
      if (only_node.empty() || node == only_node)
        fmt::print("name=\"{}\" host=\"{}\" value=\"{}\"\n", name, node, value);
    return exit_ok;
  }
  fmt::print(stderr, "Could not query value of {}: attribute does not exist\n", name);
  return exit_config;
}

}  // namespace

int attrd_updater(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  if (const auto ended =
          tool::CommandLine{"attrd_updater", attrd_usage, attrd_options, exit_usage}.begin(args, arguments))
    return *ended;
  const bool updates = arguments.has("update") || arguments.has("update-both");
  // --refresh and --update-delay are accepted for compatibility and have no effect.
  if (arguments.has("refresh") || (arguments.has("update-delay") && !updates)) return exit_ok;
  if (arguments.value("name").empty() || updates + arguments.has("query") + arguments.has("delete") != 1)
    return report_usage_error("attrd_updater", msg::pacemaker_tool::option_and_choice_required("-n", "-U, -Q, -D"),
                              attrd_usage);
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("attrd_updater", session.error());
  const auto name = arguments.value("name");
  const auto node = cib_admin::node_name(*session, arguments.value("node"));
  if (arguments.has("query")) return print_values(*session, name, arguments.has("all") ? "" : node);
  const auto value = updates ? std::optional(arguments.value("update", arguments.value("update-both"))) : std::nullopt;
  const auto delay = parse_duration(arguments.value("delay", "0"));
  if (!delay) return report_usage_error("attrd_updater", msg::pacemaker_tool::invalid_delay(arguments.value("delay")));
  const auto done = session->set_transient(node, name, value, *delay, arguments.has("private"));
  return done ? exit_ok : report("attrd_updater", done.error());
}

}  // namespace relevo::cli::pacemaker
