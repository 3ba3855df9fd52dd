// Decodes and authorizes the requests of local commands, and encodes the replies.
#include "cli/hostd/daemon/local_server.hpp"

#include <pwd.h>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/system_accounts.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/access.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

std::string user_name(uid_t uid) {
  const auto* entry = ::getpwuid(uid);
  return entry == nullptr ? std::to_string(uid) : entry->pw_name;
}

struct Requirement {
  Role role;
  resmgr::Right right;
};

/// An unknown operation has the strictest requirement.
Requirement requirement_of(const OperationRow* operation) {
  using resmgr::Right;
  const auto callers = operation == nullptr ? Callers::admins : operation->callers;
  if (callers == Callers::viewers) return {Role::viewer, Right::read};
  if (callers == Callers::full_viewers) return {Role::viewer, Right::read_all};
  return {Role::admin, callers == Callers::writers ? Right::write_cib : Right::exempt};
}

}  // namespace

void LocalServer::execute_if_allowed(const std::string& user, const std::string& operation, const nlohmann::json& args,
                                     const Responder& responder) {
  const auto required = requirement_of(find_operation(Channel::local_socket, operation, args));
  // Local users have the same role as in the web UI.
  accounts_.role_of(user, [=, this](const Result<Role>& role) {
    if (!role) return responder.end(error_reply(503, role.error().reason));
    if (*role < required.role)
      return responder.end(error_reply(403, msg::hostd::local_request_denied(SystemAccounts::admin_user)));
    resmgr::check_right(loop_, root_, user, required.right, [=, this](const Status& allowed) {
      if (!allowed) return responder.end(error_reply(403, allowed.error().reason));
      execute_(operation, args, responder);
    });
  });
}

Status LocalServer::listen(const io::Root& root) {
  root_ = root;
  auto server =
      io::UnixServer::listen(loop_, root.hostd_socket(), 0660,
                             [this](std::unique_ptr<io::Connection> connection) { serve(std::move(connection)); });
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
        Responder responder{[send_frame](const std::string& line) { send_frame(frame_progress, {{"line", line}}); },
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
        const auto user = uid == 0 ? "root" : user_name(uid);
        responder.sender.user = user;
        if (uid == 0) return execute_(operation, args, responder);
        execute_if_allowed(user, operation, args, responder);
      },
      [this, id](const UserMessage&) { commands_.erase(id); });
}

}  // namespace relevo::cli::hostd
