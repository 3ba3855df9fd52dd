// Reads any bytes as the facts of two hosts, and judges them.
#include <cstdlib>

#include "cli/diagnosis/doctor/codec.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::doctor;
  const auto facts = relevo::cli::doctor::decode_facts({reinterpret_cast<const char*>(data), size});
  Input input;
  input.hosts = {{"n1", facts}, {"n2", facts}};
  if (overall_grade(judge(input)) != Grade::fail && !facts.error.empty()) std::abort();
  return 0;
}
