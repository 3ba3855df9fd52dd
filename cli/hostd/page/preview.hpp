// What an order would do, before it is done: the plans of two configurations compared, and what a person should know
// first. Pure.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/page/order.hpp"

namespace relevo::cli::hostd::page {

struct Preview {
  std::string digest;     ///< of what was shown: whoever confirms it confirms this and nothing else
  nlohmann::json answer;  ///< for the page; its form: docs/guide/page.md
};

/// `address`: the one under which the page was called. `certified`: whom its certificate names; nobody where it is the
/// site's own. `past` tells how long moves take.
Result<Preview> preview_of(const Order& order, const cib::Document& document, const Intention& intention, LocalTime now,
                           const std::string& address, const std::vector<std::string>& certified = {},
                           const std::vector<journal::Entry>& past = {});

}  // namespace relevo::cli::hostd::page
