// An operation on a resource and its result, as they travel between controller and executor.
#pragma once

#include <chrono>
#include <map>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {

/// What to run.
struct Operation {
  std::string resource;
  std::string klass, provider, type;
  std::string task;                       ///< start, stop, monitor, cancel, meta-data, validate-all, ...
  std::chrono::milliseconds interval{0};  ///< nonzero: recurring; identity (resource, task, interval)
  std::chrono::milliseconds timeout{20000};
  std::chrono::milliseconds start_delay{0};
  std::map<std::string, std::string> parameters;
  std::map<std::string, std::string> meta;  ///< CRM_meta_* without the prefix
  int expected_rc = model::ocf_ok;
  std::string transition_key;  ///< `action:transition:expected-rc:DC-uuid`, copied into the result
};

struct OperationResult {
  Operation operation;
  int call_id = 0;
  int rc = model::ocf_unknown;
  model::OpStatus status = model::OpStatus::pending;
  UserMessage exit_reason;
  std::chrono::milliseconds exec_time{0}, queue_time{0};
  WallTime last_rc_change, last_run;
  bool first = true;  ///< recurring: first result or changed (only those are reported)
};

/// Gives the record of an active resource the agent and the parameters with which a probe has found it running.
/// Returns whether the record has changed.
///
/// The definition can change in maintenance mode. A stop with the old one would succeed without stopping what the
/// probe has found, and the resource would then start on a second node.
bool adopt_definition(Operation& active, const Operation& probe);

[[nodiscard]] Bytes encode(const Operation& operation);
Result<Operation> decode_operation(BytesView bytes);
/// The encoding holds only the English text of the exit reason. decode_result() returns that text verbatim.
[[nodiscard]] Bytes encode(const OperationResult& result);
Result<OperationResult> decode_result(BytesView bytes);

}  // namespace relevo::executor
