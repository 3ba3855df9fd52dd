// Requests of tools as JSON, and the answers.
#include "resmgr/daemon/clients.hpp"

#include <pwd.h>

#include <array>
#include <ctime>
#include <nlohmann/json.hpp>

#include "common/io/file.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/client/differences.hpp"
#include "resmgr/client/protocol.hpp"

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
/// A client with this many unanswered requests is not read until one of them is answered.
constexpr std::size_t max_open_requests = 64;

/// Returns the processor time that this thread has used.
Duration thread_time() {
  timespec used{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

std::string user_name(uid_t uid) {
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 4096> buffer{};
  if (::getpwuid_r(uid, &entry, buffer.data(), buffer.size(), &found) == 0 && found != nullptr) return entry.pw_name;
  return fmt::format("{}", uid);
}

Result<controller::Request> request_from(const json& value, uid_t uid) {
  const auto op = text_of(value, "op");
  if (op == "snapshot") return controller::SnapshotRequest{};
  if (op == "wait_idle") return controller::WaitIdleRequest{};
  if (op == "subscribe") return controller::SubscribeRequest{};
  if (op == "ping") return controller::PingRequest{};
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
  if (op != "apply") return fail(ErrorKind::invalid, msg::resmgrd::unknown_request(op));
  auto change = change_from(value.value("change", json::object()));
  if (!change) return pass(change.error());
  const auto caller = user_name(uid);
  // relevo-hostd speaks for those who have logged in to it.
  if (change->user.empty() || (uid != 0 && caller != "relevo-hostd")) change->user = caller;
  return controller::ApplyRequest{std::move(*change)};
}

json snapshot_json(controller::Snapshot s) {
  auto out = to_json(Snapshot{{}, std::move(s.local_node), std::move(s.dc), s.quorate,
                              std::move(s.quorum_reason), s.synced, s.idle, std::move(s.fences), std::move(s.holds)});
  out["cib"] = std::move(s.cib);  // to_json() would copy it
  for (const auto& [node, name, value] : s.private_attributes)
    out["private_attributes"].push_back({{"node", node}, {"name", name}, {"value", value}});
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

Clients::Clients(io::Loop& loop, OnInput on_input, TakeSnapshot take_snapshot)
    : loop_(loop),
      on_input_(std::move(on_input)),
      take_snapshot_(std::move(take_snapshot)),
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
              [this, id](const UserMessage&) {
                connections_.erase(id);
                late_.erase(id);
                sent_cibs_.erase(id);
                open_requests_.erase(id);
                watchful_.erase(id);
                has_told(id);
                on_input_(controller::ClientGone{id});
              });
}

void Clients::take(ConnectionId id, const io::Frame& frame) {
  const auto found = connections_.find(id);
  if (found == connections_.end() || frame.type != frame_request) return;
  const auto value = read_json(as_text(frame.payload));
  if (value && text_of(*value, "op") == "told") return has_told(id);
  if (++open_requests_[id] == max_open_requests) found->second->pause_reading(true);
  if (!value) return answer({id, 0, value.error()});
  if (flag_of(*value, "differences")) sent_cibs_[id] = nullptr;
  if (flag_of(*value, "before_stops")) watchful_.insert(id);
  const auto number = number_of(*value, "id");
  auto request = request_from(*value, found->second->peer().uid);
  if (!request) return answer({id, number, request.error()});
  on_input_(controller::ClientRequest{id, number, std::move(*request)});
}

void Clients::answer(controller::Reply reply) {
  const auto found = connections_.find(reply.connection);
  if (found == connections_.end()) return;
  if (auto& open = open_requests_[reply.connection]; open > 0 && open-- == max_open_requests) found->second->pause_reading(false);
  json out{{"id", reply.id}};
  std::visit(AnswerWriter{out}, reply.answer);
  found->second->send(frame_reply, as_bytes(write_json(out)));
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
  auto snapshot = take_snapshot_();
  const auto cib = std::make_shared<const std::string>(std::exchange(snapshot.cib, {}));
  auto common = snapshot_json(std::move(snapshot));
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
  const auto rest = std::min<Duration>(rest_factor * (thread_time() - began), longest_rest);
  return rest < shortest_rest ? Instant() : loop_.now() + rest;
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
