// The client of cli/hostd/protocol/report_requests.hpp.
#include "cli/cluster_report/remote.hpp"

#include <nlohmann/json.hpp>

#include "cli/doctor/parallel.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/report_requests.hpp"
#include "cli/support/process.hpp"
#include "common/message/codes/cluster_report.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::cluster_report {
namespace {

namespace protocol = hostd::protocol;
using doctor::Clock;
using nlohmann::json;

Result<json> request(const io::Root& root, const std::string& host, json args) {
  args["name"] = host;
  const auto send = [root, args] { return hostd::client::request_hostd(root, protocol::report_request, args, false); };
  // The local relevo-hostd enforces the silence limit. This deadline applies if that daemon hangs.
  auto reply = doctor::Parallel<Result<json>>({send}, 1, Clock::now() + protocol::report_silence_limit + 3s).take(0);
  if (!reply) return fail(ErrorKind::timeout, msg::cluster_report::no_answer());
  return std::move(*reply);
}

struct ClockOffset {
  std::int64_t ms = 0, uncertainty_ms = 0;
};

/// The host reads its clock between the request and the reply, so the fastest exchange gives the closest bounds.
Result<ClockOffset> measure_clock(const io::Root& root, const std::string& host) {
  const auto now_ms = []() -> std::int64_t { return std::chrono::system_clock::now().time_since_epoch() / 1ms; };
  ClockOffset best{0, max_time_ms};
  for (int sample = 0; sample < 5; ++sample) {
    const auto sent = now_ms();
    const auto reply = request(root, host, {{"step", "clock"}});
    if (!reply) return pass(reply.error());
    const auto half = std::abs(now_ms() - sent) / 2 + 1;
    const auto remote = std::clamp<std::int64_t>(resmgr::signed_of(*reply, "time_ms"), 0, max_time_ms);
    if (half < best.uncertainty_ms) best = {remote - sent - half, half};
  }
  // Synchronized clocks are more accurate than this measurement. A correction would put their lines out of order.
  if (std::abs(best.ms) <= best.uncertainty_ms) return ClockOffset{0, best.uncertainty_ms + std::abs(best.ms)};
  return best;
}

Result<std::string> download(const io::Root& root, const std::string& host, std::uint64_t id, std::size_t max_size) {
  std::string text;
  for (const auto deadline = Clock::now() + 2 * protocol::report_collection_limit; Clock::now() < deadline;) {
    const auto part = request(root, host, {{"step", "read"}, {"id", id}});
    if (!part) return pass(part.error());
    text += resmgr::text_of(*part, "text");
    if (text.size() > max_size) return fail(msg::cluster_report::data_invalid());
    if (resmgr::flag_of(*part, "last")) return text;
    if (resmgr::flag_of(*part, "pending")) pause_for(300ms);
  }
  return fail(ErrorKind::timeout, msg::cluster_report::no_answer());
}

}  // namespace

Result<HostData> collect_remote(const io::Root& root, const std::string& host, const Selection& selection) {
  const auto offset = measure_clock(root, host);
  if (!offset) return pass(offset.error());
  const auto job = request(root, host,
                           {{"step", "start"},
                            {"from_ms", selection.from_ms + offset->ms},
                            {"to_ms", selection.to_ms + offset->ms},
                            {"max_bytes", selection.max_bytes}});
  if (!job) return pass(job.error());
  const auto text =
      download(root, host, resmgr::number_of(*job, "id"), protocol::max_encoded_report(selection.max_bytes));
  if (!text) return pass(text.error());
  auto data = decode(*text);
  if (!data || !is_file_name(host)) return fail(msg::cluster_report::data_invalid());
  data->offset_ms = offset->ms;
  data->uncertainty_ms = offset->uncertainty_ms;
  return std::move(*data);
}

}  // namespace relevo::cli::cluster_report
