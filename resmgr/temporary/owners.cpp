// A node's report has one word for each owner that is gone: `TOKEN=ended` or `TOKEN=rebooted`.
#include "resmgr/temporary/owners.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/temporary/notices.hpp"

namespace relevo::temporary {
namespace {

std::string report_word(const Owner& owner, Fate fate) {
  return fmt::format("{}={}", owner.token(), fate == Fate::ended ? "ended" : "rebooted");
}

Fate fate_of(const cib::Document& document, const Record& record,
             const std::vector<attributes::PrivateAttribute>& reports, const std::vector<model::Fence>& fences) {
  if (record.has_owner_ended) return Fate::ended;
  const auto& node = record.owner.node;
  for (const auto& report : reports)
    for (const auto fate : {Fate::ended, Fate::rebooted})
      if (report.node == node && report.name == ended_owners_attribute &&
          report.value.find(report_word(record.owner, fate)) != std::string::npos)
        return fate;
  // A node that is online knows its processes. One can survive a fence that only cuts off the storage.
  if (cib::read_membership(document.section("status").find_child_by_attribute("node_state", "uname", node.c_str()))
          .has_controller)
    return Fate::running;
  if (!document.section("nodes").find_child_by_attribute("node", "uname", node.c_str())) return Fate::removed;
  return last_fence_of(node, fences) > record.last_fence ? Fate::fenced : Fate::absent;
}

void add_revert(const cib::Document& document, const Setting& setting, std::vector<cib::Operation>& operations) {
  const auto& record = setting.record;
  const auto* section = setting.is_transient() ? "status" : "configuration";
  if (record.previous.empty())
    operations.push_back({cib::Verb::remove, section, record.current});
  else
    operations.push_back({cib::Verb::replace, section, record.previous});
  for (const auto& text : record.replaced) {
    // The administrator may have used the ID again. That must not prevent the revert.
    operations.push_back({cib::Verb::create, "constraints", text});
    if (!cib::apply(document, {operations, "", "", "", {}})) operations.pop_back();
  }
}

}  // namespace

std::vector<Holding> read_holdings(const cib::Document& document,
                                   const std::vector<attributes::PrivateAttribute>& reports,
                                   const std::vector<model::Fence>& fences) {
  std::vector<Holding> holdings;
  for (auto& setting : settings_in_force(document)) {
    const auto& record = setting.record;
    auto found = std::ranges::find_if(
        holdings, [&](const Holding& one) { return one.owner == record.owner && one.purpose == record.purpose; });
    if (found == holdings.end())
      found = holdings.insert(found, {record.owner, record.purpose, "", fate_of(document, record, reports, fences)});
    if (!record.service.empty()) found->service = record.service;
    found->settings.push_back(std::move(setting));
  }
  return holdings;
}

std::vector<attributes::PrivateAttribute> stored_reports(const cib::Document& document) {
  std::vector<attributes::PrivateAttribute> reports;
  for (const auto& state : document.section("status").children("node_state"))
    if (auto value = attributes::transient(document, xml::attribute_or(state, "id"),
                                           attributes::private_name(ended_owners_attribute)))
      reports.push_back({std::string(xml::attribute_or(state, "uname")), ended_owners_attribute, std::move(*value)});
  return reports;
}

std::uint64_t last_fence_of(const std::string& node, const std::vector<model::Fence>& fences) {
  std::uint64_t last = 0;
  for (const auto& fence : fences)
    if (fence.target == node && fence.state == model::FenceState::success && fence.action != "on")
      last = std::max(last, fence.number);
  return last;
}

std::optional<std::string> report_ended_owners(const std::vector<Holding>& holdings, const std::string& node,
                                               const std::string& boot,
                                               const std::function<bool(const Owner&)>& has_ended) {
  std::vector<std::string> gone;
  for (const auto& holding : holdings) {
    const auto& owner = holding.owner;
    if (owner.node != node) continue;
    // An unknown boot ID or process ID does not prove that the owner has ended.
    if (!boot.empty() && !owner.boot.empty() && owner.boot != boot)
      gone.push_back(report_word(owner, Fate::rebooted));
    else if (holding.fate == Fate::ended || (owner.pid != 0 && has_ended(owner)))
      gone.push_back(report_word(owner, Fate::ended));
  }
  return gone.empty() ? std::nullopt : std::optional(join(gone, " "));
}

cib::Document without_revertible_settings(const cib::Document& document) {
  std::vector<cib::Operation> operations;
  for (const auto& holding : read_holdings(document, {}, {}))
    if (holding.is_revertible())
      for (const auto& setting : holding.settings) add_revert(document, setting, operations);
  if (operations.empty()) return document.clone();
  auto reverted = cib::apply(document, {operations, "", "", "", {}});
  return reverted ? std::move(reverted->document) : document.clone();
}

std::optional<Cleanup> next_cleanup(const cib::Document& document, const std::vector<Holding>& holdings,
                                    bool may_end_moves) {
  // The change has no author, so `relevo undo` skips it.
  Cleanup cleanup{{{cib::version_guard(document)}, "", "", "", {}}};
  auto& operations = cleanup.change.operations;
  std::vector<std::string> kept;
  for (const auto& holding : holdings) {
    const bool is_due =
        holding.is_abandoned() && holding.is_revertible() && (may_end_moves || holding.purpose != Purpose::move);
    for (const auto& setting : holding.settings) {
      if (is_due) {
        add_revert(document, setting, operations);
        continue;
      }
      kept.push_back(setting.record.element_id);
      // A node forgets its report when it leaves, and the process of relevo-hostd would then look like a running owner.
      if (auto record = setting.record;
          holding.fate == Fate::ended && record.owner.run != 0 && !std::exchange(record.has_owner_ended, true))
        std::ranges::move(store_record(document, record), std::back_inserter(operations));
    }
    if (is_due) cleanup.events.push_back(revert_event(holding));
  }
  std::ranges::move(remove_records(document, kept), std::back_inserter(operations));
  if (operations.size() == 1) return std::nullopt;
  return cleanup;
}

}  // namespace relevo::temporary
