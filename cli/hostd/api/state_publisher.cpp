// Rebuilds the cluster state after each snapshot, at most every 200 ms, and streams the differences to browsers.
#include "cli/hostd/api/state_publisher.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/links.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/api/state.hpp"
#include "cli/hostd/api/state_diff.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/api.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/status/conditions.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr Duration min_rebuild_interval = 200ms, heartbeat_interval = 1s, history_timeout = 30s;
constexpr std::size_t filtered_history_bytes = 512U << 10;
/// The history is written after the snapshot that it describes, and later still on a busy host. It is therefore read
/// several times after each snapshot, with these delays.
constexpr std::array<Duration, 4> journal_delays{0ms, 300ms, 1s, 3s};
constexpr std::uint64_t heartbeats_per_check = 5;
constexpr std::size_t max_streams_per_user = 8;  // for each user
constexpr auto state_worker = io::Loop::Helping::configuration;

void add_moves(json& resources, const std::map<std::string, std::string>& moves) {
  for (auto& resource : resources)
    if (const auto move = moves.find(resource["id"].get<std::string>()); move != moves.end())
      resource["moves_to"] = move->second;
}

}  // namespace

StatePublisher::StatePublisher(const DaemonServices& services, Authenticator& authenticator,
                               const std::string& acl_user,
                               std::function<void(SharedText journal, Done done)> build_events)
    : services_(services),
      authenticator_(authenticator),
      is_filtered_(!acl_user.empty()),
      build_events_(std::move(build_events)),
      serializer_(std::make_shared<StateSerializer>(services.root, services.host)),
      requests_(services.loop, services.root.resmgr_socket(), acl_user),
      resmgr_(services.loop, services.root.resmgr_socket(), acl_user, [this] { on_change(); }),
      rebuild_timer_(services.loop),
      heartbeat_timer_(services.loop),
      journal_timer_(services.loop) {}

void StatePublisher::on_change() {
  has_changed_ = true;
  journal_reads_ = 0;
  // Without a client, nothing rebuilds the state. The next browser would show an old state as live.
  if (streams_.empty() && !is_busy_) state_ = nullptr;
  // The user's rights can shrink while there is no subscription, so the next client must not get cached data.
  if (is_filtered_ && !resmgr_.latest() && streams_.empty() && !is_busy_) {
    journal_ = std::make_shared<const std::string>();
    events_ = nullptr;
  }
  if ((was_idle_ || resmgr_.is_about_to_stop()) && !streams_.empty()) announce_planned_moves();
  schedule_update();
}

/// Announces the planned moves. Browsers must receive them before their virtual IP stops, so this runs on the event
/// loop and does not wait for the worker thread. It runs when a transition begins, and again before a local stop.
void StatePublisher::announce_planned_moves() {
  const auto parsed = resmgr_.latest() ? parse_snapshot(*resmgr_.latest())
                                       : Result<ParsedSnapshot>(fail(msg::api::cluster_not_running()));
  if (!parsed || parsed->snapshot.idle) return;
  was_idle_ = false;
  const auto conditions =
      status::conditions_of(parsed->snapshot, services_.root, io::local_time(services_.loop.wall()));
  if (const auto moves = planned_moves(parsed->document, conditions); !moves.empty()) announce_moves(moves);
}

void StatePublisher::read_journal_later() {
  if (is_reading_ || journal_reads_ == journal_delays.size()) return;
  is_reading_ = true;
  journal_timer_.after(journal_delays[journal_reads_++], [this] { read_journal(); });
}

void StatePublisher::read_history(const EventRange& range, std::function<void(SharedText)> done) {
  const auto deliver = [done = std::move(done), alive = std::weak_ptr(alive_)](std::string text) {
    if (!alive.expired()) done(std::make_shared<const std::string>(std::move(text)));
  };
  if (is_filtered_) {
    json request{{"op", "history"}};
    if (range.before != 0) request["until"] = range.before;
    if (range.limit == 0) request["bytes"] = filtered_history_bytes;
    return requests_.request(std::move(request), history_timeout, [deliver](const Result<json>& answer) {
      deliver(answer ? resmgr::text_of(*answer, "text") : "");
    });
  }
  if (range.before == 0 && range.limit == 0) return services_.history(deliver);
  services_.request("", ops.read_history, {range.before, range.limit},
                    [deliver](const auto& reply) { deliver(reply.answer.text); });
}

