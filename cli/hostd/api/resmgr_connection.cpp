// Maintains the subscription to the resource manager, and matches its replies to pending requests.
#include "cli/hostd/api/resmgr_connection.hpp"

#include "common/message/codes/api.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr Duration retry_after = 500ms;

}  // namespace

ResmgrConnection::ResmgrConnection(io::Loop& loop, std::string socket, std::function<void()> on_change)
    : loop_(loop), socket_(std::move(socket)), on_change_(std::move(on_change)), retry_(loop) {
  connect();
}

ResmgrConnection::~ResmgrConnection() = default;

void ResmgrConnection::connect() {
  auto connection = io::connect_unix(loop_, socket_);
  if (!connection) {
    retry_.after(retry_after, [this] { connect(); });
    return;
  }
  retry_.cancel();
  connection_ = std::move(*connection);
  connection_->start([this](const io::Frame& frame) { on_frame(frame); },
                     [this](const UserMessage&) { on_disconnect(); });
  request({{"op", "subscribe"}, {"before_stops", true}}, 60s, [](const auto&) {});
}

void ResmgrConnection::on_disconnect() {
  connection_.reset();
  latest_.reset();
  retry_.after(retry_after, [this] { connect(); });
  auto pending = std::exchange(pending_, {});
  for (auto& [id, one] : pending) one.done(fail(ErrorKind::timeout, msg::api::resmgr_disconnected()));
  on_change_();
}

void ResmgrConnection::on_frame(const io::Frame& frame) {
  if (frame.type == resmgr::frame_event) {
    latest_ = std::make_shared<const std::string>(as_text(frame.payload));
    // `asks` means that the resource manager briefly delays a stop until it receives `told`. A text search avoids
    // parsing every snapshot on the event loop.
    is_about_to_stop_ = latest_->find("\"asks\":true") != std::string::npos;
    on_change_();
    if (is_about_to_stop_ && connection_)
      connection_->send(resmgr::frame_request, as_bytes(resmgr::write_json({{"op", "told"}})));
    return;
  }
  if (frame.type != resmgr::frame_reply) return;
  auto answer = resmgr::read_json(as_text(frame.payload));
  if (!answer) return;
  const auto id = resmgr::number_of(*answer, "id");
  if (answer->contains("error")) return complete(id, pass(resmgr::error_from((*answer)["error"])));
  complete(id, std::move(*answer));
}

void ResmgrConnection::complete(std::uint64_t id, Result<json> answer) {
  const auto found = pending_.find(id);
  if (found == pending_.end()) return;
  const auto done = std::move(found->second.done);
  pending_.erase(found);
  done(std::move(answer));
}

void ResmgrConnection::request(json request, Duration limit, Done done) {
  if (auto readable = resmgr::check_readable(request); !readable) return done(pass(readable.error()));
  reconnect_now();
  if (!connection_) return done(fail(ErrorKind::not_connected, msg::api::cluster_not_running()));
  const auto id = ++last_id_;
  request["id"] = id;
  auto& pending = pending_.emplace(id, PendingRequest{std::move(done), io::Timer(loop_)}).first->second;
  pending.timer.after(limit, [this, id] { complete(id, fail(ErrorKind::timeout, msg::api::resmgr_timeout())); });
  connection_->send(resmgr::frame_request, as_bytes(resmgr::write_json(request)));
}

}  // namespace relevo::cli::hostd::api
