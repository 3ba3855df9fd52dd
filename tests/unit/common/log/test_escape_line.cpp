// Tests that untrusted text, such as a user name, cannot inject lines or control characters into a log.
#include <catch2/catch.hpp>

#include "common/log/escape_line.hpp"

using relevo::log::escape_log_line;

TEST_CASE("log: text of others stays text, on one line", "[log]") {
  CHECK(escape_log_line("nodo1 asks: start\t(ñ, 節点, 🙂)") == "nodo1 asks: start\t(ñ, 節点, 🙂)");
  CHECK(escape_log_line("ana\nerror: forged") == "ana error: forged");
  CHECK(escape_log_line("\x1b[2Jana\r\x7f") == "<1B>[2Jana<0D><7F>");
  CHECK(escape_log_line("a\u202Eb\u200Bc\uFEFF\u0085") == "a<202E>b<200B>c<FEFF><85>");
  CHECK(escape_log_line("\xE2\x80") == "\xE2\x80");
  CHECK(escape_log_line("\xC2") == "\xC2");
}
