// Rebuilds the cluster state after each snapshot, at most every 200 ms, and streams the differences to browsers.
#include "cli/hostd/page/watch.hpp"

#include <algorithm>
#include <array>

#include "cli/hostd/page/answers.hpp"
#include "cli/hostd/page/changes.hpp"
#include "cli/hostd/page/links.hpp"
#include "common/io/local_time.hpp"

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;

constexpr Duration spacing = 200ms, beat_every = 1s;
/// The history is written after the snapshot that it describes, and later still on a busy host. It is therefore read
/// several times after each snapshot, with these delays.
constexpr std::array<Duration, 4> journal_delays{0ms, 300ms, 1s, 3s};
constexpr std::uint64_t beats_between_checks = 5;
constexpr std::size_t most_streams = 8;  // for each user
constexpr auto helper = io::Loop::Helping::configuration;

}  // namespace

Watch::Watch(const SiteSurroundings& around, Gate& gate, std::function<void(SharedText journal, Done done)> tell_past)
    : around_(around),
      gate_(gate),
      tell_past_(std::move(tell_past)),
      painter_(std::make_shared<Painter>(around.root, around.host)),
      link_(around.loop, around.root.resmgr_socket(), [this] { on_change(); }),
      paint_timer_(around.loop),
      beat_timer_(around.loop),
      journal_timer_(around.loop) {}

void Watch::on_change() {
  has_changed_ = true;
  journal_reads_ = 0;
  if ((is_at_rest_ || link_.is_about_to_stop()) && !streams_.empty()) look_ahead();
  begin_later();
}

/// Announces the planned moves. Browsers must receive them before their virtual IP stops, so this runs on the event
/// loop and does not wait for the worker thread. It runs when a transition begins, and again before a local stop.
void Watch::look_ahead() {
  const auto sight =
      link_.latest() ? read_sight(*link_.latest()) : Result<Sight>(fail("the cluster does not run here"));
  if (!sight || sight->snapshot.idle) return;
  is_at_rest_ = false;
  if (const auto moves = moves_ahead(sight->document, io::local_time(around_.loop.wall())); !moves.empty())
    foretell(moves);
}

void Watch::read_journal_later() {
  if (is_reading_ || journal_reads_ == journal_delays.size()) return;
  is_reading_ = true;
  journal_timer_.after(journal_delays[journal_reads_++], [this] { read_journal(); });
}

void Watch::read_journal() {
  around_.history([this, alive = std::weak_ptr(alive_)](std::string text) {
    if (alive.expired()) return;
    is_reading_ = false;
    if (!journal_ || *journal_ != text) {
      journal_ = std::make_shared<const std::string>(std::move(text));
      has_changed_ = true;
      read_events();
    }
    begin_later();
  });
}

void Watch::read_events() {
  tell_past_(journal_, [this, alive = std::weak_ptr(alive_)](const json& past) {
    if (alive.expired()) return;
    events_ = past["events"];
    if (painted_state_.is_object()) show(painted_state_);
  });
}

void Watch::begin_later() {
  if (streams_.empty() && asking_.empty()) return;
  read_journal_later();
  if (is_busy_ || !has_changed_ || link_.is_greeting()) return;
  is_busy_ = true;
  const auto wait = painted_ + spacing - around_.loop.now();
  paint_timer_.after(std::max(wait, Duration{}), [this] { paint(); });
}

void Watch::paint() {
  has_changed_ = false;
  painted_ = around_.loop.now();
  const auto picture = std::make_shared<json>();
  const auto is_idle = std::make_shared<bool>();
  around_.loop.offload(
      [picture, is_idle, painter = painter_, event = link_.latest(), journal = journal_, now = around_.loop.wall()] {
        *picture = painter->paint(event, journal, now);
        *is_idle = painter->is_idle();
      },
      [this, picture, is_idle, alive = std::weak_ptr(alive_)] {
        if (alive.expired()) return;
        is_at_rest_ = *is_idle;
        show(std::move(*picture));
        foresee();
      },
      helper);
}

void Watch::foresee() {
  const auto picture = std::make_shared<json>();
  around_.loop.offload(
      [picture, painter = painter_, event = link_.latest(), journal = journal_, now = around_.loop.wall()] {
        if (painter->foresee(now)) *picture = painter->paint(event, journal, now);
      },
      [this, picture, alive = std::weak_ptr(alive_)] {
        if (alive.expired()) return;
        is_busy_ = false;
        if (!picture->is_null()) show(std::move(*picture));
        for (const auto& done : std::exchange(asking_, {})) done(state_without_past());
        begin_later();
      },
      helper);
}

