// Parses any bytes as a health check, and as the value of `relevo drill --probe`.
// A URL must not add lines to the HTTP request.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "common/health/check.hpp"
#include "common/health/probe_target.hpp"
#include "resmgr/model/check_secrets.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::health;
  const std::string text(reinterpret_cast<const char*>(data), size);
  if (tracker_script(check_from_script(text)) != text) std::abort();
  if (const auto check = parse_check(text, loopback_address))
    if (check->is_http() && check_text(*check, loopback_address).find('\n') != std::string::npos) std::abort();
  if (const auto check = parse_check(text, loopback_address))
    if (parse_options(options_text(check->options)).value_or(Options()) != check->options) std::abort();
  if (relevo::model::replace_check_names(text, [](std::string_view name) { return std::string(name); }) != text)
    std::abort();
  (void)relevo::model::line_without_check_secrets(relevo::model::without_check_secrets(script_prefix, text));
  const auto target = parse_probe_target(text);
  if (!target) return 0;
  const auto lines = std::ranges::count(target->http_request, '\n');
  if (target->host.empty() || target->port == 0 || (lines != 0 && lines != 5)) std::abort();
  return 0;
}
