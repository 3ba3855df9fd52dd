// Parses any bytes as an environment file. Each result must be a valid environment entry, and must survive being
// quoted and parsed again.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "resmgr/model/agent_variables.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  relevo::model::AgentVariables first, second;
  relevo::model::parse_agent_variables({reinterpret_cast<const char*>(data), size}, "file", first);
  std::string quoted;
  for (const auto& [name, value] : first.values) {
    if (name.empty() || name.find('=') != std::string::npos || (name + value).find('\0') != std::string::npos)
      std::abort();
    quoted += name + "='";
    for (const char c : value) quoted += c == '\'' ? "'\\''" : std::string(1, c);
    quoted += "'\n";
  }
  relevo::model::parse_agent_variables(quoted, "file", second);
  if (second.values != first.values || !second.warnings.empty()) std::abort();
  return 0;
}
