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
class Attempts {
 public:
  /// Returns how long this user must wait at this address. Zero means that the password may be checked now, and the
  /// caller must then call has_ended().
  Duration begin(const std::string& user, const std::string& address, Instant now);
  /// Records the result of a check that begin() allowed. A correct password clears the recorded failures.
  void has_ended(const std::string& user, const std::string& address, bool was_right, Instant now);

 private:
  struct Record {
    int wrong = 0;          ///< failures, each within a minute of the previous failure or of the end of its delay
    Instant last, free_at;  ///< the last failure, and the end of the delay
  };
  void forget_old(Instant now);

  std::map<std::pair<std::string, std::string>, Record> records_;
  std::map<std::string, int> under_way_;  ///< the number of running checks for each address
};

}  // namespace relevo::cli::hostd
