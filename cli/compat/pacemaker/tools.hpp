// The tables of commands and options of the Pacemaker tools.
#pragma once

#include "cli/compat/tool/declared_tool.hpp"

namespace relevo::cli::pacemaker {

/// Each table is defined in the source file of its tool.
extern const tool::Tool attrd_updater_tool, cibadmin_tool, crm_attribute_tool, crm_diff_tool, crm_error_tool,
    crm_failcount_tool, crm_node_tool, crm_resource_tool, crm_shadow_tool, crm_standby_tool, crm_ticket_tool,
    crm_verify_tool, crmadmin_tool, stonith_admin_tool;

/// The --quiet option of the tools in which it has no other effect.
inline constexpr Option quiet_option{"-Q, --quiet", "Omit warnings about options that have no effect"};

}  // namespace relevo::cli::pacemaker
