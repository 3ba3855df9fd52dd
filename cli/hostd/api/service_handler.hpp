// Handles the routes that list, add and remove services. The procedures are those of `relevo service` (cli/service).
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/change_handler.hpp"

namespace relevo::cli::hostd::api {

/// One request to a service route. The router has checked the caller's role and ACL right.
struct ServiceCall {
  const DaemonServices& services;
  ChangeHandler& changes;
  AuthenticatedUser caller;
  ResponseChannel channel;
  std::string address;  ///< the host in the browser's URL
};

/// Handles `GET services`.
void get_services(const ServiceCall& call);
/// Handles `POST services/plan`: checks all nodes, and changes nothing.
void plan_service_addition(const ServiceCall& call, const nlohmann::json& body);
/// Handles `POST services`. Responds when the service runs, or when the addition has failed and was reverted.
void apply_service_addition(const ServiceCall& call, const nlohmann::json& body);
/// Handles `POST services/remove/plan`.
void plan_service_removal(const ServiceCall& call, const nlohmann::json& body);
/// Handles `POST services/remove`. Responds when the resources are stopped and deleted.
void apply_service_removal(const ServiceCall& call, const nlohmann::json& body);

}  // namespace relevo::cli::hostd::api
