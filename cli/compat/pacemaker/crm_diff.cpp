// crm_diff: prints the differences between two CIBs as a patch, or applies such a patch to a CIB.
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/offline/patch_comments.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::cli::pacemaker {
namespace {

using Tree = std::unique_ptr<pugi::xml_document>;

/// Parses the XML that is given as text in `text_option`, or as a file name in `file_option`.
/// On failure, prints an error that names the input as `which`, and returns null.
Tree read_tree(const Arguments& arguments, const std::string& file_option, const std::string& text_option,
               const char* which) {
  const auto file = arguments.value(file_option);
  auto text = arguments.has(text_option) ? Result<std::string>(arguments.value(text_option))
              : file == "-"              ? session::read_xml_argument()
              : file.empty()
                  ? Result<std::string>(fail(ErrorKind::invalid, msg::pacemaker_tool::option_missing(file_option)))
                  : session::read_input(file);
  auto tree = text ? cib::offline::parse_with_comments(*text) : Result<Tree>(pass(text.error()));
  if (tree) return std::move(*tree);
  write_error(fmt::format("Could not parse the {} XML fragment\n{}", which, tree.error().message));
  return nullptr;
}

int compare_or_patch(const Arguments& arguments) {
  if (arguments.has("cib") && arguments.has("no-version") && !arguments.has("patch"))
    return report_usage_error("crm_diff", msg::pacemaker_tool::conflicting_commands("cib", "no-version"));
  const auto original = read_tree(arguments, "original", "original-string", "first");
  if (!original) return exit_data;
  const bool patches = arguments.has("patch");
  const auto other =
      patches ? read_tree(arguments, "patch", "", "second") : read_tree(arguments, "new", "new-string", "second");
  if (!other) return exit_data;
  pugi::xml_document without_comments;
  const auto from = without_comments.append_copy(original->document_element()), to = other->document_element();
  cib::offline::remove_comments(from);
  if (patches) {
    cib::offline::convert_to_element_positions(to, original->document_element());
    if (const auto ok = cib::apply_patch(from, to); !ok) return report("crm_diff", ok.error());
    write_document(xml::print(from));
    return exit_ok;
  }
  cib::offline::remove_comments(to);
  const auto difference = cib::difference(from, to, !arguments.has("no-version"));
  if (!difference) return report("crm_diff", difference.error());
  pugi::xml_document patch;
  patch.load_string(difference->c_str());
  cib::offline::add_comment_deletions(patch.document_element(), original->document_element());
  write_document(xml::print(patch));
  return difference->empty() ? exit_ok : exit_error;
}

constexpr tool::ToolCommand diff_commands[] = {
    {{"-p, --patch FILE", "Apply the patch in FILE to the original, and print the result"},
     "original original-string cib",
     compare_or_patch},
    {{"-N, --new-string XML", "Compare the original with XML"},
     "original original-string cib no-version",
     compare_or_patch},
    {{"-n, --new FILE", "Compare the original with the CIB in FILE"},
     "original original-string cib no-version",
     compare_or_patch}};

constexpr Option diff_options[] = {
    {"-o, --original FILE", "Read the original CIB from FILE (- for standard input)"},
    {"-O, --original-string XML", "Use XML as the original CIB"},
    {"-u, --no-version", "Ignore the CIB versions, and create a patch that applies to any version"},
    {"-c, --cib", "Include the CIB versions (default)"},
    {"-s, --stdin", ""}};

}  // namespace

const tool::Tool crm_diff_tool{.name = "crm_diff",
                               .introduction =
                                   "Usage: crm_diff (-o FILE | -O XML) COMMAND [options]\n"
                                   "Print the differences between two CIBs as a patch, or apply a patch.\n"
                                   "A comparison exits with status 1 if the CIBs differ.",
                               .commands = diff_commands,
                               .options = diff_options,
                               .default_command = "new",
                               .conflict = tool::CommandConflict::first_in_table};

int crm_diff(const std::vector<std::string>& args) { return tool::run(crm_diff_tool, args); }

}  // namespace relevo::cli::pacemaker
