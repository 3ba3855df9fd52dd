// Chooses between systemd and the built-in supervisor. No other code makes this choice.
#include "cli/supervisor/service_manager.hpp"

#include "cli/supervisor/builtin_manager.hpp"
#include "cli/supervisor/systemd_manager.hpp"

namespace relevo::cli::supervisor {

std::unique_ptr<ServiceManager> ServiceManager::select(const io::Root& root) {
  // A running supervisor keeps its daemons, even if the units were installed after its start.
  const auto running = live_supervisor(root);
  if (!running && root.prefix.empty() && SystemdManager::is_available()) return std::make_unique<SystemdManager>(root);
  return std::make_unique<BuiltinManager>(root, running ? running->supervisor.pid : 0);
}

}  // namespace relevo::cli::supervisor
