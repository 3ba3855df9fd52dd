// Builds operation histories for the tests of resmgr/history.
#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>
#include <catch2/catch.hpp>
#include <pugixml.hpp>

#include "resmgr/history/node_history.hpp"

namespace relevo::op_history::test {

/// Returns the XML of an entry. `more` contains further attributes.
inline std::string entry_xml(std::string_view id, std::string_view task, int call_id, int rc, int status = 0,
                             std::string_view more = {}) {
  return fmt::format(R"(<lrm_rsc_op id="{}" operation="{}" call-id="{}" rc-code="{}" op-status="{}" {}/>)", id, task,
                     call_id, rc, status, more);
}

/// The status of one node, which has a history of the resource `A` with the given entries.
class SampleHistory {
 public:
  explicit SampleHistory(std::string_view entries) {
    const auto text = fmt::format(
        R"(<node_state id="1"><lrm id="1"><lrm_resources><lrm_resource id="A">{}</lrm_resource></lrm_resources></lrm>)"
        "</node_state>",
        entries);
    REQUIRE(document_.load_string(text.c_str()));
  }

  [[nodiscard]] NodeHistory node() const { return NodeHistory(document_.first_child()); }
  [[nodiscard]] ResourceEntries resource() const { return node().find("A"); }
  [[nodiscard]] Entry first() const { return *resource().entries().begin(); }

 private:
  pugi::xml_document document_;
};

}  // namespace relevo::op_history::test
