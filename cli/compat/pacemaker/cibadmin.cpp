// cibadmin: queries and changes of the CIB as XML; see programs.hpp.
#include <algorithm>
#include <array>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* usage =
    "Usage: cibadmin COMMAND [options]\n"
    "Query or change the CIB as XML.\n"
    "Commands:\n"
    "  -Q, --query            Print the CIB, one section (-o), or the matches of an XPath expression (-A)\n"
    "  -C, --create           Add the input XML to the CIB\n"
    "  -M, --modify           Merge the input XML into the element with the same name and ID\n"
    "  -R, --replace          Replace the element with the same name and ID with the input XML\n"
    "  -D, --delete           Delete the element that matches the input XML or the XPath expression\n"
    "  -d, --delete-all       With -A, delete every matching element\n"
    "  -E, --erase            Erase the configuration (requires --force)\n"
    "                         Warning: this deletes all resources and constraints\n"
    "  -B, --bump             Increment the epoch of the CIB\n"
    "  -P, --patch            Apply a patch in the format of crm_diff\n"
    "      --md5-sum          Print the MD5 digest of the input XML\n"
    "  -a, --empty [SCHEMA]   Print an empty CIB\n"
    "Options:\n"
    "  -X, --xml-text XML     Use XML as the input\n"
    "  -x, --xml-file FILE    Read the input from FILE\n"
    "  -p, --xml-pipe         Read the input from standard input\n"
    "  -o, --scope SECTION    Limit the command to one section of the CIB\n"
    "  -A, --xpath XPATH      Select elements with an XPath expression\n"
    "  -n, --no-children      With -Q, omit child elements\n"
    "  -c, --allow-create     With -M, create the element if it does not exist\n"
    "  -f, --force            Confirm --erase\n"
    "  -l, --local            Ignored; accepted for compatibility\n"
    "  -s, --sync-call        Ignored; accepted for compatibility\n"
    "  -V, --verbose          Ignored; accepted for compatibility\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{
      {'Q', "query"},          {'C', "create"},         {'M', "modify"},       {'R', "replace"},
      {'D', "delete"},         {'d', "delete-all"},     {'E', "erase"},        {'B', "bump"},
      {'P', "patch"},          {'u', "upgrade"},        {'5', "md5-sum"},      {'a', "empty", true, true},
      {'X', "xml-text", true}, {'x', "xml-file", true}, {'p', "xml-pipe"},     {'o', "scope", true},
      {'A', "xpath", true},    {'n', "no-children"},    {'c', "allow-create"}, {'f', "force"},
      {'l', "local"},          {'V', "verbose"},        {'s', "sync-call"},    {'t', "timeout", true},
      {0, "root", true},       {'h', "help"},           {'?', "help"}};
  return all;
}

struct Command {
  const char* option;
  const char* call;  ///< as Pacemaker names it in messages
};
constexpr std::array<Command, 10> commands{{{"query", "cib_query"}, {"create", "cib_create"}, {"modify", "cib_modify"},
                                            {"replace", "cib_replace"}, {"delete-all", "cib_delete"}, {"delete", "cib_delete"},
                                            {"erase", "cib_erase"}, {"bump", "cib_bump"}, {"patch", "cib_apply_diff"},
                                            {"upgrade", "cib_upgrade"}}};

int call_failed(const Command& command, const Error& error) {
  if (error.kind == ErrorKind::not_connected) {
    fmt::print(stderr, "Could not connect to the CIB: {}\n", error.message);
    return exit_disconnected;
  }
  fmt::print(stderr, "Call {} failed: {}\n", command.call, error.message);
  return exit_code_of(error);
}

Error no_such_object() { return {msg::pacemaker_tool::no_such_object(), ErrorKind::not_found}; }

void print(const pugi::xml_node& node, bool without_children) {
  if (!without_children) return fmt::print("{}", xml::print(node));
  pugi::xml_document copy;
  auto alone = copy.append_copy(node);
  alone.remove_children();
  fmt::print("{}", xml::print(alone));
}

/// One match is printed as it is, several inside an element of their own.
Status query_xpath(const session::Session& session, const tool::Arguments& arguments) {
  const auto hits = xml::select(session.document().root().root(), arguments.value("xpath"));
  if (!hits) return pass(hits.error());
  if (hits->empty()) return pass(no_such_object());
  const bool alone = arguments.has("no-children");
  if (hits->size() == 1) {
    print(hits->front(), alone);
    return {};
  }
  pugi::xml_document all;
  auto list = all.append_child("xpath-query");
  for (const auto& hit : *hits) {
    auto copy = list.append_copy(hit);
    if (alone) copy.remove_children();
  }
  fmt::print("{}", xml::print(list));
  return {};
}

Status query(const session::Session& session, const tool::Arguments& arguments) {
  if (arguments.has("xpath")) return query_xpath(session, arguments);
  const auto scope = arguments.value("scope", "cib");
  const auto section = session.document().section(scope);
  if (!section) return fail(ErrorKind::not_found, msg::pacemaker_tool::no_such_section(scope));
  print(section, arguments.has("no-children"));
  return {};
}

