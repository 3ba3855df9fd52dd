// The lists of fence agents that need unfencing, have an unreliable power status, or are plugins of cluster-glue.
#include "resmgr/model/fence_agent_traits.hpp"

#include <algorithm>
#include <initializer_list>

namespace relevo::model {
namespace {

bool is_one_of(std::string_view type, std::initializer_list<std::string_view> types) {
  return std::find(types.begin(), types.end(), type) != types.end();
}

}  // namespace

bool unfences_automatically(std::string_view type) {
  return unfences_on_target(type) ||
         is_one_of(type, {"fence_brocade", "fence_cisco_mds", "fence_ifmib", "fence_sanbox2"});
}

bool unfences_on_target(std::string_view type) { return is_one_of(type, {"fence_mpath", "fence_scsi"}); }

bool has_unreliable_status(std::string_view type) {
  // These do not look at the power supply: they read a file, a disk slot, a ping reply or a service record.
  const bool reads_no_power_state =
      type.starts_with("fence_heuristics_") ||
      is_one_of(type, {"fence_compute", "fence_crosslink", "fence_dummy", "fence_evacuate", "fence_kdump",
                       "fence_legacy", "fence_sbd", "fence_watchdog"});
  // These report "off" for a machine that they cannot find, or whose state is unknown or changing.
  const bool guesses_off =
      is_one_of(type, {"fence_apc_snmp", "fence_cisco_ucs", "fence_gce", "fence_ilo_ssh", "fence_kubevirt",
                       "fence_rhevm", "fence_skalar", "fence_virsh", "fence_vmware", "fence_zvmip"});
  // fence-agents installs fence_apc_snmp and fence_ilo_ssh under these names too.
  const bool is_other_name =
      is_one_of(type, {"fence_tripplite_snmp", "fence_ilo3_ssh", "fence_ilo4_ssh", "fence_ilo5_ssh"});
  return reads_no_power_state || guesses_off || is_other_name;
}

bool is_glue_plugin(std::string_view type) {
  for (const std::string_view family : {"external/", "rhcs/"}) {
    if (!type.starts_with(family)) continue;
    const auto name = type.substr(family.size());
    return !name.empty() && !name.starts_with('.') && name.find('/') == std::string_view::npos;
  }
  return is_one_of(
      type, {"apcmaster", "apcmastersnmp", "apcsmart", "baytech", "bladehpi", "cyclades", "drac3", "ibmhmc", "ipmilan",
             "meatware", "null", "nw_rpc100s", "rcd_serial", "rps10", "ssh", "suicide", "wti_mpc", "wti_nps"});
}

}  // namespace relevo::model
