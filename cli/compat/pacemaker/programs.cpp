// The table of low-level programs; see programs.hpp.
#include "cli/compat/pacemaker/programs.hpp"

#include <utility>

namespace relevo::cli::pacemaker {
namespace {

constexpr std::pair<const char*, tool::Program> programs[] = {
    {"attrd_updater", attrd_updater},
    {"cibadmin", cibadmin},
    {"crm_attribute", crm_attribute},
    {"crm_diff", crm_diff},
    {"crm_error", crm_error},
    {"crm_failcount", crm_failcount},
    {"crm_master", crm_master},
    {"crm_node", crm_node},
    {"crm_report", crm_report},
    {"crm_resource", crm_resource},
    {"crm_rule", crm_rule},
    {"crm_shadow", crm_shadow},
    {"crm_standby", crm_standby},
    {"crm_ticket", crm_ticket},
    {"crm_verify", crm_verify},
    {"crmadmin", crmadmin},
    {"iso8601", iso8601},
    {"pacemaker-based", pacemaker_based},
    {"pacemaker-controld", pacemaker_controld},
    {"pacemaker-fenced", pacemaker_fenced},
    {"pacemaker-schedulerd", pacemaker_schedulerd},
    {"pacemakerd", pacemakerd},
    {"stonith_admin", stonith_admin},
};

}  // namespace

tool::Program find(const std::string& name) {
  for (const auto& [known, program] : programs)
    if (name == known) return program;
  return nullptr;
}

}  // namespace relevo::cli::pacemaker
