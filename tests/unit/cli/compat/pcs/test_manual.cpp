// Tests for the errors about unknown and unimplemented pcs commands.
#include <catch2/catch.hpp>

#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/pcs.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pcs.hpp"

using namespace relevo;
using namespace relevo::cli;

TEST_CASE("pcs: an unimplemented command names its alternative", "[pcs]") {
  CHECK(pcs::implements({"cluster", "kill"}));
  CHECK_FALSE(pcs::implements({"cluster"}));
  const Error error = pcs::unknown_subcommand("cluster", "kill").value();
  CHECK(error.kind == ErrorKind::unsupported);
  CHECK(error.reason == msg::pcs::unimplemented_command("cluster kill", msg::pcs::alternative_cluster_kill()));
}

TEST_CASE("pcs: an unknown command gets a suggestion or the list of subcommands", "[pcs]") {
  CHECK(pcs::unknown_subcommand("resource", "creat").value().reason ==
        msg::pcs::unknown_command("resource creat", msg::general::did_you_mean("create")));
  CHECK(pcs::unknown_subcommand("resource", "zzzzzzzzzz").value().reason.is(msg::pcs::unknown_command_with_choices));
  CHECK(pcs::unknown_subcommand("node", "").value().reason.is(msg::pcs::subcommand_missing));
}