void Watch::show(json state) {
  painted_state_ = state;
  if (state.is_object()) add_links(state, links_);
  if (state.is_object() && events_.is_array()) state["events"] = events_;
  if (!state_.is_object()) {
    state_ = std::move(state);
    return tell("state", state_);
  }
  // Every stream has received the previous state, so the difference is sufficient.
  const auto news = changes(state_, state);
  // Do not send an update if only the timestamp has changed.
  if (news.empty() || (news.size() == 1 && news.contains("now"))) return;
  state_ = std::move(state);
  tell("change", news);
}

void Watch::tell(std::string_view name, const json& value) {
  const auto text = event_text(name, value);
  end([&](const Stream& stream) { return !stream.browser.push(text); });
}

/// Fetches the link report. Link changes produce no snapshot, so the report is polled while a stream is open.
void Watch::read_links() {
  around_.carry_out("", "links", json::object(),
                    [this, alive = std::weak_ptr(alive_)](unsigned status, const json& answer) {
                      if (alive.expired()) return;
                      links_ = status == 200 ? answer.value("text", "") : "";
                      if (painted_state_.is_object()) show(painted_state_);
                    });
}

json Watch::state_now() const {
  auto state = state_;
  state["now"] = around_.loop.wall().seconds;
  return state;
}

/// Omits the events, which a client that polls the state would otherwise receive in every response.
json Watch::state_without_past() const {
  auto state = state_now();
  state.erase("events");
  return state;
}

void Watch::ask(Done done) {
  link_.look_for_it();
  if (!has_changed_ && !is_busy_ && link_.latest()) return done(state_without_past());
  has_changed_ = true;
  asking_.push_back(std::move(done));
  begin_later();
}

void Watch::foretell(const std::map<std::string, std::string>& moves) {
  auto state = painted_state_;
  if (!state.is_object() || streams_.empty()) return;
  for (auto& resource : state["resources"])
    if (const auto move = moves.find(resource["id"].get<std::string>()); move != moves.end())
      resource["moves_to"] = move->second;
  show(std::move(state));
}

void Watch::look_again() {
  has_changed_ = true;
  begin_later();
}

void Watch::stream(const Asker& asker, const Browser& browser) {
  const auto is_theirs = [&](const Stream& one) { return one.asker.session.user == asker.session.user; };
  if (std::count_if(streams_.begin(), streams_.end(), is_theirs) >= static_cast<std::ptrdiff_t>(most_streams))
    return browser.answer(error_answer(429, "too_many_pages", "This user has 8 pages open on this host"));
  link_.look_for_it();
  browser.begin({200, common_headers("text/event-stream"), ""});
  if (streams_.empty()) {
    beat_timer_.after(beat_every, [this] { beat(); });
    read_links();
  }
  streams_.push_back({asker, browser});
  // The cached state can be outdated if no stream was open. An update then follows.
  if (state_.is_object()) browser.push(event_text("state", state_now()));
  begin_later();
}

void Watch::beat() {
  auto told = json{{"revision", ""}, {"host", around_.host}, {"build", RELEVO_VERSION}};
  if (state_.is_object())
    for (const auto* name : {"revision", "host"}) told[name] = state_[name];
  tell("beat", told);
  if (++beats_ % beats_between_checks == 0) {
    // Iterate over a copy, because check() can remove streams.
    for (const auto& stream : Streams(streams_)) check(stream);
    if (!streams_.empty()) read_links();
  }
  if (streams_.empty()) return;
  beat_timer_.after(beat_every, [this] { beat(); });
}

/// Closes the streams of a session that has ended, or whose user has lost access.
void Watch::check(const Stream& stream) {
  const auto number = stream.asker.session.number;
  const auto is_it = [number](const Stream& one) { return one.asker.session.number == number; };
  if (!gate_.is_valid(stream.asker.session)) return end(is_it);
  gate_.ask_role(stream.asker.session.user, [this, is_it](const Result<Role>& role) {
    if (role && *role < Role::viewer) end(is_it);
  });
}

void Watch::end(const std::function<bool(const Stream&)>& which) {
  for (auto stream = streams_.begin(); stream != streams_.end();) {
    if (!which(*stream)) {
      ++stream;
      continue;
    }
    stream->browser.end();
    stream = streams_.erase(stream);
  }
}

}  // namespace relevo::cli::hostd::page
