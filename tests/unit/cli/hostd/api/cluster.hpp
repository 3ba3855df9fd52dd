// The CIB for the web UI tests: a two-node cluster in which the resources VIP and web run on the first node.
#pragma once

#include <catch2/catch.hpp>
#include <string>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::test {

inline const LocalTime today{{1766000100}, std::chrono::seconds(0)};

inline std::string operation(const std::string& resource, const std::string& task, int rc, int call,
                             const std::string& type) {
  return "<lrm_rsc_op id=\"" + resource + "_last_0\" operation_key=\"" + resource + "_" + task + "_0\" operation=\"" +
         task + "\" crm-debug-origin=\"test\" crm_feature_set=\"3.16.1\" transition-key=\"" + std::to_string(call) +
         ":1:0:00000000-0000-0000-0000-000000000000\" transition-magic=\"0:" + std::to_string(rc) + ";" +
         std::to_string(call) + ":1:0:00000000-0000-0000-0000-000000000000\" call-id=\"" + std::to_string(call) +
         "\" rc-code=\"" + std::to_string(rc) +
         "\" op-status=\"0\" interval=\"0\" last-rc-change=\"1766000000\" exec-time=\"" +
         (type == "IPaddr2" ? "40" : "20") + "\" queue-time=\"0\"/>";
}

inline std::string record(const std::string& resource, const std::string& type, bool runs, int call) {
  return "<lrm_resource id=\"" + resource + "\" class=\"ocf\" provider=\"heartbeat\" type=\"" + type + "\">" +
         operation(resource, runs ? "start" : "monitor", runs ? 0 : 7, call, type) + "</lrm_resource>";
}

inline std::string node_state(const std::string& id, const std::string& name, bool runs) {
  return "<node_state id=\"" + id + "\" uname=\"" + name +
         "\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"><lrm id=\"" + id +
         "\"><lrm_resources>" + record("VIP", "IPaddr2", runs, 1) + record("web", "Dummy", runs, 2) +
         "</lrm_resources></lrm></node_state>";
}

inline std::string cluster_text(const std::string& constraints = "") {
  return R"(<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="3" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config><cluster_property_set id="o">
<nvpair id="o-n" name="cluster-name" value="shop"/><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="nodo1.example.com"/><node id="2" uname="nodo2.example.com"/></nodes>
<resources>
<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="VIP-a">
<nvpair id="VIP-a-i" name="ip" value="172.31.0.100"/><nvpair id="VIP-a-p" name="passwd" value="hunter2"/></instance_attributes></primitive>
<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
</resources><constraints>)" +
         constraints + R"(</constraints>
<rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration><status>)" +
         node_state("1", "nodo1.example.com", true) + node_state("2", "nodo2.example.com", false) + "</status></cib>";
}

/// Returns the cluster with a pending operation of `resource` on the first node. `task` is "start" or "stop".
inline cib::Document busy_cluster(const std::string& resource, const std::string& task) {
  auto text = cluster_text();
  const auto entry = text.find(resource + "_last_0");
  const auto put = [&](const std::string& before, const std::string& now) {
    text.replace(text.find(before, entry), before.size(), now);
  };
  put("_start_0", "_" + task + "_0");
  put("operation=\"start\"", "operation=\"" + task + "\"");
  put("rc-code=\"0\"", "rc-code=\"193\"");
  put("op-status=\"0\"", "op-status=\"-1\"");
  put("last-rc-change=\"1766000000\"", "last-rc-change=\"1766000050\"");
  auto document = cib::Document::parse(text);
  REQUIRE(document);
  return std::move(*document);
}

inline cib::Document cluster(const std::string& constraints = "") {
  auto document = cib::Document::parse(cluster_text(constraints));
  REQUIRE(document);
  return std::move(*document);
}

}  // namespace relevo::test
