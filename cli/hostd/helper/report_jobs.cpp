// Collects a report in a child process, and keeps it until the requesting host has read it.
#include "cli/hostd/helper/report_jobs.hpp"

#include <algorithm>

#include "common/message/codes/cluster_report.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::size_t max_jobs = 4, part_size = 1U << 20;

}  // namespace

void ReportJobs::add_handlers(Handlers& handlers) {
  handlers.add(ops.report_clock, [](const Respond<Clock>& respond) {
    respond({std::chrono::system_clock::now().time_since_epoch() / 1ms});
  });
  handlers.add(ops.start_report, &ReportJobs::start, this);
  handlers.add(ops.read_report, &ReportJobs::read, this);
}

std::size_t ReportJobs::running_commands() const {
  return static_cast<std::size_t>(std::ranges::count_if(jobs_, [](const auto& entry) { return !entry.second.result; }));
}

void ReportJobs::start(const ReportRange& range, const Respond<ReportJob>& respond) {
  if (range.max_bytes == 0 || range.max_bytes > max_report_bytes)
    return respond.fail(400, msg::cluster_report::request_invalid());
  if (jobs_.size() >= max_jobs) return respond.fail(409, msg::cluster_report::busy());
  const auto id = ++last_id_;
  jobs_[id] = {};
  const auto on_end = [this, id](Reply reply) {
    jobs_[id] = {std::move(reply), 0, loop_.now()};
    expire();
  };
  run_({ops.collect_report, encode(range), max_encoded_report(range.max_bytes)}, {{}, on_end});
  respond({id});
}

void ReportJobs::read(const ReportJob& wanted, const Respond<ReportPart>& respond) {
  const auto found = jobs_.find(wanted.id);
  if (found == jobs_.end()) return respond.fail(400, msg::cluster_report::request_invalid());
  auto& job = found->second;
  if (!job.result) return respond({.pending = true});
  // The output is ASCII, so a part never ends inside a character.
  const auto& text = job.result->body["text"].get_ref<const std::string&>();
  const bool is_last = text.size() - job.sent <= part_size;
  if (job.result->ok())
    respond({.text = text.substr(job.sent, part_size), .last = is_last});
  else
    respond.fail(500, job.result->reason());
  job.sent += part_size;
  job.last_used = loop_.now();
  if (is_last || !job.result->ok()) jobs_.erase(found);
}

void ReportJobs::expire() {
  std::erase_if(jobs_, [this](const auto& entry) {
    return entry.second.result && loop_.now() - entry.second.last_used > 2 * ops.read_report.timeout;
  });
  if (!jobs_.empty()) expiry_timer_.after(10s, [this] { expire(); });
}

}  // namespace relevo::cli::hostd
