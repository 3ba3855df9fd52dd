// The table of routes.
#include "cli/hostd/schema/route_table.hpp"

#include "cli/plans/service/options.hpp"

namespace relevo::cli::hostd::api {
namespace {

/// Returns the members of the body of an update, or else of an addition.
std::vector<std::string_view> service_members(bool is_update) {
  std::vector<std::string_view> members;
  if (is_update) members.emplace_back("service");
  for (const auto& option : service::request_options())
    if (option.is_in_api(is_update)) members.push_back(option.api_name);
  return members;
}

}  // namespace

std::span<const Route> routes() {
  using resmgr::Right;
  // `apply` and `PUT config` need only Right::read here, because the resource manager checks each changed element.
  // clang-format off
  static const std::vector<Route> all{
      {Endpoint::about, "GET", "about", Role::none, std::nullopt, Effect::reads,
       "About", "Check that the API answers"},
      {Endpoint::openapi, "GET", "openapi.json", Role::none, std::nullopt, Effect::reads,
       "OpenApi", "Get this document"},
      {Endpoint::login, "POST", "login", Role::none, std::nullopt, Effect::credential,
       "Login", "Log in with a password", {"user", "password"}},
      {Endpoint::confirm, "POST", "confirm", Role::viewer, std::nullopt, Effect::credential,
       "ChangeDeadline", "Enter the password again", {"password"}},
      {Endpoint::logout, "POST", "logout", Role::viewer, std::nullopt, Effect::credential,
       "Empty", "Revoke the session on all hosts"},
      {Endpoint::me, "GET", "me", Role::viewer, std::nullopt, Effect::reads,
       "CurrentUser", "Get the current user and role"},
      {Endpoint::active, "POST", "me", Role::viewer, std::nullopt, Effect::credential,
       "ChangeDeadline", "Extend the time in which the session can make changes", {"active"}},
      {Endpoint::state, "GET", "state", Role::viewer, Right::read, Effect::reads,
       "State", "Get the cluster state"},
      {Endpoint::live, "GET", "live", Role::viewer, Right::read, Effect::reads,
       "LiveUpdates", "Follow the cluster state"},
      {Endpoint::events, "GET", "events", Role::viewer, Right::read, Effect::reads,
       "Events", "List the event history, newest first", {}, {"before", "limit"}},
      {Endpoint::placement, "GET", "placement", Role::viewer, Right::read, Effect::reads,
       "Placement", "List where each resource has run"},
      {Endpoint::latency, "GET", "latency", Role::viewer, Right::read_all, Effect::reads,
       "Latency", "Get the recent latency of each link"},
      {Endpoint::explain, "GET", "explain/", Role::viewer, Right::read, Effect::reads,
       "Explanation", "Explain the placement of a resource"},
      {Endpoint::resource, "GET", "resource/", Role::viewer, Right::read, Effect::reads,
       "ResourceSettings", "Get the configuration of a resource"},
      {Endpoint::constraints, "GET", "constraints", Role::viewer, Right::read, Effect::reads,
       "Constraints", "List the constraints"},
      {Endpoint::properties, "GET", "properties", Role::viewer, Right::read, Effect::reads,
       "Properties", "List the cluster properties"},
      {Endpoint::fencing, "GET", "fencing", Role::viewer, Right::read, Effect::reads,
       "Fencing", "List the fence devices and fencing levels"},
      {Endpoint::alerts, "GET", "alerts", Role::viewer, Right::read, Effect::reads,
       "Alerts", "List the alerts and their recipients"},
      {Endpoint::agents, "GET", "agents", Role::viewer, Right::read, Effect::reads,
       "Agents", "List the installed agents"},
      {Endpoint::agent, "GET", "agents/", Role::viewer, Right::read, Effect::reads,
       "Agent", "Get the parameters of an agent"},
      {Endpoint::doctor, "GET", "doctor", Role::viewer, Right::read_all, Effect::reads,
       "Doctor", "Run the checks of relevo doctor", {}, {"only"}},
      {Endpoint::plan, "POST", "plan", Role::viewer, Right::read, Effect::reads,
       "Plan", "Preview a change"},
      {Endpoint::apply, "POST", "apply", Role::operating, Right::read, Effect::changes,
       "Applied", "Apply a previewed change", {}, {"wait"}},
      {Endpoint::export_config, "GET", "config", Role::admin, Right::read, Effect::reads,
       "Configuration", "Export the configuration"},
      {Endpoint::apply_config, "PUT", "config", Role::admin, Right::read, Effect::changes,
       "ConfigurationPlan", "Preview or apply a configuration", {}, {"plan", "prune", "If-Match"}},
      {Endpoint::cluster, "POST", "cluster/start", Role::admin, Right::write_cib, Effect::changes,
       "Empty", "Start the cluster on nodes", {"nodes"}},
      {Endpoint::cluster, "POST", "cluster/stop", Role::admin, Right::write_cib, Effect::changes,
       "Empty", "Stop the cluster on nodes", {"nodes", "check_quorum"}},
      {Endpoint::plan_stop, "POST", "cluster/stop/plan", Role::viewer, Right::read, Effect::reads,
       "Plan", "Preview a request to cluster/stop", {"nodes", "check_quorum"}},
      {Endpoint::services, "GET", "services", Role::viewer, Right::read, Effect::reads,
       "Services", "List the services"},
      // A journal can contain secrets, and no ACL can filter it.
      {Endpoint::service_logs, "GET", "services/logs/", Role::admin, Right::exempt, Effect::reads,
       "ServiceLog", "Get the journal of a service from all nodes", {}, {"lines", "since", "node"}},
      // The node checks and a health check's command run as root on every node, which no ACL can permit.
      {Endpoint::plan_service, "POST", "services/plan", Role::admin, Right::exempt, Effect::reads,
       "Plan", "Check the nodes, and preview a new service", service_members(false)},
      {Endpoint::change_service, "POST", "services", Role::admin, Right::exempt, Effect::changes,
       "ServiceResult", "Make a systemd unit highly available", service_members(false)},
      {Endpoint::plan_service, "POST", "services/update/plan", Role::admin, Right::exempt, Effect::reads,
       "Plan", "Check the nodes, and preview new settings of a service", service_members(true)},
      {Endpoint::change_service, "POST", "services/update", Role::admin, Right::exempt, Effect::changes,
       "ServiceResult", "Change the settings of a service", service_members(true)},
      {Endpoint::plan_service, "POST", "services/move/plan", Role::viewer, Right::read, Effect::reads,
       "Plan", "Preview the move of a service", {"service", "node"}},
      {Endpoint::change_service, "POST", "services/move", Role::operating, Right::read, Effect::changes,
       "ServiceResult", "Move a service", {"service", "node"}},
      {Endpoint::plan_service, "POST", "services/restart/plan", Role::viewer, Right::read, Effect::reads,
       "Plan", "Preview the restart of a service", {"service"}},
      {Endpoint::change_service, "POST", "services/restart", Role::operating, Right::read, Effect::changes,
       "ServiceResult", "Restart a service", {"service"}},
      {Endpoint::plan_service, "POST", "services/stop/plan", Role::viewer, Right::read, Effect::reads,
       "Plan", "Preview the stop of a service", {"service"}},
      {Endpoint::change_service, "POST", "services/stop", Role::operating, Right::read, Effect::changes,
       "ServiceResult", "Stop a service", {"service"}},
      {Endpoint::plan_service, "POST", "services/start/plan", Role::viewer, Right::read, Effect::reads,
       "Plan", "Preview the start of a service", {"service"}},
      {Endpoint::change_service, "POST", "services/start", Role::operating, Right::read, Effect::changes,
       "ServiceResult", "Start a service", {"service"}},
      {Endpoint::plan_service, "POST", "services/remove/plan", Role::viewer, Right::read, Effect::reads,
       "Plan", "Preview the removal of a service", {"service"}},
      {Endpoint::change_service, "POST", "services/remove", Role::admin, Right::read, Effect::changes,
       "ServiceResult", "Stop a service and delete its resources", {"service"}},
      {Endpoint::roles, "GET", "roles", Role::admin, Right::exempt, Effect::reads,
       "Roles", "List the assigned roles"},
      {Endpoint::assign_role, "POST", "roles", Role::admin, Right::exempt, Effect::changes,
       "Roles", "Assign a role to a user", {"user", "role"}},
      {Endpoint::hosts, "GET", "hosts", Role::admin, Right::read, Effect::reads,
       "Hosts", "List the hosts"},
      {Endpoint::invite, "POST", "hosts", Role::admin, Right::exempt, Effect::credential,
       "JoinToken", "Create a join token for a new host", {"address"}},
      {Endpoint::tokens, "GET", "tokens", Role::admin, Right::exempt, Effect::reads,
       "Tokens", "List the API tokens"},
      {Endpoint::create_token, "POST", "tokens", Role::admin, Right::exempt, Effect::credential,
       "NewToken", "Create an API token", {"name", "role", "expires"}},
      {Endpoint::revoke_token, "POST", "tokens/revoke", Role::admin, Right::exempt, Effect::changes,
       "Tokens", "Revoke an API token", {"name"}},
  };
  // clang-format on
  return all;
}

}  // namespace relevo::cli::hostd::api
