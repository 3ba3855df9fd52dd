// Sends a request to the helper's socket, and reads the progress lines and the reply.
#include "cli/hostd/helper/helper_client.hpp"

#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {

void HelperClient::send(const std::string& operation, const nlohmann::json& args, Responder responder) {
  auto made = io::connect_unix(loop_, path_);
  if (!made)
    return loop_.post([responder = std::move(responder), message = made.error().reason] {
      responder.end(error_reply(503, message));
    });
  const auto id = ++last_id_;
  auto& connection = connections_[id] = std::move(*made);
  const auto end = [this, id, responder](Reply reply) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) return;
    // This runs in a handler of the connection, so destroy the connection only after the handler has returned.
    loop_.post([kept = std::make_shared<std::unique_ptr<io::Connection>>(std::move(found->second))] {});
    connections_.erase(found);
    responder.end(std::move(reply));
  };
  connection->start(
      [responder, end](const io::Frame& frame) {
        const auto message = resmgr::read_json(as_text(frame.payload));
        if (!message || !message->is_object()) return end(error_reply(503, msg::hostd::helper_reply_unreadable()));
        if (frame.type == frame_reply)
          return end(
              {static_cast<unsigned>(resmgr::number_of(*message, "status", 500)), object_of(*message, "answer")});
        if (responder.progress) responder.progress(resmgr::text_of(*message, "line"));
      },
      [end](const UserMessage& reason) { end(error_reply(503, msg::hostd::helper_connection_lost(reason))); });
  connection->send(frame_request, as_bytes(resmgr::write_json({{"what", operation}, {"words", args}})));
}

}  // namespace relevo::cli::hostd
