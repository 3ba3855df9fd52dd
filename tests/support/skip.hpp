// Lets a Catch2 test report that it could not run. Catch2 2 has no skip of its own.
#pragma once

#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <set>
#include <string>

namespace relevo::test {

/// Prints "skipped: REASON" and makes the program exit with 77 unless another test case fails.
/// The caller then returns from its test case. The other test cases still run.
inline void report_skip(const std::string& reason) {
  static std::set<std::string> reported;
  if (reported.empty()) {
    ::on_exit(
        [](int status, void* /*argument*/) {
          if (status != 0) return;
          std::fflush(nullptr);
          ::_exit(77);
        },
        nullptr);
  }
  if (reported.insert(reason).second) std::printf("\nskipped: %s\n", reason.c_str());
}

}  // namespace relevo::test
