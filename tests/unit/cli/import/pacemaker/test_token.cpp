// A migration writes Corosync's default token into a file that has none.
#include <catch2/catch.hpp>

#include "cli/import/pacemaker/token.hpp"

using relevo::cli::migrate::with_explicit_token;

TEST_CASE("migrate: the default token is added once, and an explicit timer is kept", "[migrate]") {
  const std::string edited = "# c\ntotem {\n    token: 3000\n    version: 2\n}\n";
  CHECK(with_explicit_token("# c\ntotem {\n    version: 2\n}\n", "f").value() == edited);
  CHECK(with_explicit_token(edited, "f").value() == edited);
  const std::string fast = "totem {\n    profile: fast\n}\n";
  CHECK(with_explicit_token(fast, "f").value() == fast);
  CHECK_FALSE(with_explicit_token("quorum {\n}\n", "f"));
}
