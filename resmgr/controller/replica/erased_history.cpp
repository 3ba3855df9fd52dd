// Keeps the record of a cleanup as lists of resource IDs; see erased_history.hpp.
#include "resmgr/controller/replica/erased_history.hpp"

#include <fmt/format.h>

#include <set>

#include "common/base/text.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

/// A probe that is pending or has failed proves nothing, because a node without storage access often has one.
bool proves_stop(op_history::ResourceEntries entries) {
  const auto last = entries.last();
  if (!last || op_history::may_be_active(entries)) return false;
  const auto rc = last.rc();
  return last.task() != "monitor" ||
         (!last.is_pending() && (rc == model::ocf_not_running || rc == model::ocf_not_installed));
}

void add_to_list(cib::Document& cib, std::string_view uuid, std::string_view attribute, const std::string& ids) {
  if (ids.empty()) return;
  const auto all = words(attributes::transient(cib, uuid, attribute).value_or("") + ids);
  const std::set<std::string> distinct(all.begin(), all.end());
  attributes::set_transient(cib, uuid, attribute, fmt::format("{}", fmt::join(distinct, " ")));
}

}  // namespace

void ErasedHistory::add(op_history::ResourceEntries entries) {
  const auto word = fmt::format(" {}", entries.id());
  if (!proves_stop(entries)) resources_ += word;
  for (const auto entry : entries.entries())
    if (entry.exit_reason() == model::automatic_unfencing_reason) unfencing_devices_ += word;
}

void ErasedHistory::store(cib::Document& cib, std::string_view uuid) const {
  add_to_list(cib, uuid, model::erased_history_attribute, resources_);
  add_to_list(cib, uuid, model::erased_unfencing_attribute, unfencing_devices_);
}

bool outlasts_pending_probe(std::string_view task, int rc, const executor::Operation& next) {
  const bool shows_stopped = task == "monitor" && (rc == model::ocf_not_running || rc == model::ocf_not_installed);
  return next.task == "monitor" && next.interval.count() == 0 && rc != model::ocf_ok && !shows_stopped;
}

void record_missing_histories(cib::Document& cib, op_history::NodeHistory history, std::string_view uuid,
                              std::string_view ids) {
  std::string missing;
  for (const auto& id : words(ids))
    if (!op_history::has_known_state(history.find(id))) missing += " " + id;
  add_to_list(cib, uuid, model::erased_history_attribute, missing);
}

bool clear_erased_history(cib::Document& cib, std::string_view uuid) {
  const bool had_resources = attributes::remove_transient(cib, uuid, model::erased_history_attribute);
  return attributes::remove_transient(cib, uuid, model::erased_unfencing_attribute) || had_resources;
}

std::vector<std::string> confirm_erased_resources(cib::Document& cib, std::string_view uuid,
                                                  const std::function<bool(const std::string&)>& is_stopped) {
  std::vector<std::string> confirmed;
  std::string remaining;
  for (auto& id : words(attributes::transient(cib, uuid, model::erased_history_attribute).value_or(""))) {
    if (is_stopped(id))
      confirmed.push_back(std::move(id));
    else
      remaining += " " + id;
  }
  if (confirmed.empty()) return confirmed;
  attributes::remove_transient(cib, uuid, model::erased_history_attribute);
  add_to_list(cib, uuid, model::erased_history_attribute, remaining);
  return confirmed;
}

}  // namespace relevo::controller
