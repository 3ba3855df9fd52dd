// Parses any bytes as the value of `relevo drill --probe`. A URL must not add lines to the HTTP request.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "cli/hostd/protocol/probe_target.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto target = relevo::cli::hostd::protocol::parse_probe_target({reinterpret_cast<const char*>(data), size});
  if (!target) return 0;
  const auto lines = std::ranges::count(target->http_request, '\n');
  if (target->host.empty() || target->port == 0 || (lines != 0 && lines != 5)) std::abort();
  return 0;
}
