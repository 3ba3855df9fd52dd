// Reads, compares and merges the event history file in the privileged helper.
#include "cli/hostd/journal_words.hpp"

#include <algorithm>

#include "cli/cluster/preflight.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/journal/file/file.hpp"
#include "resmgr/journal/shared.hpp"

namespace relevo::cli::hostd {
namespace {

/// The amount of history that one `history` request reads, unless it needs more lines.
constexpr std::size_t much = 512U << 10;
/// The most history in one reply to another host. That host forwards the replies of all nodes to its helper in one
/// message, and nested JSON escaping enlarges the text.
constexpr std::size_t most_told = 1U << 20;
/// The web UI shows a move as one event, but the history has several lines for it.
constexpr std::size_t lines_an_event = 4;

std::string journal_of(const io::Root& root) { return root.state_dir() + "/" + std::string(journal::file_name); }

std::int64_t seconds_of(const nlohmann::json& words, const char* name) {
  return static_cast<std::int64_t>(resmgr::number_of(words, name));
}

Reply tell_history(const std::string& file, const nlohmann::json& words) {
  const auto before = seconds_of(words, "before");
  const auto lines = resmgr::number_of(words, "limit") * lines_an_event;
  const auto older = journal::read_back(file, before == 0 ? journal::no_end : before, [&](std::string_view text) {
    return text.size() >= much && static_cast<std::uint64_t>(std::count(text.begin(), text.end(), '\n')) >= lines;
  });
  auto text = older.value_or("");
  // Always include the newest entries, because they determine which change can be undone.
  if (before != 0)
    if (const auto newest = journal::read_part(file, much, before)) text += newest->text;
  return {200, {{"text", std::move(text)}}};
}

/// Handles `known-past`. Hashing a long history is slow, so it runs on a worker thread.
void tell_known(io::Loop& loop, const io::Root& root, const Talk& talk) {
  const auto config = cluster::check_config(root);
  if (!config) return talk.end({});
  auto out = std::make_shared<nlohmann::json>(nlohmann::json{{"cluster", config->totem.cluster_name}});
  for (const auto& node : config->nodes) (*out)["nodes"].push_back(node.name);
  loop.offload(
      [out, file = journal_of(root), now = loop.wall()] {
        const auto known = journal::known_of(io::read_file(file).value_or(""), now);
        (*out)["since"] = known.since;
        (*out)["hours"] = nlohmann::json::object();
        for (const auto& [hour, digest] : known.hours) (*out)["hours"][std::to_string(hour)] = digest;
      },
      [out, talk] { talk.end({200, std::move(*out)}); });
}

/// Handles `seen`.
void tell_seen(io::Loop& loop, const io::Root& root, const nlohmann::json& words, const Talk& talk) {
  const auto config = cluster::check_config(root);
  if (!config || config->totem.cluster_name != resmgr::text_of(words, "cluster"))
    return talk.end(refuse(409, "this host is in another cluster"));
  journal::Known theirs{seconds_of(words, "since"), {}};
  const auto hours = object_of(words, "hours");
  for (const auto& [hour, digest] : hours.items())
    if (const auto number = parse_int(hour); number && digest.is_string()) theirs.hours[*number] = digest;
  const auto told = std::make_shared<journal::Telling>();
  loop.offload(
      [told, theirs = std::move(theirs), file = journal_of(root), now = loop.wall()] {
        *told = journal::lines_for(io::read_file(file).value_or(""), theirs, most_told, now);
      },
      [told, talk] { talk.end({200, {{"text", std::move(told->text)}, {"more", told->has_more}}}); });
}

/// Handles `learn-past`.
void learn(io::Loop& loop, const io::Root& root, std::vector<std::string> texts, const Talk& talk) {
  const auto is_new = std::make_shared<bool>(false);
  const auto done = std::make_shared<Status>();
  loop.offload(
      [=, texts = std::move(texts), file = journal_of(root)] {
        *done = journal::rewrite(file, 0, [&](const std::string& own) {
          auto text = own;
          for (const auto& theirs : texts) text = journal::put_together(text, theirs);
          *is_new = text != own;
          return text;
        });
      },
      [=] { talk.end(*done ? Reply{200, {{"new", *is_new}}} : refuse(503, done->error().message)); });
}

}  // namespace

bool serve_journal(io::Loop& loop, const io::Root& root, const std::string& what, const nlohmann::json& words,
                   const Talk& talk) {
  if (what == "history") {
    talk.end(tell_history(journal_of(root), words));
  } else if (what == "known-past") {
    tell_known(loop, root, talk);
  } else if (what == "seen") {
    tell_seen(loop, root, words, talk);
  } else if (what == "learn-past") {
    learn(loop, root, texts_of(words.value("texts", nlohmann::json())), talk);
  } else {
    return false;
  }
  return true;
}

}  // namespace relevo::cli::hostd
