// Fuzz target: any text is rejected, or parses as a health check or a listen address that is consistent with the text.
#include <cstdint>
#include <cstdlib>

#include "cli/hostd/protocol/metrics_address.hpp"
#include "common/base/bytes.hpp"
#include "resmgr/model/health.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  using cli::hostd::protocol::parse_metrics_address;
  const std::string text(as_text({data, size}));
  for (const auto& path : {text, "resource/" + text})
    if (const auto check = model::parse_health_check(path); check && check->kind >= model::HealthCheck::Kind::started)
      if (check->resource.empty() || !path.starts_with("resource/" + check->resource)) std::abort();
  if (const auto address = parse_metrics_address(text)) {
    if (address->port == 0) std::abort();
    if (address->family != Address::Family::none && parse_metrics_address(to_string(*address)) != address) std::abort();
  }
  return 0;
}
