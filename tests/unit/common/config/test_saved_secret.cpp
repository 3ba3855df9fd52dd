// Tests for the files in which people save a password or an API token.
#include <catch2/catch.hpp>

#include "common/config/saved_secret.hpp"

namespace relevo::config {

TEST_CASE("a password keeps every character of its line, and blank lines are ignored") {
  const auto password = GENERATE(as<std::string>{}, "secret", " two words ", "\"quoted\"", "a=b", "#1", "a\xC2\xA0z");
  for (const auto* start : {"", "\xEF\xBB\xBF", "\n"})
    for (const auto* end : {"", "\n", "\r\n", "\n\n", "\n  ", "\r\n \t\r\n"})
      CHECK(password_in(start + password + end) == password);
}

TEST_CASE("a password file has exactly one line") {
  for (const auto* content : {"", "\n", " \n \n", "one\ntwo\n", "one\rtwo"}) CHECK_FALSE(password_in(content));
  CHECK(password_in(std::string_view("\xFF\xFEp\0w\0\r\0\n\0", 10)) == "pw");
}

TEST_CASE("an API token is found in quotes, in a variable and in a header") {
  const auto token = GENERATE(as<std::string>{}, "dop_v1_0a", "a/b+c==");
  for (const auto& content : {token, " " + token + " \r\n \n", "\"" + token + "\"\n", "HCLOUD_TOKEN=" + token,
                              "# cluster\nexport TOKEN='" + token + "' # new\n", "token = \"" + token + "\"",
                              "Authorization: Bearer " + token})
    CHECK(api_token_in(content) == token);
}

TEST_CASE("a file without exactly one API token is refused") {
  for (const auto* content : {"", "# only a comment", "A=1\nB=2\n", "two words", "TOKEN=\"\"", "\"open"})
    CHECK_FALSE(api_token_in(content));
}

}  // namespace relevo::config
