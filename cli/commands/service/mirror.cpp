// Declares the commands. cli/admin/mirror does their work.
#include "cli/commands/service/mirror.hpp"

#include "cli/admin/cluster/service_procedure.hpp"
#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/admin/mirror/access.hpp"
#include "cli/admin/signing/signed_requests.hpp"
#include "cli/plans/service/recovery.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/mirror_setup.hpp"

namespace relevo::cli::service_command {
namespace {

int run_recovery(const Arguments& args) {
  if (args.value("keep").empty()) return print_usage_error(msg::mirror_setup::keep_required());
  if (const auto allowed = mirror::require_root(); !allowed) return print_error(allowed.error());
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  const auto procedure = service::recovery(args.words()[0], args.value("keep"),
                                           mirror::access_from(session->snapshot().local_node, args.has("yes")));
  return cluster_admin::run_or_preview(*session, *procedure, service::Mode::apply);
}

int run_order(const Arguments& /*args*/) {
  const auto order = mirror::require_root().and_then([] { return io::read_file("/dev/stdin", 1U << 20); });
  if (!order) return print_error(order.error());
  print_line(mirror::answer_order(*order));
  return exit_ok;
}

}  // namespace

Command recover_command() {
  return {
      "recover", "Decide which copy of a mirror remains", run_recovery,
      Usage("NAME --keep NODE", 1, 1,
            "Make the copy on one node the current copy of a service's mirror. Run it as root.\n"
            "Use it after a split-brain, or if the node with the latest data is lost.\n"
            "The command says what will be lost, and asks before it changes anything.\n\n"
            "Examples:\n"
            "  relevo service recover postgresql --keep node1",
            {{"--keep NODE", "Keep the data of this node"}, {"--yes", "Discard the other data without a question"}})};
}

Command mirror_order_command() {
  return {mirror::order_command, "", run_order,
          Usage("", 0, 0, "Perform the order for a mirror on standard input for relevo-hostd.")};
}

void add_mirror_handlers(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.change_mirror,
               [](const nlohmann::json& envelope, const hostd::Respond<nlohmann::json>& respond) {
                 respond.with(signing::answer(hostd::ops.change_mirror, envelope, [](const nlohmann::json& order) {
                   return mirror::require_root().and_then([&] { return mirror::perform_in_unit(order); });
                 }));
               });
}

}  // namespace relevo::cli::service_command
