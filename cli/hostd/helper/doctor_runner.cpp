// Builds the command lines of the checks, and limits how many of them run at once.
#include "cli/hostd/helper/doctor_runner.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/doctor_requests.hpp"
#include "cli/supervisor/running.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/doctor/judge.hpp"

namespace relevo::cli::hostd {
namespace {

/// `relevo doctor` prints its findings with any exit code.
Reply findings_reply(const Reply& child) {
  const auto text = resmgr::text_of(child.body, "text");
  if (auto report = resmgr::read_json(text); report && report->is_object()) return {200, std::move(*report)};
  return error_reply(500, text.empty() && !child.ok() ? child.reason() : msg::doctor::answer_unreadable());
}

}  // namespace

DoctorRunner::DoctorRunner(io::Loop& loop, io::Root root, RunTool run, Duration interval)
    : root_(std::move(root)), run_(std::move(run)), interval_(interval), timer_(loop) {
  timer_.after(interval_, [this] { run_periodic_checks(); });
}

void DoctorRunner::run_periodic_checks() {
  constexpr int runs_per_full_check = 6;
  timer_.after(interval_, [this] { run_periodic_checks(); });
  if (is_checking_ || !io::file_exists(root_.resmgr_socket())) return;
  runs_until_full_ = std::max(runs_until_full_ - 1, 0);
  std::vector<std::string> command{"doctor-node", "--periodic"};
  if (runs_until_full_ == 0) command.emplace_back("--all");
  is_checking_ = true;
  run_(std::move(command), 10min, {{}, [this](const Reply& reply) {
                                     is_checking_ = false;
                                     // A full check that found the cluster busy is repeated by the next run.
                                     if (reply.ok() && runs_until_full_ == 0) runs_until_full_ = runs_per_full_check;
                                   }});
}

bool DoctorRunner::serve(const std::string& operation, const nlohmann::json& args, const Responder& responder) {
  const auto answer = [&](Reply reply) {
    responder.end(std::move(reply));
    return true;
  };
  if (operation == protocol::doctor_clock_request)
    return answer({200,
                   {{"running", supervisor::any_daemon(supervisor::what_runs(root_))},
                    {"time_ms", std::chrono::system_clock::now().time_since_epoch() / 1ms}}});
  const bool wants_findings = operation == protocol::doctor_request;
  if (!wants_findings && operation != protocol::doctor_facts_request) return false;

  const auto only = resmgr::text_of(args, "only");
  if (std::ranges::none_of(relevo::doctor::check_ids(),
                           [&](const auto& id) { return relevo::doctor::is_selected(id, only); }))
    return answer(error_reply(400, msg::doctor::request_invalid()));
  std::vector<std::string> command{wants_findings ? "doctor" : "doctor-node"};
  if (!only.empty()) command.push_back("--only=" + only);
  // A viewer may request the findings, so that request cannot add to the work that `only` selects.
  if (wants_findings)
    command.emplace_back("--json");
  else if (resmgr::flag_of(args, "record"))
    command.emplace_back("--record");
  // The runs of viewers must leave room for the requests of other hosts.
  const std::size_t max_runs = wants_findings ? 4 : 16;
  if (!waiting_.contains(command) && waiting_.size() >= max_runs)
    return answer(error_reply(503, msg::doctor::too_many_requests()));

  auto& waiting = waiting_[command];
  waiting.push_back(responder);
  if (waiting.size() > 1) return true;
  run_(command, 60s, {{}, [this, command, wants_findings](const Reply& child) {
                        const auto reply = wants_findings ? findings_reply(child) : child;
                        const auto ended = waiting_.extract(command);
                        for (const auto& one : ended.mapped()) one.end(reply);
                      }});
  return true;
}

}  // namespace relevo::cli::hostd
