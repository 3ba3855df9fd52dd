// Describes fence_watchdog and external/sbd. The SBD configuration file has their other settings.
#include "resmgr/metadata/watchdog_agents.hpp"

#include <fmt/format.h>

#include "resmgr/model/watchdog_agents.hpp"

namespace relevo::metadata {
namespace {

constexpr const char* crashdump_parameter = R"(
    <parameter name="crashdump">
      <content type="boolean" default="false"/>
      <shortdesc lang="en">Make the node write a kernel crash dump instead of rebooting at once</shortdesc>
    </parameter>
  )";

}  // namespace

std::string built_in_fence_metadata(std::string_view type) {
  return fmt::format(R"(<resource-agent name="{0}" shortdesc="{1}">
  <longdesc>{1}. Run 'relevo stonith sbd enable' before you use this agent.</longdesc>
  <parameters>{2}</parameters>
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
                                               : "Fence a node through its own watchdog",
                     model::is_sbd_agent(type) ? crashdump_parameter : "");
}

}  // namespace relevo::metadata
