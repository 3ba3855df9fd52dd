// Selects the values that the controller records for the result of an operation.
#include "resmgr/controller/replica/history_entry.hpp"

#include <optional>
#include <string>

#include "resmgr/executor/reload_support.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/history/transition_key.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/feature_set.hpp"

namespace relevo::controller {
namespace {

std::string digest_of_listed(const executor::Operation& op, std::string_view names) {
  auto listed = op.parameters;
  std::erase_if(listed, [&](const auto& entry) { return names.find(" " + entry.first + " ") == std::string_view::npos; });
  return model::operation_digest(listed, op.interval, op.timeout);
}

/// What nobody planned (an urgent stop, a state seen from outside) still says what was expected of it: without that the
/// result could not be told from a failure.
std::string key_of(const executor::Operation& op) {
  if (!op.transition_key.empty()) return op.transition_key;
  return op_history::unplanned_transition_key(0, op.expected_rc, "00000000-0000-4000-8000-000000000000");
}

std::optional<std::string_view> meta_value(const executor::Operation& op, const std::string& name) {
  const auto found = op.meta.find(name);
  if (found == op.meta.end()) return std::nullopt;
  return found->second;
}

}  // namespace

void write_entry(op_history::Entry entry, std::string_view node, const executor::OperationResult& result) {
  const auto& op = result.operation;
  // `values` holds only views of these strings.
  const auto key = key_of(op);
  const auto exit_reason = result.exit_reason.text();
  const auto digest = model::operation_digest(op.parameters, op.interval, op.timeout);
  op_history::EntryValues values;
  values.resource = op.resource;
  values.task = op.task;
  values.interval = op.interval;
  values.origin = "controller";
  values.feature_set = model::feature_set;
  values.transition_key = key;
  values.exit_reason = exit_reason;
  values.node = node;
  values.call_id = result.call_id;
  values.rc = result.rc;
  values.status = result.status;
  values.changed_at = result.last_rc_change;
  values.exec_time = result.exec_time;
  values.queue_time = result.queue_time;
  if (op_history::is_migration_step(op.task)) {
    values.migrate_source = meta_value(op, "migrate_source");
    values.migrate_target = meta_value(op, "migrate_target");
  }
  values.digest = digest;
  std::string restart_digest;
  if (const auto names = meta_value(op, executor::restart_parameters_attribute)) {
    restart_digest = digest_of_listed(op, *names);
    values.restart_parameters = names;
    values.restart_digest = restart_digest;
  }
  if (op.interval.count() > 0) values.ignores_failures = meta_value(op, "on_fail") == "ignore";
  values.is_stop_only = op.task == "stop" && meta_value(op, "multiple_active") == "stop_only";
  entry.write(values);
}

}  // namespace relevo::controller
