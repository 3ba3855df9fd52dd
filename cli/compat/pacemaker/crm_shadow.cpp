// crm_shadow: manages shadow CIBs, which are copies of the CIB for testing changes.
// While the environment variable CIB_shadow names a shadow CIB, all tools use that file instead of the cluster.
#include "cli/cib_admin/shadow.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* shadow_usage =
    "Usage: crm_shadow COMMAND [-f]\n"
    "Manage shadow CIBs, which are copies of the CIB for testing changes.\n"
    "To use a shadow CIB, set the environment variable CIB_shadow to its name. No shell is started.\n"
    "  -c, --create NAME          Create a shadow CIB from the configuration of the cluster\n"
    "  -e, --create-empty NAME    Create an empty shadow CIB\n"
    "  -r, --reset NAME           Overwrite a shadow CIB with the configuration of the cluster\n"
    "  -C, --commit NAME          Apply the configuration in a shadow CIB to the cluster (requires --force)\n"
    "  -D, --delete NAME          Delete a shadow CIB (requires --force)\n"
    "  -s, --switch NAME          Show how to select a shadow CIB\n"
    "  -w, --which                Print the name of the active shadow CIB\n"
    "  -F, --file                 Print the path of the active shadow CIB\n"
    "  -p, --display              Print the contents of the active shadow CIB\n"
    "  -d, --diff                 Show the differences between the active shadow CIB and the cluster\n"
    "  -f, --force                Confirm --commit or --delete, or overwrite an existing shadow CIB\n"
    "  -b, --batch                Ignored; accepted for compatibility\n"
    "  -a, --all                  Ignored; accepted for compatibility\n"
    "  -v, --validate-with NAME   Ignored; accepted for compatibility\n"
    "      --root DIR             Use DIR instead of / as the root directory\n"
    "  -h, --help                 Show this help and exit\n";

const std::vector<tool::Option>& shadow_options() {
  static const std::vector<tool::Option> all{{'w', "which"},        {'p', "display"},      {'d', "diff"},
                                             {'F', "file"},         {'c', "create", true}, {'e', "create-empty", true},
                                             {'C', "commit", true}, {'D', "delete", true}, {'r', "reset", true},
                                             {'s', "switch", true}, {'f', "force"},        {'b', "batch"},
                                             {'a', "all"},          {'E', "edit"},         {'v', "validate-with", true},
                                             {'V', "verbose"},      {0, "root", true},     {'$', "version"},
                                             {'h', "help"},         {0, "help-all"},       {'?', "help"}};
  return all;
}

/// Implements --which, --file, --display and --diff for the active shadow CIB.
int show_shadow(const tool::Arguments& arguments) {
  const auto name = session::selected_shadow();
  if (name.empty()) {
    fmt::print(stderr, "No active shadow configuration defined\n");
    return exit_no_such_object;
  }
  if (arguments.has("which") || arguments.has("file")) {
    fmt::print("{}\n", arguments.has("which") ? name : session::shadow_file(name));
    return exit_ok;
  }
  if (arguments.has("diff")) return cib_admin::show_shadow_difference({name, arguments.value("root")});
  const auto text = io::read_file(session::shadow_file(name));
  if (!text) return report("crm_shadow", text.error());
  fmt::print("{}", *text);
  return exit_ok;
}

}  // namespace

int crm_shadow(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_shadow", shadow_usage, shadow_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("help-all")) return line.show_usage();
  for (const auto* option : {"create", "create-empty", "reset", "commit", "delete", "switch"}) {
    if (!arguments.has(option)) continue;
    const auto name = arguments.value(option);
    const std::string_view command = option;
    if (const auto valid = cib_admin::check_shadow_name(name); !valid) return report("crm_shadow", valid.error());
    if (command == "switch") return cib_admin::print_shadow_hint(name);
    const cib_admin::Shadow shadow{name, arguments.value("root")};
    if (command != "commit" && command != "delete")
      return cib_admin::create_shadow(
          shadow,
          {.reset = command == "reset", .overwrite = arguments.has("force"), .empty = arguments.has("create-empty")});
    if (!arguments.has("force"))
      return report_usage_error("crm_shadow", msg::pacemaker_tool::shadow_command_needs_force(option, name));
    return command == "commit" ? cib_admin::commit_shadow(shadow) : cib_admin::delete_shadow(name);
  }
  for (const auto* option : {"which", "file", "display", "diff"})
    if (arguments.has(option)) return show_shadow(arguments);
  return report_usage_error("crm_shadow", msg::pacemaker_tool::command_missing(), shadow_usage);
}

}  // namespace relevo::cli::pacemaker
