// Adds the state of the cluster links, as this node measures it, to the cluster state of the web UI. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

namespace relevo::cli::hostd::api {

/// Adds `links` (`up`, `all`, `ms`, `address`) to each node that `report` covers. Adds a `link_down` problem for a node
/// that has some but not all links down. `report` is the output of `relevo membership links --json`.
void add_links(nlohmann::json& state, std::string_view report);

}  // namespace relevo::cli::hostd::api
