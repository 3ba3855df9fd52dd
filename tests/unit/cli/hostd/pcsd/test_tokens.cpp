// Tests for the credentials that replace a password: the tokens of pcs clients and the join tokens for new hosts.
#include <sodium/utils.h>

#include <catch2/catch.hpp>
#include <cstring>

#include "cli/hostd/daemon/join_tokens.hpp"
#include "cli/hostd/daemon/tokens.hpp"

using namespace relevo;
using namespace relevo::cli::hostd;

namespace {

constexpr WallTime today{1'800'000'000};
constexpr std::int64_t day = 24 * 3600;

struct TokenBook {
  SharedStore book;
  StoreWriter writer = [this](const std::string& name, nlohmann::json value) { book.put(name, std::move(value), "a"); };
  std::string give(const std::string& user, WallTime now = today) {
    return issue_token(book, writer, "nodo1", user, "10.0.0.9", now);
  }
};

int compared = 0;

}  // namespace

/// Replaces libsodium's constant-time comparison, so that a test can check that it is called.
extern "C" int sodium_memcmp(const void* const a, const void* const b, std::size_t size) {
  ++compared;
  return std::memcmp(a, b, size) == 0 ? 0 : -1;
}

TEST_CASE("tokens: a wrong token is compared in constant time", "[hostd_compat]") {
  TokenBook notes;
  const auto token = notes.give("ana");
  compared = 0;
  CHECK_FALSE(owner_of_token(notes.book, std::string(token.size(), 'a'), today));
  CHECK(compared == 1);
}

TEST_CASE("tokens: the shared store identifies the owner of a token but does not contain the token", "[hostd_compat]") {
  TokenBook notes;
  const auto ana = notes.give("ana"), olga = notes.give("olga");
  CHECK(ana.size() == 64);
  CHECK(owner_of_token(notes.book, ana, today) == "ana");
  CHECK(owner_of_token(notes.book, olga, today) == "olga");
  CHECK_FALSE(owner_of_token(notes.book, ana.substr(1), today));
  CHECK_FALSE(owner_of_token(notes.book, "", today));
  CHECK(notes.book.text().find(ana) == std::string::npos);
}

TEST_CASE("tokens: a token is valid for 90 days or until it is revoked", "[hostd_compat]") {
  TokenBook notes;
  const auto token = notes.give("ana"), other = notes.give("ana");
  CHECK(owner_of_token(notes.book, token, {today.seconds + 90 * day - 1}));
  CHECK_FALSE(owner_of_token(notes.book, token, {today.seconds + 90 * day}));
  CHECK(list_tokens(notes.book, today).size() == 2);
  CHECK_FALSE(revoke_tokens(notes.book, notes.writer, "nodo1/7"));
  CHECK(revoke_tokens(notes.book, notes.writer, "nodo1/1"));
  CHECK_FALSE(owner_of_token(notes.book, token, today));
  CHECK(owner_of_token(notes.book, other, today));
  CHECK(revoke_tokens(notes.book, notes.writer, "all"));
  CHECK(list_tokens(notes.book, today).empty());
}

TEST_CASE("tokens: the oldest token is dropped when repeated logins exceed 100 tokens", "[hostd_compat]") {
  TokenBook notes;
  const auto first = notes.give("ana");
  for (int i = 1; i <= 100; ++i) notes.give("ana", {today.seconds + i});
  CHECK(list_tokens(notes.book, today).size() == 100);
  CHECK_FALSE(owner_of_token(notes.book, first, today));
}

TEST_CASE("join tokens: a token is valid for one use within ten minutes, and its text form can be parsed",
          "[hostd_compat]") {
  const auto now = Instant{} + 1h;
  JoinTokenStore invitations;
  const auto secret = invitations.add("172.31.0.11", now), late = invitations.add("172.31.0.11", now);
  CHECK_FALSE(invitations.consume("", now));
  CHECK_FALSE(invitations.consume(secret.substr(1), now));
  CHECK(invitations.consume(secret, now + 9min) == "172.31.0.11");
  CHECK_FALSE(invitations.consume(secret, now + 9min));
  CHECK_FALSE(invitations.consume(late, now + 10min));

  const JoinToken made{"nodo1.example.com", "fd00::1", 2224, "a+/=", secret};
  const auto read = JoinToken::parse(" " + made.to_string() + "\n");
  REQUIRE(read);
  CHECK(read->to_string() == made.to_string());
  for (const auto* wrong : {"", "a,b,c,d,e", "a,b,0,d,e", "a,b,2224,d", "a,b,2224,d,", ",b,2224,d,e", "a,b,2224,d,e,f"})
    CHECK_FALSE(JoinToken::parse(wrong));
}
