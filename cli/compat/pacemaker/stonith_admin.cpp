// stonith_admin: parses the command line, and implements the commands that fence nodes or change fencing levels.
// The query commands are in stonith_queries.cpp.
#include "cli/compat/pacemaker/stonith_admin.hpp"

#include <array>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/node_admin/fence.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/fencing_levels.hpp"

namespace relevo::cli::pacemaker {
namespace {

using fencing::CommandOutput;

// pcs looks for --history, --broadcast and --cleanup in this text.
constexpr const char* fence_usage =
    "Usage: stonith_admin COMMAND [options]\n"
    "Fence nodes, and query fence devices and the fencing history.\n"
    "Fencing:\n"
    "  -F, --fence NODE           Power off the node\n"
    "  -B, --reboot NODE          Reboot the node\n"
    "  -U, --unfence NODE         Power on the node, or restore its access to shared storage\n"
    "  -C, --confirm NODE         Declare that the node is powered off, without using a fence device\n"
    "                             Warning: if the node is still running, this can corrupt data\n"
    "  -t, --timeout SECONDS      Set the timeout for each device (default: the stonith-timeout property)\n"
    "  -y, --delay SECONDS        Wait before fencing; -1 also disables the delays of the devices\n"
    "      --tolerance SECONDS    Skip the action if it has succeeded within this time\n"
    "  -T, --tag NAME             Record NAME as the requester in the fencing history\n"
    "History:\n"
    "  -H, --history NODE         Show the last successful fencing action for the node ('*' for all nodes)\n"
    "  -V, --verbose              With -H, show all actions, including failed and pending ones\n"
    "  -q, --quiet                With -H, print only the time, as a Unix timestamp\n"
    "  -c, --cleanup              With -H, remove the failed actions from the history\n"
    "  -b, --broadcast            Ignored; every node already has the complete history\n"
    "  -h, --last NODE            Show when the node was last fenced\n"
    "  -n, --as-node-id           With -h, treat NODE as a node ID\n"
    "Devices:\n"
    "  -L, --list-registered      List the configured fence devices\n"
    "  -l, --list NODE            List the devices that can fence the node\n"
    "  -s, --list-targets DEVICE  List the nodes that the device can fence\n"
    "  -Q, --query DEVICE         Exit with status 0 if the device is started and has not failed\n"
    "  -I, --list-installed       List the fence agents that are installed on this node\n"
    "  -M, --metadata -a AGENT    Print the metadata of a fence agent\n"
    "  -K, --validate -a AGENT [-o NAME=VALUE]... [-e NAME]...\n"
    "                             Validate device parameters; -e reads the value from $OCF_RESKEY_NAME\n"
    "  -r, --register-level TARGET -i LEVEL -v DEVICE...\n"
    "                             Add a fencing level; TARGET is NODE, @PATTERN or NAME=VALUE\n"
    "  -d, --deregister-level TARGET -i LEVEL\n"
    "                             Remove a fencing level\n"
    "General:\n"
    "      --output-as text|xml   Set the output format (default: text)\n"
    "      --root DIR             Use DIR instead of / as the root directory\n"
    "      --version              Show the version and exit\n"
    "      --help                 Show this help and exit\n";

const std::vector<tool::Option>& fence_options() {
  static const std::vector<tool::Option> all{{'R', "register", true},
                                             {'D', "deregister", true},
                                             {'r', "register-level", true},
                                             {'d', "deregister-level", true},
                                             {'l', "list", true},
                                             {'L', "list-registered"},
                                             {'I', "list-installed"},
                                             {'s', "list-targets", true},
                                             {'M', "metadata"},
                                             {'Q', "query", true},
                                             {'H', "history", true},
                                             {'h', "last", true},
                                             {'K', "validate"},
                                             {'F', "fence", true},
                                             {'U', "unfence", true},
                                             {'B', "reboot", true},
                                             {'C', "confirm", true},
                                             {'c', "cleanup"},
                                             {'b', "broadcast"},
                                             {'a', "agent", true},
                                             {'o', "option", true},
                                             {'e', "env-option", true},
                                             {'T', "tag", true},
                                             {'v', "device", true},
                                             {'i', "index", true},
                                             {'t', "timeout", true},
                                             {'y', "delay", true},
                                             {'n', "as-node-id"},
                                             {0, "tolerance", true},
                                             {'V', "verbose"},
                                             {'q', "quiet"},
                                             {0, "output-as", true},
                                             {0, "root", true},
                                             {'$', "version"},
                                             {0, "help"},
                                             {0, "help-all"},
                                             {'?', "help"}};
  return all;
}

/// Parses a duration option. Returns 0 if it is missing. `--delay -1`, which disables all fencing delays, gives -1 ms.
Result<std::chrono::milliseconds> duration_option(const tool::Arguments& arguments, const std::string& name) {
  if (!arguments.has(name)) return std::chrono::milliseconds(0);
  const auto text = arguments.value(name);
  if (name == "delay" && text == "-1") return std::chrono::milliseconds(-1);
  if (const auto time = parse_duration(text); time && time->count() >= 0) return *time;
  return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_duration_option(name, text));
}

/// Completes a fencing request from the options, sends it to the cluster and waits for the result.
Status request_fencing(const tool::Arguments& arguments, resmgr::FenceOrder request) {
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

Status fence(const tool::Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "off"});
}
Status reboot(const tool::Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "reboot"});
}
Status unfence(const tool::Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "on"});
}
Status confirm(const tool::Arguments& arguments, const std::string& node, CommandOutput&) {
  return request_fencing(arguments, {.node = node, .action = "off", .confirm = true});
}

