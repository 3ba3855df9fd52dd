// crm_verify: is this CIB valid, and does it say what was meant; see programs.hpp. What is found is found in resmgr;
// here are the field's words, options and exit codes.
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/compat/pacemaker/exit.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/session.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/writer.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* usage =
    "Usage: crm_verify -L | -x FILE | -X XML | -p [options]\n"
    "  -L, --live-check       the running cluster's CIB\n"
    "  -x, --xml-file FILE    a file, packed with bzip2 or not (- = standard input)\n"
    "  -X, --xml-text XML     the command line\n"
    "  -p, --xml-pipe         standard input\n"
    "  -S, --save-xml FILE    write what was checked to that file\n"
    "  -V, --verbose          say what is wrong; twice: warnings too\n"
    "      --output-as FORMAT text (default), xml, or json: what was found as data\n"
    "      --output-to FILE   write there (- = standard output)\n"
    "      --root DIR         the cluster whose files are below DIR\n"
    "  -$, --version\n"
    "  -?, -h, --help\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{
      {'L', "live-check"}, {'x', "xml-file", true}, {'X', "xml-text", true}, {'p', "xml-pipe"}, {'S', "save-xml", true}, {'V', "verbose"},
      {0, "output-as", true}, {0, "output-to", true}, {0, "text-fancy"}, {0, "root", true}, {'$', "version"}, {'h', "help"}, {'?', "help"},
      {0, "help-all"}, {0, "help-output"}, {0, "help-data"}, {0, "help-additional"}};
  return all;
}

constexpr int exit_protocol = 76;  ///< what the field's program gives for a document that is no CIB

/// What the program ends with: a code, and the sentence on standard error that goes with it.
struct Ending {
  int code = exit_ok;
  std::string complaint{};  ///< Pacemaker's wording, which scripts match
  Notes notes{};
  std::set<UserMessage> unsafe{};  ///< the messages of the notes that are shown without -V
};

/// What could not be read or is no document: the field's sentence, and why as what was found.
Ending unreadable(const tool::Arguments& arguments, UserMessage why) {
  auto sentence = std::string("Couldn't parse input from STDIN.");
  if (arguments.has("live-check")) sentence = "CIB query failed";
  else if (arguments.has("xml-file") && arguments.value("xml-file") != "-") sentence = "Couldn't parse input file: " + arguments.value("xml-file");
  else if (arguments.has("xml-text")) sentence = "Couldn't parse input string: " + arguments.value("xml-text");
  return {exit_error, std::move(sentence), {{Level::error, std::move(why)}}};
}

/// What is to be checked, or how it ends without it. Of several sources the first one here counts, as in the field's program.
tl::expected<std::string, Ending> text_of(const tool::Arguments& arguments) {
  if (arguments.has("live-check")) {
    const auto session = session::Session::open_for_tool(arguments.value("root"));
    if (session) return session->document().text();
    return tl::unexpected(Ending{exit_no_input, "CIB query failed: " + session.error().message});
  }
  const auto file = arguments.value("xml-file");
  const bool is_file = arguments.has("xml-file") && file != "-";
  if (!is_file && arguments.has("xml-text")) return arguments.value("xml-text");
  if (!arguments.has("xml-file") && !arguments.has("xml-pipe"))
    return tl::unexpected(Ending{exit_error, "No configuration source specified.  Use --help for usage information."});
  auto text = session::read_input(is_file ? file : "-");
  if (!text) return tl::unexpected(unreadable(arguments, text.error().reason));
  return std::move(*text);
}

Ending judged(const std::string& text, const tool::Arguments& arguments) {
  const auto membership = arguments.has("live-check") && session::selected_file().empty()
                              ? status::read_membership_settings(io::find_root(arguments.value("root")))
                              : std::nullopt;
  const auto found = relevo::explain::verify(text, io::local_now(), membership);
  Ending ending{relevo::explain::exit_code(found)};
  for (const auto& finding : found) {
    ending.notes.push_back({finding.level, finding.message});
    if (finding.code == relevo::explain::FindingCode::unsafe) ending.unsafe.insert(finding.message);
  }
  if (ending.code != exit_ok)
    ending.complaint = found.front().level == Level::error ? "Errors found during check: config not valid"
                                                           : "Warnings found during check: config may not be valid";
  return ending;
}

Ending check(const std::string& text, const tool::Arguments& arguments) {
  const auto tree = xml::parse(text);
  if (!tree) return unreadable(arguments, tree.error().reason);
  if (!(*tree)->child("cib"))
    return {exit_protocol, "This tool can only check complete configurations (i.e. those starting with <cib>)."};
  if (arguments.has("save-xml"))
    if (const auto saved = session::write_output(arguments.value("save-xml"), text); !saved)
      fmt::print(stderr, "crm_verify: {}\n", saved.error().message);
  return judged(text, arguments);
}

/// Errors at -V, warnings at -VV. Unsafe settings are always shown, on standard error like the rest.
void tell(const Ending& ending, int verbosity) {
  int unseen = 0;
  for (const auto& note : ending.notes) {
    const bool is_error = note.level == Level::error;
    if (verbosity >= (is_error ? 1 : 2) || ending.unsafe.contains(note.message))
      fmt::print(stderr, "{}: {}\n", is_error ? "error" : "warning", note.message);
    else if (!is_error) ++unseen;
  }
  if (unseen > 0 && verbosity > 0)
    fmt::print(stderr, "{}\n",
               unseen == 1 ? msg::pacemaker_tool::one_warning_hidden() : msg::pacemaker_tool::warnings_hidden(unseen));
  if (!ending.complaint.empty()) fmt::print(stderr, "crm_verify: {}\n", ending.complaint);
  if (ending.code != exit_ok && !ending.notes.empty() && verbosity == 0) fmt::print(stderr, "-V may provide more details\n");
}

std::string as_xml(const Ending& ending, std::string_view request) {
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

std::string as_data(const Ending& ending) {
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
  tell(ending, arguments.count("verbose"));
  if (format == "text") return ending.code;
  const auto request = "crm_verify " + join(args, " ");
  const auto answer = format == "xml" ? as_xml(ending, request) : as_data(ending);
  if (const auto written = session::write_output(arguments.value("output-to", "-"), answer); !written)
    return report("crm_verify", written.error());
  return ending.code;
}

}  // namespace relevo::cli::pacemaker