/// The XML that comes with the command; empty when none was given.
Result<std::string> given_xml(const tool::Arguments& arguments) {
  if (arguments.has("xml-text")) return arguments.value("xml-text");
  if (arguments.has("xml-file")) return io::read_file(arguments.value("xml-file"));
  if (arguments.has("xml-pipe")) return session::read_xml_argument();
  return std::string();
}

Result<cib::Operation> operation_of(const std::string& verb, const tool::Arguments& arguments) {
  auto text = given_xml(arguments);
  if (!text) return pass(text.error());
  cib::Operation operation;
  operation.target = arguments.value("xpath", arguments.value("scope"));
  operation.xml = std::move(*text);
  operation.allow_create = arguments.has("allow-create");
  const bool by_path = arguments.has("xpath");
  const bool removes = verb == "delete" || verb == "delete-all";
  const bool alone = verb == "erase" || verb == "bump" || (removes && by_path);
  if (operation.xml.empty() && !alone) return fail(ErrorKind::invalid, msg::pacemaker_tool::xml_required(verb));
  if (verb == "create") operation.verb = cib::Verb::create;
  if (verb == "replace") operation.verb = cib::Verb::replace;
  if (verb == "erase") operation.verb = cib::Verb::erase;
  if (verb == "bump") operation.verb = cib::Verb::bump;
  if (removes) {
    operation.verb = cib::Verb::remove;
    operation.if_exists = true;
    operation.all_matches = verb == "delete-all" && by_path;
  }
  return operation;
}

/// Silent when it is done. What it would delete may be gone.
int apply_given_patch(session::Session& session, const tool::Arguments& arguments) {
  auto text = given_xml(arguments);
  if (!text) return call_failed({"patch", "cib_apply_diff"}, text.error());
  const auto patch = xml::parse(*text);
  bool is_applicable = true;
  const auto ok = session.update("cibadmin", [&]() -> Result<cib::Edit> {
    auto operations = patch ? cib::patch_operations(session.document(), (*patch)->document_element())
                            : Result<std::vector<cib::Operation>>(pass(patch.error()));
    is_applicable = operations.has_value();
    if (!operations) return pass(operations.error());
    // A patch must change only what it names, but its operations can replace whole elements with the content that was
    // read. The configuration version does not cover the status section, so a patch of the status gets no guard.
    const bool is_status = std::ranges::all_of(
        *operations, [](const cib::Operation& operation) { return operation.target.starts_with("/cib/status"); });
    return cib::Edit{std::move(*operations), is_status ? cib::Guard::none : cib::Guard::rewrites};
  });
  if (!is_applicable) {
    fmt::print(stderr, "Call failed: Application of update diff failed\n{}\n", ok.error().message);
    return exit_error;
  }
  return ok ? exit_ok : call_failed({"patch", "cib_apply_diff"}, ok.error());
}

/// Both need no cluster. Nothing: neither was asked for.
std::optional<int> answer_at_once(const tool::Arguments& arguments) {
  if (arguments.has("empty")) {
    cib::Document document;
    if (const auto schema = arguments.value("empty"); !schema.empty())
      xml::set_attribute(document.root(), "validate-with", schema);
    fmt::print("{}", document.text());
    return exit_ok;
  }
  if (!arguments.has("md5-sum")) return std::nullopt;
  const auto text = given_xml(arguments);
  if (!text) return report("cibadmin", text.error());
  if (text->empty()) return report_usage_error("cibadmin", msg::pacemaker_tool::xml_required("md5-sum"));
  const auto tree = xml::parse(*text);
  if (!tree) return report("cibadmin", tree.error());
  // Of the text in one line, as Pacemaker writes it when it signs a CIB.
  std::string line = " ";
  for (const char c : xml::print((*tree)->document_element(), xml::Style::compact))
    c == '\'' ? line += "&apos;" : line += c;
  fmt::print("{}\n", model::md5_hex(line + "\n"));
  return exit_ok;
}

/// Implements --upgrade, which has nothing to do because Relevo reads the syntax of older schemas directly.
int upgrade() {
  fmt::print("The configuration already uses the latest schema\n");
  return exit_ok;
}

}  // namespace

int cibadmin(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  if (const auto ended = tool::CommandLine{"cibadmin", usage, options, exit_usage}.begin(args, arguments))
    return *ended;
  if (const auto answered = answer_at_once(arguments)) return *answered;
  const Command* command = nullptr;
  for (const auto& candidate : commands)
    if (command == nullptr && arguments.has(candidate.option)) command = &candidate;
  if (command == nullptr) return report_usage_error("cibadmin", msg::pacemaker_tool::command_missing(), usage);
  const std::string verb = command->option;
  if (verb == "upgrade") return upgrade();
  if (verb == "erase" && !arguments.has("force"))
    return report_usage_error("cibadmin", msg::pacemaker_tool::erase_needs_force());
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return call_failed(*command, session.error());
  if (verb == "query") {
    const auto ok = query(*session, arguments);
    return ok ? exit_ok : call_failed(*command, ok.error());
  }
  if (verb == "patch") return apply_given_patch(*session, arguments);
  auto operation = operation_of(verb, arguments);
  if (!operation) return call_failed(*command, operation.error());
  const auto ok = session->apply({std::move(*operation)}, "cibadmin");
  return ok ? exit_ok : call_failed(*command, ok.error());
}

}  // namespace relevo::cli::pacemaker
