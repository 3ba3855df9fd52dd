// Reads, compares and merges the event history file in the privileged helper.
#include "cli/hostd/helper/history_requests.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/supervisor/preflight.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"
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

std::int64_t seconds_of(const nlohmann::json& args, const char* name) {
  return static_cast<std::int64_t>(resmgr::number_of(args, name));
}

Reply history_reply(const std::string& file, const nlohmann::json& args) {
  const auto before = seconds_of(args, "before");
  const auto lines = resmgr::number_of(args, "limit") * lines_per_event;
  const auto older =
      events::read_backwards(file, before == 0 ? events::no_time_limit : before, [&](std::string_view text) {
        return text.size() >= history_read_size &&
               static_cast<std::uint64_t>(std::count(text.begin(), text.end(), '\n')) >= lines;
      });
  auto text = older.value_or("");
  // Always include the newest entries, because they determine which change can be undone.
  if (before != 0)
    if (const auto newest = events::read_range(file, history_read_size, before)) text += newest->text;
  return {200, {{"text", std::move(text)}}};
}

}  // namespace

HistoryRequests::HistoryRequests(io::Loop& loop, io::Root root)
    : loop_(loop), root_(std::move(root)), file_(std::make_shared<events::IndexedFile>(history_file_path(root_))) {}

void HistoryRequests::send_summary(const nlohmann::json& args, const Responder& responder) {
  const auto config = supervisor::check_config(root_);
  if (!config) return responder.end({});
  auto out = std::make_shared<nlohmann::json>(nlohmann::json{{"cluster", config->totem.cluster_name}});
  for (const auto& node : config->nodes) (*out)["nodes"].push_back(node.name);
  loop_.offload(
      [out, since = seconds_of(args, "since"), file = file_, now = loop_.wall()] {
        const auto summary = file->summary(now, since);
        (*out)["since"] = summary.since;
        (*out)["hours"] = nlohmann::json::object();
        for (const auto& [hour, digest] : summary.hours) (*out)["hours"][std::to_string(hour)] = digest;
      },
      [out, responder] { responder.end({200, std::move(*out)}); });
}

void HistoryRequests::send_delta(const nlohmann::json& args, const Responder& responder) {
  const auto config = supervisor::check_config(root_);
  if (!config || config->totem.cluster_name != resmgr::text_of(args, "cluster"))
    return responder.end(error_reply(409, msg::hostd::not_in_same_cluster()));
  events::LogSummary theirs{seconds_of(args, "since"), {}};
  const auto hours = object_of(args, "hours");
  for (const auto& [hour, digest] : hours.items())
    if (const auto number = parse_int(hour); number && digest.is_string()) theirs.hours[*number] = digest;
  const auto delta = std::make_shared<events::LogDelta>();
  loop_.offload(
      [delta, theirs = std::move(theirs), file = file_, now = loop_.wall()] {
        *delta = file->delta_for(theirs, max_history_reply_size, now);
      },
      [delta, responder] { responder.end({200, {{"text", std::move(delta->text)}, {"more", delta->has_more}}}); });
}

void HistoryRequests::merge(std::vector<std::string> texts, const Responder& responder) {
  const auto is_new = std::make_shared<Result<bool>>();
  loop_.offload(
      [is_new, texts = std::move(texts), file = file_] { *is_new = file->merge(texts); },
      [=] { responder.end(*is_new ? Reply{200, {{"new", **is_new}}} : error_reply(503, is_new->error().reason)); });
}

bool HistoryRequests::serve(const std::string& operation, const nlohmann::json& args, const Responder& responder) {
  if (operation == "history") {
    responder.end(history_reply(history_file_path(root_), args));
  } else if (operation == "known-past") {
    send_summary(args, responder);
  } else if (operation == "seen") {
    send_delta(args, responder);
  } else if (operation == "learn-past") {
    merge(texts_of(args.value("texts", nlohmann::json())), responder);
  } else {
    return false;
  }
  return true;
}

}  // namespace relevo::cli::hostd
