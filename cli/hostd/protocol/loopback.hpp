// The loopback address test that the commands and relevo-hostd share.
#pragma once

#include <string_view>

#include "common/base/address.hpp"

namespace relevo::cli::hostd::protocol {

/// Returns whether the text is an address in 127.0.0.0/8, or `::1`. Returns false for a host name.
[[nodiscard]] inline bool is_loopback_address(std::string_view text) {
  return (text.starts_with("127.") && parse_ip(text)) || text == "::1";
}

}  // namespace relevo::cli::hostd::protocol
