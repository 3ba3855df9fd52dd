// Each observation is one word: a tag and its fields, separated by commas.
#include "resmgr/takeover/observations.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"

namespace relevo::takeover {
namespace {

/// In the order of their bits.
constexpr std::array start_flags{&StartEvidence::has_passed, &StartEvidence::has_passed_without_peers,
                                 &StartEvidence::has_failed, &StartEvidence::sought_peers};

bool is_failure(const StartEvidence& start) { return start.state >= StartState::start_failed; }

std::string start_word(std::uint32_t key, const StartEvidence& start) {
  unsigned flags = 0;
  for (std::size_t bit = 0; bit < start_flags.size(); ++bit)
    if (start.*start_flags.at(bit)) flags |= 1U << bit;
  return fmt::format("{},{},{},{},{},{},{}", is_failure(start) ? "s:" : "s", key, static_cast<int>(start.state),
                     start.at, static_cast<int>(start.obstacle), start.covered, flags);
}

void read_start(const std::vector<std::string>& fields, Observations& out) {
  std::array<std::uint32_t, 6> numbers{};
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const auto number = i + 1 < fields.size() ? parse_uint(fields[i + 1]) : std::nullopt;
    if (!number || *number > UINT32_MAX) return;
    numbers.at(i) = static_cast<std::uint32_t>(*number);
  }
  const auto [key, state, at, obstacle, covered, flags] = numbers;
  if (state > static_cast<unsigned>(StartState::trial_failed) || obstacle > static_cast<unsigned>(Obstacle::cancelled))
    return;
  auto& start = out.starts[key] = {static_cast<StartState>(state), at, static_cast<Obstacle>(obstacle), covered};
  for (std::size_t bit = 0; bit < start_flags.size(); ++bit) start.*start_flags.at(bit) = (flags >> bit & 1U) != 0;
}

}  // namespace

std::string encode_observations(const Observations& observations, std::size_t max_size) {
  std::string text;
  const auto append = [&](const std::string& word) {
    if (text.size() + word.size() < max_size) text += (text.empty() ? "" : " ") + word;
  };
  for (const auto& [device, target] : observations.failed_queries) append(fmt::format("f:,{},{}", device, target));
  for (const auto& [resource, check] : observations.storage_failures) append(fmt::format("d:,{},{}", resource, check));
  for (const auto& [key, start] : observations.starts)
    if (is_failure(start)) append(start_word(key, start));
  for (const auto& one : observations.closed_ports)
    append(fmt::format("c:,{},{},{},{}", one.resource, one.protocol, one.first, one.last));
  for (const auto& [key, start] : observations.starts)
    if (!is_failure(start)) append(start_word(key, start));
  if (const auto data = encode_data_paths(observations.data, max_size - std::min(max_size, text.size() + 1));
      !data.empty())
    append(data);
  return text;
}

Observations decode_observations(std::string_view text) {
  Observations out;
  out.data = decode_data_paths(text);
  for (const auto& word : words(text)) {
    const auto fields = split(word, ',');
    if (fields.size() < 3) continue;
    const auto number = [&](std::size_t index) { return parse_uint(fields[index]).value_or(0); };
    if (fields[0] == "s" || fields[0] == "s:") read_start(fields, out);
    if (fields[0] == "f:") out.failed_queries.emplace(static_cast<std::uint32_t>(number(1)), fields[2]);
    if (fields[0] == "d:") out.storage_failures[fields[1]] = fields[2];
    if (fields[0] == "c:" && fields.size() >= 5) out.closed_ports.insert({fields[1], fields[2], number(3), number(4)});
  }
  return out;
}

}  // namespace relevo::takeover
