// Handles the routes below `services`. The procedures are those of `relevo service` (cli/plans/service).
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/change_handler.hpp"
#include "cli/hostd/api/routes.hpp"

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
/// Handles `GET services/logs/NAME`.
void get_service_logs(const ServiceCall& call, const std::string& name, const Target& target);
/// Handles a POST route. One that ends in `/plan` changes nothing. The others respond with the verified result.
void change_service(const ServiceCall& call, const Route& route, const nlohmann::json& body);

}  // namespace relevo::cli::hostd::api
