// Sets, keeps and removes shutdown locks.
#include "resmgr/controller/replica/shutdown_locks.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::controller {
namespace {

constexpr const char* lock_attribute = "shutdown-lock";

bool may_be_active_anywhere(HistoryView history, std::string_view resource) {
  const bool has_fencing = cib::bool_option(history.cib(), "stonith-enabled");
  for (const auto& state : history.cib().section("status").children("node_state")) {
    // Without fencing, a lost node keeps its history although its resources have been started elsewhere.
    const auto uuid = xml::attribute_or(state, "id");
    if (!has_fencing && standing(history.cib(), uuid) == Standing::lost) continue;
    if (op_history::may_be_active(history.find(uuid, resource))) return true;
  }
  return false;
}

}  // namespace

void update_shutdown_locks(HistoryView history, std::string_view uuid, const executor::OperationResult& result) {
  const auto& op = result.operation;
  if (result.status == model::OpStatus::pending || result.status == model::OpStatus::cancelled) return;
  const auto& cib = history.cib();
  if (op.task == "start" || (op.task == "monitor" && op.interval.count() == 0 && result.rc == model::ocf_ok)) {
    for (const auto& state : cib.section("status").children("node_state"))
      remove_shutdown_lock(history, xml::attribute_or(state, "id"), op.resource);
    return;
  }
  if (op.task != "stop" || is_failure(result) || model::is_fence_class(op.klass) || op.meta.contains("clone")) return;
  const auto requested = attributes::transient(cib, uuid, "shutdown").value_or("0");
  if (requested == "0" || !cib::bool_option(cib, "shutdown-lock")) return;
  // A stop also follows a live migration or a failed probe. The resource then belongs to another node.
  if (const auto entries = history.find(uuid, op.resource); entries && !may_be_active_anywhere(history, op.resource))
    xml::set_attribute(entries.element(), lock_attribute, requested);
}

std::map<std::string, std::string> shutdown_locks(HistoryView history, std::string_view uuid) {
  std::map<std::string, std::string> locks;
  for (const auto resource : history.node(uuid).resources())
    if (const auto time = xml::attribute(resource.element(), lock_attribute)) locks.emplace(resource.id(), *time);
  return locks;
}

void restore_shutdown_locks(HistoryView history, std::string_view uuid,
                            const std::map<std::string, std::string>& locks) {
  for (const auto& [resource, time] : locks)
    if (const auto entries = history.find_or_create(uuid, resource))
      xml::set_attribute(entries.element(), lock_attribute, time);
}

bool remove_shutdown_lock(HistoryView history, std::string_view uuid, std::string_view resource) {
  const auto entries = history.find(uuid, resource);
  if (!entries.element().remove_attribute(lock_attribute)) return false;
  if (!entries.element().first_child()) history.remove(uuid, resource);
  return true;
}

}  // namespace relevo::controller
