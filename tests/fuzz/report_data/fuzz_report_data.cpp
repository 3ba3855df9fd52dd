// Parses any bytes as the report data of another host, and as a log. The result must always be valid report data.
#include <cstdlib>

#include "cli/diagnosis/report/content/log_filter.hpp"
#include "common/base/text.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::cli::cluster_report;
  const std::string text(reinterpret_cast<const char*>(data), size);
  auto host = decode(text).value_or(HostData{});
  LogFilter filter("log", {0, max_time_ms, 500}, std::identity());
  for (const auto& line : relevo::split(redact(text, {"secret"}), '\n')) filter.add(line);
  filter.move_to(host);
  limit_size(host, "n1", 500);
  if (merge_timeline({{"n1", host}}).size() > 500 || !decode(encode(host))) std::abort();
  return 0;
}
