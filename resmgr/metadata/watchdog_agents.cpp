// Describes fence_watchdog and external/sbd. Neither has parameters, because the SBD configuration file has the
// settings.
#include "resmgr/metadata/watchdog_agents.hpp"

#include <fmt/format.h>

#include "resmgr/model/watchdog_agents.hpp"

namespace relevo::metadata {

std::string built_in_fence_metadata(std::string_view type) {
  return fmt::format(R"(<resource-agent name="{0}" shortdesc="{1}">
  <longdesc>{1}. Run 'pcs stonith sbd enable' before you use this agent.</longdesc>
  <parameters/>
  <actions>
    <action name="off"/>
    <action name="reboot"/>
    <action name="monitor"/>
    <action name="metadata"/>
  </actions>
</resource-agent>
)",
                     type,
                     model::is_sbd_agent(type) ? "Fence a node through the shared disks in SBD_DEVICE"
                                               : "Fence a node through its own watchdog");
}

}  // namespace relevo::metadata
