// Fuzz target for the parser of HTTP request headers. An accepted request must have unique, lowercase header names.
// A rejected request must have a 4xx status and a reason.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <set>

#include "common/io/http/head.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::io;
  const std::string text(reinterpret_cast<const char*>(data), size);
  if (const auto lenient = find_lenient_head(text);
      lenient && (lenient->length > size || !lenient->text.ends_with("\r\n\r\n")))
    std::abort();
  if (path_of_target(text).size() > size) std::abort();
  const auto read = read_head(text + "\r\n\r\n", {});
  if (const auto* refusal = std::get_if<HttpRefusal>(&read)) {
    if (refusal->status < 400 || refusal->status > 499 || refusal->why.empty()) std::abort();
    return 0;
  }
  const auto& head = std::get<HttpHead>(read);
  if (head.request.method.empty() || head.request.target.empty() || !head.request.header("transfer-encoding").empty())
    std::abort();
  std::set<std::string> names;
  for (const auto& [name, value] : head.request.headers) {
    const bool has_capitals = std::any_of(name.begin(), name.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
    if (has_capitals || !names.insert(name).second || value.find('\n') != std::string::npos) std::abort();
  }
  return 0;
}
