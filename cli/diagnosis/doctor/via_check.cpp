// `relevo vip add` and the takeover checks share this test.
#include "cli/diagnosis/doctor/via_check.hpp"

#include <algorithm>
#include <cerrno>

#include "common/io/fd.hpp"
#include "common/message/codes/via.hpp"
#include "common/net/tcp_probe.hpp"
#include "resmgr/assignment/hook/hook.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::cli::doctor {
namespace {

assignment::HookResult call_hook(assignment::Call call, const io::Root& root, const std::string& node,
                                 const assignment::Parameters& parameters, Duration timeout) {
  auto process = assignment::hook_process(call, parameters, node, root);
  process.timeout = std::min(process.timeout, timeout);
  metadata::add_agent_variables(process.environment, root.prefix);
  return assignment::hook_result(call, parameters, io::run_and_wait(process));
}

}  // namespace

bool has_other_owner(const io::Root& root, const std::string& node,
                     const std::map<std::string, std::string>& parameters) {
  return call_hook(assignment::Call::owner, root, node, parameters, 10s).answer == "other";
}

Result<bool> check_via(const io::Root& root, const std::string& node,
                       const std::map<std::string, std::string>& parameters, Duration timeout) {
  const auto method = model::value_in(parameters, model::via_parameter);
  const auto via = model::parse_via(method);
  if (!via) return fail(msg::via::unknown_method(method));
  // The socket does not listen, or a balancer could take this node for the holder.
  if (via->probe_port != 0 && !io::Fd(net::bind_to_all_addresses(via->probe_port)).valid())
    return fail(msg::via::port_unavailable(via->probe_port, io::errno_text(errno)));
  if (via->hook.empty()) return true;
  const auto result = call_hook(assignment::Call::check, root, node, parameters, timeout);
  using Kind = assignment::HookResult::Kind;
  if (result.kind == Kind::done) return result.answer == "local=yes";
  return fail(result.kind == Kind::temporary ? ErrorKind::try_again : ErrorKind::failed, result.reason);
}

}  // namespace relevo::cli::doctor
