// Tests for the codes of edit errors, on which the web UI depends.
#include <catch2/catch.hpp>

#include "common/message/codes/edit.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/model/meta_attributes.hpp"

using namespace relevo;

TEST_CASE("change: a forceable error wraps its cause and is mapped to its option", "[verbs]") {
  const cib::Document document;
  const auto cause = msg::edit::invalid_address("x");
  edit::EditResult change;
  change.add_forceable_error({document}, cause, "ip");
  REQUIRE(change.errors.size() == 1);
  CHECK(change.errors.front() == msg::edit::forceable(cause));
  CHECK(change.option_of_error.at(change.errors.front()) == "ip");
}

TEST_CASE("change: the --force hint is removed at any depth", "[verbs]") {
  const auto cause = msg::edit::operation_exists("monitor", "web");
  const auto errors = [](const UserMessage& error) {
    return join_messages({error, msg::edit::conflicting_operation(error, "monitor interval=10s")}, "\n");
  };
  CHECK(edit::without_force_hint(errors(msg::edit::forceable(cause))) == errors(cause));
  CHECK(edit::without_force_hint(errors(cause)) == errors(cause));
  CHECK(edit::without_force_hint(UserMessage()).empty());
}

TEST_CASE("change: an invalid duration has the same message in operations and meta attributes", "[verbs]") {
  CHECK(edit::invalid_duration_message("failure-timeout", "soon") ==
        model::meta_attribute_warning("failure-timeout", "soon"));
}
