// Reads, compares and merges the event history file in the privileged helper.
#include "cli/hostd/helper/history_requests.hpp"

#include <algorithm>

#include "cli/supervisor/preflight.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/events/log/file/file.hpp"

namespace relevo::cli::hostd {
namespace {

/// The amount of history that one `history` request reads, unless it needs more lines.
constexpr std::size_t history_read_size = 512U << 10;
/// The most history in one reply to another host. That host forwards the replies of all nodes to its helper in one
/// message, and nested JSON escaping enlarges the text.
constexpr std::size_t max_history_reply_size = 1U << 20;
/// The web UI shows a move as one event, but the history has several lines for it.
constexpr std::size_t lines_per_event = 4;

std::string history_file_path(const io::Root& root) { return root.state_dir() + "/" + std::string(events::file_name); }

Text read_history(const std::string& file, const HistoryRange& range) {
  const auto before = range.before;
  const auto lines = range.limit * lines_per_event;
  const auto older =
      events::read_backwards(file, before == 0 ? events::no_time_limit : before, [&](std::string_view text) {
        return text.size() >= history_read_size &&
               static_cast<std::uint64_t>(std::count(text.begin(), text.end(), '\n')) >= lines;
      });
  auto text = older.value_or("");
  // Always include the newest entries, because they determine which change can be undone.
  if (before != 0)
    if (const auto newest = events::read_range(file, history_read_size, before)) text += newest->text;
  return {std::move(text)};
}

}  // namespace

HistoryRequests::HistoryRequests(io::Loop& loop, io::Root root)
    : loop_(loop), root_(std::move(root)), file_(std::make_shared<events::IndexedFile>(history_file_path(root_))) {}

void HistoryRequests::add_handlers(Handlers& handlers) {
  handlers.add(ops.read_history, [this](const HistoryRange& range, const Respond<Text>& respond) {
    respond(read_history(history_file_path(root_), range));
  });
  handlers.add(ops.summarize_history, &HistoryRequests::send_summary, this);
  handlers.add(ops.fetch_history, &HistoryRequests::send_delta, this);
  handlers.add(ops.merge_history, &HistoryRequests::merge, this);
}

void HistoryRequests::send_summary(const HistorySummary& request, const Respond<HistorySummary>& respond) {
  const auto config = supervisor::check_config(root_);
  if (!config) return respond();
  const auto out = std::make_shared<HistorySummary>(HistorySummary{.cluster = config->totem.cluster_name});
  for (const auto& node : config->nodes) out->nodes.push_back(node.name);
  loop_.offload(
      [out, since = request.since, file = file_, now = loop_.wall()] {
        const auto summary = file->summary(now, since);
        out->since = summary.since;
        for (const auto& [hour, digest] : summary.hours) out->hours[std::to_string(hour)] = digest;
      },
      [out, respond] { respond(*out); });
}

void HistoryRequests::send_delta(const HistorySummary& summary, const Respond<HistoryDelta>& respond) {
  const auto config = supervisor::check_config(root_);
  if (!config || config->totem.cluster_name != summary.cluster)
    return respond.fail(409, msg::hostd::not_in_same_cluster());
  events::LogSummary theirs{std::max<std::int64_t>(summary.since, 0), {}};
  for (const auto& [hour, digest] : summary.hours)
    if (const auto number = parse_int(hour)) theirs.hours[*number] = digest;
  if (const auto point = summary.hours.find(events::resume_key); point != summary.hours.end())
    theirs.resume_at = point->second;
  const auto delta = std::make_shared<events::LogDelta>();
  loop_.offload([delta, theirs = std::move(theirs), file = file_,
                 now = loop_.wall()] { *delta = file->delta_for(theirs, max_history_reply_size, now); },
                [delta, respond] { respond({std::move(delta->text), delta->has_more}); });
}

void HistoryRequests::merge(const HistoryTexts& fetched, const Respond<HistoryMerge>& respond) {
  const auto is_new = std::make_shared<Result<bool>>();
  loop_.offload([is_new, fetched, file = file_] { *is_new = file->merge(fetched.texts); },
                [is_new, respond] { respond.with(*is_new, 503); });
}

}  // namespace relevo::cli::hostd
