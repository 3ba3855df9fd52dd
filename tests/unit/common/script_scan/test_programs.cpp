// Tests for the search of the programs that a command needs.
#include <catch2/catch.hpp>

#include "common/script_scan/programs.hpp"

namespace relevo::script_scan {

TEST_CASE("the programs of a command exclude those of the shell, and those whose location is not known") {
  using Names = std::set<std::string>;
  CHECK(programs_of("PGPASSWORD=x psql -c 'select 1' | grep -q 1 || exit 1") == Names{"grep", "psql"});
  CHECK(programs_of("if ! /opt/check; then test \"$(id -u)\" = 0; fi") == Names{"/opt/check", "id"});
  CHECK(programs_of("for port in 80 443; do probe $port; done") == Names{"probe"});
  CHECK(programs_of("case $x in up) true;; *) false;; esac").empty());
  CHECK(programs_of("up() { [ -e /run/up ]; }; up; read line </run/state").empty());
  CHECK(programs_of("cd /opt && ./check; $HOME/check").empty());
  CHECK(programs_of("PATH=/opt/bin check").empty());
  CHECK(programs_of(". /etc/functions; is_up").empty());
}

TEST_CASE("the interpreter of a script is read from its first line") {
  using Names = std::vector<std::string>;
  CHECK(interpreters_of("#! /bin/bash -e\nexit") == Names{"/bin/bash"});
  CHECK(interpreters_of("#!/usr/bin/env python3\n") == Names{"/usr/bin/env", "python3"});
  CHECK(interpreters_of("#!").empty());
  CHECK(interpreters_of("exit 0").empty());
}

}  // namespace relevo::script_scan
