// The detail queries of the web UI: the placement and the configuration of a resource, and agent metadata.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/model/holds.hpp"

namespace relevo::cli::hostd::api {

/// Explains the placement of a resource, as `relevo explain` does. Errors: not_found.
Result<nlohmann::json> explanation_of(const cib::Document& document, const std::string& resource,
                                      const forecast::Conditions& conditions);
/// Returns the configuration of a resource. Secret parameters are listed without their values. Errors: not_found.
Result<nlohmann::json> settings_of(const cib::Document& document, const std::string& resource,
                                   const edit::MetadataLoader& load_metadata);

/// Returns the names of all agents that are installed on this host.
[[nodiscard]] nlohmann::json agent_names();
/// Returns the description and the parameters of an agent. Errors: the name is invalid, or the metadata is unavailable.
Result<nlohmann::json> agent_metadata_json(const std::string& name, const edit::MetadataLoader& load_metadata);

}  // namespace relevo::cli::hostd::api
