// Creates a cluster of one node, which further nodes join with `relevo vip join`.
#include "cli/commands/vip/first_node.hpp"

#include <unistd.h>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/vip_command.hpp"

namespace relevo::cli::vip {
namespace {

int create_first_node(const Arguments& args) {
  if (!args.has("plan") && ::geteuid() != 0)
    return print_error({msg::vip_command::root_required(), ErrorKind::permission});
  if (!cluster_admin::needs_setup()) return print_error({msg::vip_command::cluster_exists(), ErrorKind::exists});
  const auto own = args.has("address") ? cluster_admin::checked_node_address(args.value("address"))
                                       : cluster_admin::node_address_for({});
  if (!own) return print_error(own.error());
  if (args.has("plan")) {
    print_cluster_plan(*own);
    say("Nothing was changed.");
    return exit_ok;
  }
  if (const auto created = cluster_admin::create_cluster({}, *own); !created)
    return hostd::client::print_errors(created.error());
  say("Created a cluster on {} with fencing disabled. Configure fencing before you add shared storage.",
      cluster_admin::host_name());
  return print_invitation();
}

}  // namespace

int print_invitation() {
  if (!cluster_admin::has_cluster_config())
    return print_error({msg::vip_command::not_configured(), ErrorKind::not_found});
  const auto line = cluster_admin::create_join_command();
  if (!line) return hostd::client::print_errors(line.error());
  say("To add a node for failover, run this command on it as root within 10 minutes:\n{}", *line);
  return exit_ok;
}

void print_cluster_plan(const std::string& node_address) {
  say("Would create a one-node cluster on {} ({}) with fencing disabled, and start it now and at boot.",
      cluster_admin::host_name(), node_address);
}

Command create_command() {
  return {"create", "Create a cluster on this host, and print a join command for the next node", create_first_node,
          Usage("", 0, 0,
                "Create a cluster on this host, and print a join command for the next node.\n"
                "The cluster has no resources and no fencing yet. It starts now and at boot.\n\n"
                "Examples:\n"
                "  relevo cluster create",
                {{"--plan", "Preview the change without applying it"},
                 {"--address ADDRESS", "Use this address of the host for cluster traffic"}})};
}

}  // namespace relevo::cli::vip
