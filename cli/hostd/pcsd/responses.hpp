// Builds the responses of the pcsd-compatible API, in the formats that the original pcs client reads. Pure.
#pragma once

#include <string>

#include "cli/hostd/protocol/messages.hpp"
#include "common/io/http.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::hostd::pcsd {

/// Returns a plain text response.
[[nodiscard]] io::HttpResponse text_response(std::string body, unsigned status = 200);
/// Returns a plain text response with the English text of an error.
[[nodiscard]] io::HttpResponse error_text_response(const UserMessage& message, unsigned status);
/// Returns a JSON response.
[[nodiscard]] io::HttpResponse json_response(const nlohmann::json& value, unsigned status = 200);
/// Returns the 401 response that makes the client log in again. It gives no reason.
[[nodiscard]] io::HttpResponse unauthorized_response();

/// Returns the body for `check_host`.
[[nodiscard]] nlohmann::json check_host_body(const NodeState& node);
/// Returns the body for `status`.
[[nodiscard]] nlohmann::json host_status(const NodeState& node);
/// Returns the body for `pacemaker_node_status`. `node` is null if the cluster is not running on this host.
[[nodiscard]] nlohmann::json node_flags(const status::NodeLine* node);

}  // namespace relevo::cli::hostd::pcsd
