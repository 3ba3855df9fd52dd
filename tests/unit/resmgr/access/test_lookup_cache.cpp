// Tests that a slow user or group lookup blocks nothing else.
#include <catch2/catch.hpp>
#include <future>

#include "resmgr/daemon/lookup_cache.hpp"

TEST_CASE("a lookup that hangs counts as failed, and does not delay other lookups", "[acl]") {
  using namespace std::chrono_literals;
  std::promise<void> release;
  const auto look_up = [released = release.get_future().share()](int key) {
    if (key == 1) released.wait();
    return std::optional(key * 10);
  };
  relevo::resmgr::LookupCache<int, int> cache(look_up, 1h, 20ms);
  const auto becomes = [&](int key, std::optional<int> wanted) {
    for (int attempt = 0; attempt < 30000; ++attempt) {
      if (const auto* found = cache.find(key); found != nullptr && *found == wanted) return true;
      std::this_thread::sleep_for(1ms);
    }
    return false;
  };
  CHECK(cache.find(1) == nullptr);
  CHECK(becomes(2, 20));
  CHECK(becomes(1, std::nullopt));
  release.set_value();
  CHECK(becomes(1, 10));
}
