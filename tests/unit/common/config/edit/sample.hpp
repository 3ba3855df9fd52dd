// The configuration that the tests of the editor start from.
#pragma once

#include <string>

namespace relevo::config_test {

/// Returns a configuration with the nodes `a` and `b` and one link, in the layout that `pcs cluster setup` writes.
inline std::string two_node_text(const std::string& transport) {
  return "# kept\ntotem {\n    version: 2\n    cluster_name: c\n    transport: " + transport + R"(
}

nodelist {
    node {
        ring0_addr: 10.0.0.1
        name: a
        nodeid: 1
    }

    node {
        ring0_addr: 10.0.0.2
        name: b
        nodeid: 2
    }
}

quorum {
    provider: corosync_votequorum
    two_node: 1
}
)";
}

}  // namespace relevo::config_test
