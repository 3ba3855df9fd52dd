// Decides when a request can be checked, and limits the time that the loop spends on restricted users.
#include "resmgr/daemon/request_queue.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "common/message/codes/controller.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::resmgr {
namespace {

constexpr auto queue_poll_interval = std::chrono::milliseconds(5);

/// The controller would keep these requests until the node has synchronized, and then run them under other ACLs.
bool needs_current_acls(std::string_view op) {
  return op == "apply" || op == "cleanup" || op == "fence" || op == "fence_cleanup";
}

}  // namespace

RequestQueue::RequestQueue(io::Loop& loop, const controller::Controller& controller, Callers& callers, Serve serve)
    : loop_(loop), controller_(controller), callers_(callers), serve_(std::move(serve)), timer_(loop) {}

void RequestQueue::add(controller::ConnectionId connection, uid_t uid, nlohmann::json body) {
  Sender sender{uid, text_of(body, "as_user")};
  // Clients of earlier releases name the user only as the author of a change.
  if (const auto change = body.find("change"); change != body.end() && sender.as_user.empty())
    sender.as_user = text_of(*change, "user");
  const auto number = number_of(body, "id");
  serve_or_wait({connection, number, std::move(sender), std::make_shared<const nlohmann::json>(std::move(body)),
                 loop_.now() + controller::Settings{}.request_limit});
}

bool RequestQueue::has_waiting(const ReceivedRequest& request) const {
  return std::any_of(waiting_.rbegin(), waiting_.rend(), [&](const auto& other) {
    return other.connection == request.connection && other.sender == request.sender;
  });
}

void RequestQueue::serve_or_wait(ReceivedRequest request) {
  if (has_waiting(request) || !try_serve(request)) wait(std::move(request));
}

void RequestQueue::wait(ReceivedRequest request) {
  waiting_.push_back(std::move(request));
  if (waiting_.size() > 1) return;
  timer_.after(queue_poll_interval, [this] {
    for (auto& one : std::exchange(waiting_, {})) serve_or_wait(std::move(one));
  });
}

bool RequestQueue::try_serve(const ReceivedRequest& request) {
  const auto op = text_of(*request.body, "op");
  const auto began = loop_.now();
  if (!controller_.is_synced() && needs_current_acls(op) && !callers_.is_exempt(request.sender))
    return began >= request.deadline && serve_(request, fail(ErrorKind::try_again, msg::controller::not_connected()));
  const auto caller = callers_.identify(controller_.document(), request.sender, /*needs_name=*/op == "apply");
  if (!caller) return false;
  if (!*caller || !(*caller)->policy) return serve_(request, *caller);
  if (began < next_restricted_) return false;
  if (op == "apply") unanswered_changes_[{request.connection, request.number}] = {request, controller_.version()};
  const bool is_served = serve_(request, *caller);
  // Filtering a large CIB is slow. A pause of the same length leaves half of the time to the cluster.
  if (const auto ended = loop_.now(); is_served) next_restricted_ = ended + (ended - began);
  return is_served;
}

bool RequestQueue::retry_after_conflict(const controller::Reply& reply) {
  auto checked = unanswered_changes_.extract({reply.connection, reply.id});
  const auto* error = std::get_if<Error>(&reply.answer);
  if (!checked || error == nullptr || error->kind != ErrorKind::not_found) return false;
  auto& [request, version] = checked.mapped();
  if (version == controller_.version() || loop_.now() >= request.deadline) return false;
  wait(std::move(request));
  return true;
}

void RequestQueue::forget(controller::ConnectionId connection) {
  std::erase_if(waiting_, [&](const auto& one) { return one.connection == connection; });
  std::erase_if(unanswered_changes_, [&](const auto& one) { return one.first.first == connection; });
}

}  // namespace relevo::resmgr
