// Sends and performs the requests of an update.
#include "cli/commands/update/node.hpp"

#include "cli/admin/signing/signed_requests.hpp"
#include "cli/commands/update/local_state.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/supervisor/systemd_manager.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/update.hpp"

namespace relevo::cli::update {
namespace {

struct Request {
  std::string nonce{};  ///< NodeReport::nonce, which only a change needs
  std::optional<Run> run{};
  std::optional<Job> job{};
  RELEVO_WIRE(nonce, run, job)
};

Result<std::string> read_nonce(bool replaces) {
  const auto path = io::Root{}.run_dir() + "/update-nonce";
  if (replaces || !io::file_exists(path))
    if (const auto written = io::write_file_durably(path, hostd::new_secret(), 0600); !written)
      return pass(written.error());
  return io::read_file(path);
}

Status start_job(Job job) {
  const auto last = load_job();
  if (!last) return pass(last.error());
  // The coordinator repeats its order until it sees the job.
  if (last->id == job.id || may_unit_run(job_command)) return {};
  job.boot_id = io::boot_id();
  if (auto saved = save_job(job); !saved) return saved;
  const auto started = start_unit(job_command);
  if (started) return {};
  job.state = JobState::failed;
  job.error = started.error().reason;
  return save_job(job);
}

Status apply_change(const std::string& nonce, const Run& run, const std::optional<Job>& job) {
  const auto stored = load_run();
  if (!stored) return pass(stored.error());
  if (read_nonce(false) != nonce || !run.may_replace(*stored))
    return fail(ErrorKind::try_again, msg::update::concurrent_change());
  if (const auto replaced = read_nonce(true); !replaced) return pass(replaced.error());
  if (run != *stored)
    if (auto saved = save_run(run); !saved) return saved;
  return job ? start_job(*job) : Status{};
}

Result<NodeReport> perform(const Request& request) {
  if (!supervisor::SystemdManager::is_available()) return fail(ErrorKind::unsupported, msg::update::needs_systemd());
  const auto lock = lock_state();
  if (!lock) return pass(lock.error());
  if (request.run)
    if (const auto changed = apply_change(request.nonce, *request.run, request.job); !changed)
      return pass(changed.error());
  const auto run = load_run();
  if (!run) return pass(run.error());
  const auto nonce = read_nonce(false);
  if (!nonce) return pass(nonce.error());
  auto job = load_job();
  if (!job) return pass(job.error());
  // A job needs the lock to record its result, so it cannot finish between these two tests.
  if (job->is_active() && !may_unit_run(job_command)) job->state = JobState::lost;
  return NodeReport{*run,
                    *job,
                    io::boot_id(),
                    *nonce,
                    io::file_exists("/etc/systemd/system/multi-user.target.wants/relevo-hostd.service"),
                    is_coordinated_here(*run) && may_unit_run(coordinator_command)};
}

Reports exchange(const std::string& self, const Strings& nodes, const Request& request) {
  Reports reports;
  hostd::ByHost<nlohmann::json> requests;
  for (const auto& node : nodes)
    if (node == self)
      reports.emplace(node, perform(request));
    else
      requests[node] = hostd::encode(request);
  for (const auto& [node, answer] : signing::send(hostd::ops.update_node, requests))
    reports.emplace(node, answer.map(hostd::decode<NodeReport>));
  for (auto& [node, report] : reports)
    if (!report)
      report = fail(node == self || report.error().kind != ErrorKind::unsupported
                        ? msg::update::request_failed(node, report.error().reason)
                        : msg::update::release_too_old(node));
  return reports;
}

}  // namespace

Reports inspect_nodes(const std::string& self, const Strings& nodes) { return exchange(self, nodes, {}); }

Status change_node(const std::string& self, const std::string& node, NodeReport& report, const Run& run,
                   const std::optional<Job>& job) {
  const auto answer = exchange(self, {node}, {report.nonce, run, job}).at(node);
  if (!answer) return pass(answer.error());
  report = *answer;
  return {};
}

Result<nlohmann::json> answer_request(const nlohmann::json& envelope) {
  return signing::answer(hostd::ops.update_node, envelope, [](const nlohmann::json& request) {
    return perform(hostd::decode<Request>(request)).map(hostd::encode<NodeReport>);
  });
}

}  // namespace relevo::cli::update
