// Tests that untrusted text, such as a user name, cannot inject lines or control characters into a log.
#include <catch2/catch.hpp>

#include "common/log/plain_line.hpp"

using relevo::log::plain_line;

TEST_CASE("log: text of others stays text, on one line", "[log]") {
  CHECK(plain_line("nodo1 asks: start\t(ñ, 節点, 🙂)") == "nodo1 asks: start\t(ñ, 節点, 🙂)");
  CHECK(plain_line("ana\nerror: forged") == "ana error: forged");
  CHECK(plain_line("\x1b[2Jana\r\x7f") == "<1B>[2Jana<0D><7F>");
  CHECK(plain_line("a\u202Eb\u200Bc\uFEFF\u0085") == "a<202E>b<200B>c<FEFF><85>");
  CHECK(plain_line("\xE2\x80") == "\xE2\x80");
  CHECK(plain_line("\xC2") == "\xC2");
}
