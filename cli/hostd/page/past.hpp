// What the journal says, for the page: events without secrets, since when a node is as it is, and how a resource came
// to where it runs. Pure.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "resmgr/journal/journal.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::hostd::page {

struct EventsWanted {
  std::int64_t before = 0;  ///< 0: the newest
  std::size_t most = 100;   ///< entries of one second are not torn apart, so there may be a few more
};
/// The newest first. What stopped here and started there is one event, with its reason and who brought it about.
/// `notice`: see moves_in().
[[nodiscard]] nlohmann::json events_of(const std::vector<journal::Entry>& past, const EventsWanted& wanted,
                                       Duration notice = {}, const model::IsSecret& is_secret = {});

/// When a node last came, went, or was put in or out of standby or maintenance; 0: not known. What another host took
/// for lost while it was cut off counts only where this one is, too.
[[nodiscard]] std::int64_t changed_at(const std::vector<journal::Entry>& past, const std::string& node,
                                      bool is_cut_off = false);

}  // namespace relevo::cli::hostd::page
