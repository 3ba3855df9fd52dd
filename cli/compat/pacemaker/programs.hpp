// Pacemaker's command-line tools, with their options, output and exit codes. Arguments exclude the program's name.
#pragma once

#include <string>
#include <vector>

#include "cli/compat/tool/program.hpp"

namespace relevo::cli::pacemaker {

/// The CIB as XML: -Q, -C, -M, -R, -D, -E, -B. Source: cibadmin(8).
int cibadmin(const std::vector<std::string>& args);
/// What turns one CIB into another, and that carried out. Source: crm_diff(8).
int crm_diff(const std::vector<std::string>& args);
/// Whether a CIB is valid, and what in it is likely not meant. Source: crm_verify(8).
int crm_verify(const std::vector<std::string>& args);
/// Names and ids of nodes, and whether this partition has quorum. Source: crm_node(8).
int crm_node(const std::vector<std::string>& args);
/// One attribute of a node, of the cluster's options or of the defaults. Source: crm_attribute(8).
int crm_attribute(const std::vector<std::string>& args);
/// The promotion score of the resource whose agent asks. Source: crm_master(8).
int crm_master(const std::vector<std::string>& args);
/// Node attributes that last until the node leaves. Source: attrd_updater(8).
int attrd_updater(const std::vector<std::string>& args);

/// What others need to help, in one archive. Source: crm_report(8).
int crm_report(const std::vector<std::string>& args);
/// Everything about single resources. Source: crm_resource(8).
int crm_resource(const std::vector<std::string>& args);

/// Whether a node is in standby, and how often a resource failed there. Source: crm_standby(8), crm_failcount(8).
int crm_standby(const std::vector<std::string>& args);
int crm_failcount(const std::vector<std::string>& args);
/// Who leads and whether there is something to do. Source: crmadmin(8).
int crmadmin(const std::vector<std::string>& args);
/// Whether a rule with dates holds. Source: crm_rule(8).
int crm_rule(const std::vector<std::string>& args);
/// Parses and converts dates, durations and periods. Source: iso8601(8).
int iso8601(const std::vector<std::string>& args);
/// Copies of the configuration to try changes on. Source: crm_shadow(8).
int crm_shadow(const std::vector<std::string>& args);
/// Tickets of this site. Source: crm_ticket(8).
int crm_ticket(const std::vector<std::string>& args);
/// Fence devices and agents. Source: stonith_admin(8).
int stonith_admin(const std::vector<std::string>& args);
/// What exit codes mean. Source: crm_error(8).
int crm_error(const std::vector<std::string>& args);
/// Prints the version. Source: pacemakerd(8).
int pacemakerd(const std::vector<std::string>& args);

/// The options that the clients ask Pacemaker's daemons for. Source: pacemaker-controld(7) and its kin.
int pacemaker_based(const std::vector<std::string>& args);
int pacemaker_controld(const std::vector<std::string>& args);
int pacemaker_fenced(const std::vector<std::string>& args);
int pacemaker_schedulerd(const std::vector<std::string>& args);

/// The program of that name, or null.
[[nodiscard]] tool::Program find(const std::string& name);

}  // namespace relevo::cli::pacemaker
