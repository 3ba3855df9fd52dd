// Converts the results in the status to the CRM_notify_* variables of the external agent.
#include "cli/compat/pacemaker/crm_mon/external_agent.hpp"

#include <unistd.h>

#include <algorithm>
#include <tuple>
#include <vector>

#include <fmt/format.h>

#include "common/io/child.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::cli::crm_mon {
namespace {

struct Notification {
  std::int64_t at = 0, call = 0;
  std::map<std::string, std::string> variables;  ///< without the prefix CRM_notify_

  [[nodiscard]] std::string key() const {
    auto text = fmt::format("{} {}", at, call);
    for (const auto& [name, value] : variables) text += " " + value;
    return text;
  }
};

void add_operation_results(const status::ClusterView& cluster, std::vector<Notification>& results) {
  for (const auto& history : cluster.history)
    for (const auto& op : history.operations) {
      const auto status = static_cast<model::OpStatus>(op.status);
      if (status == model::OpStatus::pending) continue;
      const auto description = status == model::OpStatus::done ? std::string(model::agent_result(op.rc))
                                                               : std::string(model::status_text(op.status));
      results.push_back({op.at,
                         op.call,
                         {{"node", history.node},
                          {"rsc", history.resource},
                          {"task", op.task == "probe" ? "monitor" : op.task},
                          {"desc", description},
                          {"rc", std::to_string(op.rc)},
                          {"target_rc", std::to_string(op.expected_rc)},
                          {"status", std::to_string(op.status)}}});
    }
}

void add_fencing_results(const status::ClusterView& cluster, std::vector<Notification>& results) {
  for (const auto& fence : cluster.fences) {
    if (fence.state == resmgr::FenceState::pending) continue;
    const bool failed = fence.state == resmgr::FenceState::failed;
    const auto description = fmt::format("Operation {} of {} for {}@{}: {}", fence.action, fence.target, fence.client,
                                         fence.origin, failed ? fence.reason : "OK");
    results.push_back({fence.at.seconds,
                       0,
                       {{"node", fence.target},
                        {"task", "st_notify_fence"},
                        {"desc", description},
                        {"rc", failed ? "1" : "0"},
                        {"target_rc", "0"},
                        {"status", "0"}}});
  }
}

}  // namespace

void ExternalAgent::report_new_results(const status::ClusterView& cluster) {
  if (options_.external_agent.empty()) return;
  std::vector<Notification> results;
  add_operation_results(cluster, results);
  if (options_.watch_fencing) add_fencing_results(cluster, results);
  std::stable_sort(results.begin(), results.end(),
                   [](const auto& a, const auto& b) { return std::tie(a.at, a.call) < std::tie(b.at, b.call); });
  std::set<std::string> keys;
  // A failure has two history entries, so equal results are reported once.
  for (const auto& result : results)
    if (const auto [key, is_first] = keys.insert(result.key()); is_first && known_ && !known_->contains(*key))
      run(result.variables);
  known_ = std::move(keys);
}

void ExternalAgent::run(const std::map<std::string, std::string>& variables) const {
  io::ChildSpec spec{options_.external_agent, {}, {}, std::chrono::seconds(30)};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view variable(*entry);
    spec.environment.emplace(variable.substr(0, variable.find('=')), variable.substr(variable.find('=') + 1));
  }
  spec.environment["CRM_notify_recipient"] = options_.external_recipient;
  for (const auto& [name, value] : variables) spec.environment["CRM_notify_" + name] = value;
  // The daemon has no terminal and the live view owns its screen, so the agent's output and exit code are dropped.
  (void)io::run_and_wait(spec);
}

}  // namespace relevo::cli::crm_mon
