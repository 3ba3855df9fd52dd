// Takes arbitrary text as the record of a temporary setting. Its warning must render, and its revert must not crash.
#include <cstdint>
#include <string_view>

#include "common/xml/tree.hpp"
#include "resmgr/temporary/notices.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  auto document = cib::Document::parse(R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9">
    <configuration><crm_config/><nodes/><resources><primitive id="a" class="lsb" type="a"><meta_attributes id="m">
    <nvpair id="p" name="target-role" value="Stopped"/></meta_attributes></primitive></resources><constraints/>
    </configuration><status/></cib>)")
                      .value();
  document = cib::apply(document, {temporary::store_record(document, {"p", {"n1"}}), "", "", "", {}}).value().document;
  xml::set_attribute(document.section("crm_config").last_child().first_child(), "value",
                     {reinterpret_cast<const char*>(data), size});
  const auto holdings = temporary::read_holdings(document, {}, {});
  for (const auto& holding : holdings)
    (void)temporary::status_warning(holding, temporary::revert_command(holding)).text();
  if (const auto cleanup = temporary::next_cleanup(document, holdings, true))
    (void)cib::apply(document, cleanup->change);
  return 0;
}
