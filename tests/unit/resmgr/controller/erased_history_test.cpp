// Tests for the record that a cleanup leaves of the histories that it erases.
#include "resmgr/controller/replica/erased_history.hpp"

#include <catch2/catch.hpp>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/model/unfencing_attributes.hpp"
#include "tests/unit/resmgr/history/sample_history.hpp"

namespace relevo::controller {

TEST_CASE("a cleanup records a start that returned 5 or 7") {
  const op_history::test::SampleHistory failed(op_history::test::entry_xml("A_last_0", "start", 1, GENERATE(5, 7)));
  auto document = cib::Document::parse(R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9">
    <configuration><crm_config/><nodes/><resources/><constraints/></configuration>
    <status><node_state id="1" uname="n1"/></status></cib>)")
                      .value();
  ErasedHistory erased;
  erased.add(failed.resource());
  erased.store(document, "1");
  CHECK(attributes::transient(document, "1", model::erased_history_attribute).has_value());
}

}  // namespace relevo::controller
