// The subcommands of `relevo cluster key`. Each one sends a request to the local membership daemon.
#include "cli/commands/cluster/key.hpp"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "cli/supervisor/ring.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/cluster.hpp"
#include "common/message/codes/supervisor.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::cluster {
namespace {

/// The timeout of a key command. It is long because a rotation writes to disk on every node.
constexpr Duration answer_limit = 60s;

Result<nlohmann::json> ask_keys(const io::Root& root) {
  const auto text =
      supervisor::converse(root, 5s, msg::cluster::key_request_timed_out(),
                           [](auto& client, const supervisor::Answered& done) { client.report("keys", done); });
  if (!text) return pass(text.error());
  auto json = parse_json(*text);
  if (!json.is_object() || !json.contains("keys")) return fail(msg::supervisor::membership_report_unreadable());
  return json;
}

Status tell(const io::Root& root, const std::string& command) {
  const auto done = supervisor::converse(
      root, answer_limit, msg::cluster::key_request_timed_out(), [&](auto& client, const supervisor::Answered& answer) {
        client.control(command, [answer](const Status& status) {
          if (status) {
            answer("");
          } else {
            answer(pass(status.error()));
          }
        });
      });
  if (!done) return pass(done.error());
  return {};
}

/// Lists the nodes that have a key, and then the nodes that have not confirmed it.
std::string holders_text(const nlohmann::json& key, const nlohmann::json& report) {
  if (key.value("state", "") == "retire") return "none (the key is no longer accepted)";
  std::vector<std::string> have, unknown;
  const auto contains = [](const nlohmann::json& list, const nlohmann::json& id) { return std::find(list.begin(), list.end(), id) != list.end(); };
  for (const auto& node : report["nodes"]) {
    const auto name = node.value("name", std::to_string(node.value("id", 0)));
    if (contains(key["holders"], node["id"])) {
      have.push_back(name);
    } else {
      unknown.push_back(name + (contains(report["members"], node["id"]) ? " (key missing)" : " (offline)"));
    }
  }
  return join(have, ", ") + (unknown.empty() ? "" : "; not confirmed on " + join(unknown, ", "));
}

int list_keys(const Arguments& args) {
  const auto report = ask_keys(io::find_root(args.value("root")));
  if (!report) return print_error(report.error());
  if (args.has("json")) {
    print_json(*report);
    return exit_ok;
  }
  say("{:>3}  {:<7} {:<20}  {:<11}  {}", "ID", "STATE", "CREATED", "FINGERPRINT", "NODES");
  for (const auto& key : (*report)["keys"])
    say("{:>3}  {:<7} {:<20}  {:<11}  {}", key.value("id", 0), key.value("state", ""), key.value("created", ""),
        key.value("fingerprint", ""), holders_text(key, *report));
  if (const auto problem = report->value("problem", ""); !problem.empty()) say("Last error: {}", problem);
  return exit_ok;
}

/// Waits until the old keys are retired. Returns early if a node is offline, because that delays the retirement.
int wait_for_retirement(const io::Root& root) {
  io::Loop loop;
  io::Timer timer(loop);
  int code = exit_ok;
  std::function<void()> look = [&] {
    const auto report = ask_keys(root);
    if (!report) {
      code = print_error(report.error());
      return loop.stop();
    }
    const auto& keys = (*report)["keys"];
    const auto left = std::count_if(keys.begin(), keys.end(), [](const auto& k) { return k.value("state", "") == "accept"; });
    if (left == 0) {
      say("The old keys are retired.");
      return loop.stop();
    }
    if ((*report)["members"].size() < (*report)["nodes"].size()) {
      say("Some nodes are offline, so the old keys remain valid until those nodes return. "
          "To retire a key now, run 'relevo cluster key retire --force ID'.");
      return loop.stop();
    }
    timer.after(1s, look);
  };
  timer.after(0s, look);
  loop.run();
  return code;
}

int rotate_key(const Arguments& args) {
  const auto root = io::find_root(args.value("root"));
  if (const auto done = tell(root, args.has("force") ? "key-rotate force" : "key-rotate"); !done)
    return print_error(done.error());
  say("All online nodes now use the new key. The old key is accepted until it is retired.");
  return args.has("wait") ? wait_for_retirement(root) : exit_ok;
}

int retire_key(const Arguments& args) {
  const auto id = parse_uint(args.words().front());
  if (!id || *id < 1 || *id > 255) return print_usage_error(msg::cluster::invalid_key_id(args.words().front()));
  if (const auto done = tell(io::find_root(args.value("root")),
                             fmt::format("key-retire {}{}", *id, args.has("force") ? " force" : ""));
      !done)
    return print_error(done.error());
  say("Key {} is retired.", *id);
  return exit_ok;
}

}  // namespace

CommandTable key_commands() {
  return {
      Command(
          "list", "List the cluster keys and the nodes that have them", list_keys,
          Usage("[--json]", 0, 0,
                "List the ID, state, creation date and fingerprint of each cluster key, and which nodes have the key.\n"
                "Key secrets are not shown.\n\n"
                "Example:\n"
                "  relevo cluster key list",
                {root_option, {"--json", "Print the result as JSON"}})),
      Command("rotate", "Create a new key and activate it on all nodes", rotate_key,
              Usage("[--wait] [--force]", 0, 0,
                    "Create a new cluster key and distribute it to all nodes. The cluster keeps running.\n"
                    "The new key is used for encryption once every node has saved it.\n"
                    "See \"Rotate the cluster key\" in the manual.\n\n"
                    "Example:\n"
                    "  relevo cluster key rotate --wait",
                    {root_option,
                     {"--wait", "Wait until the cluster no longer accepts the old key"},
                     {"--force", "Rotate the key even if nodes are offline; they get the new key when they rejoin"}})),
      Command("retire", "Stop accepting an old key", retire_key,
              Usage("[--force] ID", 1, 1,
                    "Stop accepting an old cluster key, and erase it on all nodes.\n"
                    "Warning: an offline node that has only the retired key cannot rejoin.\n"
                    "To recover that node, copy the key file to it from an online node.\n\n"
                    "Example:\n"
                    "  relevo cluster key retire 7",
                    {root_option, {"--force", "Retire the key even if offline nodes might still need it"}}))};
}

}  // namespace relevo::cli::cluster
