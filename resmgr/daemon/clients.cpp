// Requests of tools as JSON, and the answers.
#include "resmgr/daemon/clients.hpp"

#include <pwd.h>

#include <array>
#include <nlohmann/json.hpp>

#include "common/io/file.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::resmgr {
namespace {

using controller::ConnectionId;
using nlohmann::json;

constexpr auto late_after = std::chrono::milliseconds(50);
/// Nobody feels that a move takes so much longer.
constexpr auto longest_warning = std::chrono::milliseconds(50);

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
  auto out = to_json(Snapshot{std::move(s.cib), std::move(s.local_node), std::move(s.dc), s.quorate,
                              std::move(s.quorum_reason), s.synced, s.idle, std::move(s.fences), std::move(s.holds)});
  for (const auto& [node, name, value] : s.private_attributes)
    out["private_attributes"].push_back({{"node", node}, {"name", name}, {"value", value}});
  return out;
}

struct AnswerWriter {
  json& out;
  void operator()(const controller::Done&) const { out["done"] = true; }
  void operator()(const controller::Snapshot& s) const { out["snapshot"] = snapshot_json(s); }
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
                watchful_.erase(id);
                has_told(id);
                on_input_(controller::ClientGone{id});
              });
}

void Clients::take(ConnectionId id, const io::Frame& frame) {
  const auto found = connections_.find(id);
  if (found == connections_.end() || frame.type != frame_request) return;
  const auto value = read_json(as_text(frame.payload));
  if (!value) return answer({id, 0, value.error()});
  if (text_of(*value, "op") == "told") return has_told(id);
  if (flag_of(*value, "before_stops")) watchful_.insert(id);
  const auto number = number_of(*value, "id");
  auto request = request_from(*value, found->second->peer().uid);
  if (!request) return answer({id, number, request.error()});
  on_input_(controller::ClientRequest{id, number, std::move(*request)});
}

void Clients::answer(const controller::Reply& reply) {
  const auto found = connections_.find(reply.connection);
  if (found == connections_.end()) return;
  json out{{"id", reply.id}};
  std::visit(AnswerWriter{out}, reply.answer);
  found->second->send(frame_reply, as_bytes(write_json(out)));
}

void Clients::push(const std::vector<ConnectionId>& to) {
  if (to.empty()) return;
  const auto text = write_json(snapshot_json(take_snapshot_()));
  for (const auto id : to) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) continue;
    if (found->second->queued() > 0)
      late_.insert(id);
    else
      found->second->send(frame_event, as_bytes(text));
  }
  if (!late_.empty()) late_timer_.after(late_after, [this] { push_late(); });
}

void Clients::push_late() {
  const std::vector<ConnectionId> to(late_.begin(), late_.end());
  late_.clear();
  push(to);
}

bool Clients::warn(std::function<void()> go) {
  if (watchful_.empty()) return false;
  auto event = snapshot_json(take_snapshot_());
  event["asks"] = true;
  const auto text = write_json(event);
  asked_ = watchful_;
  go_ = std::move(go);
  for (const auto id : asked_) connections_.at(id)->send(frame_event, as_bytes(text));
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
