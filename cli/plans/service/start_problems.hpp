// Finds the settings of a unit with which its service would certainly fail, before anything is changed.
// The takeover checks of `relevo doctor` cover what a node lacks, such as a program, a user or a file.
#pragma once

#include <string>
#include <vector>

#include "cli/plans/service/configuration.hpp"
#include "cli/plans/service/unit_set.hpp"
#include "common/base/local_time.hpp"

namespace relevo::cli::service {

/// Returns the units that must run together with the service: its own, and those of the services on its addresses.
/// Units that the administrator has stopped are omitted.
[[nodiscard]] Names units_on_same_node(const cib::Document& document, const Service& service, LocalTime now);

/// Returns why the unit cannot run as a part of a service, or an empty message.
/// `neighbors` has the units that must run on the same node, and may include `unit`. Errors: those of `show`.
Result<UserMessage> start_problem(const ShowUnit& show, const std::string& unit,
                                  const std::vector<std::string>& neighbors);

}  // namespace relevo::cli::service