/// Rejects --register and --deregister. In Relevo, fence devices exist only as resources in the CIB.
Status refuse_registration(const tool::Arguments&, const std::string& device, CommandOutput&) {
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
Status change_level(const tool::Arguments& arguments, const std::string& word, bool adds) {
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
Status add_level(const tool::Arguments& arguments, const std::string& target, CommandOutput&) {
  return change_level(arguments, target, true);
}
Status remove_level(const tool::Arguments& arguments, const std::string& target, CommandOutput&) {
  return change_level(arguments, target, false);
}

constexpr std::array<std::pair<const char*, fencing::Command>, 17> fence_commands{{
    {"fence", fence},
    {"reboot", reboot},
    {"unfence", unfence},
    {"confirm", confirm},
    {"register", refuse_registration},
    {"deregister", refuse_registration},
    {"register-level", add_level},
    {"deregister-level", remove_level},
    {"list", fencing::list_devices_for},
    {"list-registered", fencing::list_devices},
    {"list-installed", fencing::list_agents},
    {"list-targets", fencing::list_targets},
    {"metadata", fencing::show_metadata},
    {"validate", fencing::validate},
    {"query", fencing::query},
    {"history", fencing::history},
    {"last", fencing::last_fenced},
}};

/// Appends the `status` element that ends every XML result.
void put_status(pugi::xml_node root, int code, const std::string& error) {
  auto status = root.append_child("status");
  xml::set_attribute(status, "code", std::to_string(code));
  xml::set_attribute(status, "message", exit_text(code));
  if (!error.empty())
    status.append_child("errors").append_child("error").text().set(("stonith_admin: " + error).c_str());
}

/// Runs a command and prints its result as text or XML. `request` is the command line. Returns the exit code.
int run_command(fencing::Command command, const tool::Arguments& arguments, const std::string& value, bool as_xml,
                const std::string& request) {
  pugi::xml_document document;
  CommandOutput result{"", document.append_child("pacemaker-result")};
  xml::set_attribute(result.xml, "api-version", "2.25");
  xml::set_attribute(result.xml, "request", request);
  const auto done = command(arguments, value, result);
  const int code = done                                      ? result.code
                   : done.error().kind == ErrorKind::invalid ? exit_usage
                                                             : exit_code_of(done.error());
  if (as_xml) {
    put_status(result.xml, code, done ? "" : done.error().message);
    fmt::print("{}", xml::print(result.xml));
    return code;
  }
  fmt::print("{}", result.text);
  if (!done) fmt::print(stderr, "stonith_admin: {}\n", done.error().message);
  return code;
}

}  // namespace

int stonith_admin(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"stonith_admin", fence_usage, fence_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("help-all")) return line.show_usage();
  const auto complain = [](const UserMessage& problem) { return report_usage_error("stonith_admin", problem); };
  const auto format = arguments.value("output-as", "text");
  if (format != "text" && format != "xml") return complain(msg::pacemaker_tool::invalid_fencing_output_format(format));
  const std::pair<const char*, fencing::Command>* chosen = nullptr;
  for (const auto& command : fence_commands) {
    if (!arguments.has(command.first)) continue;
    if (chosen != nullptr) return complain(msg::pacemaker_tool::conflicting_commands(chosen->first, command.first));
    chosen = &command;
  }
  if (!arguments.words().empty()) return complain(msg::pacemaker_tool::unexpected_argument(arguments.words().front()));
  if (chosen == nullptr)
    return report_usage_error("stonith_admin", msg::pacemaker_tool::command_missing(), std::string(fence_usage) + "\n");
  return run_command(chosen->second, arguments, arguments.value(chosen->first), format == "xml",
                     "stonith_admin " + join(args, " "));
}

}  // namespace relevo::cli::pacemaker
