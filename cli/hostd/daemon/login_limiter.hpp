// Limits the rate of password checks. Failures delay only the same user at the same address, and never lock an account,
// because administrators must be able to log in during an outage. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "common/base/time.hpp"

namespace relevo::cli::hostd {

/// The login rate limiter. The web UI, pcs clients and other hosts share one instance.
class LoginLimiter {
 public:
  /// Returns how long this user must wait at this address. Zero means that the password may be checked now, and the
  /// caller must then call record_result().
  Duration begin(const std::string& user, const std::string& address, Instant now);
  /// Records the result of a check that begin() allowed. A correct password clears the recorded failures.
  void record_result(const std::string& user, const std::string& address, bool succeeded, Instant now);

 private:
  struct Record {
    int failures = 0;  ///< failures, each within a minute of the previous failure or of the end of its delay
    Instant last_failure, blocked_until;  ///< the last failure, and the end of the delay
  };
  void remove_expired(Instant now);

  std::map<std::pair<std::string, std::string>, Record> records_;
  std::map<std::string, int> running_checks_;  ///< the number of running checks for each address
};

}  // namespace relevo::cli::hostd
