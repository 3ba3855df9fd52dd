// Reads the progress of a live migration from the operation history.
#include "resmgr/controller/replica/migrations.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/history/entry_id.hpp"

namespace relevo::controller {

std::map<std::string, std::string> recorded_arrivals(const cib::Document& cib, std::string_view uuid) {
  std::map<std::string, std::string> sources;
  const auto prefix = arrival_attribute("");
  for (const auto& name : attributes::transient_names(cib, uuid, prefix))
    sources.emplace(name.substr(prefix.size()), attributes::transient(cib, uuid, name).value_or(""));
  return sources;
}

void clear_transient_except_arrivals(cib::Document& cib, std::string_view uuid) {
  const auto arrivals = recorded_arrivals(cib, uuid);
  attributes::clear_transient(cib, uuid);
  for (const auto& [resource, source] : arrivals)
    attributes::set_transient(cib, uuid, arrival_attribute(resource), source);
}

std::string migration_target(const executor::Operation& operation) {
  if (operation.task != "migrate_to") return {};
  const auto target = operation.meta.find("migrate_target");
  return target != operation.meta.end() ? target->second : std::string();
}

op_history::Entry last_migration(HistoryView history, std::string_view uuid, std::string_view resource) {
  return history.find(uuid, resource).find(op_history::operation_key(resource, "migrate_to", {}));
}

bool is_migration_running(HistoryView history, std::string_view resource) {
  const auto& cib = history.cib();
  for (const auto& state : cib.section("status").children("node_state")) {
    const auto uuid = xml::attribute_or(state, "id");
    if (!last_migration(history, uuid, resource).is_pending()) continue;
    // A lost source may continue until it is fenced. Without fencing, the cluster assumes that it has stopped.
    const auto source = standing(cib, uuid);
    if (source == Standing::lost ? cib::bool_option(cib, "stonith-enabled") : source != Standing::left) return true;
  }
  return false;
}

std::vector<std::string> obsolete_migration_entries(const executor::OperationResult& result) {
  const auto& resource = result.operation.resource;
  if (result.operation.task != "stop" || result.status != model::OpStatus::done || is_failure(result)) return {};
  return {op_history::operation_key(resource, "migrate_to", {}),
          op_history::operation_key(resource, "migrate_from", {})};
}

bool repeats_running_migration(HistoryView history, std::string_view uuid, const executor::Operation& operation) {
  return operation.task == "migrate_to" && last_migration(history, uuid, operation.resource).is_pending();
}

std::optional<std::string> conflicting_arrival(const cib::Document& cib, const OpRequest& request) {
  if (request.operation.task != "start" && request.operation.task != "migrate_to") return std::nullopt;
  const auto attribute = arrival_attribute(request.operation.resource);
  for (const auto& state : cib.section("status").children("node_state")) {
    const auto node = xml::attribute_or(state, "uname");
    const auto uuid = xml::attribute_or(state, "id");
    if (node == request.node || !attributes::transient(cib, uuid, attribute)) continue;
    // Without fencing, the cluster assumes that an absent node runs nothing. So it does for a removed node.
    const auto target = standing(cib, uuid);
    const bool is_absent = target == Standing::lost || target == Standing::left;
    if (!is_absent || (cib::bool_option(cib, "stonith-enabled") && xml::child(cib.section("nodes"), "node", uuid)))
      return std::string(node);
  }
  return std::nullopt;
}

bool settles_arrival(HistoryView history, const executor::OperationResult& result) {
  const auto& operation = result.operation;
  if (result.status == model::OpStatus::pending || result.status == model::OpStatus::cancelled) return false;
  // The scheduler's own probe does not count, because it may have looked before the resource arrived.
  const bool shows_state = operation.task == "migrate_from" || operation.task == "start" || operation.task == "stop" ||
                           operation.transition_key == arrival_probe_key;
  return shows_state && !is_migration_running(history, operation.resource);
}

}  // namespace relevo::controller
