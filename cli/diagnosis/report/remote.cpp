// Measures the clock of another host, starts the collection there, and reads the data in parts.
#include "cli/diagnosis/report/remote.hpp"

#include "cli/diagnosis/doctor/parallel.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/support/process.hpp"
#include "common/message/codes/cluster_report.hpp"

namespace relevo::cli::cluster_report {
namespace {

using doctor::Clock;
using hostd::ops;

template <class Op>
Result<typename Op::Answer> request(const io::Root& root, const std::string& host, const Op& operation,
                                    const typename Op::Request& arguments = {}) {
  const auto send = [=] { return hostd::client::request_on(root, host, operation, arguments); };
  // The local relevo-hostd enforces the timeout. This deadline applies if that daemon hangs.
  auto reply = doctor::Parallel<Result<typename Op::Answer>>({send}, 1, Clock::now() + operation.timeout + 3s).take(0);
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
    const auto reply = request(root, host, ops.report_clock);
    if (!reply) return pass(reply.error());
    const auto half = std::abs(now_ms() - sent) / 2 + 1;
    const auto remote = std::clamp<std::int64_t>(reply->time_ms, 0, max_time_ms);
    if (half < best.uncertainty_ms) best = {remote - sent - half, half};
  }
  // Synchronized clocks are more accurate than this measurement. A correction would put their lines out of order.
  if (std::abs(best.ms) <= best.uncertainty_ms) return ClockOffset{0, best.uncertainty_ms + std::abs(best.ms)};
  return best;
}

Result<std::string> download(const io::Root& root, const std::string& host, std::uint64_t id, std::size_t max_size) {
  std::string text;
  for (const auto deadline = Clock::now() + 2 * ops.collect_report.timeout; Clock::now() < deadline;) {
    const auto part = request(root, host, ops.read_report, {id});
    if (!part) return pass(part.error());
    text += part->text;
    if (text.size() > max_size) return fail(msg::cluster_report::data_invalid());
    if (part->last) return text;
    if (part->pending) pause_for(300ms);
  }
  return fail(ErrorKind::timeout, msg::cluster_report::no_answer());
}

}  // namespace

Result<HostData> collect_remote(const io::Root& root, const std::string& host, const Selection& selection) {
  const auto offset = measure_clock(root, host);
  if (!offset) return pass(offset.error());
  const auto job = request(root, host, ops.start_report,
                           {selection.from_ms + offset->ms, selection.to_ms + offset->ms, selection.max_bytes});
  if (!job) return pass(job.error());
  const auto text = download(root, host, job->id, hostd::max_encoded_report(selection.max_bytes));
  if (!text) return pass(text.error());
  auto data = decode(*text);
  if (!data || !is_file_name(host)) return fail(msg::cluster_report::data_invalid());
  data->offset_ms = offset->ms;
  data->uncertainty_ms = offset->uncertainty_ms;
  return std::move(*data);
}

}  // namespace relevo::cli::cluster_report
