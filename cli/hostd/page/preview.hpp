// Previews a change request. Compares the scheduler's plans before and after the change, and collects warnings. Pure.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/page/order.hpp"

namespace relevo::cli::hostd::page {

struct Preview {
  std::string digest;     ///< covers the request and its actions, so a confirmation applies only to them
  nlohmann::json answer;  ///< the response to `POST plan`; see docs/guide/page.md
};

/// Builds the preview of a planned change.
///
/// `address` is the host in the browser's URL. `certified` has the names in the web certificate, and is empty if the
/// administrator installed it. `past` is the event history, from which the downtime is estimated.
Result<Preview> preview_of(const Order& order, const cib::Document& document, const Intention& intention, LocalTime now,
                           const std::string& address, const std::vector<std::string>& certified = {},
                           const std::vector<journal::Entry>& past = {});

}  // namespace relevo::cli::hostd::page
