// The bounded pattern compiler: its limits, and its agreement with regcomp(3) on small patterns.
#include "resmgr/model/pattern.hpp"

#include <regex.h>

#include <array>
#include <catch2/catch.hpp>

#include "common/base/rng.hpp"

using relevo::model::Pattern;

namespace {

std::string repeated(const std::string& text, int times) {
  std::string out;
  for (int i = 0; i < times; ++i) out += text;
  return out;
}

std::string compile_error(const std::string& text) {
  const auto pattern = Pattern::compile(text);
  return pattern ? "" : pattern.error().message;
}

/// The C library's result in the form that Pattern::match() returns.
std::optional<Pattern::Groups> libc_match(const regex_t& compiled, const std::string& text) {
  std::array<regmatch_t, 10> found{};
  if (regexec(&compiled, text.c_str(), found.size(), found.data(), 0) != 0) return std::nullopt;
  Pattern::Groups groups;
  for (const auto& group : found)
    groups.push_back(group.rm_so < 0 ? ""
                                     : text.substr(static_cast<std::size_t>(group.rm_so),
                                                   static_cast<std::size_t>(group.rm_eo - group.rm_so)));
  return groups;
}

}  // namespace

TEST_CASE("A pattern that exceeds a limit is refused with the limit") {
  using Catch::Contains;
  CHECK_THAT(compile_error(repeated("(", 20000) + "x" + repeated(")", 20000)), Contains("the limit is 1024"));
  CHECK_THAT(compile_error(repeated("(", 33) + "x" + repeated(")", 33)), Contains("32 levels"));
  CHECK_THAT(compile_error("a{256}"), Contains("greater than 255"));
  CHECK_THAT(compile_error("a{1,99999999999999999999999}"), Contains("greater than 255"));
  CHECK_THAT(compile_error("(((a{255}){255}){255}){255}"), Contains("4096 elements"));
  CHECK_THAT(compile_error("a{200}{200}{200}"), Contains("4096 elements"));
  CHECK_THAT(compile_error(repeated("a{255}", 17)), Contains("4096 elements"));
  CHECK_THAT(compile_error("(a*)*\\1"), Contains("back-references"));
  CHECK_THAT(compile_error("web["), Contains("']' is missing"));
  CHECK(compile_error(repeated("(", 32) + "x" + repeated(")", 32)).empty());
  CHECK(compile_error(repeated("x", 1024)).empty());
  CHECK(compile_error("a{255}").empty());
}

TEST_CASE("Patterns that stall a backtracking matcher finish") {
  const auto text = repeated("a", 300);
  for (const auto& source : {std::string("(a*)*b"), std::string("(a|aa)+b"), "a" + repeated("+", 200) + "b",
                             repeated("(\\b|a?)*", 100) + "b", std::string("(.*){200}b"), std::string("(){255}b")}) {
    const auto pattern = Pattern::compile(source);
    REQUIRE(pattern);
    CHECK_FALSE(pattern->matches(text));
    CHECK(pattern->matches(text + "b"));
  }
}

TEST_CASE("Typical patterns capture the same groups as regexec") {
  for (const char* source :
       {"^web-(.*)$", "(ip|vip)-([0-9]+)", "^(.*)-(.*)$", "([[:alpha:]]+)([[:digit:]]{1,2})?", "(web|web-1)(-a)?",
        "\\<(\\w+)\\>$", "^([^-]*-)+", "[]x-]+(1)", "((w)(e)(b))|(d)(b)", "(.)(.)(.)(.)(.)(.)(.)(.)(.)(.)"}) {
    regex_t compiled{};
    REQUIRE(regcomp(&compiled, source, REG_EXTENDED) == 0);
    const auto pattern = Pattern::compile(source);
    for (const char* text : {"web-1-a", "web-", "vip-10", "my-ip-7-backup", "db123", ""}) {
      INFO(source << " on " << text);
      CHECK((pattern && pattern->match(text) == libc_match(compiled, text)));
    }
    regfree(&compiled);
  }
}

TEST_CASE("Random patterns are accepted and matched as regcomp does") {
  static constexpr std::array tokens{"a",    "a",    "b",   "b",     "-",   ".",     "(",    "(",
                                     ")",    ")",    "|",   "*",     "+",   "?",     "[",    "]",
                                     "[^a]", "[ab]", "{",   "}",     "{2}", "{,2}",  "^",    "$",
                                     ",",    "\\w",  "\\W", "{1,2}", "\\.", "[a-b]", "{1,}", "[[:alpha:]]"};
  relevo::Rng rng(1);
  const auto random = [&rng] { return rng.next(); };
  int accepted = 0;
  for (int round = 0; round < 5000; ++round) {
    std::string source;
    for (auto left = 1 + random() % 7; left > 0; --left) source += tokens[random() % tokens.size()];
    INFO(source);
    regex_t compiled{};
    const bool libc_accepts = regcomp(&compiled, source.c_str(), REG_EXTENDED | REG_NOSUB) == 0;
    const auto pattern = Pattern::compile(source);
    CHECK(pattern.has_value() == libc_accepts);
    if (!libc_accepts) continue;
    ++accepted;
    for (int i = 0; pattern && i < 6; ++i) {
      std::string text;
      for (auto left = random() % 6; left > 0; --left) text += "aab-"[random() % 4];
      INFO(text);
      CHECK(pattern->matches(text) == (regexec(&compiled, text.c_str(), 0, nullptr, 0) == 0));
    }
    regfree(&compiled);
  }
  CHECK(accepted > 1000);
}
