// Declares the commands. cli/admin/files does their work.
#include "cli/commands/service/sync.hpp"

#include <algorithm>

#include "cli/admin/files/catch_up.hpp"
#include "cli/admin/files/certbot.hpp"
#include "cli/admin/files/sync.hpp"
#include "cli/admin/signing/signed_requests.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/unit_guard/host/certbot_guard.hpp"

namespace relevo::cli::service_command {
namespace {

int run_sync(const Arguments& args) {
  const auto done = files::sync(args.words()[0], {.is_preview = args.has("plan"),
                                                  .is_forced = args.has("force"),
                                                  .reverts = args.has("revert"),
                                                  .overwrites = args.has("overwrite"),
                                                  .asks = !args.has("yes")});
  const int code = done ? exit_ok : print_error(done.error());
  DeferredSignals::raise_received();
  return code;
}

Status complete_installation(const std::string& instance) {
  const auto instances = files::Store::instances();
  if (service::is_listed(instances, instance)) return files::Store(instance).complete();
  // The service may have been renamed while this host was off. The store of another service must not prevent its start.
  for (const auto& other : instances) (void)files::Store(other).complete();
  return {};
}

int run_for_unit(const Arguments& args) {
  const auto& words = args.words();
  auto done = files::require_root();
  if (done && words[0] == "may-renew") {
    const auto allowed = files::may_renew();
    if (!allowed) print_line(msg::file_sync::renewal_skipped(allowed.error().reason).text());
    return allowed ? exit_ok : exit_failed;
  }
  if (done && words[0] == "renewed")
    done = files::deploy_renewal();
  else if (done && words[0] == "complete" && words.size() == 2)
    done = complete_installation(words[1]);
  else if (done)
    return print_usage_error(msg::file_sync::internal_command());
  return done ? exit_ok : print_error(done.error());
}

}  // namespace

Command sync_command() {
  return {"sync", "Deploy the declared files of a service from this node", run_sync,
          Usage("NAME", 1, 1,
                "Deploy the files that a service declares with --files. Run it as root where the service runs.\n"
                "The command tests the files, tries them on a standby, and reloads the service here.\n"
                "The other nodes get the files only after the health checks have passed.\n"
                "Each node saves the files that it replaces in /var/lib/relevo/saved-files.\n\n"
                "Examples:\n"
                "  relevo service sync nginx\n"
                "  relevo service sync nginx --revert",
                {{"--plan", "Test the files and preview the change, without a trial"},
                 {"--revert", "Discard the edits on this node or, without any, deploy the previous revision"},
                 {"--overwrite", "Resolve a conflict by replacing the files of the other nodes"},
                 {"--force", "Continue after a failed trial, or with a certificate that has no key"},
                 {"--yes", "Restart the units without a question if the files cannot be tested"}})};
}

Command files_command() {
  return {
      unit_guard::files_command, "", run_for_unit,
      Usage("complete NAME | may-renew | renewed", 1, 2, "Perform a step for the unit relevo-files@ or for certbot.")};
}

void add_file_handlers(hostd::Handlers& handlers) {
  for (const auto* operation : {&hostd::ops.read_files, &hostd::ops.change_files})
    handlers.add(*operation,
                 [operation](const nlohmann::json& envelope, const hostd::Respond<nlohmann::json>& respond) {
                   respond.with(signing::answer(*operation, envelope, [](const nlohmann::json& request) {
                     return files::require_root()
                         .and_then([&] { return files::perform(hostd::decode<files::Request>(request)); })
                         .map(hostd::encode<files::Answer>);
                   }));
                 });
  handlers.add(hostd::ops.catch_up_files,
               [](const hostd::Respond<hostd::CatchUpLog>& respond) { respond(files::catch_up()); });
}

}  // namespace relevo::cli::service_command
