// Requests fencing, confirms manual fencing, and shows or clears the fencing history.
#include <unistd.h>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/fences.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns the uname of a node. Accepts a short name if it is unambiguous.
Result<std::string> full_name(const Session& session, const std::string& word) {
  const auto node = edit::find_node(session.document(), word);
  if (!node) return pass(node.error());
  return std::string(xml::attribute_or(*node, "uname"));
}

Status show_history(Arguments arguments) {
  const auto word = arguments.take();
  if (!arguments.empty()) return usage_error("stonith history");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  auto fences = session->snapshot().fences;
  if (!word.empty()) {
    const auto node = full_name(*session, word).value_or(word);  // a removed node can still have history
    std::erase_if(fences, [&](const auto& fence) { return !equals_ignoring_case(fence.target, node); });
  }
  if (arguments.json) {
    auto out = nlohmann::json::array();
    for (const auto& fence : fences) out.push_back(resmgr::to_json(fence));
    fmt::print("{}\n", out.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
    return {};
  }
  for (const auto& fence : fences) fmt::print("{}\n", status::fence_record(fence));
  fmt::print("{} event{} found\n", fences.size(), fences.size() == 1 ? "" : "s");
  return {};
}

/// An open session and the full name of the target node.
struct FenceSession {
  Session session;
  std::string node;
};

/// Connects to the running cluster and resolves the command's only argument, which is a node name.
Result<FenceSession> open_fence_session(const Arguments& arguments, std::string_view command) {
  if (arguments.words.size() != 1) return usage_error(command);
  if (auto ok = need_live(arguments); !ok) return pass(ok.error());
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  auto node = full_name(*session, arguments.words.front());
  if (!node) return pass(node.error());
  return FenceSession{std::move(*session), std::move(*node)};
}

Status fence_node(const Arguments& arguments) {
  auto opened = open_fence_session(arguments, "stonith fence");
  if (!opened) return pass(opened.error());
  auto& [session, node] = *opened;
  const auto done =
      session.client().fence({.node = node, .action = arguments.has("--off") ? "off" : "reboot", .client = "pcs"});
  if (!done) return pass(done.error());
  fmt::print(stderr, "{}\n", msg::pcs::node_fenced(node));
  return {};
}

Status confirm_fenced(const Arguments& arguments) {
  auto opened = open_fence_session(arguments, "stonith confirm");
  if (!opened) return pass(opened.error());
  auto& [session, node] = *opened;
  const auto warning = msg::pcs::confirm_fencing_warning(node);
  const bool is_confirmed = arguments.force || arguments.has("--yes");
  const bool prompts = !is_confirmed && ::isatty(STDIN_FILENO) == 1;
  if (!is_confirmed && !prompts) return fail(ErrorKind::invalid, msg::edit::forceable(warning));
  fmt::print(stderr, "Warning: {}\n", warning);
  // Ask for the name instead of yes or no, so that a mistyped argument cannot confirm the wrong node.
  if (prompts && full_name(session, ask(msg::pcs::confirm_fencing_prompt().text())).value_or("") != node)
    return fail(msg::pcs::confirm_fencing_wrong_name(node));
  const auto done = session.client().fence({.node = node, .action = "off", .confirm = true, .client = "pcs"});
  if (!done) return pass(done.error());
  fmt::print("Node: {} confirmed fenced\n", node);
  return {};
}

Status update_history(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("stonith history");
  if (auto ok = need_live(arguments); !ok) return ok;
  fmt::print(stderr, "{}\n", msg::pcs::fencing_history_current());
  return {};
}

Status clean_up_history(Arguments arguments) {
  const auto node = arguments.take();
  if (!arguments.empty()) return usage_error("stonith history");
  if (auto ok = need_live(arguments); !ok) return ok;
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  return session->client().forget_failed_fences(node.empty() ? "" : full_name(*session, node).value_or(node));
}

}  // namespace

CommandTable fencing_table() {
  return {
      {"stonith fence", "NODE", "--off", fence_node,
       "Fence a node now. The node is rebooted, unless you pass --off.\n"
       "Example: relevo stonith fence node2",
       without_preview(msg::pcs::effect_fence, "relevo simulate --fence NODE")},
      {"stonith confirm", "NODE", "--force --yes", confirm_fenced,
       "Confirm manually that a node is powered off, so that its resources can start on other nodes.\n"
       "Without --yes or --force, you must type the node name to confirm.\n"
       "Warning: if the node is still running, this can corrupt data.",
       without_preview(msg::pcs::effect_confirm_fencing, "relevo simulate --confirm NODE")},
      {"stonith history", "", "--json", show_history, help_of_next_row, default_listing},
      {"stonith history show,stonith history show|", "[NODE]", "--json", show_history, "Show the fencing history.",
       read_only},
      {"stonith history cleanup", "[NODE]", "", clean_up_history, "Remove failed fencing actions from the history.",
       without_preview(msg::pcs::effect_clear_fencing_failures)},
      {"stonith history update", "", "", update_history,
       "Do nothing (accepted for compatibility with pcs). The fencing history is synchronized automatically."},
  };
}

}  // namespace relevo::cli::pcs
