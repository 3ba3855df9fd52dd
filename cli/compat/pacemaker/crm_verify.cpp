// crm_verify: is this CIB valid, and does it say what was meant; see programs.hpp. What is found is found in resmgr;
// here are the field's words, options and exit codes.
#include <cstdlib>

#include "cli/admin/cib/verify.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/support/findings_json.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/tool_input.hpp"
#include "common/xml/parse.hpp"

namespace relevo::cli::pacemaker {
namespace {

using cib_admin::Verdict;

/// Returns the verdict for input that is unreadable or is not XML. The summary names the source of the input.
Verdict unreadable(const Arguments& arguments, UserMessage why) {
  auto sentence = msg::tool_input::standard_input_unreadable().text();
  if (arguments.has("live-check")) sentence = "CIB query failed";
  else if (arguments.has("xml-file") && arguments.value("xml-file") != "-") sentence = msg::tool_input::file_unreadable(arguments.value("xml-file")).text();
  else if (arguments.has("xml-text")) sentence = msg::tool_input::text_unreadable().text();
  return {exit_error, std::move(sentence), {{Level::error, std::move(why)}}};
}

/// What is to be checked, or how it ends without it. Of several sources the first one here counts, as in the field's program.
tl::expected<std::string, Verdict> text_of(const Arguments& arguments) {
  if (arguments.has("live-check")) return cib_admin::read_cib_to_verify(arguments.value("root"));
  const auto file = arguments.value("xml-file");
  const bool is_file = arguments.has("xml-file") && file != "-";
  if (!is_file && arguments.has("xml-text")) return arguments.value("xml-text");
  if (!arguments.has("xml-file") && !arguments.has("xml-pipe"))
    return tl::unexpected(Verdict{exit_error, msg::tool_input::source_missing().text()});
  auto text = session::read_input(is_file ? file : "-");
  if (!text) return tl::unexpected(unreadable(arguments, text.error().reason));
  return std::move(*text);
}

Verdict check(const std::string& text, const Arguments& arguments) {
  const auto tree = xml::parse(text);
  if (!tree) return unreadable(arguments, tree.error().reason);
  if (!(*tree)->child("cib"))
    return {exit_protocol, msg::tool_input::cib_incomplete().text()};
  if (arguments.has("save-xml"))
    if (const auto saved = session::write_output(arguments.value("save-xml"), text); !saved)
      fmt::print(stderr, "crm_verify: {}\n", saved.error().message);
  return arguments.has("live-check") ? cib_admin::verify_live_text(text, arguments.value("root"))
                                     : cib_admin::verify_text(text);
}

int verify(const Arguments& arguments) {
  const auto text = text_of(arguments);
  const auto verdict = text ? check(*text, arguments) : text.error();
  if (!arguments.has("quiet")) cib_admin::print_verdict(verdict, arguments.count("verbose"));
  if (arguments.value("output-as") == "json") write_text(findings_json(verdict.code, verdict.notes));
  if (xml_result() && verdict.code != exit_ok) {
    for (const auto& note : verdict.notes)
      write_error(fmt::format("{}: {}", note.level == Level::error ? "error" : "warning", note.message));
    write_error(verdict.complaint);
  }
  return verdict.code;
}

constexpr tool::ToolCommand verify_commands[] = {
    {{"-L, --live-check", "Check the CIB of the running cluster"}, "save-xml verbose", verify},
    {{"-x, --xml-file FILE", "Check FILE, which can be compressed with bzip2 (- for standard input)"},
     "save-xml verbose",
     verify},
    {{"-X, --xml-text XML", "Check the given XML"}, "save-xml verbose", verify},
    {{"-p, --xml-pipe", "Read the CIB from standard input"}, "save-xml verbose", verify}};

constexpr Option verify_options[] = {
    {"-S, --save-xml FILE", "Save the checked CIB to FILE"},
    {"-V, --verbose", "Show the errors; specify twice to also show warnings"},
    {"-q, --quiet", "Report the result only in the exit status"},
    {"--output-as FORMAT", "Set the output format: text (default), xml, json or none"}};

}  // namespace

const tool::Tool crm_verify_tool{.name = "crm_verify",
                                 .introduction =
                                     "Usage: crm_verify COMMAND [options]\n"
                                     "Check a CIB for configuration errors.",
                                 .commands = verify_commands,
                                 .options = verify_options,
                                 .default_command = "xml-pipe",
                                 .conflict = tool::CommandConflict::first_in_table,
                                 .own_format = "json"};

int crm_verify(const std::vector<std::string>& args) { return tool::run(crm_verify_tool, args); }

}  // namespace relevo::cli::pacemaker
