// Keeps one small file for each running agent process, so that the next resource manager can find the process.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/io/child.hpp"

namespace relevo::resmgr {

/// The content of one file. The first line is written before the agent starts, the second line afterwards.
struct AgentRecord {
  std::uint64_t tag = 0;    ///< identifies the process until `pid` is known; see AgentRecords::run()
  pid_t session = 0;        ///< the resource manager's session, which the agent inherits
  std::string resource;     ///< empty for a fence agent
  pid_t pid = 0;            ///< 0 if the resource manager died before it wrote the second line
  std::uint64_t start = 0;  ///< see ProcessInfo
};

/// Parses the content of a record. Returns nothing if the first line is incomplete, in which case no agent was started.
[[nodiscard]] std::optional<AgentRecord> parse_agent_record(std::string_view text);

/// Starts agent processes and records each one in a directory. KilledAgents reads that directory after a restart.
class AgentRecords {
 public:
  /// Takes over the record of a killed agent, whose process group may not be empty yet.
  using OnKilled = std::function<void(std::string path, AgentRecord record)>;

  AgentRecords(std::string directory, OnKilled on_killed);

  /// Does what io::Child::run() does, and keeps a record until the process has exited or `on_killed` has it.
  std::unique_ptr<io::Child> run(io::Loop& loop, io::ChildSpec spec, std::function<void(io::ChildResult)> on_done);

 private:
  std::string directory_;
  OnKilled on_killed_;
  std::uint64_t last_tag_;
  bool is_failing_ = false;  ///< the last record could not be written, and that was logged
};

}  // namespace relevo::resmgr
