// Sends the `access` request, and decides what applies while the resource manager is stopped.
#include "resmgr/client/access.hpp"

#include <unistd.h>

#include <array>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

#include "common/io/acl_marker.hpp"
#include "common/io/file.hpp"
#include "common/io/unix_socket.hpp"
#include "common/message/codes/acl.hpp"
#include "resmgr/cib/acl/policy.hpp"
#include "resmgr/client/accounts.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::resmgr {
namespace {

/// In the order of Right.
constexpr std::array<const char*, 5> right_names{"read", "read_all", "write_resource", "write_cib", "exempt"};
/// Longer than the resource manager waits for a group lookup.
constexpr auto access_timeout = std::chrono::seconds(10);

Status cannot_check(const std::string& user) { return fail(ErrorKind::permission, msg::acl::cannot_check(user)); }

/// One open request of check_right(). Its timer owns it.
struct RightQuery {
  explicit RightQuery(io::Loop& loop) : timer(loop) {}

  void finish(const Status& result) {
    connection.reset();
    timer.cancel();
    if (done) std::exchange(done, {})(result);
  }

  io::Timer timer;
  std::unique_ptr<io::Connection> connection;
  std::function<void(const Status&)> done;
};

}  // namespace

nlohmann::json access_request(Right right, const std::optional<std::string>& resource) {
  nlohmann::json request{{"op", "access"}, {"right", right_names.at(static_cast<std::size_t>(right))}};
  if (resource) request["resource"] = *resource;
  return request;
}

std::optional<Right> parse_right(std::string_view name) {
  for (std::size_t i = 0; i < right_names.size(); ++i)
    if (name == right_names[i]) return static_cast<Right>(i);
  return std::nullopt;
}

bool is_restricted(const io::Root& root, const std::string& user) {
  return !cib::acl::is_exempt(user) && io::file_exists(io::acl_marker_path(root));
}

Status require_right(const io::Root& root, Right right, const std::string& resource) {
  auto client = Client::connect(root.resmgr_socket(), access_timeout);
  if (!client && client.error().kind == ErrorKind::permission) return pass(client.error());
  if (!io::file_exists(io::acl_marker_path(root))) return {};
  const auto answer = client ? client->check_access(right, resource) : pass(client.error());
  if (answer) return {};
  if (answer.error().kind == ErrorKind::permission) return pass(answer.error());
  const auto user = look_up_name(::geteuid()).value_or(std::to_string(::geteuid()));
  return cib::acl::is_exempt(user) ? Status{} : cannot_check(user);
}

void check_right(io::Loop& loop, const io::Root& root, const std::string& user, Right right,
                 std::function<void(const Status&)> done) {
  if (!is_restricted(root, user)) return done({});
  auto connection = io::connect_unix(loop, root.resmgr_socket());
  // Without a name, the resource manager would check the rights of this process.
  if (!connection || user.empty()) return done(cannot_check(user));
  const auto query = std::make_shared<RightQuery>(loop);
  query->connection = std::move(*connection);
  query->done = std::move(done);
  const auto finish = [weak = std::weak_ptr(query)](const Status& result) {
    if (const auto alive = weak.lock()) alive->finish(result);
  };
  query->timer.after(access_timeout, [query, user] { query->finish(cannot_check(user)); });
  query->connection->start(
      [finish, user](const io::Frame& frame) {
        const auto answer = read_json(as_text(frame.payload));
        if (answer && flag_of(*answer, "done")) return finish({});
        finish(answer && answer->contains("error") ? pass(error_from((*answer)["error"])) : cannot_check(user));
      },
      [finish, user](const UserMessage&) { finish(cannot_check(user)); });
  auto request = access_request(right, "");
  request["as_user"] = user;
  query->connection->send(frame_request, as_bytes(write_json(request)));
}

}  // namespace relevo::resmgr
