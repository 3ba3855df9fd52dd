// stonith_admin: parses the command line, and implements the commands that fence nodes or change fencing levels.
// The query commands are in stonith_queries.cpp.
#include "cli/compat/pacemaker/stonith_admin.hpp"

#include "cli/admin/node/fence.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/edit/fencing_levels.hpp"

namespace relevo::cli::pacemaker {
namespace {

using fencing::CommandOutput;

/// Parses a duration option. Returns 0 if it is missing. `--delay -1`, which disables all fencing delays, gives -1 ms.
Result<std::chrono::milliseconds> duration_option(const Arguments& arguments, const std::string& name) {
  if (!arguments.has(name)) return std::chrono::milliseconds(0);
  const auto text = arguments.value(name);
  if (name == "delay" && text == "-1") return std::chrono::milliseconds(-1);
  if (const auto time = parse_duration(text); time && time->count() >= 0) return *time;
  return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_duration_option(name, text));
}

/// Completes a fencing request from the options, sends it to the cluster and waits for the result.
Status request_fencing(const Arguments& arguments, resmgr::FenceOrder request) {
  for (const auto& [name, member] : {std::pair("timeout", &resmgr::FenceOrder::timeout),
                                     {"delay", &resmgr::FenceOrder::delay},
                                     {"tolerance", &resmgr::FenceOrder::tolerance}}) {
    const auto time = duration_option(arguments, name);
    if (!time) return pass(time.error());
    request.*member = *time;
  }
  request.client = "stonith_admin";
  if (arguments.has("tag")) request.client += "." + arguments.value("tag");
  return node_admin::fence_node(std::move(request), arguments.value("root"));
}

Status fence(const Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "off"});
}
Status reboot(const Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "reboot"});
}
Status unfence(const Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "on"});
}
Status confirm(const Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "off", .confirm = true});
}

/// Rejects --register and --deregister. In Relevo, fence devices exist only as resources in the CIB.
Status refuse_registration(const Arguments&, const std::string& device, CommandOutput&) {
  return fail(ErrorKind::unsupported, msg::pacemaker_tool::registration_unsupported(device));
}

/// Parses the target of a fencing level: `NODE`, `@PATTERN` or `NAME=VALUE`.
edit::FenceTarget target_of(const std::string& word) {
  using Kind = edit::FenceTarget::Kind;
  if (word.starts_with('@')) return {Kind::pattern, word.substr(1), ""};
  const auto equals = word.find('=');
  if (equals == std::string::npos) return {Kind::node, word, ""};
  return {Kind::attribute, word.substr(0, equals), word.substr(equals + 1)};
}

/// Adds or removes a fencing level in the CIB. `word` is its target.
Status change_level(const Arguments& arguments, const std::string& word, bool adds) {
  const auto devices = arguments.values("device");
  if (!arguments.has("index") || (adds && devices.empty()))
    return fail(ErrorKind::invalid, adds ? msg::pacemaker_tool::level_index_and_devices_required()
                                         : msg::pacemaker_tool::level_index_required());
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return pass(session.error());
  const auto target = target_of(word);
  return session->update("stonith_admin", [&]() -> Result<cib::Edit> {
    // With force, objections become warnings that do not suggest --force. They are turned back into errors below.
    const edit::EditContext context{session->document(), true, session->live()};
    auto change = adds ? edit::add_fencing_level(context, arguments.value("index"), target, devices)
                       : edit::remove_fencing_levels(context, arguments.value("index"), &target, devices);
    change.errors.insert(change.errors.end(), change.warnings.begin(), change.warnings.end());
    if (!change.errors.empty()) return fail(ErrorKind::invalid, join_messages(change.errors, "; "));
    return cib::Edit{std::move(change.operations)};
  });
}
Status add_level(const Arguments& arguments, const std::string& target, CommandOutput&) {
  return change_level(arguments, target, true);
}
Status remove_level(const Arguments& arguments, const std::string& target, CommandOutput&) {
  return change_level(arguments, target, false);
}

/// Runs a command with the value of its option, and writes its result. Returns the exit code.
int run_command(fencing::Command command, const Arguments& arguments) {
  std::string value;
  for (const auto& known : stonith_admin_tool.commands) value = arguments.value(known.option.key(), value);
  CommandOutput result{"", xml_result()};
  const auto done = command(arguments, value, result);
  write_text(result.text);
  if (done) return result.code;
  const int code = report("stonith_admin", done.error());
  return done.error().kind == ErrorKind::invalid ? exit_usage : code;
}

template <fencing::Command command>
int with_output_of(const Arguments& arguments) {
  return run_command(command, arguments);
}

