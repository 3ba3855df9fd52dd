// Builds the CIB of a two-node cluster for the tests of resmgr/explain.
#pragma once

#include <string>

#include <fmt/format.h>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/forecast/forecast.hpp"

namespace relevo::explain::test {

inline constexpr WallTime now{1000};
inline constexpr LocalTime here{now, std::chrono::seconds{0}};

inline std::string node_state(int number, const std::string& inside = "") {
  return fmt::format(
      R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member" expected="member">{1}</node_state>)",
      number, inside);
}

/// Returns a CIB with the nodes n1 and n2. Both are online if `status` is empty. Fencing is disabled, and the cluster
/// has quorum. `options` contains additional cluster properties as nvpair elements.
inline cib::Document small_cib(const std::string& resources, const std::string& constraints = "",
                               const std::string& status = "", const std::string& options = "") {
  const auto text = fmt::format(
      R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.8" have-quorum="1" dc-uuid="1"><configuration>
         <crm_config><cluster_property_set id="options"><nvpair id="options-1" name="stonith-enabled" value="false"/>{3}</cluster_property_set></crm_config>
         <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>{0}</resources><constraints>{1}</constraints>
         </configuration><status>{2}</status></cib>)",
      resources, constraints, status.empty() ? node_state(1) + node_state(2) : status, options);
  auto document = cib::Document::parse(text);
  if (!document) fmt::print(stderr, "{}\n", document.error().message);
  return document ? std::move(*document) : cib::Document();
}

inline std::string dummy(const std::string& id, const std::string& inside = "") {
  return fmt::format(R"(<primitive id="{}" class="ocf" provider="pacemaker" type="Dummy">{}</primitive>)", id, inside);
}

/// Simulates transitions until the cluster is stable, and returns the resulting CIB. Returns an empty CIB on failure.
inline cib::Document at_rest(const cib::Document& document) {
  auto settled = forecast::predict(document, forecast::Conditions::of_file(here));
  if (settled && settled->is_stable) return std::move(settled->document);
  fmt::print(stderr, "the cluster does not come to rest\n");
  return {};
}

constexpr auto web_with_db = R"(<rsc_colocation id="web-with-db" rsc="web" with-rsc="db" score="INFINITY"/>)";

}  // namespace relevo::explain::test
