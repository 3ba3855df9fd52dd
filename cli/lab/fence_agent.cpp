// `fence_relevo_lab`, the fence agent for the nodes of a lab. It forwards each request to the lab's power switch.
#include <sys/socket.h>

#include <algorithm>

#include "cli/lab/power_switch.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

constexpr int exit_off = 2;  // the result of `status` for a node that is off; no error may use this code

constexpr const char* metadata = R"(<?xml version="1.0" ?>
<resource-agent name="fence_relevo_lab" shortdesc="Fence agent for the nodes of a Relevo lab">
<longdesc>Powers the nodes of a lab off and on. The agent needs no parameters. It controls only the nodes of its own lab.</longdesc>
<parameters>
<parameter name="action" unique="0" required="1"><getopt mixed="-o, --action=[action]"/><content type="string"/><shortdesc lang="en">Action to perform</shortdesc></parameter>
<parameter name="plug" unique="0" required="0" obsoletes="port"><getopt mixed="-n, --plug=[node]"/><content type="string"/><shortdesc lang="en">Short or full name of the node, such as nodo2</shortdesc></parameter>
<parameter name="port" unique="0" required="0" deprecated="1"><getopt mixed="-n, --plug=[node]"/><content type="string"/><shortdesc lang="en">Short or full name of the node, such as nodo2</shortdesc></parameter>
</parameters>
<actions>
<action name="on" automatic="0"/><action name="off"/><action name="reboot"/><action name="status"/><action name="list"/><action name="monitor"/><action name="metadata"/>
</actions>
</resource-agent>
)";

/// Reads the parameters from standard input, where the cluster passes them as lines like `action=off` and `port=nodo2`.
void read_stdin_parameters(std::string& action, std::string& node) {
  for (const auto& line : split(read_to_end(0), '\n')) {
    const auto equals = std::min(line.find('='), line.size());
    const auto name = trim(std::string_view(line).substr(0, equals));
    const auto value = trim(std::string_view(line).substr(std::min(equals + 1, line.size())));
    if (name == "action") action = value;
    if (name == "plug" || name == "port") node = value;
  }
}

/// Sends one request to the power switch. The reply is the line `ok` followed by the result, or an error message.
Result<std::string> send_power_request(const std::string& request) {
  const io::Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const auto address = io::unix_path(power_socket);
  if (!address || ::connect(socket.get(), address->get(), sizeof address->address) != 0)
    return fail(msg::lab::power_switch_missing());
  ::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL);
  ::shutdown(socket.get(), SHUT_WR);
  const auto answer = read_to_end(socket.get());
  if (answer.starts_with("ok\n")) return answer.substr(3);
  return fail(answer.empty() ? msg::lab::power_switch_no_reply() : verbatim(answer));
}

int fail_with_usage(const UserMessage& message) {
  print_usage_error(message);
  return exit_failed;
}

int run_fence_agent(const Arguments& args) {
  auto action = args.value("action");
  auto node = args.value("plug");
  if (!args.has("action") && !args.has("plug")) read_stdin_parameters(action, node);
  if (action == "metadata") {
    fmt::print("{}", metadata);
    return exit_ok;
  }
  const bool needs_node = action == "on" || action == "off" || action == "reboot" || action == "status";
  if (!needs_node && action != "list" && action != "monitor")
    return fail_with_usage(msg::lab::invalid_fence_action(action));
  if (needs_node && node.empty()) return fail_with_usage(msg::lab::fence_target_missing());
  const auto answer = send_power_request(needs_node ? action + " " + node : "list");
  if (!answer) {
    print_error(answer.error());
    return exit_failed;  // the exit code of some errors is 2, which would mean "off"
  }
  if (action == "list" || action == "status") fmt::print("{}", *answer);
  return action == "status" && trim(*answer).ends_with(",OFF") ? exit_off : exit_ok;
}

}  // namespace

int fence_agent_main(const std::vector<std::string>& args) {
  return run_with_usage(
      "fence_relevo_lab",
      Usage("-o ACTION [-n NODE]", 0, 0,
            "Power a lab node on or off, or show its power state.\n\n"
            "Example:\n"
            "  fence_relevo_lab -o status -n nodo2",
            {{"-o, --action ACTION", "Perform this action: on, off, reboot, status, list, monitor or metadata"},
             {"-n, --plug NODE", "Specify the node to fence or query"}},
            exit_failed),
      run_fence_agent, args);
}

}  // namespace relevo::cli::lab
