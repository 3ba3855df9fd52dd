// The one place where the output of a resource agent or fence agent enters the cluster.
//
// Only standard error is logged, and exit reasons are taken from it. Standard output holds metadata and plug lists,
// which never leave the executor. It stays unmasked, because a password that equals a node name would break fencing.
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/outcome.hpp"

namespace relevo::executor {

ChildDone Core::accept_output(const Run& run, const std::string& task, ChildDone done, Turn& turn) const {
  const auto& op = run.job.operation;
  const std::set<std::string> none;
  const auto ocf_agent = ocf_agents_.find({op.provider, op.type});
  const auto& private_parameters = run.agent                        ? run.agent->private_parameters
                                   : ocf_agent != ocf_agents_.end() ? ocf_agent->second.private_parameters
                                                                    : none;
  // A password such as "reason" must not damage the prefix by which the exit reason is found.
  std::string masked;
  std::string_view rest = done.err;
  for (auto at = rest.find(exit_reason_prefix); at != std::string_view::npos; at = rest.find(exit_reason_prefix)) {
    masked.append(run.mask.apply(rest.substr(0, at), private_parameters)).append(exit_reason_prefix);
    rest.remove_prefix(at + exit_reason_prefix.size());
  }
  done.err = masked + run.mask.apply(rest, private_parameters);
  turn.out.agent_output.push_back({op.resource, task, op.interval.count() > 0, done.err});
  return done;
}

}  // namespace relevo::executor
