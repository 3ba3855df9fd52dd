// Reads and writes the JSON files in /var/lib/relevo/update, and calls systemd-run.
#include "cli/commands/update/local_state.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include "cli/session/cib_source.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/update.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/status/update_progress.hpp"

namespace relevo::cli::update {
namespace {

std::string state_path(const char* name) { return io::Root{}.state_dir() + "/update/" + name; }

Result<nlohmann::json> load_file(const char* name) {
  const auto path = state_path(name);
  if (!io::file_exists(path)) return nlohmann::json::object();
  const auto content = io::read_file(path).and_then(resmgr::read_json);
  return content ? content : fail(msg::update::state_unreadable(path, content.error().reason));
}

/// Errors are ignored, because the cluster is stopped on a node that reboots. The other nodes publish the same value.
void publish_progress(const Run& run) {
  auto client = session::connect_to_cluster("", 2s);
  const auto snapshot = client ? client->snapshot() : pass(client.error());
  if (!snapshot) return;
  resmgr::AttributeUpdate update{.node = snapshot->local_node, .name = status::update_attribute, .is_private = true};
  if (run.is_open())
    update.value = status::encode_update_progress({run.updated_nodes(),
                                                   run.nodes.size(),
                                                   {run.state == State::running ? run.deadline : 0},
                                                   run.restarts_coordinator() ? "" : run.coordinator});
  (void)client->update_attribute(update);
}

}  // namespace

Result<io::Fd> lock_state() {
  const auto directory = state_path("");
  if (const auto made = io::make_directories(directory, 0700); !made) return pass(made.error());
  io::Fd lock(::open(directory.c_str(), O_RDONLY | O_CLOEXEC));
  if (!lock.valid() || ::flock(lock.get(), LOCK_EX) != 0)
    return fail(msg::update::state_unreadable(directory, io::errno_text(errno)));
  return lock;
}

Result<Run> load_run() { return load_file("run.json").map(hostd::decode<Run>); }

Status save_run(const Run& run) {
  // A command that waits for the end of the run reads the file, and the status must be current by then.
  publish_progress(run);
  return io::write_file_durably(state_path("run.json"), resmgr::write_json(hostd::encode(run)), 0600);
}

Status save_owner(const Run& run) { return io::write_file_durably(state_path("owner"), run.owner, 0600); }

bool is_coordinated_here(const Run& run) {
  return run.state == State::running && io::read_file(state_path("owner")) == run.owner;
}

Result<Job> load_job() { return load_file("job.json").map(hostd::decode<Job>); }

Status save_job(const Job& job) {
  return io::write_file_durably(state_path("job.json"), resmgr::write_json(hostd::encode(job)), 0600);
}

Status start_unit(const std::string& command) {
  const auto* restart = command == job_command ? "--property=Restart=no" : "--property=Restart=on-failure";
  // The prefix `relevo-` keeps needrestart from restarting the unit.
  const auto started =
      run_tool("systemd-run", {"--quiet", "--collect", "--unit=relevo-" + command, "--setenv=HOME=/root", restart,
                               "--property=RestartSec=3s", io::installation().tool, command});
  return started ? Status{} : pass(started.error());
}

bool may_unit_run(const std::string& command) {
  // systemctl can fail while an update restarts systemd. A unit whose start is still queued has a job.
  const auto state = run_tool("systemctl", {"show", "--value", "--property=ActiveState,Job", "relevo-" + command});
  return !state || (trim(*state) != "inactive" && trim(*state) != "failed");
}

}  // namespace relevo::cli::update
