// Every node plans from the same stored CIB, so one that crashes or stalls the scheduler stops the whole cluster.
#include "tests/plan_check/test_cib.hpp"

namespace relevo::plan_check::testing {
namespace {

std::size_t starts_in(const cib::Document& document) {
  const scheduler::Plan plan = plan_for(document);
  return static_cast<std::size_t>(std::count_if(plan.actions.begin(), plan.actions.end(), [](const auto& action) {
    return action.task == scheduler::Task::start && action.runnable;
  }));
}

/// Adds XML without validation, as an older release may have stored it.
void append_unchecked(const cib::Document& document, const char* section, const std::string& text) {
  REQUIRE(document.section(section).append_buffer(text.data(), text.size()));
}

TEST_CASE("scheduler: long chains and loops of constraints are planned") {
  constexpr std::size_t length = 1500;
  TestCib cib;
  cib.properties["enable-startup-probes"] = "false";
  cib.properties["placement-strategy"] = "balanced";
  for (std::size_t i = 0; i < length; ++i) {
    cib.add(fmt::format("r{}", i));
    cib.constrain("rsc_colocation", fmt::format("rsc='r{}' with-rsc='r{}' score='INFINITY'", i, (i + 1) % length));
    cib.constrain("rsc_order", fmt::format("first='r{}' then='r{}' kind='Optional'", i, (i + 1) % length));
  }
  cib.history.clear();
  CHECK(starts_in(cib.document()) == length);
}

TEST_CASE("scheduler: large resource sets that contradict each other are planned, with a warning") {
  constexpr int set_size = 100;
  TestCib cib;
  std::string references[2];
  for (int i = 0; i < 2 * set_size; ++i) {
    cib.add(fmt::format("r{}", i));
    references[i / set_size] += fmt::format("<resource_ref id='r{}'/>", i);
  }
  cib.constraints = "<rsc_order id='o'>";
  for (int set = 0; set < 3; ++set)
    cib.constraints +=
        fmt::format("<resource_set id='s{}' sequential='false'>{}</resource_set>", set, references[set % 2]);
  cib.constraints += "</rsc_order>";
  CHECK(starts_in(cib.document()) == std::size_t{2} * set_size);
  CHECK_FALSE(plan_for(cib.document()).warnings.empty());
}

TEST_CASE("scheduler: a rule that includes itself is false") {
  TestCib cib;
  cib.add("a");
  const cib::Document document = cib.document();
  append_unchecked(document, "constraints",
                   "<rsc_location id='l' rsc='a'><rule id='loop' score='-INFINITY' boolean-op='or'>"
                   "<expression id='e' attribute='#uname' operation='defined'/>"
                   "<rule id-ref='loop'/><rule id-ref='loop'/><rule id-ref='loop'/></rule></rsc_location>");
  CHECK(starts_in(document) == 1);
}

TEST_CASE("scheduler: a location constraint with an oversized pattern is ignored") {
  TestCib cib;
  cib.add("a");
  const cib::Document document = cib.document();
  const std::string pattern = std::string(20'000, '(') + "a" + std::string(20'000, ')');
  append_unchecked(document, "constraints",
                   fmt::format("<rsc_location id='l' rsc-pattern='{}' node='n1' score='5'/>", pattern));
  CHECK(starts_in(document) == 1);
  CHECK(plan_for(document).warnings.size() == 1);
}

TEST_CASE("scheduler: a unique clone has at most 1000 instances") {
  TestCib cib;
  cib.properties["enable-startup-probes"] = "false";
  cib.add_clone("a", {{"globally-unique", "true"}, {"clone-max", "INFINITY"}, {"clone-node-max", "INFINITY"}});
  cib.history = {{"a:999999", {{"n1", {{"stop"}}}}}};
  CHECK(starts_in(cib.document()) == 1000);
}

TEST_CASE("scheduler: empty groups, clones and bundles start nothing") {
  TestCib cib;
  cib.properties["placement-strategy"] = "balanced";
  cib.add("a");
  const cib::Document document = cib.document();
  append_unchecked(document, "resources",
                   "<group id='g'/><clone id='c'><group id='h'/></clone><clone id='d'/><bundle id='b'/>");
  for (const char* id : {"g", "c", "d", "b"})
    append_unchecked(document, "constraints",
                     fmt::format("<rsc_colocation id='k{0}' rsc='{0}' with-rsc='a' score='INFINITY'/>"
                                 "<rsc_order id='o{0}' first='a' then='{0}'/>",
                                 id));
  CHECK(starts_in(document) == 1);
}

}  // namespace
}  // namespace relevo::plan_check::testing
