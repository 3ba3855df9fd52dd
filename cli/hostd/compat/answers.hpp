// Builds the responses of the pcsd-compatible API, in the formats that the original pcs client reads. Pure.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/talk.hpp"
#include "cli/view/cluster_view.hpp"
#include "common/io/http.hpp"

namespace relevo::cli::hostd::compat {

/// Returns a plain text response.
[[nodiscard]] io::HttpResponse text(std::string words, unsigned status = 200);
/// Returns a JSON response.
[[nodiscard]] io::HttpResponse data(const nlohmann::json& value, unsigned status = 200);
/// Returns the 401 response that makes the client log in again. It gives no reason.
[[nodiscard]] io::HttpResponse log_in_first();

/// Returns the body for `check_host`. `node` is the helper's answer to a `node` request.
[[nodiscard]] nlohmann::json host_facts(const nlohmann::json& node);
/// Returns the body for `status`, from the same answer.
[[nodiscard]] nlohmann::json host_status(const nlohmann::json& node);
/// Returns the body for `pacemaker_node_status`. `node` is null if the cluster is not running on this host.
[[nodiscard]] nlohmann::json node_flags(const view::NodeLine* node);

}  // namespace relevo::cli::hostd::compat
