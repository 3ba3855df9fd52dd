// resmgr/unit_guard/host/certbot_guard.hpp installs the drop-ins and the hook that lead here.
#include "cli/admin/files/certbot.hpp"

#include <algorithm>

#include "cli/admin/files/local_files.hpp"
#include "cli/admin/files/publication.hpp"
#include "cli/admin/files/sync.hpp"
#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/file_sync.hpp"

namespace relevo::cli::files {
namespace {

/// The cron job of Debian's package does nothing under systemd.
bool runs_certbot(const std::string& line) {
  const auto has = [&](const char* text) { return line.find(text) != std::string::npos; };
  return !trim(line).starts_with('#') && has("certbot") && has(" renew") && !has("/run/systemd/system");
}

}  // namespace

Status may_renew() {
  const auto cluster = LocalCluster::read();
  if (!cluster) return pass(cluster.error());
  const auto name = cluster->certbot_service();
  if (name.empty()) return {};
  // The hook could not deploy the certificate. certbot tries again at its next run.
  if (cluster->is_updating()) return fail(msg::file_sync::update_running());
  const auto addresses =
      service::find_service(cluster->document(), name).value_or(service::Service()).definition.addresses;
  const auto is_here = [](const std::string& address) { return doctor::find_own_address(address).has_value(); };
  return std::ranges::any_of(addresses, is_here) ? Status() : fail(msg::file_sync::renews_elsewhere(name));
}

Status deploy_renewal() {
  const auto cluster = LocalCluster::read();
  if (!cluster) return pass(cluster.error());
  const auto name = cluster->certbot_service();
  if (name.empty()) return {};
  auto synced = sync(name, {.quotes_output = false, .asks = false});
  if (!synced) raise_renewal_alert(cluster->node(), name);
  return synced;
}

Strings other_certbot_schedulers(const Scope& scope) {
  Strings found;
  if (!service::is_listed(scope.paths, file_sync::certbot_directory)) return found;
  std::vector<std::filesystem::path> candidates{"/etc/crontab", "/var/spool/cron/crontabs/root",
                                                "/var/spool/cron/root"};
  for (const auto* directory : {"/etc/cron.d", "/etc/cron.hourly", "/etc/cron.daily", "/etc/cron.weekly",
                                "/etc/cron.monthly", "/etc/systemd/system"})
    std::ranges::move(entries_of(directory), std::back_inserter(candidates));
  for (const auto& path : candidates)
    if (std::error_code ignored;
        is_regular_file(path, ignored) && !io::file_exists(path.string() + ".d/zz-relevo-renewal.conf") &&
        std::ranges::any_of(split(io::read_file(path, 1U << 20).value_or(""), '\n'), runs_certbot))
      found.push_back(path);
  return found;
}

}  // namespace relevo::cli::files
