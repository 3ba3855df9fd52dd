// crm_shadow: manages shadow CIBs, which are copies of the CIB for testing changes.
// While the environment variable CIB_shadow names a shadow CIB, all tools use that file instead of the cluster.
#include <unistd.h>

#include <cerrno>

#include "cli/compat/pacemaker/exit.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/session.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* shadow_usage =
    "Usage: crm_shadow COMMAND [-f]\n"
    "  -c, --create NAME          copy the cluster's configuration; -r, --reset NAME: copy it again\n"
    "  -e, --create-empty NAME    a copy with nothing in it\n"
    "  -C, --commit NAME          give the copy's configuration to the cluster (needs --force)\n"
    "  -D, --delete NAME          remove the copy (needs --force)\n"
    "  -w, --which                which copy is in use; -F, --file: where it is; -p, --display: what is in it\n"
    "  -d, --diff                 what in it differs from the cluster\n"
    "  -f, --force                really\n"
    "  -b, --batch; -a, --all; -v, --validate-with; -s, --switch NAME: taken; no shell is started in any case\n"
    "      --root DIR             the cluster whose files are below DIR\n"
    "  -h, --help\n"
    "A copy is used while the environment says CIB_shadow=NAME.\n";

constexpr int exit_cannot_create = 73;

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

/// Opens the live CIB even if a shadow CIB is active. A CIB_file that names any other file is still honored.
Result<session::Session> open_cluster(const tool::Arguments& arguments) {
  return session::Session::open_for_tool(arguments.value("root"), session::selected_file_without_shadow());
}

/// Prints the shell command that activates the shadow CIB. No subshell is started.
int print_shadow_hint(const std::string& name) {
  fmt::print("{}\n  CIB_shadow={} ; export CIB_shadow\n", msg::pacemaker_tool::shadow_hint(), name);
  return exit_ok;
}

/// Creates a shadow CIB. With `replaces` (--reset), it overwrites one that must already exist.
int create_shadow(const tool::Arguments& arguments, const std::string& name, bool replaces) {
  const auto path = session::shadow_file(name);
  const bool exists = io::file_exists(path);
  if (exists && !replaces && !arguments.has("force")) {
    fmt::print(stderr, "A shadow instance '{}' already exists.\n{}\n", name,
               msg::pacemaker_tool::shadow_overwrite_hint());
    return exit_cannot_create;
  }
  if (!exists && replaces)
    return report("crm_shadow", {msg::pacemaker_tool::shadow_not_found(name), ErrorKind::not_found});
  std::string text = cib::Document().text();
  if (!arguments.has("create-empty")) {
    const auto cluster = open_cluster(arguments);
    if (!cluster) return report("crm_shadow", cluster.error());
    text = cluster->document().text();
  }
  if (auto made = io::make_directories(path.substr(0, path.rfind('/')), 0750); !made)
    return report("crm_shadow", made.error());
  if (auto done = io::write_file_durably(path, text, 0600); !done) return report("crm_shadow", done.error());
  return print_shadow_hint(name);
}

int commit_shadow(const tool::Arguments& arguments, const std::string& name) {
  auto text = io::read_file(session::shadow_file(name));
  if (!text) return report("crm_shadow", text.error());
  auto cluster = open_cluster(arguments);
  if (!cluster) return report("crm_shadow", cluster.error());
  const auto shadow = cib::Document::parse(*text);
  if (!shadow) return report("crm_shadow", shadow.error());
  // The version numbers of the shadow CIB have diverged from the cluster's, so replace only the configuration section.
  const auto done = cluster->apply(
      {{cib::Verb::replace, "configuration", xml::print(shadow->configuration(), xml::Style::compact)}}, "crm_shadow");
  return done ? exit_ok : report("crm_shadow", done.error());
}

int show_difference(const tool::Arguments& arguments, const std::string& text) {
  const auto shadow = cib::Document::parse(text);
  if (!shadow) return report("crm_shadow", shadow.error());
  const auto cluster = open_cluster(arguments);
  if (!cluster) return report("crm_shadow", cluster.error());
  const auto difference = cib::difference(cluster->document().configuration(), shadow->configuration(), false);
  if (!difference) return report("crm_shadow", difference.error());
  fmt::print("{}", *difference);
  return difference->empty() ? exit_ok : exit_error;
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
  const auto text = io::read_file(session::shadow_file(name));
  if (!text) return report("crm_shadow", text.error());
  if (arguments.has("diff")) return show_difference(arguments, *text);
  fmt::print("{}", *text);
  return exit_ok;
}

int remove_shadow(const std::string& name) {
  const auto path = session::shadow_file(name);
  if (::unlink(path.c_str()) == 0) return exit_ok;
  return report("crm_shadow", {msg::general::context(path, io::errno_text(errno)), ErrorKind::not_found});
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
    if (name.empty() || name.find('/') != std::string::npos)
      return report("crm_shadow", {msg::pacemaker_tool::invalid_shadow_name(name), ErrorKind::invalid});
    if (command == "switch") return print_shadow_hint(name);
    const bool needs_force = command == "commit" || command == "delete";
    if (!needs_force) return create_shadow(arguments, name, command == "reset");
    if (!arguments.has("force"))
      return report_usage_error("crm_shadow", msg::pacemaker_tool::shadow_command_needs_force(option, name));
    return command == "commit" ? commit_shadow(arguments, name) : remove_shadow(name);
  }
  for (const auto* option : {"which", "file", "display", "diff"})
    if (arguments.has(option)) return show_shadow(arguments);
  return report_usage_error("crm_shadow", msg::pacemaker_tool::command_missing(), shadow_usage);
}

}  // namespace relevo::cli::pacemaker
