// Previews a change request. Compares the scheduler's plans before and after the change, and collects warnings. Pure.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/change_request.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::hostd::api {

struct Preview {
  std::string digest;   ///< covers the request and its actions, so a confirmation applies only to them
  nlohmann::json body;  ///< the response to `POST plan`; see docs/internals/api-clients.md
  MessageIndex index;   ///< the messages whose texts are in `body`
  bool costs_quorum = false;
};

/// Builds the preview of a planned change.
///
/// `address` is the host in the browser's URL. `certificate_names` has the names in the web certificate, and is empty
/// if the administrator installed it. `history` is the event history, from which the downtime is estimated.
Result<Preview> preview_of(const ChangeRequest& request, const cib::Document& document, const PlannedChange& planned,
                           const forecast::Conditions& conditions, const std::string& address,
                           const std::vector<std::string>& certificate_names = {},
                           const std::vector<events::Entry>& history = {});

/// Builds the preview of `POST cluster/stop`. It has the member `refusal` if that request would be refused.
Result<nlohmann::json> stop_preview(const cib::Document& document, const std::vector<std::string>& nodes,
                                    bool check_quorum, const forecast::Conditions& conditions,
                                    const std::string& address);

}  // namespace relevo::cli::hostd::api