void StatePublisher::read_journal() {
  read_history(recent_history, [this](SharedText text) {
    is_reading_ = false;
    if (!journal_ || *journal_ != *text) {
      journal_ = std::move(text);
      has_changed_ = true;
      read_events();
    }
    schedule_update();
  });
}

void StatePublisher::read_events() {
  build_events_(journal_, [this, alive = std::weak_ptr(alive_)](const json& history) {
    if (alive.expired()) return;
    events_ = history["events"];
    if (state_.is_object() && events_.is_array()) publish_members({{"events", events_}});
  });
}

void StatePublisher::schedule_update() {
  if (streams_.empty() && pending_requests_.empty()) return;
  read_journal_later();
  if (is_busy_ || !has_changed_ || resmgr_.awaits_first_snapshot()) return;
  is_busy_ = true;
  const auto wait = last_rebuild_ + min_rebuild_interval - services_.loop.now();
  rebuild_timer_.after(std::max(wait, Duration{}), [this] { rebuild(); });
}

void StatePublisher::rebuild() {
  has_changed_ = false;
  announced_moves_.clear();
  last_rebuild_ = services_.loop.now();
  const auto new_state = std::make_shared<json>();
  const auto is_idle = std::make_shared<bool>();
  services_.loop.offload(
      [new_state, is_idle, serializer = serializer_, snapshot = resmgr_.latest(), journal = journal_,
       now = services_.loop.wall()] {
        *new_state = serializer->serialize(snapshot, journal, now);
        *is_idle = serializer->is_idle();
      },
      [this, new_state, is_idle, alive = std::weak_ptr(alive_)] {
        if (alive.expired()) return;
        was_idle_ = *is_idle;
        publish(std::move(*new_state));
        update_forecast();
      },
      state_worker);
}

void StatePublisher::update_forecast() {
  const auto new_state = std::make_shared<json>();
  services_.loop.offload(
      [new_state, serializer = serializer_, snapshot = resmgr_.latest(), journal = journal_,
       now = services_.loop.wall()] {
        if (serializer->update_forecast(now)) *new_state = serializer->serialize(snapshot, journal, now);
      },
      [this, new_state, alive = std::weak_ptr(alive_)] {
        if (alive.expired()) return;
        is_busy_ = false;
        if (!new_state->is_null()) publish(std::move(*new_state));
        for (const auto& done : std::exchange(pending_requests_, {})) done(state_without_events());
        schedule_update();
      },
      state_worker);
}

void StatePublisher::publish(json state) {
  for (const auto* name : {"cluster", "nodes", "troubles"}) without_links_[name] = state[name];
  add_links(state, links_);
  add_moves(state["resources"], announced_moves_);
  if (events_.is_array()) state["events"] = events_;
  if (!state_.is_object()) {
    state_ = std::move(state);
    return broadcast("state", state_);
  }
  // Every stream has received the previous state, so the difference is sufficient.
  const auto diff = diff_state(state_, state);
  // Do not send an update if only the timestamp has changed.
  if (diff.empty() || (diff.size() == 1 && diff.contains("now"))) return;
  state_ = std::move(state);
  broadcast("change", diff);
}

void StatePublisher::publish_members(json members) {
  auto before = json::object();
  for (const auto& member : members.items()) before[member.key()] = std::move(state_[member.key()]);
  const auto diff = diff_state(before, members);
  for (const auto& member : members.items()) state_[member.key()] = std::move(member.value());
  if (!diff.empty()) broadcast("change", diff);
}

void StatePublisher::broadcast(std::string_view name, const json& value) {
  const auto text = event_text(name, value);
  close_streams([&](const Stream& stream) { return !may_continue(stream) || !stream.channel.push(text); });
}

/// Fetches the link report. Link changes produce no snapshot, so the report is polled while a stream is open.
void StatePublisher::read_links() {
  services_.request("", ops.link_report, {}, [this, alive = std::weak_ptr(alive_)](const Answered<Text>& reply) {
    if (alive.expired()) return;
    links_ = reply.answer.text;
    if (!state_.is_object()) return;
    auto members = without_links_;
    add_links(members, links_);
    publish_members(std::move(members));
  });
}

json StatePublisher::state_now() const {
  auto state = state_;
  state["now"] = services_.loop.wall().seconds;
  return state;
}

