// Sources: org.freedesktop.systemd1(5), and RFC 1035, section 4.1.
#include "cli/diagnosis/trial/plan/findings.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/trial.hpp"

namespace relevo::cli::trial {

UserMessage unit_problem(const relevo::doctor::UnitProperties& unit, bool is_main) {
  const auto id = unit.value("Id"), state = unit.value("ActiveState"), type = unit.value("Type");
  if (state == "failed" || unit.value("SubState").starts_with("auto-restart"))
    return msg::trial::unit_failed(id, unit.value("Result"));
  // The unit of an init script stays active after its daemon has died.
  if (state == "active")
    return type == "forking" && unit.value("SubState") == "exited" ? msg::trial::unit_exited(id) : UserMessage();
  const bool is_skipped = unit.value("ConditionResult") == "no" || unit.value("Result") == "exec-condition";
  if (state == "reloading" || (!is_main && (is_skipped || type == "oneshot"))) return {};
  return is_skipped ? msg::trial::unit_skipped(id) : msg::trial::unit_exited(id);
}

std::string queried_name(std::string_view packet) {
  constexpr std::size_t udp_and_dns_headers = 8 + 12, max_name = 253, type_a = 1, type_aaaa = 28;
  const auto byte = [&](std::size_t at) -> std::size_t {
    return at < packet.size() ? static_cast<unsigned char>(packet[at]) : 0;
  };
  std::string name;
  auto at = (byte(0) & 0xfU) * 4 + udp_and_dns_headers;
  for (; byte(at) != 0 && name.size() <= max_name; at += byte(at) + 1)
    name += (name.empty() ? "" : ".") + to_lower(packet.substr(at + 1, byte(at)));
  const auto type = byte(at + 1) << 8U | byte(at + 2);
  const bool is_valid =
      name.size() <= max_name && name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_") == std::string::npos;
  return is_valid && (type == type_a || type == type_aaaa) ? name : "";
}

}  // namespace relevo::cli::trial
