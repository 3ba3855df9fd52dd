// Previews a change request. Compares the scheduler's plans before and after the change, and collects warnings. Pure.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/change_request.hpp"
#include "resmgr/model/holds.hpp"

namespace relevo::cli::hostd::api {

struct Preview {
  std::string digest;   ///< covers the request and its actions, so a confirmation applies only to them
  nlohmann::json body;  ///< the response to `POST plan`; see docs/guide/page.md
  MessageIndex index;   ///< the messages whose texts are in `body`
};

/// Describes the actions that the cluster would take because its CIB changes from `before` to `after`.
Result<std::vector<UserMessage>> predicted_actions(const cib::Document& before, const cib::Document& after,
                                                   LocalTime now, const model::Holds& holds);

/// Builds the preview of a planned change.
///
/// `address` is the host in the browser's URL. `certificate_names` has the names in the web certificate, and is empty
/// if the administrator installed it. `history` is the event history, from which the downtime is estimated.
/// `holds` comes from the snapshot of the resource manager.
Result<Preview> preview_of(const ChangeRequest& request, const cib::Document& document, const PlannedChange& planned,
                           LocalTime now, const std::string& address,
                           const std::vector<std::string>& certificate_names = {},
                           const std::vector<events::Entry>& history = {}, const model::Holds& holds = {});

}  // namespace relevo::cli::hostd::api
