// crm_rule: checks whether a date-based rule is in effect, has expired, or has not yet taken effect.
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/declared_tool.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/rules.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/rules/rule_state.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr int exit_rule_expired = 110, exit_rule_not_yet_in_effect = 111;

int report_invalid_rule_input(const Error& error) {
  report("crm_rule", error);
  return exit_data;
}

/// Writes the state of one rule as text, and returns the exit code for it.
int check_rule(const pugi::xml_node& top, const std::string& id, LocalTime now) {
  const auto rule = xml::find(top, "rule", id);
  const auto state = rule ? rules::rule_state(rule, now) : fail(ErrorKind::not_found, msg::rules::rule_not_found());
  if (!state) {
    write_error(msg::rules::state_unknown(id, state.error().reason).text());
    return exit_code_of(state.error());
  }
  if (*state == rules::RuleState::in_effect) {
    write_line("Rule {} {}", id, xml::find(rule, "date_spec") ? "satisfies conditions" : "is still in effect");
    return exit_ok;
  }
  const bool is_expired = *state == rules::RuleState::expired;
  write_line("Rule {} {}", id, is_expired ? "is expired" : "has not yet taken effect");
  return is_expired ? exit_rule_expired : exit_rule_not_yet_in_effect;
}

/// As in Pacemaker, the last rule determines the exit code.
int check_rules_in(const pugi::xml_node& top, const Arguments& arguments) {
  auto now = io::local_now();
  if (arguments.has("date")) {
    const auto at = rules::parse_date(arguments.value("date"), now.utc_offset);
    if (!at) return report_invalid_rule_input(at.error());
    now.at = *at;
  }
  int code = exit_ok;
  for (const auto& id : arguments.values("rule")) {
    code = check_rule(top, id, now);
    add_element(xml_result(), "rule-check", {{"rule-id", id}, {"rc", std::to_string(code)}});
  }
  return code;
}

int check_rules(const Arguments& arguments) {
  if (!arguments.has("rule")) return report_usage_error("crm_rule", msg::pacemaker_tool::rule_options_required());
  if (!arguments.has("xml-text")) {
    const auto opened = session::Session::open_for_tool(arguments.value("root"));
    return opened ? check_rules_in(opened->document().root(), arguments) : report("crm_rule", opened.error());
  }
  // Always read standard input to its end. Otherwise the writing process could be killed by SIGPIPE.
  const auto text = arguments.value("xml-text") == "-" ? session::read_xml_argument()
                                                       : Result<std::string>(arguments.value("xml-text"));
  if (!text) return report("crm_rule", text.error());
  const auto tree = xml::parse(*text);
  return tree ? check_rules_in((*tree)->document_element(), arguments) : report_invalid_rule_input(tree.error());
}

constexpr tool::ToolCommand rule_commands[] = {{{"-c, --check", "Check the rules"}, "rule xml-text date", check_rules}};

constexpr Option rule_options[] = {
    repeatable_option("-r, --rule ID", "Select a rule (can be repeated)"),
    {"-X, --xml-text XML", "Use XML as the CIB (- for standard input; default: the running cluster)"},
    {"-d, --date DATE", "Evaluate the rules at DATE instead of the current time"}};

}  // namespace

int crm_rule(const std::vector<std::string>& args) {
  return tool::run(
      {"crm_rule",
       "Usage: crm_rule -c -r RULE [-X XML] [-d DATE]\n"
       "Check whether a date-based rule is in effect.\n"
       "The exit status is 0 if it is in effect, 110 if it has expired, and 111 if it is not yet in effect.",
       rule_commands, rule_options},
      args);
}

}  // namespace relevo::cli::pacemaker
