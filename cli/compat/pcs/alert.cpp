// Parses the `pcs alert` commands and runs `alert test`. resmgr/edit/alerts implements the edits.
#include <fmt/format.h>
#include <unistd.h>

#include "cli/admin/alerts/add.hpp"
#include "cli/admin/alerts/delivery.hpp"
#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config_commands.hpp"
#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/config_listing.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/tag_alert_acl_text.hpp"
#include "cli/support/prompt.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/alerts.hpp"
#include "resmgr/events/alerts/run/child.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::cli::pcs {
namespace {

/// Parses `TARGET=... id=... description=... options A=B... meta C=D...`.
/// `target` is `path` for an alert and `value` for a recipient. `id` is accepted only if `is_new` is set.
Result<edit::AlertSpec> parse_alert_spec(const std::vector<std::string>& words, const std::string& target,
                                         bool is_new) {
  const Sections sections(words, {"options", "meta"});
  auto own = parse_pairs(sections.words("")), options = parse_pairs(sections.words("options")),
       meta = parse_pairs(sections.words("meta"));
  for (const auto* pairs : {&own, &options, &meta})
    if (!*pairs) return pass(pairs->error());
  edit::AlertSpec spec;
  spec.options = std::move(*options);
  spec.meta = std::move(*meta);
  for (const auto& [name, value] : *own) {
    if (name == target)
      spec.target = value;
    else if (name == "description")
      spec.description = value;
    else if (name == "id" && is_new)
      spec.id = value;
    else
      return fail(ErrorKind::invalid, is_new ? msg::pcs::invalid_new_alert_option(name, target)
                                             : msg::pcs::invalid_alert_option(name, target));
  }
  return spec;
}

/// Adds a warning if this node cannot run the alert agent. Each node runs its own copy, and only this one is checked.
edit::EditResult with_agent_check(edit::EditResult change, const edit::EditContext& context,
                                  const edit::AlertSpec& spec) {
  const auto why = context.live && spec.target ? alerts::why_unusable(*spec.target) : UserMessage();
  if (!why.empty()) change.warnings.push_back(msg::pcs::alert_agent_unusable(why));
  return change;
}

/// Runs the alert agent once on this node and prints its output.
Status run_alert_agent(alerts::Call call, const io::Root& root) {
  const auto recipient = call.recipient;
  auto spec = alerts::make_child_spec(std::move(call), 0, alerts::event_time_now(), root);
  if (!spec) return pass(spec.error());
  metadata::add_agent_variables(spec->environment, root.prefix);
  const auto result = io::run_and_wait(*spec);
  fmt::print("{}{}", result.out, result.err);
  if (!result.started) return fail(result.error);
  if (result.timed_out)
    return fail(ErrorKind::timeout, recipient.empty()
                                        ? msg::pcs::alert_timed_out(to_ms(spec->timeout))
                                        : msg::pcs::alert_timed_out_for_recipient(recipient, to_ms(spec->timeout)));
  if (result.exit_code != 0)
    return fail(recipient.empty() ? msg::pcs::alert_failed(result.exit_code)
                                  : msg::pcs::alert_failed_for_recipient(recipient, result.exit_code));
  fmt::print("The alert agent ran successfully{}\n", recipient.empty() ? "" : " for " + recipient);
  return {};
}

/// Runs `alert test`. The test event says that this node is a cluster member, which is true and raises no alarm.
Status test_alert(Arguments arguments) {
  const auto id = arguments.take();
  if (id.empty() || !arguments.empty()) return usage_error("alert test");
  if (auto live = session::need_live(arguments); !live) return live;
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto& cib = session->document();
  if (!xml::child(cib.section("alerts"), "alert", id)) return fail(ErrorKind::not_found, msg::edit::alert_missing(id));
  const auto& self = session->snapshot().local_node;
  if (const auto receiver = alerts::find_receiver(id, cib, io::local_now()))
    return alert_admin::send_test_message(*receiver, self, io::find_root(arguments.root));
  const auto node = cib.section("nodes").find_child(
      [&](const pugi::xml_node& one) { return xml::attribute_or(one, "uname") == self; });
  auto calls =
      alerts::test_calls_for(id, alerts::node_event({self, xml::attribute_or(node, "id")}, true), cib, io::local_now());
  if (calls.empty()) return fail(msg::pcs::alert_disabled(id));
  // Try every recipient, and return the first failure.
  Status outcome;
  for (auto& call : calls)
    if (auto called = run_alert_agent(std::move(call), io::find_root(arguments.root)); !called && outcome)
      outcome = called;
  return outcome;
}

std::string alert_listing(const cib::Document& cib, ListingFormat format) {
  if (format == ListingFormat::cmd) return alert_commands(cib.section("alerts"));
  if (format != ListingFormat::text) return alerts_json(cib.section("alerts"));
  if (const auto text = alerts_text(cib); !text.empty()) return "Alerts:\n" + text;
  return emulates_pcs_0_12() ? "" : "Alerts:\n No alerts defined\n";
}

Status show_alerts(const Arguments& arguments) {
  return arguments.empty() ? show_section(arguments, false, alert_listing) : usage_error("alert config");
}

Status delete_recipients(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("alert recipient delete");
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::remove_recipients(context, arguments.words); });
}