constexpr tool::ToolCommand fence_commands[] = {
    {{"-F, --fence NODE", "Power off the node"}, "timeout delay tolerance tag", with_output_of<fence>},
    {{"-B, --reboot NODE", "Reboot the node"}, "timeout delay tolerance tag", with_output_of<reboot>},
    {{"-U, --unfence NODE", "Power on the node, or restore its access to shared storage"},
     "timeout delay tolerance tag",
     with_output_of<unfence>},
    {{"-C, --confirm NODE",
      "Declare that the node is powered off, without using a fence device\n"
      "Warning: if the node is still running, this can corrupt data"},
     "timeout delay tolerance tag",
     with_output_of<confirm>},
    {{"-R, --register DEVICE", "Report that fence devices can be defined only in the CIB"},
     "agent option env-option",
     with_output_of<refuse_registration>},
    {{"-D, --deregister DEVICE", "Report that fence devices can be removed only from the CIB"},
     "",
     with_output_of<refuse_registration>},
    {{"-r, --register-level TARGET", "Add a fencing level; TARGET is NODE, @PATTERN or NAME=VALUE"},
     "index device",
     with_output_of<add_level>},
    {{"-d, --deregister-level TARGET", "Remove a fencing level"}, "index device", with_output_of<remove_level>},
    {{"-l, --list NODE", "List the devices that can fence the node"}, "", with_output_of<fencing::list_devices_for>},
    {{"-L, --list-registered", "List the configured fence devices"}, "", with_output_of<fencing::list_devices>},
    {{"-I, --list-installed", "List the fence agents that are installed on this node"},
     "",
     with_output_of<fencing::list_agents>},
    {{"-s, --list-targets DEVICE", "List the nodes that the device can fence"},
     "",
     with_output_of<fencing::list_targets>},
    {{"-M, --metadata", "Print the metadata of the fence agent given by -a"},
     "agent",
     with_output_of<fencing::show_metadata>},
    {{"-K, --validate", "Validate device parameters for the fence agent given by -a"},
     "agent option env-option device",
     with_output_of<fencing::validate>},
    {{"-Q, --query DEVICE", "Exit with status 0 if the device is started and has not failed"},
     "",
     with_output_of<fencing::query>},
    {{"-H, --history NODE", "Show the last successful fencing action for the node ('*' for all nodes)"},
     "verbose cleanup broadcast",
     with_output_of<fencing::history>},
    {{"-h, --last NODE", "Show when the node was last fenced"}, "as-node-id", with_output_of<fencing::last_fenced>}};

// pcs looks for --history, --broadcast and --cleanup in the help.
constexpr Option fence_options[] = {
    {"-t, --timeout SECONDS", "Set the fencing timeout for each device (default: the stonith-timeout property)"},
    {"-y, --delay SECONDS", "Wait before fencing; -1 also disables the delays of the devices"},
    {"--tolerance SECONDS", "Skip the action if it has succeeded within this time"},
    {"-T, --tag NAME", "Record NAME as the requester in the fencing history"},
    {"-V, --verbose", "With -H, show all actions, including failed and pending ones"},
    {"-q, --quiet", "With -H, print only the time, as a Unix timestamp; with -K, print nothing"},
    {"-c, --cleanup", "With -H, remove the failed actions from the history"},
    {"-b, --broadcast", "With -H, use the history of all nodes (default)"},
    {"-n, --as-node-id", "With -h, treat NODE as a node ID"},
    {"-a, --agent AGENT", "Select the fence agent"},
    repeatable_option("-o, --option NAME=VALUE", "With -K, specify a device parameter"),
    repeatable_option("-e, --env-option NAME", "With -K, read a device parameter from $OCF_RESKEY_NAME"),
    {"-i, --index LEVEL", "With -r or -d, select the fencing level"},
    repeatable_option("-v, --device DEVICE",
                      "With -r or -d, specify a device of the level; repeat it for several devices")};

}  // namespace

const tool::Tool stonith_admin_tool{.name = "stonith_admin",
                                    .introduction =
                                        "Usage: stonith_admin COMMAND [options]\n"
                                        "Fence nodes, and query fence devices and the fencing history.",
                                    .commands = fence_commands,
                                    .options = fence_options,
                                    .refused_if_unused = "OPERANDS"};

int stonith_admin(const std::vector<std::string>& args) {
  // The other tools report an unknown format with exit code 1.
  const auto format = tool::parse(stonith_admin_tool, args).value_or(Arguments()).value("output-as", "text");
  if (format != "text" && format != "xml" && format != "none")
    return report_usage_error("stonith_admin", msg::pacemaker_tool::invalid_fencing_output_format(format));
  return tool::run(stonith_admin_tool, args);
}

}  // namespace relevo::cli::pacemaker