/// Omits the events, which a client that polls the state would otherwise receive in every response.
json StatePublisher::state_without_events() const {
  auto state = state_now();
  state.erase("events");
  return state;
}

void StatePublisher::get_state(Done done) {
  resmgr_.renew();
  if (!has_changed_ && !is_busy_ && resmgr_.latest()) return done(state_without_events());
  has_changed_ = true;
  pending_requests_.push_back(std::move(done));
  schedule_update();
}

void StatePublisher::announce_moves(const std::map<std::string, std::string>& moves) {
  if (!state_.is_object() || streams_.empty() || moves.empty()) return;
  for (const auto& [resource, node] : moves) announced_moves_[resource] = node;
  json members{{"resources", state_["resources"]}};
  add_moves(members["resources"], moves);
  publish_members(std::move(members));
}

void StatePublisher::refresh() {
  has_changed_ = true;
  schedule_update();
}

void StatePublisher::stream(const AuthenticatedUser& caller, const ResponseChannel& channel) {
  const auto is_same_user = [&](const Stream& one) { return one.caller.session.user == caller.session.user; };
  if (std::count_if(streams_.begin(), streams_.end(), is_same_user) >=
      static_cast<std::ptrdiff_t>(max_streams_per_user))
    return channel.answer(error_response(429, "too_many_pages", msg::api::too_many_streams(max_streams_per_user)));
  resmgr_.renew();
  channel.begin({200, common_headers("text/event-stream"), ""});
  if (streams_.empty()) {
    heartbeat_timer_.after(heartbeat_interval, [this] { send_heartbeat(); });
    read_links();
  }
  streams_.push_back({caller, channel});
  if (state_.is_object()) channel.push(event_text("state", state_now()));
  schedule_update();
}

void StatePublisher::send_heartbeat() {
  auto heartbeat = json{{"revision", ""}, {"host", services_.host}, {"build", RELEVO_VERSION}};
  if (state_.is_object())
    for (const auto* name : {"revision", "host"}) heartbeat[name] = state_[name];
  broadcast("beat", heartbeat);
  if (++heartbeat_count_ % heartbeats_per_check == 0) {
    // Iterate over a copy, because check_session() can remove streams.
    for (const auto& stream : Streams(streams_)) check_session(stream);
    if (!streams_.empty()) read_links();
  }
  if (streams_.empty()) return;
  // The age of a start grows without any change in the cluster.
  if (constexpr std::uint64_t heartbeats_per_rebuild = 300; heartbeat_count_ % heartbeats_per_rebuild == 0) {
    has_changed_ = true;
    schedule_update();
  }
  resmgr_.renew();
  heartbeat_timer_.after(heartbeat_interval, [this] { send_heartbeat(); });
}

bool StatePublisher::may_continue(const Stream& stream) const {
  // Enabling ACLs ends the shared stream of a restricted user. The client reconnects and gets a filtered stream.
  return authenticator_.is_valid(stream.caller) &&
         (is_filtered_ || !resmgr::is_restricted(services_.root, stream.caller.account()));
}

/// Closes the streams of a session whose user has lost access.
void StatePublisher::check_session(const Stream& stream) {
  const auto session_id = stream.caller.session.id;
  const auto is_same_session = [session_id](const Stream& one) { return one.caller.session.id == session_id; };
  resmgr::check_right(services_.loop, services_.root, stream.caller.account(), resmgr::Right::read,
                      [this, is_same_session, alive = std::weak_ptr(alive_)](const Status& allowed) {
                        if (!alive.expired() && !allowed) close_streams(is_same_session);
                      });
  const auto on_role = [this, is_same_session](const Result<Role>& role) {
    if (role && *role < Role::viewer) close_streams(is_same_session);
  };
  if (stream.caller.token) return authenticator_.lookup_token_role(*stream.caller.token, on_role);
  authenticator_.lookup_role(stream.caller.session.user, on_role);
}

void StatePublisher::close_streams(const std::function<bool(const Stream&)>& matches) {
  for (auto stream = streams_.begin(); stream != streams_.end();) {
    if (!matches(*stream)) {
      ++stream;
      continue;
    }
    stream->channel.end();
    stream = streams_.erase(stream);
  }
}

}  // namespace relevo::cli::hostd::api
