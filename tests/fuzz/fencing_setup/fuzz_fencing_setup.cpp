// Parses any bytes as the output of `ipmitool lan print`, and as the list of machines that a fence agent prints.
#include <cstdint>
#include <cstdlib>

#include "cli/plans/fencing/devices.hpp"
#include "cli/plans/fencing/hosts.hpp"
#include "common/base/address.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace plan = relevo::cli::fencing_plan;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (const auto address = plan::bmc_address_in(text); !address.empty() && !relevo::parse_ip(address)) std::abort();
  if (plan::machine_named("node1.example.com", text).find_first_of(",\n") != std::string::npos) std::abort();
  return 0;
}
