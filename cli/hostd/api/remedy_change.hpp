// Converts the steps that `relevo explain` suggests for running a resource on a node into one configuration change.
// Pure.
#pragma once

#include <string>

#include "resmgr/edit/change.hpp"
#include "resmgr/explain/remedy.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::hostd::api {

/// Returns whether the remedy works and consists only of configuration changes. A remedy that requires starting a node,
/// granting a ticket or clearing a failure does not qualify.
[[nodiscard]] bool is_configuration_only(const relevo::explain::Remedy& remedy);

/// Returns the change that makes `resource` run on `node`. Its `info` lists the equivalent commands.
[[nodiscard]] edit::EditResult change_from_remedy(const cib::Document& document, const std::string& resource,
                                                  const std::string& node, const forecast::Conditions& conditions);

}  // namespace relevo::cli::hostd::api