/// Runs `alert recipient add` or `update`.
Status write_recipient(Arguments arguments) {
  const auto& verb = arguments.verb();
  const auto id = arguments.take();
  auto spec = parse_alert_spec(arguments.words, "value", verb == "add");
  if (!spec) return pass(spec.error());
  if (id.empty() || (verb == "add" && arguments.empty())) return usage_error("alert recipient " + verb);
  if (verb == "add")
    return cib_admin::run_edit(arguments, [&](const auto& context) { return edit::add_recipient(context, id, *spec); });
  spec->id = id;
  return cib_admin::run_edit(arguments, [&](const auto& context) { return edit::update_recipient(context, *spec); });
}

Status delete_alerts(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("alert delete");
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::remove_alerts(context, arguments.words); });
}

/// Runs `alert create` or `update`.
Status write_alert(Arguments arguments) {
  const auto& verb = arguments.verb();
  const auto id = verb == "update" ? arguments.take() : std::string{};
  auto spec = parse_alert_spec(arguments.words, "path", verb == "create");
  if (!spec) return pass(spec.error());
  if (id.empty() && arguments.empty()) return usage_error("alert " + verb);
  if (verb == "create")
    return cib_admin::run_edit(arguments, [&](const auto& context) {
      return with_agent_check(edit::create_alert(context, *spec), context, *spec);
    });
  spec->id = id;
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return with_agent_check(edit::update_alert(context, *spec), context, *spec);
  });
}

/// Runs `alert add`. No error quotes an operand, because a misplaced one can be the URL.
Status add_builtin_alert(const Arguments& arguments) {
  alert_admin::AddRequest request;
  for (const auto& word : arguments.words) {
    const auto value = word.substr(word.find('=') + 1);
    if (word.starts_with("id="))
      request.id = value;
    else if (word.starts_with("from="))
      request.sender = value;
    else
      return usage_error("alert add");
  }
  if (arguments.given.contains("--mail")) request.address = arguments.option("--mail");
  if (arguments.given.contains("--webhook")) request.url = arguments.option("--webhook");
  if (request.url == "-") request.url = trim(prompt_line(::isatty(STDIN_FILENO) == 1 ? "Webhook URL: " : "", true));
  return alert_admin::add_alert(arguments, request);
}

}  // namespace

CommandTable alert_table() {
  return {
      {"alert,alert config|show|", "[config]", "--output-format", show_alerts, "List the alerts and their recipients.",
       default_listing},
      {"alert add", "(--mail ADDRESS | --webhook URL) [id=ID] [from=ADDRESS]", "--mail --webhook --force",
       add_builtin_alert,
       "Report each incident, each lost readiness and their ends in one message, by mail or to a webhook.\n"
       "The URL is stored encrypted. Specify - to read it from standard input. The ID of an existing alert replaces "
       "its "
       "receiver, and from= sets the sender of the mails.\n"
       "Example: relevo alert add --mail ops@example.com"},
      {"alert create", "path=PROGRAM [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "",
       write_alert,
       "Create an alert. The cluster runs the alert agent PROGRAM on node, resource and fencing events.\n"
       "Example: relevo alert create id=mail path=/usr/lib/relevo/alerts/mail"},
      {"alert update", "ALERT [path=PROGRAM] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "",
       write_alert, "Change the agent, description or options of an alert."},
      {"alert delete|remove", "ALERT...", "", delete_alerts, "Delete alerts and their recipients."},
      {"alert recipient add",
       "ALERT value=TEXT [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "--force",
       write_recipient,
       "Add a recipient to an alert. The value, such as an email address, is passed to the alert agent.\n"
       "Example: relevo alert recipient add mail value=ops@example.com"},
      {"alert recipient update",
       "RECIPIENT [value=TEXT] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "--force",
       write_recipient, "Change the value, description or options of a recipient."},
      {"alert recipient delete|remove", "RECIPIENT...", "", delete_recipients, "Delete recipients."},
      {"alert test", "ALERT", "", test_alert,
       "Send a test message from this node, or run an alert agent with a test event.\n"
       "The test event reports that this node is a cluster member.",
       without_preview(msg::pcs::effect_run_alert_agent)},
  };
}

}  // namespace relevo::cli::pcs
