// Fail counts and failure times, kept as transient attributes of the node.
#include <fmt/format.h>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/history/entry_id.hpp"

namespace relevo::controller {
namespace {

/// What the count becomes, or nothing for operations that have none (probes).
std::string_view new_count(const cib::Document& cib, const executor::Operation& op) {
  if (op.task == "stop") return "INFINITY";
  if (op.task == "start") return cib::bool_option(cib, "start-failure-is-fatal") ? "INFINITY" : "value++";
  const bool counted =
      op.interval.count() > 0 || op.task == "promote" || op.task == "demote" || model::is_reload(op.task);
  return counted ? "value++" : "";
}

}  // namespace

bool count_failure(cib::Document& cib, std::string_view uuid, const executor::OperationResult& result,
                   std::chrono::milliseconds ran_for) {
  const auto& op = result.operation;
  const auto count = new_count(cib, op);
  if (count.empty() || !is_failure(result)) return false;
  const auto suffix = fmt::format("{}#{}", op.resource, op_history::operation_name(op.task, op.interval));
  const auto on_fail = op.meta.find("on_fail");
  // An ignored failure is remembered by its time only.
  if (on_fail == op.meta.end() || on_fail->second != "ignore")
    attributes::set_transient(cib, uuid, "fail-count-" + suffix, count);
  const auto ended_at = result.last_rc_change.seconds + ran_for.count() / 1000;
  attributes::set_transient(cib, uuid, "last-failure-" + suffix, fmt::format("{}", ended_at));
  return true;
}

bool forget_failures(cib::Document& cib, std::string_view uuid, std::string_view resource) {
  bool any = false;
  for (const auto* kind : {"fail-count-", "last-failure-"})
    for (const auto& name : attributes::transient_names(cib, uuid, fmt::format("{}{}#", kind, resource)))
      any = attributes::remove_transient(cib, uuid, name) || any;
  return any;
}

}  // namespace relevo::controller
