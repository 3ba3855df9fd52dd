// The command is `witness-manager` and one number for each field. A later release may add numbers.
#include "common/witness/manager_report.hpp"

#include <fmt/format.h>

#include <array>

#include "common/base/text.hpp"

namespace relevo::witness {

std::string to_command(const ManagerReport& report) {
  return fmt::format("witness-manager {:d} {:d} {:d} {:d} {} {} {:d} {:d} {:d}", report.is_leaving, report.has_fencing,
                     report.is_in_sync, report.needs_vote, report.active_resources, report.confirmed_sync,
                     report.has_changed_alone, report.cannot_serve, report.peers_need_quorum);
}

std::optional<ManagerReport> parse_manager_report(std::string_view command) {
  const auto parts = words(command);
  constexpr std::size_t numbers_of_0_4 = 7;
  std::array<std::uint64_t, 9> numbers{};
  if (parts.size() <= numbers_of_0_4 || parts[0] != "witness-manager") return std::nullopt;
  for (std::size_t i = 0; i < numbers.size() && i + 1 < parts.size(); ++i) {
    const auto number = parse_uint(parts[i + 1]);
    if (!number) return std::nullopt;
    numbers.at(i) = *number;
  }
  return ManagerReport{.is_leaving = numbers[0] != 0,
                       .has_fencing = numbers[1] != 0,
                       .is_in_sync = numbers[2] != 0,
                       .needs_vote = numbers[3] != 0,
                       .active_resources = static_cast<std::uint32_t>(numbers[4]),
                       .confirmed_sync = numbers[5],
                       .has_changed_alone = numbers[6] != 0,
                       .cannot_serve = numbers[7] != 0,
                       .peers_need_quorum = numbers[8] != 0};
}

}  // namespace relevo::witness
