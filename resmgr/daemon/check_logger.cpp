// Reads the results from the controller's CIB, outside the steps of a failover.
#include "resmgr/daemon/check_logger.hpp"

#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::resmgr {
namespace {

/// The local socket numbers its connections from 1, so it never uses this one.
constexpr controller::ConnectionId check_logger_connection(UINT64_MAX - 5);

}  // namespace

void CheckLogger::observe() {
  // The delay merges the many changes of a transition, and lets a failover finish first.
  constexpr auto delay = std::chrono::seconds(2);
  if (is_scheduled_ || controller_.version() == version_) return;
  is_scheduled_ = true;
  timer_.after(delay, [this] { log_changes(); });
}

void CheckLogger::log_changes() {
  is_scheduled_ = false;
  version_ = controller_.version();
  const auto& document = controller_.document();
  // In safe mode, reading the configuration could crash this process again.
  if (!reporter_.needs_update(document) || cib::has_notice(document, cib::safe_mode_notice)) return;
  const auto state = controller_.summary();
  if (!state.synced) return;
  const auto cluster = scheduler::read_cluster_state(document, loop_.wall(), io::utc_offset(loop_.wall()));
  const auto results = check_results::read_results(cluster);
  log::write(reporter_.update(results, state.local_node));
  const auto node = scheduler::find_node(cluster, state.local_node);
  auto kept = reporter_.kept_answers(results, state.local_node);
  if (!node || kept == scheduler::value_of(cluster.nodes[*node].attributes, check_results::kept_answers_attribute))
    return;
  // The reply is ignored. After a refusal, the next change of the CIB repeats the request.
  on_input_(controller::ClientRequest{
      check_logger_connection, ++last_request_,
      controller::AttributeRequest{
          state.local_node, check_results::kept_answers_attribute, std::move(kept), {}, false}});
}

}  // namespace relevo::resmgr
