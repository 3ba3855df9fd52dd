// Takes arbitrary text as the memory map and the cgroups of a process.
#include <cstdint>
#include <string_view>

#include "cli/plans/update/replaced_code.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::cli::update;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  (void)maps_replaced_code(text);
  OutdatedServices().add(service_of_process(text));
  return 0;
}
