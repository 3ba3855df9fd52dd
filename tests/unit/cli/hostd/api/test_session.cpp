// Tests for the encrypted session cookie, the rate limit on password attempts, and the cache of user roles.
#include <catch2/catch.hpp>

#include "cli/hostd/api/role_cache.hpp"
#include "cli/hostd/api/session.hpp"
#include "cli/hostd/daemon/login_limiter.hpp"

using namespace relevo;
using namespace relevo::cli::hostd::api;
using relevo::cli::hostd::LoginLimiter;
using relevo::cli::hostd::Role;

namespace {

const SessionKey key{1, 2, 3};
const Session ana{"ana", "0123", digest_of("page key"), {1000}, {1900}, {44200}};

}  // namespace

TEST_CASE("session: decryption requires the session key and the browser's key, and fails after the session expires",
          "[hostd_page]") {
  const auto sealed = encrypt_session(ana, key, {7});
  CHECK(decrypt_session(sealed, "page key", key, {1500}) == ana);
  CHECK_FALSE(decrypt_session(sealed, "another", key, {1500}));
  CHECK_FALSE(decrypt_session(sealed, "", key, {1500}));
  CHECK_FALSE(decrypt_session(sealed, "page key", SessionKey{1}, {1500}));
  CHECK(decrypt_session(sealed, "page key", key, {44199}));
  CHECK_FALSE(decrypt_session(sealed, "page key", key, {44200}));
  CHECK(sealed.find("ana") == std::string::npos);
}

TEST_CASE("session: decryption fails if the cookie has a flipped bit, is truncated or has an extra character",
          "[hostd_page]") {
  const auto sealed = encrypt_session(ana, key, {7});
  for (std::size_t i = 0; i < sealed.size(); ++i) {
    for (int bit = 0; bit < 8; ++bit) {
      auto changed = sealed;
      changed[i] = static_cast<char>(changed[i] ^ (1 << bit));
      CHECK_FALSE(decrypt_session(changed, "page key", key, {1500}));
    }
    CHECK_FALSE(decrypt_session(sealed.substr(0, i), "page key", key, {1500}));
  }
  CHECK_FALSE(decrypt_session(sealed + "A", "page key", key, {1500}));
}

TEST_CASE("session: the cookie is host-only, Secure and HttpOnly, and is found only by its exact name",
          "[hostd_page]") {
  CHECK(set_cookie("x") == "__Host-relevo=x; Secure; HttpOnly; SameSite=Strict; Path=/");
  CHECK(set_cookie("") == "__Host-relevo=; Secure; HttpOnly; SameSite=Strict; Path=/; Max-Age=0");
  CHECK(find_cookie("a=1; __Host-relevo=x; b=2") == "x");
  CHECK(find_cookie("__Host-relevo2=x; X__Host-relevo=y").empty());
}

TEST_CASE("login limiter: after five wrong passwords the delay doubles up to 60 s, only for that user and address",
          "[hostd_page]") {
  LoginLimiter attempts;
  Instant now{1h};
  const auto try_wrong = [&](const std::string& address) {
    const auto wait = attempts.begin("ana", address, now);
    if (wait == Duration{}) attempts.record_result("ana", address, false, now);
    return wait;
  };
  for (int i = 0; i < 5; ++i) CHECK(try_wrong("10.0.0.1") == Duration{});
  CHECK(try_wrong("10.0.0.1") == 1s);
  CHECK(try_wrong("10.0.0.2") == Duration{});
  CHECK(attempts.begin("eva", "10.0.0.1", now) == Duration{});
  for (const auto wait : {1s, 2s, 4s, 8s, 16s, 32s, 60s, 60s}) {
    CHECK(attempts.begin("ana", "10.0.0.1", now) == wait);
    now += wait;
    CHECK(try_wrong("10.0.0.1") == Duration{});
  }
}

TEST_CASE("login limiter: failed logins expire after one minute", "[hostd_page]") {
  LoginLimiter attempts;
  Instant now{1h};
  for (int i = 0; i < 20; ++i) {
    if (i % 4 == 0) now += 61s;
    CHECK(attempts.begin("ana", "10.0.0.1", now) == Duration{});
    attempts.record_result("ana", "10.0.0.1", false, now);
  }
}

TEST_CASE("role cache: a role is valid for 4 s, and for one minute as a fallback if the account cannot be checked",
          "[hostd_page]") {
  const Instant start{1h};
  RoleCache roles;
  CHECK_FALSE(roles.recent("ana", start));
  CHECK_FALSE(roles.stale_fallback("ana", start));
  roles.store("ana", Role::admin, start);
  CHECK(roles.recent("ana", start + 3s) == Role::admin);
  // An open event stream is checked every 5 s, and a removed account must lose access within 10 s.
  CHECK_FALSE(roles.recent("ana", start + 4s));
  CHECK(roles.stale_fallback("ana", start + 50s) == Role::admin);
  CHECK(roles.recent("ana", start + 53s) == Role::admin);
  CHECK_FALSE(roles.stale_fallback("ana", start + 61s));
  roles.store("ana", Role::none, start + 62s);
  CHECK_FALSE(roles.recent("ana", start + 62s));
}

TEST_CASE("login limiter: a correct password causes no delay, and each address is limited to two concurrent checks",
          "[hostd_page]") {
  LoginLimiter attempts;
  const Instant now{1h};
  for (int i = 0; i < 4; ++i) {
    REQUIRE(attempts.begin("ana", "10.0.0.1", now) == Duration{});
    attempts.record_result("ana", "10.0.0.1", i == 3, now);
  }
  REQUIRE(attempts.begin("ana", "10.0.0.1", now) == Duration{});
  REQUIRE(attempts.begin("eva", "10.0.0.1", now) == Duration{});
  CHECK(attempts.begin("ana", "10.0.0.1", now) > Duration{});
  CHECK(attempts.begin("ana", "10.0.0.2", now) == Duration{});
}
