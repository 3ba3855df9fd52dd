// Sample configurations for the tests of the SBD commands and of their migration checks.
#pragma once

#include <string>

#include "common/config/cluster_config.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::sbd_samples {

/// Returns a cluster.conf with the nodes n1, n2 and so on.
inline std::string cluster_text(int nodes, const std::string& quorum = "") {
  std::string text = "totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\n";
  for (int n = 1; n <= nodes; ++n)
    text += fmt::format("node {{\nring0_addr: 192.0.2.{0}\nname: n{0}\nnodeid: {0}\n}}\n", n);
  return text + "}\nquorum {\nprovider: corosync_votequorum\n" + quorum + "\n}\n";
}

inline config::ClusterConfig cluster_of(int nodes, const std::string& quorum = "") {
  return config::parse_cluster_config(cluster_text(nodes, quorum), "cluster.conf").value();
}

/// Returns a CIB with one cluster property.
inline cib::Document cib_with(const std::string& name = "stonith-enabled", const std::string& value = "true",
                              const std::string& resources = "") {
  return cib::Document::
      parse(fmt::format(
                R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration><crm_config>)"
                R"(<cluster_property_set id="s"><nvpair id="p" name="{}" value="{}"/></cluster_property_set></crm_config>)"
                R"(<nodes/><resources>{}</resources><constraints/></configuration><status/></cib>)",
                name, value, resources))
          .value();
}

}  // namespace relevo::sbd_samples
