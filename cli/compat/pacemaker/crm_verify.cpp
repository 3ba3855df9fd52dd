// crm_verify: is this CIB valid, and does it say what was meant; see programs.hpp. What is found is found in resmgr;
// here are the field's words, options and exit codes.
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "cli/cib_admin/verify.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/writer.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* usage =
    "Usage: crm_verify -L | -x FILE | -X XML | -p [options]\n"
    "Check a CIB for configuration errors.\n"
    "  -L, --live-check        Check the CIB of the running cluster\n"
    "  -x, --xml-file FILE     Check FILE, which can be compressed with bzip2 (- for standard input)\n"
    "  -X, --xml-text XML      Check the given XML\n"
    "  -p, --xml-pipe          Read the CIB from standard input\n"
    "  -S, --save-xml FILE     Save the checked CIB to FILE\n"
    "  -V, --verbose           Show the errors; specify twice to also show warnings\n"
    "      --output-as FORMAT  Set the output format: text (default), xml or json\n"
    "      --output-to FILE    Write the XML or JSON output to FILE (- for standard output)\n"
    "      --root DIR          Use DIR instead of / as the root directory\n"
    "  -$, --version           Show the version and exit\n"
    "  -?, -h, --help          Show this help and exit\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{
      {'L', "live-check"}, {'x', "xml-file", true}, {'X', "xml-text", true}, {'p', "xml-pipe"}, {'S', "save-xml", true}, {'V', "verbose"},
      {0, "output-as", true}, {0, "output-to", true}, {0, "text-fancy"}, {0, "root", true}, {'$', "version"}, {'h', "help"}, {'?', "help"},
      {0, "help-all"}, {0, "help-output"}, {0, "help-data"}, {0, "help-additional"}};
  return all;
}

constexpr int exit_protocol = 76;  ///< what the field's program gives for a document that is no CIB

using cib_admin::Verdict;

/// What could not be read or is no document: the field's sentence, and why as what was found.
Verdict unreadable(const tool::Arguments& arguments, UserMessage why) {
  auto sentence = std::string("Couldn't parse input from STDIN.");
  if (arguments.has("live-check")) sentence = "CIB query failed";
  else if (arguments.has("xml-file") && arguments.value("xml-file") != "-") sentence = "Couldn't parse input file: " + arguments.value("xml-file");
  else if (arguments.has("xml-text")) sentence = "Couldn't parse input string: " + arguments.value("xml-text");
  return {exit_error, std::move(sentence), {{Level::error, std::move(why)}}};
}

/// What is to be checked, or how it ends without it. Of several sources the first one here counts, as in the field's program.
tl::expected<std::string, Verdict> text_of(const tool::Arguments& arguments) {
  if (arguments.has("live-check")) return cib_admin::read_cib_to_verify(arguments.value("root"));
  const auto file = arguments.value("xml-file");
  const bool is_file = arguments.has("xml-file") && file != "-";
  if (!is_file && arguments.has("xml-text")) return arguments.value("xml-text");
  if (!arguments.has("xml-file") && !arguments.has("xml-pipe"))
    return tl::unexpected(Verdict{exit_error, "No configuration source specified.  Use --help for usage information."});
  auto text = session::read_input(is_file ? file : "-");
  if (!text) return tl::unexpected(unreadable(arguments, text.error().reason));
  return std::move(*text);
}

Verdict check(const std::string& text, const tool::Arguments& arguments) {
  const auto tree = xml::parse(text);
  if (!tree) return unreadable(arguments, tree.error().reason);
  if (!(*tree)->child("cib"))
    return {exit_protocol, "This tool can only check complete configurations (i.e. those starting with <cib>)."};
  if (arguments.has("save-xml"))
    if (const auto saved = session::write_output(arguments.value("save-xml"), text); !saved)
      fmt::print(stderr, "crm_verify: {}\n", saved.error().message);
  return arguments.has("live-check") ? cib_admin::verify_live_text(text, arguments.value("root"))
                                     : cib_admin::verify_text(text);
}

std::string as_xml(const Verdict& ending, std::string_view request) {
  xml::Writer out;
  out.open("pacemaker-result");
  out.attribute("api-version", "2.25");
  out.attribute("request", request);
  out.open("status");
  out.attribute("code", ending.code);
  out.attribute("message", exit_text(ending.code));
  out.close();
  out.close();
  return out.take();
}

std::string as_data(const Verdict& ending) {
  auto notes = nlohmann::json::array();
  for (const auto& note : ending.notes)
    notes.push_back({{"level", note.level == Level::error ? "error" : "warning"}, {"text", note.message.text()}});
  const nlohmann::json all{{"code", ending.code}, {"message", exit_text(ending.code)}, {"findings", std::move(notes)}};
  return all.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace

int crm_verify(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_verify", usage, options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  for (const auto* name : {"help-all", "help-output", "help-data", "help-additional"})
    if (arguments.has(name)) return line.show_usage();
  const auto format = arguments.value("output-as", "text");
  if (format != "text" && format != "xml" && format != "json") {
    fmt::print(stderr, "crm_verify: Error creating output format {}: Unknown output format\n", format);
    return exit_error;
  }
  const auto text = text_of(arguments);
  const auto ending = text ? check(*text, arguments) : text.error();
  cib_admin::print_verdict(ending, arguments.count("verbose"));
  if (format == "text") return ending.code;
  const auto request = "crm_verify " + join(args, " ");
  const auto answer = format == "xml" ? as_xml(ending, request) : as_data(ending);
  if (const auto written = session::write_output(arguments.value("output-to", "-"), answer); !written)
    return report("crm_verify", written.error());
  return ending.code;
}

}  // namespace relevo::cli::pacemaker
