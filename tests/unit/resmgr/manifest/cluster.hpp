// A CIB with two online nodes, on which the tests apply manifests and simulate the resulting actions.
#pragma once

#include <catch2/catch.hpp>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/manifest/manifest.hpp"

namespace relevo::manifest::test {

inline constexpr LocalTime start_time{{1'800'000'000}, {}};

template <class T>
T value_of(Result<T> result) {
  if (!result) FAIL(result.error().message);
  return std::move(*result);
}

/// Replaces each occurrence of `old`, of which there must be at least one.
inline std::string replaced(std::string text, const std::string& old, const std::string& replacement) {
  auto at = text.find(old);
  if (at == std::string::npos) FAIL("'" << old << "' is not in " << text);
  for (; at != std::string::npos; at = text.find(old, at + replacement.size()))
    text.replace(at, old.size(), replacement);
  return text;
}

/// Returns an export as an earlier release wrote it. The comment and the list follow the first line.
inline std::string without_export_list(std::string text) {
  const auto start = text.find('\n');
  return text.erase(start, text.find('\n', text.find("<tags exported")) - start);
}

struct Cluster {
  cib::Document cib = value_of(cib::Document::parse(R"(<cib validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="1">
    <configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/><nvpair id="name" name="cluster-name" value="c"/>
    </cluster_property_set></crm_config><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    </configuration><status>
      <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
      <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
    </status></cib>)"));
  ApplyOptions options;

  /// `body` is a manifest without its first line.
  [[nodiscard]] ApplyPlan plan(const std::string& body) const {
    return value_of(plan_apply(cib, "relevo: 1\n" + body, options));
  }
  [[nodiscard]] std::string differences(const std::string& body) const {
    std::vector<std::string> lines;
    for (const auto& difference : plan(body).differences) lines.push_back(difference.message.text());
    return join(lines, "\n");
  }
  [[nodiscard]] UserMessage errors(const std::string& text) const {
    const auto refused = plan_apply(cib, text, options);
    REQUIRE(!refused);
    return refused.error().reason;
  }
  [[nodiscard]] bool exports(std::string_view text) const {
    return export_manifest(cib).find(text) != std::string::npos;
  }
  [[nodiscard]] std::string configuration() const { return xml::print(cib.configuration()); }

  void change(const std::vector<cib::Operation>& operations) {
    cib = value_of(cib::apply(cib, {operations, "", "", "", {}})).document;
  }
  void create(const std::string& element) { change({{cib::Verb::create, "", element}}); }
  void apply(const std::string& body) { change(plan(body).operations); }
  /// Counts a failed monitor from which the resource has already recovered.
  void fail(const std::string& resource, const std::string& node) {
    forecast::StatusWriter(cib.root(), start_time.at).count_failure(node, resource, "monitor_10000");
  }
  void run_actions() { cib = value_of(forecast::predict(cib, forecast::Conditions::of_file(start_time))).document; }
};

}  // namespace relevo::manifest::test
