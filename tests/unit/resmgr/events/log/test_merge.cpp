// Tests for merging the event histories of several hosts. All hosts must end up with the same history, without
// duplicates.
#include <algorithm>
#include <catch2/catch.hpp>
#include <random>
#include <set>
#include <utility>

#include "common/message/codes/event.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/events/log/hour_index.hpp"
#include "resmgr/events/log/merge.hpp"

using namespace relevo;
using namespace relevo::events;

namespace {

constexpr std::int64_t begin = 1'766'000'000;
constexpr std::size_t much = 1U << 20;

/// Returns an event without an event ID (the `mark` member), as the first release wrote it.
Entry old_event(std::int64_t at, const std::vector<std::string>& what) {
  auto entry = event_entry({begin + at}, {});
  for (const auto& sentence : what) entry.description.push_back(verbatim(sentence));
  return entry;
}

Entry event(std::int64_t at, const std::string& mark, const std::string& sentence, const std::string& by = {}) {
  auto entry = old_event(at, {sentence});
  entry.event_id = mark;
  entry.origin = by;
  return entry;
}

/// Returns a change from the configuration number `from` to the number `to`. `has_way_back` adds an undo patch.
Entry change(std::int64_t at, int from, int to, bool has_way_back = true) {
  auto entry = old_event(at, {std::to_string(from) + " became " + std::to_string(to)});
  entry.version = "0." + std::to_string(to);
  entry.user = "ana";
  entry.fingerprint_before = std::to_string(from);
  entry.fingerprint_after = std::to_string(to);
  if (has_way_back) entry.undo = {"<diff/>"};
  return entry;
}

std::string text_of(const std::vector<Entry>& entries) {
  std::string out;
  for (const auto& entry : entries) out += encode(entry) + "\n";
  return out;
}

std::vector<std::string> told(const std::string& text) {
  std::vector<std::string> out;
  for (const auto& entry : decode(text))
    for (const auto& sentence : entry.description)
      out.push_back(std::to_string(entry.at.seconds - begin) + " " +
                    (is_node_local_event(entry) ? entry.origin + ": " : "") + stored_text(entry, sentence));
  return out;
}

HourIndex::Reader reader_of(std::string_view text) {
  return [text](std::size_t from, std::size_t to) { return std::string(text.substr(from, to - from)); };
}

HourIndex index_of(std::string_view text) {
  HourIndex index;
  index.update(reader_of(text), 0, text.size());
  return index;
}

LogSummary summarize(std::string_view text, WallTime now) { return index_of(text).summary(now); }

LogDelta delta_for(std::string_view own, const LogSummary& theirs, std::size_t max_bytes, WallTime now) {
  return index_of(own).delta_for(reader_of(own), theirs, max_bytes, now);
}

/// Returns the history `own` after it has fetched and merged the differing entries of `other`.
std::string asked(const std::string& own, const std::string& other, std::size_t most = much) {
  const WallTime now{begin + 100'000};
  auto text = own;
  for (auto summary = summarize(text, now);;) {
    const auto answer = delta_for(other, summary, most, now);
    summary.resume_at = resume_point(answer.text);
    const auto offset = index_of(text).merge_offset(answer.text);
    text = text.substr(0, offset) + merge(text.substr(offset), answer.text);
    if (!answer.has_more) return text;
  }
}

/// A simulated cluster whose hosts become unreachable and return in random order.
class World {
 public:
  explicit World(unsigned seed) : random_(seed), hosts_(3 + seed % 3) {
    for (auto& host : hosts_) host.clock = any(5) - 2;
  }

  void live(int steps) {
    for (int i = 0; i < steps; ++i) {
      now_ += any(1500);
      const auto what = any(10);
      auto& host = hosts_[static_cast<std::size_t>(any(static_cast<int>(hosts_.size())))];
      if (what < 2)
        host.is_away = !host.is_away;
      else if (what < 3)
        say(host, "quorum lost: too few");
      else if (what < 6)
        all_see(event(now_, "m" + std::to_string(++count_), "VIP started on n" + std::to_string(any(3))));
      else if (what < 9)
        change_something();
      else
        ask(host);
    }
  }

  void come_together() {
    for (auto& host : hosts_) {
      host.is_away = false;
      catch_up(host);
    }
    for (auto& host : hosts_) ask(host);
  }

  void check() const {
    std::set<std::string> journals;
    for (const auto& host : hosts_) {
      auto lines = told(host.journal);
      std::sort(lines.begin(), lines.end());
      std::string text;
      for (const auto& line : lines) text += line + "\n";
      journals.insert(text);
      int with_way_back = 0;
      for (const auto& entry : decode(host.journal)) with_way_back += entry.undo.empty() ? 0 : 1;
      CHECK(with_way_back == configuration_);
      CHECK(std::cmp_equal(lines.size(), configuration_ + count_));
    }
    CHECK(journals.size() == 1);
  }

 private:
  struct Host {
    std::string journal;
    int clock = 0, configuration = 0;
    bool is_away = false;
  };

  int any(int below) { return static_cast<int>(random_() % static_cast<unsigned>(below)); }

  void write(Host& host, Entry entry) {
    entry.at.seconds += host.clock;
    host.journal += encode(entry) + "\n";
  }
  void say(Host& host, const std::string& sentence) {
    const auto name = "n" + std::to_string(&host - hosts_.data());
    write(host, event(now_, "m" + std::to_string(++count_), sentence, name));
  }
  void all_see(const Entry& entry) {
    // An event requires at least one host that is online.
    if (std::all_of(hosts_.begin(), hosts_.end(), [](const Host& host) { return host.is_away; }))
      hosts_.front().is_away = false;
    for (auto& host : hosts_)
      if (!host.is_away) write(host, entry);
  }
  /// Updates a returning host. It records several missed changes as one combined change without an undo patch.
  void catch_up(Host& host) {
    if (host.configuration + 1 < configuration_)
      write(host, change(now_ + 10, host.configuration, configuration_, false));
    else if (host.configuration < configuration_)
      write(host, change(now_ + 10, host.configuration, configuration_));
    host.configuration = configuration_;
  }
  void change_something() {
    for (auto& host : hosts_)
      if (!host.is_away) catch_up(host);
    all_see(change(now_ + 20, configuration_, configuration_ + 1));
    ++configuration_;
    for (auto& host : hosts_)
      if (!host.is_away) host.configuration = configuration_;
  }
  void ask(Host& host) {
    for (const auto& other : hosts_)
      if (&other != &host && !other.is_away && !host.is_away) host.journal = asked(host.journal, other.journal);
  }

  std::mt19937 random_;
  std::vector<Host> hosts_;
  std::int64_t now_ = 0;
  int count_ = 0, configuration_ = 0;
};

}  // namespace

TEST_CASE("merge: after random outages all hosts have the same history without duplicates", "[journal]") {
  for (unsigned seed = 0; seed < 300; ++seed) {
    INFO("seed " << seed);
    World world(seed);
    world.live(60);
    world.come_together();
    world.check();
  }
}

TEST_CASE("merge: a node-local event is attributed to its node on every host", "[journal]") {
  const auto cut_off = text_of({event(10, "a", "quorum lost: 1 of 3", "n1"), event(10, "b", "node n2 is lost", "n1")});
  const auto other = text_of({event(11, "c", "node n1 is lost"), event(12, "d", "VIP started on n2")});
  const std::vector<std::string> all = {"10 n1: quorum lost: 1 of 3", "10 n1: node n2 is lost", "11 node n1 is lost",
                                        "12 VIP started on n2"};
  CHECK(told(asked(other, cut_off)) == all);
  CHECK(told(asked(cut_off, other)) == all);
}

TEST_CASE("merge: events within one second keep the order of the host that recorded them", "[journal]") {
  const auto own = text_of({event(10, "a", "VIP started on n1"), event(20, "d", "VIP started on n2")});
  const auto other = text_of({event(10, "a", "VIP started on n1"), event(20, "b", "node n1 wants to leave"),
                              event(20, "c", "VIP stopped on n1"), event(20, "d", "VIP started on n2")});
  CHECK(asked(own, other) == other);
}

TEST_CASE("merge: a large history is transferred in parts, newest first", "[journal]") {
  std::vector<Entry> entries;
  for (int i = 0; i < 500; ++i) entries.push_back(event(i * 100, std::to_string(i), std::string(100, 'x')));
  const auto other = text_of(entries);
  const WallTime now{begin + 100'000};
  const auto first = delta_for(other, {}, 20'000, now);
  CHECK(first.has_more);
  CHECK(first.text.size() <= 20'000);
  CHECK(other.ends_with(first.text));
  CHECK(asked({}, other, 20'000) == other);
}

TEST_CASE("merge: entries of the first release are merged without duplicates", "[journal]") {
  const auto own =
      text_of({old_event(10, {"VIP started on n1", "quorum gained: 2 of 2"}), event(5000, "a", "db started on n1")});
  const auto other =
      text_of({old_event(12, {"VIP started on n1"}), old_event(100, {"quorum lost: 1 of 2", "node n1 is lost"}),
               old_event(101, {"VIP started on n2"}), old_event(5001, {"db started on n1"}),
               event(5002, "b", "db stopped on n1")});
  const auto whole = merge(own, other);
  CHECK(told(whole) == std::vector<std::string>{"10 VIP started on n1", "10 quorum gained: 2 of 2",
                                                "101 VIP started on n2", "5000 db started on n1",
                                                "5002 db stopped on n1"});
  CHECK(merge(whole, other) == whole);
  // A new host receives these entries too, and does not request them again.
  const auto guest = asked({}, other);
  CHECK(told(guest).front() == "12 VIP started on n1");
  CHECK(delta_for(other, summarize(guest, {begin + 100'000}), much, {begin + 100'000}).text.empty());
  // If an event exists both with and without an event ID, the entry with the ID is kept.
  CHECK(told(merge(own, text_of({event(11, "c", "VIP started on n1")}))) ==
        std::vector<std::string>{"10 quorum gained: 2 of 2", "11 VIP started on n1", "5000 db started on n1"});
}

TEST_CASE("merge: a combined change is replaced by the individual changes with their undo patches", "[journal]") {
  const auto own = text_of({change(1000, 1, 2), change(2000, 2, 5, false), change(2100, 5, 6)});
  const auto other = text_of({change(1000, 1, 2), change(1500, 2, 3), change(1501, 3, 4), change(1502, 4, 5)});
  const auto changes = changes_in_effect(decode(asked(own, other)));
  REQUIRE(changes.size() == 5);
  for (std::size_t i = 0; i < changes.size(); ++i) {
    CHECK(changes[i].fingerprint_after == std::to_string(i + 2));
    CHECK_FALSE(changes[i].undo.empty());
  }
}

TEST_CASE("merge: a discarded change from another partition is not in effect, even if it is more recent", "[journal]") {
  const auto apart = text_of({change(1000, 1, 2), change(1700, 2, 77), change(2000, 77, 4)});
  const auto other = text_of({change(1000, 1, 2), change(1500, 2, 3), change(1501, 3, 4)});
  for (const auto& text : {asked(apart, other), asked(other, apart)}) {
    const auto entries = decode(text);
    CHECK(entries.size() == 4);
    const auto changes = changes_in_effect(entries, "4");
    REQUIRE(changes.size() == 3);
    CHECK(changes.back().fingerprint_before == "3");
  }
}

TEST_CASE("merge: lines of a later release keep their position, and truncated lines are dropped", "[journal]") {
  const auto own = text_of({event(1000, "a", "VIP started on n1")}) + "{\"later\": 1}\n{\"at\":17,\"mar{\"at\":18}\n" +
                   text_of({event(2000, "b", "x")});
  const auto filled = merge(own, text_of({event(1500, "c", "VIP started on n2")}));
  CHECK(filled.find("later") < filled.find("n2"));
  CHECK(filled.find("mar{") == std::string::npos);
}

TEST_CASE("merge: entries that the retention limit removed are not fetched again", "[journal]") {
  constexpr std::int64_t day = 24 * 3600;
  std::string text;
  for (int i = 0; i < 60; ++i) text += text_of({event(i * day, std::to_string(i), std::string(100'000, 'x'))});
  const WallTime now{begin + 60 * day};
  const auto kept = std::string(apply_retention(text, now));
  REQUIRE(kept.size() < text.size());
  CHECK(delta_for(text, summarize(kept, now), much, now).text.empty());
}

TEST_CASE("history: 30 days are kept up to 20 MB, and older entries are kept while the history is small", "[journal]") {
  constexpr std::int64_t day = 24 * 3600, now = 100 * day;
  const auto days = [&](std::int64_t first, std::int64_t last, std::size_t bytes_a_day) {
    std::string out;
    for (auto one = first; one <= last; ++one)
      out += encode(event_entry({one * day}, {verbatim(std::string(bytes_a_day, 'x'))})) + "\n";
    return out;
  };
  const auto first_day = [&](const std::string& text) {
    const auto kept = apply_retention(text, {now});
    return decode(kept.substr(0, kept.find('\n'))).at(0).at.seconds / day;
  };
  CHECK(first_day(days(1, 100, 10'000)) == 1);
  CHECK(first_day(days(1, 100, 180'000)) == 70);
  const auto much_text = days(1, 100, 1'000'000);
  CHECK(first_day(much_text) > 80);
  CHECK(apply_retention(much_text, {now}).size() < (20U << 20));
}

TEST_CASE("merge: the timestamps of the slowest clock are used, which preserves the intervals between events",
          "[journal]") {
  const auto journal_of = [](std::int64_t ahead_ms) {
    auto stop = event(5, "a", "VIP stopped on n1"), start = event(5, "b", "VIP started on n2");
    stop.ms = 95 + ahead_ms;
    start.ms = 400 + ahead_ms;
    start.duration_ms = 12;
    start.placement_reason = "only";
    return text_of({stop, start});
  };
  // The times must be compared as numbers. As strings, 105 would sort before 95.
  const auto slow = journal_of(0), quick = journal_of(10);
  CHECK(asked(quick, slow) == slow);
  CHECK(asked(slow, quick) == slow);
  const auto start = decode(slow).back();
  CHECK(start.ms == 400);
  CHECK(start.duration_ms == 12);
  CHECK(start.placement_reason == "only");
}

TEST_CASE("merge: an event from an earlier release gains the message codes of the other host's copy", "[journal]") {
  const auto old_ms = GENERATE(100, 200, 300);
  const auto old_line =
      fmt::format(R"({{"at":{},"mark":"a","ms":{},"what":["node n1 is lost"]}})", begin, old_ms) + "\n";
  auto entry = event_entry({begin}, {msg::event::node_lost("n1")});
  entry.event_id = "a";
  entry.ms = 200;
  const auto new_line = text_of({entry});
  entry.ms = std::min(old_ms, 200);
  const auto merged = text_of({entry});
  CHECK(asked(old_line, new_line) == merged);
  CHECK(asked(new_line, old_line) == merged);
  CHECK(asked(merged, old_line) == merged);
  CHECK(asked(merged, new_line) == merged);
  // Release 00b17e40 keeps the earlier line, and of two lines with the same time the one that sorts first.
  CHECK(merged < old_line);
}

TEST_CASE("merge: a change keeps its codes whichever release recorded it first", "[journal]") {
  const auto old_line = fmt::format(R"({{"at":{},"client":"","from":"1","origin":"","to":"2","undo":["<diff/>"],)"
                                    R"("user":"ana","version":"0.2","what":["1 became 2"]}})",
                                    begin) +
                        "\n";
  const auto merged = text_of({change(0, 1, 2)});
  CHECK(asked(old_line, text_of({change(1, 1, 2)})) == merged);
  CHECK(asked(text_of({change(1, 1, 2)}), old_line) == merged);
  CHECK(merged < old_line);
}

TEST_CASE("merge: an event is identified by its stored sentence, as release 00b17e40 does", "[journal]") {
  const auto line = [](const char* sentence) {
    return fmt::format(R"({{"at":{},"codes":[["event.leaving"]],"mark":"a","what":["{}"]}})", begin, sentence) + "\n";
  };
  CHECK(decode(asked(line("one wording"), line("another wording"))).size() == 2);
}

TEST_CASE("index: an update after a change at the end gives the result of indexing everything", "[journal]") {
  std::mt19937 random(GENERATE(range(0U, 20U)));
  const WallTime now{begin + 100'000};
  std::string text;
  HourIndex index;
  for (std::int64_t step = 0; step < 60; ++step) {
    // Sometimes the end is replaced, and sometimes the clock is hours behind.
    if (random() % 4 == 0) text.resize(text.rfind('\n', random() % (text.size() + 1)) + 1);
    const auto unchanged = text.size();
    const auto delay = static_cast<std::int64_t>(random() % 5 == 0 ? random() % 20'000 : 0);
    auto entry = event_entry({begin + step * 900 - delay}, {verbatim("event")});
    entry.event_id = std::to_string(step);
    text += encode(entry) + "\n";
    index.update(reader_of(text), unchanged, text.size());
    REQUIRE(index.summary(now).hours == summarize(text, now).hours);
    REQUIRE(index.delta_for(reader_of(text), {}, much, now).text == delta_for(text, {}, much, now).text);
  }
}

TEST_CASE("index: an hour that is larger than a reply arrives in parts, and in its order", "[journal]") {
  constexpr std::size_t limit = 20'000;
  std::vector<Entry> changes, later;
  for (int number = 0; number < 60; ++number) {
    // Each second has more changes than a reply can hold.
    changes.push_back(change(number / 20, number, number + 1));
    changes.back().undo = {std::string(3000, 'x')};
    later.push_back(changes.back());
    later.back().at.seconds = begin + (number + 3) / 20;
  }
  const auto other = text_of(changes);
  const auto first = delta_for(other, {}, limit, {begin});
  CHECK(first.has_more);
  CHECK(first.text.size() <= limit);
  CHECK(asked("", other, limit) == other);
  CHECK(asked(text_of(later), other, limit) == other);
  CHECK(asked(other, text_of(later), limit) == other);
}

TEST_CASE("merge: a long change that a crash has truncated is dropped", "[journal]") {
  auto entry = change(1, 0, 1);
  entry.undo = {std::string(3000, 'x')};
  const auto line = text_of({entry}), complete = text_of({change(2, 1, 2)});
  CHECK(merge(line.substr(0, line.size() - 5) + line + complete, "") == complete);
}

TEST_CASE("index: a merge begins at the older copy of an entry, however late the other host recorded it", "[journal]") {
  const auto line = [](std::int64_t hour, const char* mark) {
    auto entry = event_entry({begin + hour * 3600}, {verbatim("event")});
    entry.event_id = mark;
    return encode(entry) + "\n";
  };
  const auto index = index_of(line(0, "a") + line(5, "b") + line(10, "c") + line(20, "d"));
  const auto length = line(0, "a").size();
  CHECK(index.merge_offset(line(20, "e")) == 3 * length);
  CHECK(index.merge_offset(line(20, "b")) == length);
}
