// Where agents are on this host's disk. No processes here.
#pragma once

#include <string>
#include <vector>

#include "common/message/message.hpp"

namespace relevo::resmgr {

/// Ours, as this installation has them, then the system's.
[[nodiscard]] std::vector<std::string> default_ocf_folders();

struct AgentFile {
  std::string path;  ///< empty: no folder has it
  bool executable = false;
  std::string version{};  ///< changes when the file is replaced or edited; only find_agent() sets it
};

/// The first executable FOLDER/PROVIDER/TYPE, else the first that is there at all.
[[nodiscard]] AgentFile find_agent(const std::vector<std::string>& folders, const std::string& provider,
                                   const std::string& type);

/// The program of that name in the first of the folders that has it.
[[nodiscard]] AgentFile find_fence_agent(const std::vector<std::string>& folders, const std::string& type);

/// The program of that path.
[[nodiscard]] AgentFile program_at(const std::string& path);
/// Reads the start of a program and of its interpreter, so that the kernel can execute them without waiting for a disk.
void preload_program(const std::string& path);
/// Why an agent that is there was not executed: names the interpreter that its first line asks for when that is what is
/// missing.
[[nodiscard]] UserMessage why_not_executed(const std::string& path, const UserMessage& system_words);

}  // namespace relevo::resmgr
