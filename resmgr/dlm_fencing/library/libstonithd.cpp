// libstonithd.so: the two functions through which dlm_stonith fences a node.
#include <syslog.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <ctime>
#include <new>
#include <utility>

#include "common/io/blocking_wait.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/client.hpp"
#include "membership/corosync/libraries/connection.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/dlm_fencing/fence_wait.hpp"

namespace relevo::dlm_fencing {
namespace {

constexpr auto poll_interval = 500ms;
constexpr auto default_timeout = 120s;

Instant monotonic_now() { return Instant(std::chrono::steady_clock::now().time_since_epoch()); }

/// The node, as the membership daemon knows it. The functions return a negative errno value as their error.
class Target {
 public:
  /// `name` takes precedence over `id`.
  int open(std::uint32_t id, const char* name) {
    if (const auto error = membership_.open(); error != CS_OK) return error == CS_ERR_ACCESS ? -EACCES : -ENOTCONN;
    const auto welcome = membership_.welcome();
    if (!welcome) return -ENOTCONN;
    const auto found = std::ranges::find_if(welcome->nodes, [&](const ipc::NodeEntry& node) {
      return name != nullptr ? node.name == name : node.id == NodeId(id);
    });
    if (found == welcome->nodes.end()) return -ENODEV;
    node_ = *found;
    return 0;
  }

  /// Returns -EAGAIN while the resource manager restarts or synchronizes.
  tl::expected<Facts, int> facts() {
    auto report = membership_.library_report();
    if (!report) return tl::unexpected(-ENOTCONN);
    auto snapshot = resource_manager().and_then([](resmgr::Client&& client) { return client.snapshot(); });
    if (!snapshot && snapshot.error().kind == ErrorKind::permission) return tl::unexpected(-EACCES);
    if (!snapshot || !snapshot->synced) return tl::unexpected(-EAGAIN);
    const auto cib = cib::Document::parse(snapshot->cib);
    if (!cib) return tl::unexpected(-EAGAIN);
    return Facts{.node = node_.id,
                 .name = node_.name,
                 .membership = std::move(*report),
                 .fences = std::move(snapshot->fences),
                 .has_priority_delay = cib::duration_option(*cib, "priority-fencing-delay") > Duration::zero(),
                 .keeps_off = cib::text_option(*cib, "stonith-action") != "reboot"};
  }

  Result<model::Fence> fence(model::FenceOrder order) const {
    order.node = node_.name;
    return resource_manager().and_then([&](resmgr::Client&& client) { return client.fence(order); });
  }

 private:
  static Result<resmgr::Client> resource_manager() {
    return resmgr::Client::connect(io::find_root({}).resmgr_socket());
  }

  corosync::Connection membership_;
  ipc::NodeEntry node_;
};

// This function does not give up after a failure. DLM would then wait for `dlm_tool fence_ack`, and would notice
// neither a later fence nor an administrator's confirmation.
int wait_for_fence(Target& target, model::FenceOrder order) {
  const auto parent = ::getppid();
  std::optional<FenceWait> wait;
  // Only dlm_controld cancels this request. Stop if it has exited, because a later retry could fence a healthy node.
  for (; ::getppid() == parent; io::blocking_wait(poll_interval)) {
    const auto facts = target.facts();
    if (!facts && facts.error() != -EAGAIN) return facts.error();
    if (!facts) continue;
    if (!wait) wait.emplace(*facts, order.timeout, monotonic_now());
    const auto step = wait->next(*facts, monotonic_now());
    if (step == FenceWait::Step::done) return 0;
    if (step == FenceWait::Step::wait) continue;
    order.since_ring = wait->since_ring();
    if (facts->keeps_off) order.action = "off";
    const auto outcome = target.fence(order);
    if (outcome && outcome->state == model::FenceState::success) return 0;
    if (!outcome && outcome.error().kind == ErrorKind::permission) return -EACCES;
    if (outcome || outcome.error().kind != ErrorKind::failed) continue;
    wait->on_failure(monotonic_now());
    ::syslog(LOG_ERR, "%s", msg::client::dlm_fence_failed(facts->name, outcome.error().reason).text().c_str());
  }
  return -ECANCELED;
}

}  // namespace
}  // namespace relevo::dlm_fencing

using namespace relevo;

/// Returns the time of the last successful fence of the node, or 0. With `in_progress`, it returns the current time
/// while a fence is in progress, and 0 otherwise.
extern "C" time_t stonith_api_time(std::uint32_t node_id, const char* name, bool in_progress) try {
  dlm_fencing::Target target;
  // The time is read first, so that a delay can only make the result earlier.
  const WallTime now{::time(nullptr)};
  if (target.open(node_id, name) != 0) return 0;
  const auto facts = target.facts();
  if (!facts) return 0;
  if (in_progress) return dlm_fencing::is_being_fenced(*facts) ? now.seconds : 0;
  return dlm_fencing::last_fence_time(*facts, now).value_or(WallTime{}).seconds;
} catch (const std::bad_alloc&) {
  return 0;
}

/// Fences the node, and returns 0 once it is down. `timeout` limits each attempt, in seconds.
extern "C" int stonith_api_kick(std::uint32_t node_id, const char* name, int timeout, bool off) try {
  dlm_fencing::Target target;
  if (const auto error = target.open(node_id, name); error != 0) return error;
  model::FenceOrder order;
  order.action = off ? "off" : "reboot";
  order.timeout = timeout > 0 ? std::chrono::seconds(timeout) : dlm_fencing::default_timeout;
  order.client = "dlm_stonith";
  return dlm_fencing::wait_for_fence(target, order);
} catch (const std::bad_alloc&) {
  return -ENOMEM;
}
