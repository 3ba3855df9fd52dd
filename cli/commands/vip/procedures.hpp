// The edits and the procedures of `relevo vip add`, `prefer` and `check`. They perform no I/O.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/procedure/observation.hpp"
#include "resmgr/procedure/sequence.hpp"

namespace relevo::cli::vip {

/// An address has this meta attribute from its creation until `vip add` has finished. A second `vip add` then
/// continues one that was killed, instead of reporting a duplicate.
inline constexpr const char* incomplete_marker = "relevo-vip-incomplete";

/// Returns the change that prefers the nodes in `list`, in that order. Other nodes get the score 0.
/// With `no_failback`, the stickiness exceeds every preference, so the address does not fail back.
[[nodiscard]] edit::EditResult prefer_nodes(const cib::Document& document, const std::string& id,
                                            const std::vector<std::string>& list, bool no_failback);

/// Returns the procedure that replaces the health checks of a primitive or group.
[[nodiscard]] procedure::Sequence check_replacement(const std::string& id, const edit::vip::Checks& checks,
                                                    edit::vip::CheckForm form);
/// Returns the procedure that removes them.
[[nodiscard]] procedure::Sequence check_removal(const std::string& id);

/// What `vip add` creates.
struct Addition {
  std::string id;
  /// Returns the edit that creates the resource, or that updates it if `is_resumed` is set.
  std::function<edit::EditResult(const cib::Document&)> create;
  bool is_resumed = false;
  std::vector<std::string> preferred_nodes;
  edit::vip::Checks checks;
  edit::vip::CheckForm check_form = edit::vip::CheckForm::script;
  bool no_failback = false;
  /// Set if the command has just created the cluster. The revert calls it, so that the host can still join another one.
  std::function<Status()> destroy_cluster{};
  /// Returns whether the command may end, or why the address cannot become active. It is polled after the change.
  std::function<Result<bool>()> has_settled{};
};

/// Whether waiting for a new address can still help.
struct WaitState {
  bool is_cluster_idle = false, is_overdue = false;
};
/// Returns whether the address is active, and its provider has confirmed it or is overdue.
/// Fails with the cause if the cluster does not start the address.
Result<bool> has_settled(const procedure::Observation& state, const std::string& id, bool has_hook, WaitState wait);

/// Returns the step that creates the address together with its preferences and checks, or a failed step.
[[nodiscard]] procedure::Step first_step(const cib::Document& document, const Addition& request);
/// Returns the procedure that adds the address. After a failure, it removes an address that it has created.
[[nodiscard]] procedure::Sequence addition(const Addition& request);

}  // namespace relevo::cli::vip
