// Decodes and authorizes the requests of local commands, and encodes the replies.
#include "cli/hostd/daemon/local_server.hpp"

#include <pwd.h>

#include "cli/hostd/daemon/system_accounts.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

std::string user_name(uid_t uid) {
  const auto* entry = ::getpwuid(uid);
  return entry == nullptr ? std::to_string(uid) : entry->pw_name;
}

}  // namespace

Status LocalServer::listen(const std::string& path) {
  auto server = io::UnixServer::listen(
      loop_, path, 0660, [this](std::unique_ptr<io::Connection> connection) { serve(std::move(connection)); });
  if (!server) return pass(server.error());
  server_ = std::move(*server);
  return {};
}

void LocalServer::serve(std::unique_ptr<io::Connection> made) {
  const auto id = ++last_id_;
  const std::shared_ptr<io::Connection> connection(std::move(made));
  commands_[id] = connection;
  connection->start(
      [this, weak = std::weak_ptr(connection)](const io::Frame& frame) {
        const auto alive = weak.lock();
        const auto request = resmgr::read_json(as_text(frame.payload));
        if (!alive) return;
        const auto send_frame = [weak](std::uint16_t type, const nlohmann::json& args) {
          if (const auto locked = weak.lock()) locked->send(type, as_bytes(resmgr::write_json(args)));
        };
        const Responder responder{
            [send_frame](const std::string& line) { send_frame(frame_progress, {{"line", line}}); },
            [send_frame](const Reply& reply) {
              send_frame(frame_reply, {{"status", reply.status}, {"answer", reply.body}});
            },
            [send_frame](const UserMessage& host_error) {
              send_frame(frame_progress, with_message(nlohmann::json::object(), "trouble", host_error));
            }};
        if (!request) return responder.end(error_reply(400, request.error().reason));
        const auto operation = text_of(*request, "what");
        const auto args = object_of(*request, "words");
        const auto uid = alive->peer().uid;
        if (uid == 0) return execute_(operation, args, responder);
        // Other local users have the same role as in the web UI.
        const bool is_read_only = operation == "known" || operation == "states" || operation == "shown-certificate";
        accounts_.role_of(user_name(uid), [=, this](const Result<Role>& role) {
          if (!role) return responder.end(error_reply(503, role.error().reason));
          if (*role < (is_read_only ? Role::viewer : Role::admin))
            return responder.end(error_reply(403, msg::hostd::local_request_denied(SystemAccounts::admin_user)));
          execute_(operation, args, responder);
        });
      },
      [this, id](const UserMessage&) { commands_.erase(id); });
}

}  // namespace relevo::cli::hostd
