// Reads, compares and merges the event history file in the privileged helper.
#include "cli/hostd/helper/history_requests.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/supervisor/preflight.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/events/log/merge.hpp"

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

/// Handles `known-past`. Hashing a long history is slow, so it runs on a worker thread.
void send_history_summary(io::Loop& loop, const io::Root& root, const Responder& responder) {
  const auto config = supervisor::check_config(root);
  if (!config) return responder.end({});
  auto out = std::make_shared<nlohmann::json>(nlohmann::json{{"cluster", config->totem.cluster_name}});
  for (const auto& node : config->nodes) (*out)["nodes"].push_back(node.name);
  loop.offload(
      [out, file = history_file_path(root), now = loop.wall()] {
        const auto summary = events::summarize(io::read_file(file).value_or(""), now);
        (*out)["since"] = summary.since;
        (*out)["hours"] = nlohmann::json::object();
        for (const auto& [hour, digest] : summary.hours) (*out)["hours"][std::to_string(hour)] = digest;
      },
      [out, responder] { responder.end({200, std::move(*out)}); });
}

/// Handles `seen`.
void send_history_delta(io::Loop& loop, const io::Root& root, const nlohmann::json& args, const Responder& responder) {
  const auto config = supervisor::check_config(root);
  if (!config || config->totem.cluster_name != resmgr::text_of(args, "cluster"))
    return responder.end(error_reply(409, msg::hostd::not_in_same_cluster()));
  events::LogSummary theirs{seconds_of(args, "since"), {}};
  const auto hours = object_of(args, "hours");
  for (const auto& [hour, digest] : hours.items())
    if (const auto number = parse_int(hour); number && digest.is_string()) theirs.hours[*number] = digest;
  const auto delta = std::make_shared<events::LogDelta>();
  loop.offload(
      [delta, theirs = std::move(theirs), file = history_file_path(root), now = loop.wall()] {
        *delta = events::delta_for(io::read_file(file).value_or(""), theirs, max_history_reply_size, now);
      },
      [delta, responder] { responder.end({200, {{"text", std::move(delta->text)}, {"more", delta->has_more}}}); });
}

/// Handles `learn-past`.
void merge_history(io::Loop& loop, const io::Root& root, std::vector<std::string> texts, const Responder& responder) {
  const auto is_new = std::make_shared<bool>(false);
  const auto done = std::make_shared<Status>();
  loop.offload(
      [=, texts = std::move(texts), file = history_file_path(root)] {
        *done = events::rewrite(file, 0, [&](const std::string& own) {
          auto text = own;
          for (const auto& theirs : texts) text = events::merge(text, theirs);
          *is_new = text != own;
          return text;
        });
      },
      [=] { responder.end(*done ? Reply{200, {{"new", *is_new}}} : error_reply(503, done->error().reason)); });
}

}  // namespace

bool serve_history_request(io::Loop& loop, const io::Root& root, const std::string& operation,
                           const nlohmann::json& args, const Responder& responder) {
  if (operation == "history") {
    responder.end(history_reply(history_file_path(root), args));
  } else if (operation == "known-past") {
    send_history_summary(loop, root, responder);
  } else if (operation == "seen") {
    send_history_delta(loop, root, args, responder);
  } else if (operation == "learn-past") {
    merge_history(loop, root, texts_of(args.value("texts", nlohmann::json())), responder);
  } else {
    return false;
  }
  return true;
}

}  // namespace relevo::cli::hostd
