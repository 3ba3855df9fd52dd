// cibadmin: queries and changes of the CIB as XML; see programs.hpp.
#include <unistd.h>

#include <algorithm>
#include <memory>

#include "cli/admin/cib/old_configuration.hpp"
#include "cli/compat/pacemaker/cibadmin_edit.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/timeout_option.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/file_access.hpp"
#include "cli/session/session.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/cib_access.hpp"
#include "common/message/codes/compat.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/message/codes/xml.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"
#include "resmgr/cib/acl/access_text.hpp"
#include "resmgr/cib/legacy_forms.hpp"
#include "resmgr/cib/offline/file_change.hpp"
#include "resmgr/cib/offline/patch_comments.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/cib/offline/upgrade.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/cib/sections.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::cli::pacemaker {
namespace {

/// Prints an error and returns the exit code. `call` is the name that Pacemaker's messages have for the command.
int call_failed(const char* call, const Error& error) {
  if (error.kind == ErrorKind::not_connected)
    write_error("Could not connect to the CIB: " + error.message);
  else
    write_error(fmt::format("Call {} failed: {}", call, error.message));
  if (!error.reason.find(msg::cib::target_required).empty()) return exit_no_such_object;
  return !error.reason.find(msg::cib::duplicate_id).empty() ? exit_config : exit_code_of(error);
}

/// Opens the CIB with the rights of --user.
Result<session::Session> open_session(const Arguments& arguments) {
  if (arguments.has("user")) session::select_user(arguments.value("user"));
  return open_with_timeout(arguments);
}

/// Returns the XPath expression or the section. An empty result means the whole CIB.
std::string target_of(const Arguments& arguments) {
  if (arguments.has("xpath") && arguments.has("scope"))
    print_warning(msg::tool_option::no_effect_with("--scope", "--xpath"));
  const auto target = arguments.value("xpath", arguments.value("scope"));
  return target == "all" ? "" : target;
}

bool has_input(const Arguments& arguments) {
  return arguments.has("xml-text") || arguments.has("xml-file") || arguments.has("xml-pipe");
}

/// Parses the XML that comes with the command. Without input, the document is empty. Errors: invalid.
Result<std::unique_ptr<pugi::xml_document>> read_xml_input(const Arguments& arguments, bool keeps_comments = false) {
  if (!has_input(arguments)) return std::make_unique<pugi::xml_document>();
  const auto parse = [&](std::string_view text) {
    return keeps_comments ? cib::offline::parse_with_comments(text) : xml::parse(text);
  };
  if (arguments.has("xml-text")) return parse(arguments.value("xml-text"));
  const auto text =
      arguments.has("xml-file") ? session::read_input(arguments.value("xml-file")) : session::read_xml_argument();
  if (!text) return fail(ErrorKind::invalid, text.error().reason);
  return parse(*text);
}

bool is_malformed_xpath(const UserMessage& reason) {
  const auto has = [&](auto... codes) { return (!reason.find(codes).empty() || ...); };
  return has(msg::xml::xpath_syntax_error, msg::xml::xpath_bracket_not_closed, msg::xml::xpath_bracket_unmatched,
             msg::xml::xpath_string_unterminated);
}

/// Evaluates any XPath 1.0 expression. xml::select() limits the syntax to protect the daemon, but a query runs here.
Result<std::vector<pugi::xml_node>> query_xpath(const cib::Document& document, const std::string& expression) {
  auto matches = xml::select(document.root().root(), expression == "/" ? "/cib" : expression);
  if (matches || matches.error().reason.find(msg::xml::xpath_not_allowed).empty()) return matches;
  try {
    auto found = document.root().root().select_nodes(expression.c_str());
    found.sort();
    std::vector<pugi::xml_node> elements;
    for (const auto& match : found)
      if (const auto node = match.node() ? match.node() : match.parent(); node.type() == pugi::node_element)
        elements.push_back(node);
    elements.erase(std::unique(elements.begin(), elements.end()), elements.end());
    return elements;
  } catch (const pugi::xpath_exception&) {
    return matches;
  }
}

/// Returns the elements that --scope or --xpath selects. Errors: not_found, if there is none.
Result<std::vector<pugi::xml_node>> select_elements(const cib::Document& document, const Arguments& arguments) {
  const auto target = target_of(arguments);
  if (arguments.has("xpath")) {
    auto matches = query_xpath(document, target);
    // As in Pacemaker, a malformed expression matches nothing.
    if (!matches && is_malformed_xpath(matches.error().reason))
      return fail(ErrorKind::not_found, matches.error().reason);
    if (matches && matches->empty()) return fail(ErrorKind::not_found, msg::pacemaker_tool::no_such_object());
    return matches;
  }
  if (const auto section = target.empty() ? document.root() : document.section(target)) return std::vector{section};
  return fail(ErrorKind::not_found, msg::pacemaker_tool::no_such_section(target));
}

/// One match is printed as it is, several inside an element of their own.
std::string query_text(const std::vector<pugi::xml_node>& elements, const Arguments& arguments) {
  if (arguments.has("node-path")) {
    std::string paths;
    for (const auto& element : elements) paths += xml::path_of(element) + "\n";
    return paths;
  }
  const bool has_children = !arguments.has("no-children");
  if (elements.size() == 1 && has_children) return xml::print(elements.front());
  pugi::xml_document result;
  auto parent = elements.size() == 1 ? result.root() : result.append_child("xpath-query");
  for (const auto& element : elements) {
    auto copy = parent.append_copy(element);
    if (!has_children) copy.remove_children();
  }
  return xml::print(result);
}

int write_query(const cib::Document& document, const Arguments& arguments) {
  const auto elements = select_elements(document, arguments);
  if (!elements) return call_failed("cib_query", elements.error());
  write_document(query_text(*elements, arguments));
  return exit_ok;
}

std::optional<cib::acl::Notation> access_notation(std::string_view name) {
  using cib::acl::Notation;
  if (name.empty() || name == "auto") name = ::isatty(STDOUT_FILENO) == 1 ? "color" : "text";
  if (name == "text") return Notation::text;
  if (name == "color") return Notation::color;
  return name == "namespace" ? std::optional(Notation::xml_namespace) : std::nullopt;
}

int show_access(const Arguments& arguments) {
  const auto user = arguments.value("user"), style = arguments.value("show-access");
  const auto notation = access_notation(style);
  if (!notation)
    return report_usage_error(
        "cibadmin", msg::pacemaker_tool::invalid_choice("--show-access", style, "auto, text, color, namespace"));
  if (user.empty()) return report_usage_error("cibadmin", msg::tool_option::requires_option("--show-access", "--user"));
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return call_failed("cib_query", session.error());
  const auto policy = session::policy_of(session->document(), user);
  if (!policy) return report("cibadmin", {msg::cib_access::user_unrestricted(user), ErrorKind::invalid});
  const auto elements = select_elements(session->document(), arguments);
  if (!elements) return call_failed("cib_query", elements.error());
  const auto rights = policy->evaluate(session->document().root());
  auto text = fmt::format("<!-- ACLs as evaluated for user {} -->\n", user);
  for (const auto& element : *elements) text += cib::acl::access_text(element, rights, *notation);
  write_document(text);
  return exit_ok;
}

int query(const Arguments& arguments) {
  const auto session = open_session(arguments);
  if (!session) return call_failed("cib_query", session.error());
  if (const auto schema = cib::offline::schema_version(session->document()); !schema && !session->live())
    return call_failed("cib_query", schema.error());
  const bool has_schema = xml::attribute_or(session->document().root(), "validate-with") != "none";
  if (session->live() || (has_schema && !cib::offline::has_legacy_schema(session->document())))
    return write_query(session->document(), arguments);
  // The session has converted old syntax, which would make the output invalid for its own schema.
  // Without a schema, it has also left out the elements and attributes that it does not know.
  const auto stored = cib::offline::parse_unconverted(session->snapshot().cib);
  if (!stored) return call_failed("cib_query", stored.error());
  if (const auto policy = session::file_policy(session->snapshot().cib))
    if (const auto read = policy->remove_unreadable(stored->root()); !read)
      return call_failed("cib_query", read.error());
  return write_query(*stored, arguments);
}

/// Returns whether the input can be an old configuration. A single element, and a merge of XML that is not an export,
/// are explicit edits.
bool may_be_old_configuration(const XmlChange& change) {
  const std::string_view name = change.input.name();
  if (change.verb == cib::Verb::remove || change.target == "status") return false;
  if (change.verb != cib::Verb::replace) return !change.input.attribute("cib-last-written").empty();
  return name == "cib" || name == "configuration" || cib::is_configuration_section(name);
}

/// Implements the commands that create, change or delete elements. `command` is the name of the option.
int change_elements(const Arguments& arguments, cib::Verb verb, const std::string& command) {
  const auto call = "cib_" + command;
  if (!has_input(arguments) && !(verb == cib::Verb::remove && arguments.has("xpath"))) {
    (void)call_failed(call.c_str(), Error(msg::pacemaker_tool::xml_required(command)));
    return exit_software;
  }
  const auto input = read_xml_input(arguments);
  if (!input) return call_failed(call.c_str(), input.error());
  auto session = open_session(arguments);
  if (!session) return call_failed(call.c_str(), session.error());
  if (const auto whole = (*input)->child("cib"); whole && session->live()) cib::convert_legacy_forms(whole);
  const XmlChange change{.verb = verb,
                         .target = target_of(arguments),
                         .input = (*input)->document_element(),
                         .allow_create = arguments.has("allow-create"),
                         .all_matches = arguments.has("delete-all") && arguments.has("xpath"),
                         .score = arguments.has("score")};
  const auto build = [&] { return xml_edit(session->document(), change); };
  const auto operations = [&] { return build().map([](cib::Edit edit) { return std::move(edit.operations); }); };
  const auto done = may_be_old_configuration(change)
                        ? cib_admin::commit_old_configuration(*session, {.operations = operations, .input = change.input},
                                                              {.wait = {}, .client = "cibadmin"})
                        : session->update("cibadmin", build);
  if (done) return exit_ok;
  const int code = call_failed(call.c_str(), done.error());
  // An unknown section cannot contain the element to replace.
  const bool is_missing = verb == cib::Verb::replace && !done.error().reason.find(msg::cib::unknown_section).empty();
  return is_missing ? exit_no_such_object : code;
}

int delete_elements(const Arguments& arguments) { return change_elements(arguments, cib::Verb::remove, "delete"); }

int change_whole_cib(const Arguments& arguments, cib::Verb verb, const char* call) {
  auto session = open_session(arguments);
  if (!session) return call_failed(call, session.error());
  const auto done = session->apply({{verb, "", ""}}, "cibadmin");
  return done ? exit_ok : call_failed(call, done.error());
}

int erase(const Arguments& arguments) {
  if (!arguments.has("force")) return report("cibadmin", Error(msg::pacemaker_tool::erase_needs_force()));
  return change_whole_cib(arguments, cib::Verb::erase, "cib_erase");
}

/// Makes the positions in the patch count only elements. Returns false if comments make the positions ambiguous.
bool resolve_comments(const session::Session& session, pugi::xml_node patch) {
  const bool counts_comments = cib::offline::counts_comments(patch);
  if (!counts_comments) cib::offline::remove_comments(patch);
  if (!counts_comments && session.live()) return true;
  const auto stored = cib::offline::parse_with_comments(session.snapshot().cib);
  // A query omits the comments of a file, so a patch that was made from a query does not count them.
  pugi::xml_document copy;
  const auto converted = counts_comments ? patch : copy.append_copy(patch);
  cib::offline::convert_to_element_positions(converted,
                                             stored ? (*stored)->document_element() : session.document().root());
  return xml::equal(converted, patch);
}

/// Silent when it is done. What it would delete may be gone.
int apply_given_patch(const Arguments& arguments) {
  const auto patch = read_xml_input(arguments, /*keeps_comments=*/true);
  if (!patch) return call_failed("cib_apply_diff", patch.error());
  auto session = open_session(arguments);
  if (!session) return call_failed("cib_apply_diff", session.error());
  const bool is_ambiguous = !resolve_comments(*session, (*patch)->document_element());
  bool is_applicable = true;
  const auto ok = session->update("cibadmin", [&]() -> Result<cib::Edit> {
    auto operations = cib::patch_operations(session->document(), (*patch)->document_element());
    is_applicable = operations.has_value();
    if (!operations) return pass(operations.error());
    // A patch must change only what it names, but its operations can replace whole elements with the content that was
    // read. The configuration version does not cover the status section, so a patch of the status gets no guard.
    const bool is_status = std::ranges::all_of(
        *operations, [](const cib::Operation& operation) { return operation.target.starts_with("/cib/status"); });
    return cib::Edit{std::move(*operations), is_status ? cib::Guard::none : cib::Guard::rewrites};
  });
  if (ok && is_ambiguous) print_warning(msg::compat::patch_positions_ambiguous());
  if (is_applicable) return ok ? exit_ok : call_failed("cib_apply_diff", ok.error());
  write_error("Call failed: Application of update diff failed\n" + ok.error().message);
  return !ok.error().reason.find(msg::cib::patch_version_mismatch).empty() ? exit_too_old : exit_error;
}

int upgrade(const Arguments& arguments) {
  auto session = open_session(arguments);
  if (!session) return call_failed("cib_upgrade", session.error());
  const auto done = session->update("cibadmin", [&]() -> Result<cib::Edit> {
    auto operations = cib::offline::upgrade_operations(session->document());
    if (!operations) return pass(operations.error());
    if (operations->empty())
      write_line("The configuration already uses the latest schema");
    else if (!arguments.has("force"))
      return fail(msg::cib_access::upgrade_needs_force());
    else if (!session->live())
      operations->push_back({cib::Verb::modify, "cib", R"(<cib epoch="1" num_updates="1"/>)"});
    return cib::Edit{std::move(*operations)};
  });
  return done ? exit_ok : call_failed("cib_upgrade", done.error());
}

int print_empty(const Arguments& arguments) {
  const cib::Document document;
  if (const auto schema = arguments.value("empty"); !schema.empty())
    xml::set_attribute(document.root(), "validate-with", schema);
  write_document(document.text());
  return exit_ok;
}

/// Removes the attributes that differ between nodes with the same CIB.
void remove_author_attributes(pugi::xml_node element) {
  for (const auto* name : {"crm-debug-origin", "cib-last-written", "update-origin", "update-client", "update-user"})
    element.remove_attribute(name);
  for (const auto& child : element.children()) remove_author_attributes(child);
}

int print_digest(const Arguments& arguments) {
  if (!has_input(arguments)) return report_usage_error("cibadmin", msg::pacemaker_tool::xml_required("md5-sum"));
  const auto tree = read_xml_input(arguments);
  if (!tree) return report("cibadmin", tree.error());
  const bool is_versioned = !arguments.has("md5-sum");
  if (is_versioned) remove_author_attributes((*tree)->document_element());
  // Of the text in one line, as Pacemaker writes it when it signs a CIB.
  std::string line;
  for (const char c : xml::print((*tree)->document_element(), xml::Style::compact))
    c == '\'' ? line += "&apos;" : line += c;
  write_document(model::md5_hex(is_versioned ? line : " " + line + "\n") + "\n");
  return exit_ok;
}

constexpr tool::ToolCommand commands[] = {
    {{"-a, --empty [SCHEMA]", "Print an empty CIB"}, "", print_empty},
    {{"-5, --md5-sum", "Print the MD5 digest of the input XML"}, "xml-text xml-file xml-pipe", print_digest},
    {{"-6, --md5-sum-versioned", "Print the digest without the time and author of the last change"},
     "xml-text xml-file xml-pipe",
     print_digest},
    {{"-S, --show-access [STYLE]",
      "Print the CIB with the access rights of the user given by -U\n"
      "STYLE is auto (default), text, color or namespace"},
     "query user scope xpath local sync-call",
     show_access},
    {{"-Q, --query", "Print the CIB, one section, or the matches of an XPath expression (default)"},
     "scope xpath no-children node-path user local sync-call timeout",
     query},
    {{"-C, --create", "Add the input XML to the CIB"},
     "xml-text xml-file xml-pipe scope xpath user sync-call timeout",
     [](const Arguments& a) { return change_elements(a, cib::Verb::create, "create"); }},
    {{"-M, --modify", "Merge the input XML into the element with the same name and ID"},
     "xml-text xml-file xml-pipe scope xpath allow-create score user sync-call timeout",
     [](const Arguments& a) { return change_elements(a, cib::Verb::modify, "modify"); }},
    {{"-R, --replace", "Replace the element with the same name and ID with the input XML"},
     "xml-text xml-file xml-pipe scope xpath allow-create user sync-call timeout",
     [](const Arguments& a) { return change_elements(a, cib::Verb::replace, "replace"); }},
    {{"-d, --delete-all", "With -A, delete every matching element"},
     "delete force xml-text xml-file xml-pipe scope xpath user sync-call timeout",
     delete_elements},
    {{"-D, --delete", "Delete the first element that matches the input XML or the XPath expression"},
     "xml-text xml-file xml-pipe scope xpath user sync-call timeout",
     delete_elements},
    {{"-E, --erase", "Erase the configuration (requires --force)\nWarning: this deletes all resources and constraints"},
     "force user sync-call timeout",
     erase},
    {{"-B, --bump", "Increment the epoch of the CIB"},
     "user sync-call timeout",
     [](const Arguments& a) { return change_whole_cib(a, cib::Verb::bump, "cib_bump"); }},
    {{"-P, --patch", "Apply a patch in the format of crm_diff"},
     "xml-text xml-file xml-pipe user sync-call timeout",
     apply_given_patch},
    {{"-u, --upgrade", "Convert the CIB to the current schema (requires --force)"}, "force user sync-call timeout", upgrade}};

constexpr Option options[] = {{"-X, --xml-text XML", "Use XML as the input"},
                              {"-x, --xml-file FILE", "Read the input from FILE"},
                              {"-p, --xml-pipe", "Read the input from standard input"},
                              {"-o, --scope SECTION", "Limit the command to one section of the CIB"},
                              {"-A, --xpath XPATH", "Select elements with an XPath expression"},
                              {"-n, --no-children", "With -Q, omit child elements"},
                              {"-e, --node-path", "With -Q, print the paths of the elements instead of their XML"},
                              {"-c, --allow-create", "With -M, create the element if it does not exist"},
                              {"--score", "With -M, expand NAME++ and NAME+=SCORE only for attributes that exist"},
                              {"-U, --user USER", "Apply the ACLs of USER (requires a CIB file, or --show-access)"},
                              {"-f, --force", "Confirm a dangerous command"},
                              {"-l, --local", "With -Q, read the CIB of this node (default)"},
                              {"-s, --sync-call", "Wait until the command has completed (default)"},
                              {"-N, --node NODE", ""},
                              {"-t, --timeout SECONDS", "Fail if the cluster has not answered within this time"}};

}  // namespace

const tool::Tool cibadmin_tool{.name = "cibadmin",
                               .introduction = "Usage: cibadmin [COMMAND] [options]\nQuery or change the CIB as XML.",
                               .commands = commands,
                               .options = options,
                               .default_command = "query",
                               .conflict = tool::CommandConflict::first_in_table,
                               .refused_if_unused = "OPERANDS"};

int cibadmin(const std::vector<std::string>& args) { return tool::run(cibadmin_tool, args); }

}  // namespace relevo::cli::pacemaker
