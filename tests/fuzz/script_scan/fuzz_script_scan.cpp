// Inspects any bytes as a shell script and as a script in another language. The inspection must finish.
#include <cstdint>

#include "common/script_scan/scan.hpp"
#include "common/script_scan/shell_syntax.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::script_scan;
  const std::string text(reinterpret_cast<const char*>(data), size);
  for (const auto& script : {text, embedded_shell_commands(text)})
    (void)scan_command(script, [](const std::string&) { return std::vector<std::string>(); });
  return 0;
}
