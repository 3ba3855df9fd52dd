// corosync-quorumtool: options, one question to the membership daemon, the exit code; see quorumtool.hpp.
#include "cli/compat/corosync/quorumtool.hpp"

#include <cstdio>

#include "cli/compat/tool/command_line.hpp"
#include "cli/reports/quorum_text.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/corosync_tool.hpp"

namespace relevo::cli::corosync {
namespace {

using reports::QuorumTextStyle;

constexpr int quorate = 0;
constexpr int not_quorate = 2;

constexpr const char* quorum_usage =
    "Usage: corosync-quorumtool [-s | -l | -m | -W q|x | -e VOTES | -v VOTES [-n NODEID] | -f] [-p] [-i] [-a] [-H] [-o "
    "a|n|i]\n";

constexpr Option quorum_options[] = {
    {"-s, --status", "Show quorum and members (default); exit with 0 if quorate, 2 if not, and 1 on error"},
    {"-l, --list", "List the members"},
    {"-p, --parseable", "Include the Qdevice column even if there is no quorum device"},
    {"-m, --monitor", "Show the status again after every change, until you press Ctrl-C"},
    {"-W, --watch q|x", "Wait until this partition has quorum (q) or does not have quorum (x)"},
    {"-e, --expected VOTES", "Set the expected votes of the cluster"},
    {"-v, --votes VOTES", "Set the votes of a node, and save them in the configuration of every node"},
    {"-f, --force-unregister", "Not supported; run 'relevo quorum device remove' to remove the quorum device"},
    {"-n, --nodeid NODEID", "With -v, select the node (default: this node)"},
    {"-i, --addresses", "Show addresses instead of node names"},
    {"-a, --all", "Show all addresses of each node"},
    {"-H, --hex", "Show node IDs in hexadecimal"},
    {"-o, --order a|n|i", "Sort by address (a), name (n) or node ID (i)"},
    root_option,
    tool::help_option,
    tool::version_option};

constexpr tool::CommandLine quorum_command{"corosync-quorumtool", quorum_usage, quorum_options, tool::corosync_failed,
                                 "Cannot initialize CMAP service"};

Result<QuorumTextStyle> style_of(const Arguments& arguments) {
  QuorumTextStyle style;
  style.qdevice_column = arguments.has("parseable");
  style.addresses = arguments.has("addresses");
  style.all_addresses = arguments.has("all");
  style.hexadecimal = arguments.has("hex");
  const auto order = arguments.value("order", "i");
  if (order == "a") style.order = QuorumTextStyle::Order::address;
  if (order == "n") style.order = QuorumTextStyle::Order::name;
  if (order != "a" && order != "n" && order != "i") {
    return fail(ErrorKind::invalid, msg::corosync_tool::invalid_sort_order(order));
  }
  return style;
}

/// One run against the daemon: asks, prints, ends with an exit code.
class QuorumTool {
 public:
  QuorumTool(RingDaemon& daemon, const Arguments& arguments, const QuorumTextStyle& style)
      : daemon_(daemon), arguments_(arguments), style_(style) {}

  int run() {
    if (arguments_.has("expected")) return expect(arguments_.value("expected"));
    if (arguments_.has("votes")) return set_votes(arguments_.value("votes"));
    if (arguments_.has("watch")) return watch(arguments_.value("watch") == "q");
    if (arguments_.has("monitor")) return monitor();
    const auto text = reports::query_quorum_text(daemon_, style_);
    if (!text) return quorum_command.complain(text.error().reason);
    if (arguments_.has("list")) {
      fmt::print("{}", text->members);
      return quorate;
    }
    fmt::print("{}{}", text->status, text->members);
    return text->quorate ? quorate : not_quorate;
  }

 private:
  int expect(const std::string& votes) {
    const auto done = daemon_.command("expected-votes " + votes);
    if (done) return quorate;
    fmt::print(stderr, "Unable to set expected votes: CS_ERR_INVALID_PARAM\n");
    return quorum_command.complain(done.error().reason);
  }

