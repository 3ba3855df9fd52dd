// Declares the `pcs cluster link` commands and their options.
#include "cli/commands/hosts/links.hpp"

#include <fmt/format.h>

#include "cli/cluster_admin/link_change.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::hosts {
namespace {

using Args = std::vector<std::string>;
using cluster_admin::LinkAction;

/// The name and the help of a subcommand.
struct LinkHelp {
  LinkAction action;
  const char *verb, *operands, *about;
};
constexpr LinkHelp add_help{LinkAction::add, "add", "NODE=ADDRESS... [options NAME=VALUE...]",
                            "Add a network link between the nodes. Specify an address for every node.\n\n"
                            "Examples:\n"
                            "  relevo cluster link add node1=10.0.1.11 node2=10.0.1.12"};
constexpr LinkHelp delete_help{LinkAction::remove, "delete", "NUMBER...",
                               "Remove network links by link number.\n\n"
                               "Examples:\n"
                               "  relevo cluster link delete 1"};
constexpr LinkHelp update_help{LinkAction::update, "update", "NUMBER [NODE=ADDRESS]... [options NAME=VALUE...]",
                               "Change the addresses or options of a network link.\n\n"
                               "Examples:\n"
                               "  relevo cluster link update 1 options link_priority=10"};

int run_link_command(const LinkHelp& help, const Args& args) {
  cluster_admin::LinkRequest request{.action = help.action};
  const bool removes = help.action == LinkAction::remove;
  Options options(fmt::format("relevo cluster link {} {}", help.verb, help.operands), help.about);
  options.flag("--force",
               removes ? "Remove the links even if DLM uses one, or a node is unreachable on the remaining links"
                       : "Change the first link even if DLM uses it",
               request.force);
  options.ignored("--skip-offline", "accepted for compatibility with pcs");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", request.root);
  const auto ended = options.words(required_operands(help.action), 99).parse_or_end(args, request.operands);
  return ended ? *ended : cluster_admin::change_links(request);
}

}  // namespace

int link_main(const Args& args) {
  const auto verb = [](LinkHelp help) { return [help](const Args& words) { return run_link_command(help, words); }; };
  return run_command("relevo cluster link",
                     {{"add", "Add a network link between the nodes", verb(add_help)},
                      {"delete,remove", "Remove network links", verb(delete_help)},
                      {"update", "Change the addresses or options of a network link", verb(update_help)}},
                     args);
}

}  // namespace relevo::cli::hosts
