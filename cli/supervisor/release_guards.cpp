// Releases the guards, and names each one that must remain.
#include "cli/supervisor/release_guards.hpp"

#include "cli/support/output.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/unit_guard/host/certbot_guard.hpp"
#include "resmgr/unit_guard/host/guard_files.hpp"

namespace relevo::cli::supervisor {

bool release_guards(const io::Root& root) {
  // A cluster below another root directory does not own the guards of this host.
  if (!root.prefix.empty()) return true;
  if (const auto removed = unit_guard::set_certbot_guard(false); !removed) print_warning(removed.error().reason);
  const auto before = unit_guard::installed_guards();
  const auto failures = unit_guard::release_all_guards();
  const auto after = unit_guard::installed_guards();
  for (const auto& [main, cause] : failures) print_warning(msg::unit_guard::change_failed(main, cause));
  for (const auto& [target, guard] : before)
    if (after.contains(target))
      print_warning(msg::unit_guard::kept_for_boot(target, unit_guard::guard_path(target)));
    else if (target == guard.main)
      say("Removed the start guard of {}. The unit is stopped, and disabled at boot.", target);
  return failures.empty();
}

}  // namespace relevo::cli::supervisor
