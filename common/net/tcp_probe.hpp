// Tests whether a TCP service accepts a connection, and whether it answers an HTTP request.
#pragma once

#include <string>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::net {

/// Connects to the address and its port. Blocks for at most `limit`.
Status probe_tcp(const Address& target, Duration limit);
/// Sends a GET request for `path`, and succeeds if the status is 2xx or 3xx. Blocks for at most `limit`.
/// `host` is the Host header. If it is empty, the header has the address.
Status probe_http(const Address& target, const std::string& host, const std::string& path, Duration limit);

}  // namespace relevo::net