  /// Unlike the original's, these votes stand in the configuration files from then on.
  int set_votes(const std::string& votes) {
    auto id = arguments_.value("nodeid");
    if (id.empty()) {
      const auto welcome = daemon_.welcome();
      if (!welcome) return quorum_command.complain(welcome.error().reason);
      id = fmt::format("{}", welcome->local);
    }
    const auto done = daemon_.command(fmt::format("node-votes {} {}", id, votes));
    if (done && !done->empty()) fmt::print(stderr, "{}\n", *done);  // perhaps that it does not stand in every file
    if (done) return quorate;
    fmt::print(stderr, "Unable to set votes {} for nodeid: {}: {}\n", votes, id,
               done.error().kind == ErrorKind::not_found ? "CS_ERR_NAME_NOT_FOUND" : "CS_ERR_INVALID_PARAM");
    return quorum_command.complain(done.error().reason);
  }

  int monitor() {
    for (std::string last;;) {
      const auto text = reports::query_quorum_text(daemon_, style_);
      if (!text) return quorum_command.complain(text.error().reason);
      const auto now = text->status.substr(text->status.find("Quorum provider")) + text->members;
      if (now != last) fmt::print("{}{}", text->status, text->members);
      std::fflush(stdout);
      last = now;
      for (;;) {
        const auto changed = daemon_.wait_for_change(std::chrono::hours(1));
        if (!changed) return changed.error().kind == ErrorKind::failed ? quorate : quorum_command.complain(changed.error().reason);
        if (*changed) break;
      }
    }
  }

  int watch(bool wanted) {
    for (;;) {
      const auto text = reports::query_quorum_text(daemon_, style_);
      if (!text) return quorum_command.complain(text.error().reason);
      if (text->quorate == wanted) {
        fmt::print("{}{}", text->status, text->members);
        return quorate;
      }
      const auto changed = daemon_.wait_for_change(std::chrono::seconds(1));
      if (!changed) return quorum_command.complain(changed.error().reason);
    }
  }

  RingDaemon& daemon_;
  const Arguments& arguments_;
  QuorumTextStyle style_;
};

/// Returns the error for an invalid option value, or an empty message.
UserMessage mistake(const Arguments& arguments) {
  const auto is_number = [&](const char* name, std::uint64_t least) {
    const auto value = parse_uint(arguments.value(name));
    return !arguments.has(name) || (value && *value >= least && *value <= UINT32_MAX);
  };
  if (!is_number("votes", 0)) return msg::corosync_tool::invalid_votes();
  if (!is_number("expected", 1)) return msg::corosync_tool::invalid_expected_votes();
  if (!is_number("nodeid", 1)) return msg::corosync_tool::invalid_node_id();
  const auto watch = arguments.value("watch", "q");
  if (watch != "q" && watch != "x") return msg::corosync_tool::invalid_watch_condition(watch);
  return {};
}

}  // namespace

int quorumtool(const std::vector<std::string>& args) {
  Arguments arguments;
  if (const auto ended = quorum_command.begin(args, arguments)) return *ended;
  if (const auto refused = quorum_command.refuse_words(arguments)) return *refused;
  if (const auto wrong = mistake(arguments); !wrong.empty()) {
    fmt::print(stderr, "{}\n", wrong);
    return tool::corosync_failed;
  }
  const auto style = style_of(arguments);
  if (!style) return quorum_command.complain(style.error().reason);
  const Duration limit = arguments.has("votes") ? 60s : 10s;  // every member looks at new votes first
  const auto daemon = quorum_command.connect(arguments, limit);
  if (!daemon) return tool::corosync_failed;
  if (arguments.has("force-unregister")) return quorum_command.complain(msg::corosync_tool::unregister_unsupported());
  return QuorumTool(*daemon, arguments, *style).run();
}

}  // namespace relevo::cli::corosync
