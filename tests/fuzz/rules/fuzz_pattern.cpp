// Compiles the first line of the input as a pattern and matches it against the rest. Any input must give a result or
// an error, and every captured group must be a part of the whole match.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "resmgr/model/pattern.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string input(data, data + size);
  const auto end = input.find('\n');
  const auto pattern = relevo::model::Pattern::compile(input.substr(0, end));
  if (!pattern || end == std::string::npos) return 0;
  const auto groups = pattern->match(input.substr(end + 1, 256));
  if (!groups) return 0;
  for (const auto& group : *groups)
    if (groups->front().find(group) == std::string::npos) std::abort();
  return 0;
}
