// The MAC address of an Ethernet interface.
#pragma once

#include <array>
#include <cstdint>
#include <string>

namespace relevo {

using Mac = std::array<std::uint8_t, 6>;

/// Returns a text such as `02:00:5e:00:53:01`.
[[nodiscard]] std::string mac_text(const Mac& mac);

}  // namespace relevo
