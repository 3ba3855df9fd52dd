// crm_rule: checks whether a date-based rule is in effect, has expired, or has not yet taken effect.
#include <algorithm>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/rules/date_expression.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* rule_usage =
    "Usage: crm_rule -c -r RULE [-X XML] [-d DATE]\n"
    "Check whether a date-based rule is in effect.\n"
    "The exit status is 0 if the rule is in effect, 110 if it has expired, and 111 if it is not yet in effect.\n"
    "  -c, --check            Check the rule\n"
    "  -r, --rule ID          Select the rule (can be repeated)\n"
    "  -X, --xml-text XML     Use XML as the CIB (- for standard input; default: the running cluster)\n"
    "  -d, --date DATE        Evaluate the rule at DATE instead of the current time\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

constexpr int exit_expired = 110, exit_not_yet = 111, exit_indeterminate = 112;

const std::vector<tool::Option>& rule_options() {
  static const std::vector<tool::Option> all{
      {'c', "check"},    {'r', "rule", true}, {'X', "xml-text", true}, {'d', "date", true}, {'V', "verbose"},
      {0, "root", true}, {'$', "version"},    {'h', "help"},           {0, "help-all"},     {'?', "help"}};
  return all;
}

/// Prints why the rule cannot be evaluated, and returns `code`.
int report_indeterminate(const std::string& rule, const std::string& why, int code) {
  fmt::print(stderr, "Could not determine whether rule {} is in effect: {}\n", rule, why);
  return code;
}

/// Evaluates the rule's single date expression, prints the result and returns the exit code.
/// Other expressions are ignored, because their result depends on the node.
int check_rule(const pugi::xml_node& top, const std::string& id, LocalTime now) {
  const auto rule = xml::find(top, "rule", id);
  if (!rule) return report_indeterminate(id, "Rule not found", exit_no_such_object);
  const auto date = rule.child("date_expression");
  if (!date) return report_indeterminate(id, "Rule does not have a date expression", exit_unimplemented);
  if (date.next_sibling("date_expression"))
    return report_indeterminate(id, "Rule has more than one date expression", exit_unimplemented);
  const auto answer = rules::evaluate_date(date, now.utc_offset, now.at);
  if (!answer) return report_indeterminate(id, answer.error().message, exit_data);
  if (answer->holds) {
    fmt::print("Rule {} is still in effect\n", id);
    return exit_ok;
  }
  if (xml::attribute_or(date, "operation") == "date_spec") {
    fmt::print("Rule {} does not satisfy conditions\n", id);
    return exit_indeterminate;
  }
  // The expression is false now. If its result changes later, it has not yet taken effect. Otherwise it has expired.
  fmt::print("Rule {} {}\n", id, answer->changes_at ? "has not yet taken effect" : "is expired");
  return answer->changes_at ? exit_not_yet : exit_expired;
}

}  // namespace

int crm_rule(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_rule", rule_usage, rule_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("help-all")) return line.show_usage();
  if (!arguments.has("check") || !arguments.has("rule"))
    return report_usage_error("crm_rule", msg::pacemaker_tool::rule_options_required(), rule_usage);
  auto now = io::local_now();
  if (arguments.has("date")) {
    const auto at = rules::parse_date(arguments.value("date"), now.utc_offset);
    if (!at) return report("crm_rule", at.error());
    now.at = *at;
  }
  std::unique_ptr<pugi::xml_document> given;
  std::optional<session::Session> session;
  if (arguments.has("xml-text")) {
    // Always read standard input to its end. Otherwise the writing process could be killed by SIGPIPE.
    const auto text = arguments.value("xml-text") == "-" ? session::read_xml_argument()
                                                         : Result<std::string>(arguments.value("xml-text"));
    auto tree = text ? xml::parse(*text) : Result<std::unique_ptr<pugi::xml_document>>(pass(text.error()));
    if (!tree) return report("crm_rule", tree.error());
    given = std::move(*tree);
  } else {
    auto opened = session::Session::open_for_tool(arguments.value("root"));
    if (!opened) return report("crm_rule", opened.error());
    session.emplace(std::move(*opened));
  }
  const auto top = given ? given->document_element() : session->document().root();
  int code = exit_ok;  // as in crm_rule 2.1.5, the last rule determines the exit code
  for (const auto& rule : arguments.values("rule")) code = check_rule(top, rule, now);
  return code;
}

}  // namespace relevo::cli::pacemaker
