// The HTTP and HTTPS probe. The tracker runs this agent for it, and so does not load OpenSSL.
#pragma once

#include "common/base/address.hpp"
#include "common/base/time.hpp"
#include "common/health/check.hpp"

namespace relevo::agents {

/// Sends a GET request to `target`, and succeeds if the check accepts the status. Blocks for at most `limit`.
Status probe_http(const health::Check& check, const Address& target, Duration limit);

}  // namespace relevo::agents
