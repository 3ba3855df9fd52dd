// Signs, sends, verifies and performs the requests of an update.
#include "cli/commands/update/node.hpp"

#include "cli/commands/update/local_state.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/systemd_manager.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/update.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::update {
namespace {

struct Request {
  std::string challenge{};  ///< the signature of the answer covers it
  std::string nonce{};      ///< NodeReport::nonce, which only a change needs
  std::optional<Run> run{};
  std::optional<Job> job{};
  RELEVO_WIRE(challenge, nonce, run, job)
};

/// `purpose` keeps a signature from being valid for any other use of the cluster key.
Result<std::string> signature_of(const std::string& purpose, const std::string& text) {
  const auto config = supervisor::check_config({});
  if (!config) return pass(config.error());
  if (const auto is_private = supervisor::check_key({}, *config); !is_private) return pass(is_private.error());
  const auto key = io::read_file(supervisor::key_path({}, *config));
  if (!key) return pass(key.error());
  return hostd::keyed_digest(*key, fmt::format("relevo update {}\n{}", purpose, text));
}

Result<nlohmann::json> sign(const std::string& purpose, const nlohmann::json& content) {
  const auto text = resmgr::write_json(content);
  const auto signature = signature_of(purpose, text);
  if (!signature) return pass(signature.error());
  return nlohmann::json{{"content", text}, {"signature", *signature}};
}

Result<nlohmann::json> verify(const std::string& purpose, const nlohmann::json& envelope) {
  const auto text = resmgr::text_of(envelope, "content");
  const auto expected = signature_of(purpose, text);
  if (!expected) return pass(expected.error());
  // With digests under a random key, the time of the comparison reveals nothing about the expected signature.
  const auto key = hostd::new_secret();
  if (hostd::keyed_digest(key, *expected) != hostd::keyed_digest(key, resmgr::text_of(envelope, "signature")))
    return fail(ErrorKind::permission, msg::update::signature_invalid());
  return resmgr::read_json(text);
}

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

bool is_unknown_request(const Error& error) {
  return error.kind == ErrorKind::not_found &&
         (error.reason.code().empty() || error.reason.is(msg::hostd::unknown_request));
}

Reports exchange(const std::string& self, const Strings& nodes, Request request) {
  Reports reports;
  hostd::ByHost<nlohmann::json> envelopes;
  hostd::ByHost<std::string> challenges;
  for (const auto& node : nodes) {
    request.challenge = challenges[node] = hostd::new_secret();
    if (node == self)
      reports.emplace(node, perform(request));
    else if (const auto envelope = sign("request", hostd::encode(request)))
      envelopes[node] = *envelope;
    else
      reports.emplace(node, pass(envelope.error()));
  }
  if (!envelopes.empty()) {
    const auto answers = hostd::client::request_each({}, hostd::ops.update_node, envelopes);
    for (const auto& [node, envelope] : envelopes) {
      const auto answer = answers ? answers->at(node) : pass(answers.error());
      reports.emplace(
          node, answer.and_then(std::bind_front(verify, "answer " + challenges[node])).map(hostd::decode<NodeReport>));
    }
  }
  for (auto& [node, report] : reports)
    if (!report)
      report = fail(!is_unknown_request(report.error()) ? msg::update::request_failed(node, report.error().reason)
                                                        : msg::update::release_too_old(node));
  return reports;
}

}  // namespace

Reports inspect_nodes(const std::string& self, const Strings& nodes) { return exchange(self, nodes, {}); }

Status change_node(const std::string& self, const std::string& node, NodeReport& report, const Run& run,
                   const std::optional<Job>& job) {
  const auto answer = exchange(self, {node}, {"", report.nonce, run, job}).at(node);
  if (!answer) return pass(answer.error());
  report = *answer;
  return {};
}

Result<nlohmann::json> answer_request(const nlohmann::json& envelope) {
  const auto request = verify("request", envelope).map(hostd::decode<Request>);
  const auto report = request.and_then(perform);
  return report ? sign("answer " + request->challenge, hostd::encode(*report)) : pass(report.error());
}

}  // namespace relevo::cli::update
