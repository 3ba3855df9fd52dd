// Fuzz target: any text parses as an SBD configuration or gives an error, and an edit stores any value unchanged.
#include <cstdint>
#include <cstdlib>

#include "common/sbd/config.hpp"
#include "common/sbd/format.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const auto text = as_text({data, size});
  if (const auto config = sbd::parse_config(text); config && config->devices.size() > sbd::max_devices) std::abort();
  if (!sbd::parse_variables(text)) return 0;
  const std::string value(text.substr(0, text.find('\0')));
  auto edited = sbd::parse_variables(sbd::with_variables(text, {{"SBD_DEVICE", value}}));
  if (!edited || (*edited)["SBD_DEVICE"] != value) std::abort();
  return 0;
}
