// Tests for the order of the parts of a sequence, and for its revert.
#include <catch2/catch.hpp>

#include "common/message/codes/procedure.hpp"
#include "resmgr/procedure/sequence.hpp"

namespace relevo::procedure {
namespace {

/// A sequence of the actions a, b and c. Their reverts are A, B and C.
struct Letters {
  Letters() {
    for (const auto* pair : {"aA", "bB", "cC"}) steps.add(letter(pair[0]), letter(pair[1]));
  }
  Part letter(char name) {
    return action([this, name]() -> Status {
      performed += name;
      return failing.find(name) == std::string::npos ? Status()
                                                     : fail(ErrorKind::timeout, verbatim(std::string(1, name)));
    });
  }
  Step next(const Outcome& outcome = {}) { return steps.next(document, conditions, outcome); }
  Status run(const Outcome& first = {}) {
    auto step = next(first);
    while (!step.is_last()) step = next(Outcome::of(step.perform()));
    return step.result();
  }

  cib::Document document = cib::Document::parse(R"(<cib epoch="1" num_updates="0" admin_epoch="0"><configuration>
    <crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>)")
                               .value();
  forecast::Conditions conditions = forecast::Conditions::of_file({{}, {}});
  Sequence steps{&msg::procedure::reverted, &msg::procedure::revert_failed};
  std::string performed, failing;
};

}  // namespace

TEST_CASE_METHOD(Letters, "sequence: a failure reverts the finished parts in reverse order") {
  failing = "c";
  const auto result = run();
  CHECK(performed == "abcBA");
  CHECK(result.error().reason == msg::procedure::reverted("c"));
  CHECK(result.error().kind == ErrorKind::timeout);
}

TEST_CASE_METHOD(Letters, "sequence: a failure of the first part claims no revert") {
  failing = "a";
  CHECK(run().error().message == "a");
}

TEST_CASE_METHOD(Letters, "sequence: the earlier parts stay if a revert fails") {
  failing = "cB";
  CHECK(run().error().reason == msg::procedure::revert_failed("c", "B"));
  CHECK(performed == "abcB");
}

TEST_CASE_METHOD(Letters, "sequence: an interruption reverts without performing the next part") {
  CHECK(next(Outcome::of(next().perform())).stage != Step::Stage::revert);
  CHECK_FALSE(run({Outcome::Kind::interrupted}).error().reason.find(msg::procedure::interrupted).empty());
  CHECK(performed == "aA");
}

TEST_CASE_METHOD(Letters, "sequence: a finished sequence can still be reverted") {
  REQUIRE(run());
  steps.revert(Error(verbatim("test")));
  CHECK(run().error().reason == msg::procedure::reverted("test"));
  CHECK(performed == "abcCBA");
}

TEST_CASE_METHOD(Letters, "sequence: a derived step is repeated after a conflict or a pause, and a wait may time out") {
  std::vector kinds{Step::Kind::wait, Step::Kind::commit, Step::Kind::commit, Step::Kind::pause};
  const auto derive = [&](const cib::Document& /*document*/) {
    const Step step{.kind = kinds.back()};
    kinds.pop_back();
    return step;
  };
  steps = Sequence();
  steps.add(derived_step(derive));
  steps.add(derived_step(derive, true));
  CHECK(next().kind == Step::Kind::pause);
  CHECK(next().kind == Step::Kind::commit);
  CHECK(next({Outcome::Kind::conflict}).kind == Step::Kind::commit);
  CHECK(next().kind == Step::Kind::wait);
  CHECK(next(Outcome::of(fail(ErrorKind::timeout, verbatim("busy")))).kind == Step::Kind::done);
}

}  // namespace relevo::procedure
