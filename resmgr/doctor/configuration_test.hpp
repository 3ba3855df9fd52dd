// Runs the check command of a resource, or the configuration test of a well-known service.
#pragma once

#include "resmgr/doctor/service_host.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::doctor {

/// Tests the configuration, and sets `facts`. `launch` is the result of check_unit_start() for a unit.
/// It changes nothing if the resource has no check command and its service has no known test.
/// With `loads_zones`, the test of BIND also fails for a broken zone, although the server would start without it.
void test_configuration(const ServiceHost& host, const ResourceCheck& check, const std::optional<Launch>& launch,
                        ServiceFacts& facts, bool loads_zones = false);

}  // namespace relevo::doctor
