// The drop-ins are written even if certbot is not installed yet, so that its first timer is already guarded.
#include "resmgr/unit_guard/host/certbot_guard.hpp"

#include <unistd.h>

#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "resmgr/unit_guard/guard.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::unit_guard {
namespace {

/// Makes the file have this content, or deletes it if the content is empty. Returns whether the file has changed.
Result<bool> set_file_content(const std::string& path, const std::string& content, mode_t mode) {
  if (io::read_file(path).value_or("") == content) return false;
  const auto directory = path.substr(0, path.rfind('/'));
  if (!content.empty())
    return io::make_directories(directory)
        .and_then([&] { return io::write_file_durably(path, content, mode); })
        .map([] { return true; });
  ::unlink(path.c_str());
  if (directory.ends_with(".d")) ::rmdir(directory.c_str());
  return true;
}

}  // namespace

Status set_certbot_guard(bool is_wanted) {
  // If Relevo is removed without its files, certbot must still renew.
  const auto command = fmt::format("test ! -x \"{0}\" || exec \"{0}\" {1}", io::installation().tool, files_command);
  const auto drop_in = fmt::format(
      "# Relevo lets certbot renew only on the node that has the virtual IP of the service.\n"
      "[Service]\nExecCondition=/bin/sh -c '{} may-renew'\n",
      command);
  const auto hook =
      fmt::format("#!/bin/sh\n# Relevo deploys a renewed certificate on all nodes.\n{} renewed\n", command);
  bool needs_reload = false;
  // These are the units of Debian, of Fedora and of the snap.
  for (const auto* unit : {"certbot", "certbot-renew", "snap.certbot.renew"}) {
    const auto path = fmt::format("{}/{}.service.d/zz-relevo-renewal.conf", guard_directory, unit);
    const auto changed = set_file_content(path, is_wanted ? drop_in : "", 0644);
    if (!changed) return pass(changed.error());
    needs_reload |= *changed;
  }
  if (needs_reload)
    if (const auto reloaded = systemctl({"daemon-reload"}); !reloaded) return pass(reloaded.error());
  return set_file_content(certbot_hook, is_wanted ? hook : "", 0755).map([](bool) {});
}

}  // namespace relevo::unit_guard
