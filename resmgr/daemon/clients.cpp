// Requests of tools as JSON, and the answers.
#include "resmgr/daemon/clients.hpp"

#include <unistd.h>

#include <ctime>
#include <nlohmann/json.hpp>

#include "common/io/file.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/message/codes/secret.hpp"
#include "resmgr/client/differences.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/daemon/history_requests.hpp"
#include "resmgr/daemon/restricted_requests.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::resmgr {
namespace {

using controller::ConnectionId;
using nlohmann::json;

constexpr auto late_after = std::chrono::milliseconds(50);
/// Nobody feels that a move takes so much longer.
constexpr auto longest_warning = std::chrono::milliseconds(50);

/// After sending events, the daemon does other work for this many times as long.
constexpr int rest_factor = 9;
/// A shorter rest is skipped, so that the subscribers of a small cluster are never delayed.
constexpr auto shortest_rest = std::chrono::milliseconds(30);
constexpr auto longest_rest = std::chrono::seconds(1);
/// After filtering for this long, the events of further restricted users wait for the next round.
constexpr auto longest_filtering = std::chrono::milliseconds(50);
/// A client with this many unanswered requests is not read until one of them is answered.
constexpr std::size_t max_open_requests = 64;

/// Returns the processor time that this thread has used.
Duration thread_time() {
  timespec used{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

Result<controller::Request> request_from(const ReceivedRequest& received, const Caller& caller) {
  const auto& value = *received.body;
  const auto op = text_of(value, "op");
  if (op == "snapshot") return controller::SnapshotRequest{};
  if (op == "wait_idle") return controller::WaitIdleRequest{};
  if (op == "subscribe") return controller::SubscribeRequest{};
  if (op == "ping") return controller::PingRequest{text_of(value, "node")};
  if (op == "stop-node" || op == "shutdown") return controller::StopRequest{};
  if (op == "cleanup")
    return controller::CleanupRequest{text_of(value, "resource"), text_of(value, "node"), flag_of(value, "refresh")};
  if (op == "attribute") {
    controller::AttributeRequest request{text_of(value, "node"), text_of(value, "name"), std::nullopt};
    if (request.name.empty()) return fail(ErrorKind::invalid, msg::resmgrd::attribute_name_missing());
    if (value.contains("value") && value["value"].is_string()) request.value = text_of(value, "value");
    request.is_private = flag_of(value, "private");
    if (const auto delay = value.find("delay_ms"); delay != value.end() && delay->is_number_unsigned())
      request.delay = std::min(std::chrono::milliseconds(delay->get<std::uint32_t>()), controller::longest_delay);
    return request;
  }
  if (op == "fence") {
    auto order = fence_order_from(value);
    if (!order) return pass(order.error());
    return controller::FenceRequest{std::move(*order)};
  }
  if (op == "fence_cleanup") return controller::FenceCleanupRequest{text_of(value, "node")};
  if (op == "secret_keys") {
    // A user who could add the newest key could decrypt every value that is set afterward.
    if (received.sender.uid != 0 && received.sender.uid != ::geteuid())
      return fail(ErrorKind::permission, msg::secret::needs_root());
    controller::SecretKeys request;
    for (const auto& key : value.value("keys", json::array()))
      request.keys.insert(key.is_string() ? key.get<std::string>() : std::string());
    return request;
  }
  if (op != "apply") return fail(ErrorKind::invalid, msg::resmgrd::unknown_request(op));
  auto change = change_from(value.value("change", json::object()));
  if (!change) return pass(change.error());
  if (change->user.empty() || !caller.may_delegate) change->user = caller.name;
  return controller::ApplyRequest{std::move(*change)};
}

json snapshot_json(controller::Snapshot s) {
  auto out = to_json(Snapshot{{}, std::move(s.local_node), std::move(s.dc), s.quorate,
                              std::move(s.quorum_reason), s.synced, s.idle, std::move(s.fences), std::move(s.holds),
                              std::move(s.private_attributes), s.feature_level});
  out["cib"] = std::move(s.cib);  // to_json() would copy it
  return out;
}

struct AnswerWriter {
  json& out;
  void operator()(const controller::Done&) const { out["done"] = true; }
  void operator()(controller::Snapshot& s) const { out["snapshot"] = snapshot_json(std::move(s)); }
  void operator()(const model::Fence& fence) const { out["fence"] = to_typed_json(fence); }
  void operator()(const cib::Version& version) const { out["version"] = to_json(version); }
  void operator()(const controller::Cleaned& cleaned) const {
    auto list = json::array();
    for (const auto& item : cleaned.items) list.push_back(fmt::format("{} on {}", item.resource, item.node));
    out["cleaned"] = std::move(list);
  }
  void operator()(const Error& error) const { out["error"] = to_json(error); }
};

}  // namespace

Clients::Clients(io::Loop& loop, const io::Root& root, const controller::Controller& controller,
                 TemporarySettings& temporary_settings, OnInput on_input)
    : loop_(loop),
      on_input_(std::move(on_input)),
      controller_(controller),
      temporary_settings_(temporary_settings),
      history_path_(fmt::format("{}/{}", root.state_dir(), events::file_name)),
      requests_(loop, controller, callers_, std::bind_front(&Clients::serve, this)),
      late_timer_(loop),
      patience_(loop) {}

Status Clients::listen(const std::string& path) {
  auto server = io::UnixServer::listen(loop_, path, 0660,
                                       [this](std::unique_ptr<io::Connection> connection) { accept(std::move(connection)); });
  if (!server) return pass(server.error());
  server_ = std::move(*server);
  io::give_to_group(path, "haclient");
  return {};
}

void Clients::accept(std::unique_ptr<io::Connection> connection) {
  const ConnectionId id(++last_id_);
  auto& kept = connections_[id];
  kept = std::move(connection);
  kept->start([this, id](const io::Frame& frame) { take(id, frame); },
              [this, id](const UserMessage&) { disconnect(id); });
}

void Clients::disconnect(ConnectionId id) {
  connections_.erase(id);
  requests_.forget(id);
  subscribers_.erase(id);
  late_.erase(id);
  sent_cibs_.erase(id);
  open_requests_.erase(id);
  watchful_.erase(id);
  has_told(id);
  on_input_(controller::ClientGone{id});
}

void Clients::take(ConnectionId id, const io::Frame& frame) {
  const auto found = connections_.find(id);
  if (found == connections_.end() || frame.type != frame_request) return;
  auto value = read_json(as_text(frame.payload));
  if (value && text_of(*value, "op") == "told") return has_told(id);
  if (++open_requests_[id] == max_open_requests) found->second->pause_reading(true);
  if (!value) return answer({id, 0, value.error()});
  requests_.add(id, found->second->peer().uid, std::move(*value));
}

bool Clients::serve(const ReceivedRequest& request, const Result<Caller>& caller) {
  const auto reply = [&](controller::Answer what) { answer({request.connection, request.number, std::move(what)}); };
  const auto op = text_of(*request.body, "op");
  if (!caller) {
    reply(caller.error());
  } else if (op == "history" || op == "plan_undo") {
    // The same thread records configuration changes, which must not wait for many readers.
    if (is_reading_history_) return false;
    serve_history(request, *caller);
  } else if (const auto query = queries_.find(op); query != queries_.end()) {
    if (const auto allowed = check_access_request(controller_.document(), caller->policy, {{"right", "read_all"}}))
      query->second(*request.body, std::bind_front(&Clients::send_reply, this, request.connection, request.number));
    else
      reply(allowed.error());
  } else if (op == "end_run") {
    temporary_settings_.end_run(process_of(request.connection), number_of(*request.body, "run"));
    reply(controller::Done{});
  } else if (op == "access") {
    const auto allowed = check_access_request(controller_.document(), caller->policy, *request.body);
    allowed ? reply(controller::Done{}) : reply(allowed.error());
  } else if (op == "snapshot" && caller->policy) {
    auto snapshot = readable_snapshot(controller_, *caller->policy);
    snapshot ? reply(std::move(*snapshot)) : reply(snapshot.error());
  } else if (const auto forwarded = forward(request, *caller); !forwarded) {
    reply(forwarded.error());
  }
  return true;
}

void Clients::serve_history(const ReceivedRequest& request, const Caller& caller) {
  is_reading_history_ = true;
  const auto result = std::make_shared<Result<json>>();
  loop_.offload(
      [result, path = history_path_, policy = caller.policy, body = request.body,
       document = std::make_shared<cib::Document>(controller_.document().clone())] {
        *result = answer_history_request(path, *document, policy, *body);
      },
      [this, result, id = request.connection, number = request.number] {
        is_reading_history_ = false;
        *result ? send_reply(id, number, std::move(**result)) : answer({id, number, result->error()});
      },
      io::Loop::Helping::configuration);
}

/// Passes a request to the controller if the ACLs allow it.
Status Clients::forward(const ReceivedRequest& request, const Caller& caller) {
  auto parsed = request_from(request, caller);
  if (!parsed) return pass(parsed.error());
  auto* apply = std::get_if<controller::ApplyRequest>(&*parsed);
  auto intent =
      apply != nullptr ? temporary::take_intent(controller_.document(), apply->change.operations) : temporary::Intent{};
  if (caller.policy) {
    if (auto allowed = authorize_request(controller_, *caller.policy, *parsed); !allowed) return allowed;
    temporary::restrict_intent(intent, controller_.document(), *caller.policy);
  }
  // Another sender can name root as its user, and root can act for another user.
  if (apply != nullptr && (request.sender.uid != 0 || caller.name != "root"))
    if (auto allowed = check_declared_files(controller_.document(), apply->change); !allowed) return allowed;
  const auto id = request.connection;
  if (apply != nullptr) temporary_settings_.add_records(apply->change, std::move(intent), process_of(id));
  if (std::holds_alternative<controller::SubscribeRequest>(*parsed)) {
    subscribers_[id] = request.sender;
    if (flag_of(*request.body, "differences")) sent_cibs_[id] = nullptr;
    // Such a subscriber delays stops.
    if (flag_of(*request.body, "before_stops") && !caller.policy) watchful_.insert(id);
  }
  on_input_(controller::ClientRequest{id, request.number, std::move(*parsed)});
  return {};
}

pid_t Clients::process_of(ConnectionId id) const {
  const auto found = connections_.find(id);
  return found == connections_.end() ? 0 : found->second->peer().pid;
}

void Clients::answer(controller::Reply reply) {
  if (!connections_.contains(reply.connection) || requests_.retry_after_conflict(reply)) return;
  auto members = json::object();
  std::visit(AnswerWriter{members}, reply.answer);
  send_reply(reply.connection, reply.id, std::move(members));
}

void Clients::send_reply(ConnectionId id, std::uint64_t number, json members) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  if (auto& open = open_requests_[id]; open > 0 && open-- == max_open_requests) found->second->pause_reading(false);
  members["id"] = number;
  found->second->send(frame_reply, as_bytes(write_json(members)));
}

void Clients::push(const std::vector<ConnectionId>& to) {
  if (to.empty()) return;
  late_.insert(to.begin(), to.end());
  push_late();
}

void Clients::push_late() {
  if (loop_.now() < next_push_) return late_timer_.at(next_push_, [this] { push_late(); });
  std::set<ConnectionId> ready;
  std::erase_if(late_, [&](ConnectionId id) {
    const auto found = connections_.find(id);
    return found == connections_.end() || (found->second->queued() == 0 && ready.insert(id).second);
  });
  if (!ready.empty()) next_push_ = send_event(ready, /*asks=*/false);
  if (!late_.empty()) late_timer_.after(late_after, [this] { push_late(); });
}

Instant Clients::send_event(const std::set<ConnectionId>& to, bool asks) {
  const auto began = thread_time();
  std::map<Sender, std::vector<ConnectionId>> by_sender;
  for (const auto id : to)
    if (const auto found = subscribers_.find(id); found != subscribers_.end()) by_sender[found->second].push_back(id);
  // The rights are evaluated for each event, because ACLs and groups can change during a subscription.
  std::vector<ConnectionId> unrestricted;
  for (const auto& [sender, ids] : by_sender) {
    const auto caller = callers_.identify(controller_.document(), sender, /*needs_name=*/false);
    if (caller && *caller && !(*caller)->policy)
      unrestricted.insert(unrestricted.end(), ids.begin(), ids.end());
    else if (!caller || thread_time() - began > longest_filtering)
      late_.insert(ids.begin(), ids.end());
    else
      send_snapshot(ids, *caller ? readable_snapshot(controller_, *(*caller)->policy) : pass(caller->error()), asks);
  }
  if (!unrestricted.empty()) send_snapshot(unrestricted, controller_.snapshot(), asks);
  const auto rest = std::min<Duration>(rest_factor * (thread_time() - began), longest_rest);
  return rest < shortest_rest ? Instant() : loop_.now() + rest;
}

/// After an error, ends the subscriptions.
void Clients::send_snapshot(const std::vector<ConnectionId>& to, Result<controller::Snapshot> snapshot, bool asks) {
  if (!snapshot) {
    for (const auto id : to) {
      subscribers_.erase(id);
      connections_.at(id)->close_with(frame_event, as_bytes(write_json({{"error", to_json(snapshot.error())}})));
      loop_.post([this, id] { disconnect(id); });
    }
    return;
  }
  const auto cib = std::make_shared<const std::string>(std::exchange(snapshot->cib, {}));
  auto common = snapshot_json(std::move(*snapshot));
  common.erase("cib");
  if (asks) common["asks"] = true;
  std::map<SharedText, std::string> events;  // by the CIB that the subscriber already has
  for (const auto id : to) {
    const auto sent = sent_cibs_.find(id);
    const auto previous = sent == sent_cibs_.end() ? nullptr : std::exchange(sent->second, cib);
    auto& text = events[previous];
    if (text.empty()) {
      auto event = common;
      event[previous ? "cib_changes" : "cib"] = previous ? cib_changes(*previous, *cib) : json(*cib);
      text = write_json(event);
    }
    connections_.at(id)->send(frame_event, as_bytes(text));
  }
}

bool Clients::warn(std::function<void()> go) {
  // A recent warning has announced all moves of the plan.
  if (watchful_.empty() || loop_.now() < next_warning_) return false;
  asked_ = watchful_;
  go_ = std::move(go);
  next_warning_ = send_event(asked_, /*asks=*/true);
  patience_.after(longest_warning, [this] {
    asked_.clear();
    has_told({});
  });
  return true;
}

void Clients::has_told(ConnectionId id) {
  asked_.erase(id);
  if (!asked_.empty() || !go_) return;
  patience_.cancel();
  std::exchange(go_, {})();
}

void Clients::close() {
  server_.reset();
  for (auto& [id, connection] : connections_) connection->close();
}

}  // namespace relevo::resmgr
