// Reads any bytes as the published takeover results and check answers of a node.
// What was read must survive a round trip.
#include <cstdlib>

#include "resmgr/model/check_answers.hpp"
#include "resmgr/takeover/comparison.hpp"
#include "resmgr/takeover/record.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::takeover;
  const auto record = decode_record({reinterpret_cast<const char*>(data), size});
  if (decode_record(encode_record(record)) != record) std::abort();
  const auto listeners = decode_listeners({reinterpret_cast<const char*>(data), size});
  if (listeners && decode_listeners(encode_listeners(*listeners)) != listeners) std::abort();
  const auto observations = decode_observations({reinterpret_cast<const char*>(data), size});
  if (decode_observations(encode_observations(observations, SIZE_MAX)) != observations) std::abort();
  const auto comparison = decode_comparison({reinterpret_cast<const char*>(data), size});
  if (decode_comparison(encode_comparison(comparison, SIZE_MAX)) != comparison) std::abort();
  const auto answers = relevo::model::read_check_answers({reinterpret_cast<const char*>(data), size});
  if (relevo::model::read_check_answers(relevo::model::check_answers_text(answers)).size() != answers.size())
    std::abort();
  return 0;
}
