// Runs `relevo report-node`, and keeps its output until the requesting host has read it.
#include "cli/hostd/helper/report_jobs.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/report_requests.hpp"
#include "common/message/codes/cluster_report.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::size_t max_jobs = 4, part_size = 1U << 20;

}  // namespace

Reply ReportJobs::serve(const nlohmann::json& args) {
  const auto step = resmgr::text_of(args, "step");
  if (step == "clock") return {200, {{"time_ms", std::chrono::system_clock::now().time_since_epoch() / 1ms}}};
  if (step == "start") return start(args);
  if (step == "read") return read(resmgr::number_of(args, "id"));
  return error_reply(400, msg::cluster_report::request_invalid());
}

std::size_t ReportJobs::running_commands() const {
  return static_cast<std::size_t>(std::ranges::count_if(jobs_, [](const auto& entry) { return !entry.second.result; }));
}

Reply ReportJobs::start(const nlohmann::json& args) {
  const auto max_bytes = resmgr::number_of(args, "max_bytes");
  if (max_bytes == 0 || max_bytes > protocol::max_report_bytes)
    return error_reply(400, msg::cluster_report::request_invalid());
  if (jobs_.size() >= max_jobs) return error_reply(409, msg::cluster_report::busy());
  const auto id = ++last_id_;
  jobs_[id] = {};
  run_({"report-node", "--", std::to_string(resmgr::signed_of(args, "from_ms")),
        std::to_string(resmgr::signed_of(args, "to_ms")), std::to_string(max_bytes)},
       protocol::report_collection_limit, protocol::max_encoded_report(max_bytes),
       {{}, [this, id](Reply reply) {
          jobs_[id] = {std::move(reply), 0, loop_.now()};
          expire();
        }});
  return {200, {{"id", id}}};
}

Reply ReportJobs::read(std::uint64_t id) {
  const auto found = jobs_.find(id);
  if (found == jobs_.end()) return error_reply(400, msg::cluster_report::request_invalid());
  auto& job = found->second;
  if (!job.result) return {200, {{"pending", true}}};
  // The output is ASCII, so a part never ends inside a character.
  const auto& text = job.result->body["text"].get_ref<const std::string&>();
  const bool is_last = text.size() - job.sent <= part_size;
  auto reply = job.result->ok() ? Reply{200, {{"text", text.substr(job.sent, part_size)}, {"last", is_last}}}
                                : error_reply(500, job.result->reason());
  job.sent += part_size;
  job.last_used = loop_.now();
  if (is_last || !reply.ok()) jobs_.erase(found);
  return reply;
}

void ReportJobs::expire() {
  std::erase_if(jobs_, [this](const auto& entry) {
    return entry.second.result && loop_.now() - entry.second.last_used > 2 * protocol::report_silence_limit;
  });
  if (!jobs_.empty()) expiry_timer_.after(10s, [this] { expire(); });
}

}  // namespace relevo::cli::hostd
