// Declares the `pcs cluster link` commands and their options.
#include "cli/commands/hosts/links.hpp"

#include <fmt/format.h>

#include "cli/admin/cluster/link_change.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::hosts {
namespace {

using cluster_admin::LinkAction;

Command link_command(LinkAction action, const char* names, const char* summary, const char* operands,
                     const char* about) {
  const auto run = [action](const Arguments& args) {
    return cluster_admin::change_links(
        {.action = action, .operands = args.words(), .root = args.value("root"), .force = args.has("force")});
  };
  const auto* force_help =
      action == LinkAction::remove
          ? "Remove the links even if DLM uses one, or a node is unreachable on the remaining links"
          : "Change the first link even if DLM uses it";
  return Command(
      names, summary, run,
      Usage(
          operands, required_operands(action), 99, about,
          {{"--force", force_help}, {"--skip-offline", "Ignored; accepted for compatibility with pcs"}, root_option}));
}

}  // namespace

CommandTable link_commands() {
  return {link_command(LinkAction::add, "add", "Add a network link between the nodes",
                       "NODE=ADDRESS... [options NAME=VALUE...]",
                       "Add a network link between the nodes. Specify an address for every node.\n\n"
                       "Examples:\n"
                       "  relevo cluster link add node1=10.0.1.11 node2=10.0.1.12"),
          link_command(LinkAction::remove, "delete,remove", "Remove network links", "NUMBER...",
                       "Remove network links by link number.\n\n"
                       "Examples:\n"
                       "  relevo cluster link delete 1"),
          link_command(LinkAction::update, "update", "Change the addresses or options of a network link",
                       "NUMBER [NODE=ADDRESS]... [options NAME=VALUE...]",
                       "Change the addresses or options of a network link.\n"
                       "If relevo-hostd uses an old address, run 'relevo cluster auth' afterward.\n\n"
                       "Examples:\n"
                       "  relevo cluster link update 1 options link_priority=10")};
}

}  // namespace relevo::cli::hosts
