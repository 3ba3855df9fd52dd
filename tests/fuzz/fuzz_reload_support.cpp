// Reads any bytes as the metadata of an agent.
#include <cstdint>
#include <cstdlib>

#include "resmgr/executor/reload_support.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto support = relevo::executor::read_reload_support({reinterpret_cast<const char*>(data), size});
  if (!support) return 0;
  const auto& names = support->restart_parameters;
  if (support->action.empty() ? !names.empty() : !names.starts_with(' ') || !names.ends_with(' ')) std::abort();
  return 0;
}
