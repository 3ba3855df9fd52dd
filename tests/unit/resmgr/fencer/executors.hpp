// Runs a fence job against one real executor core per node. Only the agents are simulated.
#pragma once

#include <map>

#include "cluster.hpp"
#include "resmgr/executor/core.hpp"

namespace relevo::fencer::testing {

/// Returns agent metadata. `actions` and `parameters` are names, and `on` holds the attributes of the action `on`.
inline std::string metadata(const std::string& actions, const std::string& on = {},
                            const std::string& parameters = "port plug") {
  std::string text = "<resource-agent><parameters>";
  for (const auto& name : words(parameters)) text += fmt::format("<parameter name='{}'/>", name);
  text += "</parameters><actions>";
  for (const auto& name : words(actions)) text += fmt::format("<action name='{}' {}/>", name, name == "on" ? on : "");
  return text + "</actions></resource-agent>";
}

inline const std::string power_switch = metadata("on off reboot status list monitor");
inline const std::string management_board = metadata("on off reboot status monitor", "", "ip port plug");
inline const std::string fabric_switch = metadata("on off status list monitor", "automatic='1'");
inline const std::string scsi_disk = metadata("on off status list monitor", "on_target='1' automatic='1'");

/// How a simulated agent ends.
struct Exit {
  int code = 0;
  std::string out{}, err{};
};
inline const Exit is_off{2, "Status: OFF\n"};

/// One run of an agent, other than its metadata query.
struct AgentRun {
  std::string node, device;
  Parameters input;
  std::chrono::milliseconds timeout;
  Instant at;

  [[nodiscard]] std::string get(const std::string& name) const { return std::string(option(input, name)); }
};

class Executors {
 public:
  std::map<std::string, std::string> agents;  ///< metadata by device; the default is a power switch
  std::function<Exit(const AgentRun&)> behaviour = [](const AgentRun&) { return Exit{0, "n2\n"}; };
  std::vector<AgentRun> runs;
  Outcome outcome;

  /// Runs a job to its end. Returns the agent runs in the form `a off on n1, b on on n1`.
  std::string run(const cib::Document& document, JobRequest order,
                  const std::vector<std::string>& online = {"n1", "n3"}) {
    runs.clear();
    now_ = {};
    Job job(document, std::move(order), online, "key", 1);
    auto calls = job.start(now_);
    while (!job.outcome()) {
      if (calls.empty()) calls = job.on_time(now_ = job.next_deadline().value());
      const auto call = calls.at(0);
      calls = job.on_result(call.node, execute(call), now_);
    }
    outcome = *job.outcome();
    std::vector<std::string> lines;
    lines.reserve(runs.size());
    for (const auto& one : runs) lines.push_back(fmt::format("{} {} on {}", one.device, one.get("action"), one.node));
    return join(lines, ", ");
  }

  /// Runs an operation on a new executor of that node.
  executor::OperationResult execute(const Call& call) {
    executor::Core core({call.node, "1", {}});
    auto effect = core.step(executor::Execute{call.operation}, now_, {}).effects.at(0);
    while (const auto* spawn = std::get_if<executor::Spawn>(&effect))
      effect = core.step(run_agent(call.node, *spawn), now_, {}).effects.at(0);
    return std::get<executor::OperationResult>(effect);
  }

 private:
  executor::ChildDone run_agent(const std::string& node, const executor::Spawn& spawn) {
    Exit exit{0, agents.contains(spawn.resource) ? agents.at(spawn.resource) : power_switch};
    if (spawn.arguments.empty()) {
      AgentRun one{node, spawn.resource, {}, spawn.timeout, now_};
      for (const auto& line : split(spawn.input, '\n'))
        if (const auto equals = line.find('='); equals != std::string::npos)
          one.input[line.substr(0, equals)] = line.substr(equals + 1);
      exit = behaviour(runs.emplace_back(std::move(one)));
    }
    executor::ChildDone done;
    done.token = spawn.token;
    done.exit_code = exit.code;
    done.out = exit.out;
    done.err = exit.err;
    return done;
  }

  Instant now_;
};

}  // namespace relevo::fencer::testing
