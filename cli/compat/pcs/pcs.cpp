// The first word of a pcs-like command; see pcs.hpp.
#include "cli/compat/pcs/pcs.hpp"

#include <unistd.h>

#include <algorithm>
#include <functional>
#include <map>

#include <fmt/format.h>

#include "cli/compat/pcs/arguments.hpp"
#include "cli/compat/pcs/capabilities.hpp"
#include "cli/compat/pcs/cib_element.hpp"
#include "cli/compat/pcs/cluster_cib.hpp"
#include "cli/compat/pcs/config.hpp"
#include "cli/compat/pcs/constraints.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/node.hpp"
#include "cli/compat/pcs/option_check.hpp"
#include "cli/compat/pcs/plan_option.hpp"
#include "cli/compat/pcs/property.hpp"
#include "cli/compat/pcs/qdevice.hpp"
#include "cli/compat/pcs/resource.hpp"
#include "cli/compat/pcs/resource_state.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/compat/pcs/status_query.hpp"
#include "cli/compat/pcs/stonith.hpp"
#include "cli/compat/pcs/tag.hpp"
#include "cli/session/user_file.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

using Command = std::function<Status(Arguments)>;

const std::map<std::string, Command>& top_level_commands() {
  static const std::map<std::string, Command> table{
      {"property", property_command}, {"resource", resource_command}, {"constraint", constraint_command},
      {"node", node_command},         {"status", status_command},     {"stonith", stonith_command},
      {"cluster", cluster_command},   {"tag", tag_command},           {"alert", alert_command},
      {"acl", acl_command},           {"config", config_command},     {"qdevice", qdevice_command},
      {"cib", cib_element_command},
  };
  return table;
}

int report(const Error& error) {
  fmt::print(stderr, "Error: {}\n", error.message);
  return 1;
}

/// The words before the wish for help; nothing when there is no such wish.
std::optional<std::vector<std::string>> asks_for_help(const std::vector<std::string>& args) {
  const auto end = std::find(args.begin(), args.end(), "--");
  const auto wish = std::find_if(args.begin(), end, [](const auto& arg) { return arg == "--help" || arg == "-h"; });
  if (wish != end) return std::vector(args.begin(), wish);
  if (!args.empty() && args.front() == "help") return std::vector(args.begin() + 1, args.end());
  if (!args.empty() && args.back() == "help") return std::vector(args.begin(), args.end() - 1);
  return std::nullopt;
}

/// As in pcs, -f starts from an empty CIB if the file does not exist.
Status create_missing_cib_file(const Arguments& arguments) {
  if (!arguments.given.contains("-f") || arguments.file == "-" || io::file_exists(arguments.file)) return {};
  if (arguments.plan || !reads_cib(arguments)) return {};
  const cib::Document empty;
  xml::set_attribute(empty.root(), "epoch", "1");
  return session::write_user_file(arguments.file, empty.text(), 0600);
}

}  // namespace

const std::vector<std::string>& verbs() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> list;
    for (const auto& [name, command] : top_level_commands()) list.push_back(name);
    return list;
  }();
  return names;
}

int run(const std::vector<std::string>& args) {
  if (const auto words = asks_for_help(args)) {
    fmt::print("{}", help_text(*words));
    return 0;
  }
  if (const auto known = check_emulated_version(); !known) return report(known.error());
  if (std::find(args.begin(), args.end(), "--version") != args.end()) {
    // Programs ask which commands they can use.
    fmt::print("{}\n", emulated_version());
    if (std::ranges::count(args, "--full") != 0) fmt::print("{}\n", capabilities());
    if (::isatty(STDOUT_FILENO) != 0) fmt::print(stderr, "{}\n", msg::pcs::version_notice());
    return 0;
  }
  if (args.empty()) {
    fmt::print(stderr, "{}", help_text({}));
    return 1;
  }
  // A command that is not there has options that nobody knows either.
  for (std::size_t depth = 1; depth <= 2 && depth <= args.size(); ++depth)
    if (const auto command = join({args.begin(), args.begin() + static_cast<std::ptrdiff_t>(depth)}, " ");
        is_unimplemented(command) && !top_level_commands().contains(command))
      return report(unknown_subcommand("", command).value());
  auto arguments = parse_arguments(args);
  if (!arguments) return report(arguments.error());
  if (const auto allowed = check_plan_option(*arguments); !allowed) return report(allowed.error());
  if (const auto allowed = check_options(*arguments); !allowed) return report(allowed.error());
  if (const auto created = create_missing_cib_file(*arguments); !created) return report(created.error());
  const auto verb = arguments->take();
  if (verb == "status" && !arguments->empty() && arguments->words.front() == "query") {
    const auto is_true = status_query(std::move(*arguments));
    if (!is_true) return report(is_true.error());
    return *is_true ? 0 : 2;
  }
  // An agent that is run by hand ends the command with its own code.
  if (verb == "resource" && !arguments->empty() && arguments->words.front().starts_with("debug-"))
    return resource_debug(std::move(*arguments));
  const auto found = top_level_commands().find(verb);
  if (found == top_level_commands().end()) return report(unknown_subcommand("", verb).value());
  const bool sets_attribute = verb == "node" && arguments->words.size() > 2 && arguments->words.front() == "attribute";
  const auto ok = found->second(std::move(*arguments));
  if (ok) return 0;
  // As pcs ends when it shall take away an attribute that is not there.
  const bool was_missing = sets_attribute && ok.error().kind == ErrorKind::not_found;
  const int code = report(ok.error());
  return was_missing ? 2 : code;
}

}  // namespace relevo::cli::pcs
