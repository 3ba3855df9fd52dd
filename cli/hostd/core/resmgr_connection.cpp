// Matches the replies of the resource manager to pending requests.
#include "cli/hostd/core/resmgr_connection.hpp"

#include <nlohmann/json.hpp>

#include "common/message/codes/api.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {

using nlohmann::json;

ResmgrConnection::ResmgrConnection(io::Loop& loop, std::string socket, std::string acl_user)
    : loop_(loop), socket_(std::move(socket)), acl_user_(std::move(acl_user)) {}

ResmgrConnection::~ResmgrConnection() = default;

void ResmgrConnection::connect() {
  auto connection = io::connect_unix(loop_, socket_);
  if (!connection) return;
  connection_ = std::move(*connection);
  connection_->start([this](const io::Frame& frame) { on_frame(frame); },
                     [this](const UserMessage&) { on_disconnect(); });
}

void ResmgrConnection::on_disconnect() {
  connection_.reset();
  auto pending = std::exchange(pending_, {});
  for (auto& [id, one] : pending) one.done(fail(ErrorKind::timeout, msg::api::resmgr_disconnected()));
}

void ResmgrConnection::on_frame(const io::Frame& frame) {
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
  if (!connection_) connect();
  if (!connection_) return done(fail(ErrorKind::not_connected, msg::api::cluster_not_running()));
  const auto id = ++last_id_;
  request["id"] = id;
  if (!acl_user_.empty()) request["as_user"] = acl_user_;
  auto& pending = pending_.emplace(id, PendingRequest{std::move(done), io::Timer(loop_)}).first->second;
  pending.timer.after(limit, [this, id] { complete(id, fail(ErrorKind::timeout, msg::api::resmgr_timeout())); });
  connection_->send(resmgr::frame_request, as_bytes(resmgr::write_json(request)));
}

void ResmgrConnection::snapshot(Duration limit, std::function<void(Result<resmgr::Snapshot>)> done) {
  request({{"op", "snapshot"}}, limit, [done = std::move(done)](Result<json> answer) {
    if (!answer) return done(pass(answer.error()));
    done(resmgr::snapshot_from((*answer)["snapshot"]));
  });
}

}  // namespace relevo::cli::hostd
