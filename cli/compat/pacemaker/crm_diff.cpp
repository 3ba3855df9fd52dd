// crm_diff: prints the differences between two CIBs as a patch, or applies such a patch to a CIB.
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* diff_usage =
    "Usage: crm_diff (-o FILE | -O XML) (-n FILE | -N XML | -p FILE) [-u]\n"
    "Print the differences between two CIBs as a patch, or apply a patch.\n"
    "A comparison exits with status 1 if the CIBs differ.\n"
    "  -o, --original FILE         Read the original CIB from FILE (- for standard input)\n"
    "  -O, --original-string XML   Use XML as the original CIB\n"
    "  -n, --new FILE              Compare the original with the CIB in FILE\n"
    "  -N, --new-string XML        Compare the original with XML\n"
    "  -p, --patch FILE            Apply the patch in FILE to the original, and print the result\n"
    "  -u, --no-version            Ignore the CIB versions, and create a patch that applies to any version\n"
    "  -c, --cib                   Ignored; accepted for compatibility\n"
    "  -s, --stdin                 Ignored; accepted for compatibility\n"
    "  -h, --help                  Show this help and exit\n";

const std::vector<tool::Option>& diff_options() {
  static const std::vector<tool::Option> all{{'o', "original", true},
                                             {'O', "original-string", true},
                                             {'n', "new", true},
                                             {'N', "new-string", true},
                                             {'p', "patch", true},
                                             {'u', "no-version"},
                                             {'c', "cib"},
                                             {'s', "stdin"},
                                             {'V', "verbose"},
                                             {'$', "version"},
                                             {'h', "help"},
                                             {'?', "help"}};
  return all;
}

using Tree = std::unique_ptr<pugi::xml_document>;

/// Parses the XML that is given as text in `text_option`, or as a file name in `file_option`.
/// On failure, prints an error that names the input as `which`, and returns null.
Tree read_tree(const tool::Arguments& arguments, const std::string& file_option, const std::string& text_option,
               const char* which) {
  const auto file = arguments.value(file_option);
  auto text = arguments.has(text_option) ? Result<std::string>(arguments.value(text_option))
              : file == "-"              ? session::read_xml_argument()
              : file.empty()
                  ? Result<std::string>(fail(ErrorKind::invalid, msg::pacemaker_tool::option_missing(file_option)))
                  : io::read_file(file);
  auto tree = text ? xml::parse(*text) : Result<Tree>(pass(text.error()));
  if (tree) return std::move(*tree);
  fmt::print(stderr, "Could not parse the {} XML fragment\n{}\n", which, tree.error().message);
  return nullptr;
}

}  // namespace

int crm_diff(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  if (const auto ended = tool::CommandLine{"crm_diff", diff_usage, diff_options, exit_usage}.begin(args, arguments))
    return *ended;
  const auto original = read_tree(arguments, "original", "original-string", "first");
  if (!original) return exit_data;
  const bool patches = arguments.has("patch");
  const auto other =
      patches ? read_tree(arguments, "patch", "", "second") : read_tree(arguments, "new", "new-string", "second");
  if (!other) return exit_data;
  const auto from = original->document_element(), to = other->document_element();
  if (patches) {
    if (const auto ok = cib::apply_patch(from, to); !ok) return report("crm_diff", ok.error());
    fmt::print("{}", xml::print(from));
    return exit_ok;
  }
  const auto difference = cib::difference(from, to, !arguments.has("no-version"));
  if (!difference) return report("crm_diff", difference.error());
  fmt::print("{}", *difference);
  return difference->empty() ? exit_ok : exit_error;
}

}  // namespace relevo::cli::pacemaker
