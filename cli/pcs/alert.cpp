// Parses the `pcs alert` commands and runs `alert test`. cli/verbs/alerts implements the edits, and tag.hpp declares
// the entry point.
#include <fmt/format.h>

#include "cli/catalogue/catalogue.hpp"
#include "cli/pcs/annotation_text.hpp"
#include "cli/pcs/carry_out.hpp"
#include "cli/pcs/manual.hpp"
#include "cli/pcs/operation_words.hpp"
#include "cli/pcs/tag.hpp"
#include "cli/verbs/alerts.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/alerts/run/child.hpp"

namespace relevo::cli::pcs {
namespace {

/// Parses `TARGET=... id=... description=... options A=B... meta C=D...`.
/// `target` is `path` for an alert and `value` for a recipient. `id` is accepted only if `is_new` is set.
Result<verbs::AlertWish> read_wish(const std::vector<std::string>& words, const std::string& target, bool is_new) {
  const Sections sections(words, {"options", "meta"});
  auto own = parse_pairs(sections.words("")), options = parse_pairs(sections.words("options")),
       meta = parse_pairs(sections.words("meta"));
  for (const auto* pairs : {&own, &options, &meta})
    if (!*pairs) return pass(pairs->error());
  verbs::AlertWish wish;
  wish.options = std::move(*options);
  wish.meta = std::move(*meta);
  for (const auto& [name, value] : *own) {
    if (name == target)
      wish.target = value;
    else if (name == "description")
      wish.description = value;
    else if (name == "id" && is_new)
      wish.id = value;
    else
      return fail(ErrorKind::invalid,
                  "invalid option '{}': use '{}', 'description'{}, and 'options' or 'meta' before others", name, target,
                  is_new ? ", 'id'" : "");
  }
  return wish;
}

bool says_nothing(const verbs::AlertWish& wish) {
  return !wish.target && !wish.description && wish.options.empty() && wish.meta.empty();
}

/// Adds a warning if this node cannot run the alert agent. Each node runs its own copy, and only this one is checked.
verbs::Change with_look_at_program(verbs::Change change, const verbs::Asked& asked, const verbs::AlertWish& wish) {
  const auto why = asked.live && wish.target ? alerts::why_unusable(*wish.target) : std::string();
  if (!why.empty()) change.warnings.push_back(why + " on this node: it must be there on every one");
  return change;
}

/// Runs the alert agent once on this node and prints its output.
Status try_call(alerts::Call call, const io::Root& root) {
  const auto whom = call.recipient.empty() ? std::string() : " for " + call.recipient;
  auto spec = alerts::child_of(std::move(call), 0, alerts::moment_now(), root);
  if (!spec) return pass(spec.error());
  catalogue::add_agent_variables(spec->environment, root.prefix);
  const auto result = io::run_and_wait(*spec);
  fmt::print("{}{}", result.out, result.err);
  if (!result.started) return fail("{}", result.error);
  if (result.timed_out)
    return fail(ErrorKind::timeout, "the program{} did not end within {} ms", whom, to_ms(spec->timeout));
  if (result.exit_code != 0) return fail("the program{} failed with code {}", whom, result.exit_code);
  fmt::print("The program{} ended well\n", whom);
  return {};
}

/// Runs `alert test`. The test event says that this node is a cluster member, which is true and raises no alarm.
Status test_alert(Arguments arguments) {
  const auto id = arguments.take();
  if (id.empty() || !arguments.empty()) return wrong_words("alert test");
  if (auto live = access::need_live(arguments); !live) return live;
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto& cib = session->document();
  if (!xml::child(cib.section("alerts"), "alert", id))
    return fail(ErrorKind::not_found, "alert '{}' does not exist", id);
  const auto& self = session->snapshot().local_node;
  const auto node = cib.section("nodes").find_child(
      [&](const pugi::xml_node& one) { return xml::attribute_or(one, "uname") == self; });
  auto calls =
      alerts::trial_of(id, alerts::node_event({self, xml::attribute_or(node, "id")}, true), cib, io::local_now());
  if (calls.empty()) return fail("alert '{}' or its recipients are disabled: see 'pcs alert'", id);
  // Try every recipient, and return the first failure.
  Status outcome;
  for (auto& call : calls)
    if (auto tried = try_call(std::move(call), io::find_root(arguments.root)); !tried && outcome) outcome = tried;
  return outcome;
}

Status recipient(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "delete" || verb == "remove") {
    if (arguments.empty()) return wrong_words("alert recipient delete");
    return carry_out(arguments, [&](const auto& asked) { return verbs::remove_recipients(asked, arguments.words); });
  }
  if (verb != "add" && verb != "update") return unknown_word("alert recipient", verb);
  const auto id = arguments.take();
  auto wish = read_wish(arguments.words, "value", verb == "add");
  if (!wish) return pass(wish.error());
  if (id.empty() || says_nothing(*wish)) return wrong_words("alert recipient " + verb);
  if (verb == "add")
    return carry_out(arguments, [&](const auto& asked) { return verbs::add_recipient(asked, id, *wish); });
  wish->id = id;
  return carry_out(arguments, [&](const auto& asked) { return verbs::update_recipient(asked, *wish); });
}

}  // namespace

Status alert_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "config" || verb == "show") {
    auto session = Session::open(arguments);
    if (!session) return pass(session.error());
    const auto text = alerts_text(session->document());
    fmt::print("Alerts:\n{}", text.empty() ? " No alerts defined\n" : text);
    return {};
  }
  if (verb == "recipient") return recipient(std::move(arguments));
  if (verb == "test") return test_alert(std::move(arguments));
  if (verb == "delete" || verb == "remove") {
    if (arguments.empty()) return wrong_words("alert delete");
    return carry_out(arguments, [&](const auto& asked) { return verbs::remove_alerts(asked, arguments.words); });
  }
  if (verb != "create" && verb != "update") return unknown_word("alert", verb);
  const auto id = verb == "update" ? arguments.take() : std::string{};
  auto wish = read_wish(arguments.words, "path", verb == "create");
  if (!wish) return pass(wish.error());
  if (says_nothing(*wish) && wish->id.empty()) return wrong_words("alert " + verb);
  if (verb == "create")
    return carry_out(arguments, [&](const auto& asked) {
      return with_look_at_program(verbs::create_alert(asked, *wish), asked, *wish);
    });
  wish->id = id;
  return carry_out(arguments, [&](const auto& asked) {
    return with_look_at_program(verbs::update_alert(asked, *wish), asked, *wish);
  });
}

}  // namespace relevo::cli::pcs
