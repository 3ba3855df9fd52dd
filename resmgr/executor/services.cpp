// Maps operations to init script commands, and LSB exit codes to OCF codes.
// Sources: service(8); Linux Standard Base 5.0, "Init Script Actions".
#include "resmgr/executor/services.hpp"

#include "common/base/text.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {
namespace {

/// Returns whether the type may name a unit or an init script, so that service(8) has to choose.
bool uses_service_command(const Operation& op) {
  const auto& agent_class = model::agent_class(op.klass);
  return agent_class.uses_systemd && agent_class.uses_init_script;
}

/// Translates the exit code of `status`. LSB defines 1 to 3 as kinds of "not running", and 4 as "unknown".
/// service(8) returns 4 for a unit that does not exist.
int lsb_status_to_ocf(int exit_code, bool is_script) {
  if (exit_code == 4 && !is_script) return model::ocf_not_installed;
  return exit_code >= 1 && exit_code <= 3 ? model::ocf_not_running : exit_code == 0 ? model::ocf_ok : model::ocf_error;
}

/// Returns whether the result shows that the service is not installed on this host.
bool is_not_installed(const ChildDone& done, const Operation& op) {
  constexpr int no_such_program = 5;  // the LSB code of a start or stop, from scripts and from service(8)
  const auto stderr_has = [&](std::string_view text) { return done.err.find(text) != std::string::npos; };
  return (!is_monitor(op.task) && done.exit_code == no_such_program) ||
         (uses_service_command(op) && stderr_has("unrecognized service"));
}

/// Makes the first line of standard error the exit reason of a failure, unless the script has given a reason.
void set_exit_reason(ChildDone& done) {
  if (done.exit_code == 0 || done.err.find(exit_reason_prefix) != std::string::npos) return;
  const auto first = trim(std::string_view(done.err).substr(0, done.err.find('\n')));
  if (!first.empty()) done.err = std::string(exit_reason_prefix) + std::string(first);
}

}  // namespace

bool is_service(const Operation& op) { return model::agent_class(op.klass).is_system_service; }

bool is_service_task(const Operation& op) {
  // service(8) would take a leading dash for an option.
  return (op.task == "start" || op.task == "stop" || is_monitor(op.task)) && op.type.find('/') == std::string::npos &&
         (!model::agent_class(op.klass).uses_init_script || !op.type.starts_with('-'));
}

Command command_of(const Operation& op) {
  if (!is_service_task(op) || !model::agent_class(op.klass).uses_init_script) return {};
  if (!uses_service_command(op)) return {"/etc/init.d/" + op.type, {is_monitor(op.task) ? "status" : op.task}};
  return {"/usr/sbin/service", {op.type, is_monitor(op.task) ? "status" : op.task}};
}

ChildDone to_ocf_result(ChildDone done, const Operation& op) {
  if (done.is_unit_result || !done.found || !done.started || done.timed_out || done.signal != 0) return done;
  if (is_not_installed(done, op)) {
    // A service that is not installed is not running, so its stop succeeds. A failed stop would get the node fenced.
    done.exit_code = op.task == "stop" ? model::ocf_ok : model::ocf_not_installed;
  } else if (is_monitor(op.task)) {
    done.exit_code = lsb_status_to_ocf(done.exit_code, !uses_service_command(op));
  }
  // Other exit codes are passed on unchanged. OCF adopted them from LSB, and 5 and 7 have the same meaning in both.
  set_exit_reason(done);
  return done;
}

}  // namespace relevo::executor
