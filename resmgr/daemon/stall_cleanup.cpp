// Requests one cleanup for each resource, shortly after the stall has ended.
#include "resmgr/daemon/stall_cleanup.hpp"

#include <unistd.h>

#include <utility>

#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::resmgr {
namespace {

constexpr controller::ConnectionId stall_cleanup_connection(UINT64_MAX - 1);
/// The DC raises the fail count when it gets the result, and the cleanup must come after that.
constexpr auto stall_cleanup_delay = std::chrono::seconds(2);

}  // namespace

StallCleanup::StallCleanup(io::Loop& loop, std::function<void(controller::Input)> on_input)
    : on_input_(std::move(on_input)), timer_(loop) {}

void StallCleanup::on_disk_answered(const std::string& node) {
  node_ = node;
  for (const auto& resource : std::exchange(failed_, {})) {
    log::write(Level::notice, msg::resmgrd::clearing_stalled_start(resource));
    send_later(resource);
  }
}

void StallCleanup::on_result(const executor::OperationResult& result, const std::string& node,
                             const std::string& lease_dir) {
  const auto& operation = result.operation;
  if (!model::is_address_agent(operation.klass, operation.provider, operation.type)) return;
  const bool is_missing = operation.task == "monitor" && result.rc == model::ocf_not_running;
  // After a start, a missing address is a new failure.
  if (!is_missing && operation.task != "start") return;
  if (::unlink(net::given_up_path(lease_dir, operation.resource).c_str()) != 0) return;
  if (!is_missing || operation.interval.count() == 0) return;
  log::write(Level::notice, msg::resmgrd::clearing_given_up_address(operation.resource));
  node_ = node;
  send_later(operation.resource);
}

void StallCleanup::observe(const controller::Output& output) {
  for (const auto& reply : output.replies) {
    if (reply.connection != stall_cleanup_connection) continue;
    const auto request = sent_.extract(reply.id);
    const auto* error = std::get_if<Error>(&reply.answer);
    const bool may_succeed_later =
        error != nullptr && error->kind != ErrorKind::not_found && error->kind != ErrorKind::invalid;
    if (!request.empty() && may_succeed_later) send_later(request.mapped());
  }
}

void StallCleanup::send_later(const std::string& resource) {
  due_.insert(resource);
  timer_.after(stall_cleanup_delay, [this] {
    for (const auto& due : std::exchange(due_, {})) {
      sent_[++last_request_] = due;
      on_input_(controller::ClientRequest{stall_cleanup_connection, last_request_,
                                          controller::CleanupRequest{due, node_, false}});
    }
  });
}

}  // namespace relevo::resmgr
