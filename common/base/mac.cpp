// Formats a MAC address as ip(8) does.
#include "common/base/mac.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace relevo {

std::string mac_text(const Mac& mac) { return fmt::format("{:02x}", fmt::join(mac, ":")); }

}  // namespace relevo
