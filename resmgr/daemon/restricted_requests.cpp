// Maps each request type to its check in resmgr/access.
#include "resmgr/daemon/restricted_requests.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "common/message/codes/acl.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/access/authorize.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/client/access.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::resmgr {
namespace {

template <class... Types>
bool is_request_of(const controller::Request& request) {
  return (std::holds_alternative<Types>(request) || ...);
}

/// Copies the fencing state without its free text, in which a fence agent can quote a parameter.
void copy_fencing_state(const controller::Snapshot& from, controller::Snapshot& to) {
  to.fences = from.fences;
  for (auto& fence : to.fences) {
    if (!fence.reason.empty()) fence.reason = model::hidden_secret;
    fence.typed_reason = {};
  }
  to.holds.guarded_nodes = from.holds.guarded_nodes;
  to.holds.unobserved_nodes = from.holds.unobserved_nodes;
  to.holds.nodes_being_fenced = from.holds.nodes_being_fenced;
  to.holds.lost_during_pause = from.holds.lost_during_pause;
  for (const auto& [node, blocker] : from.holds.fencing_blockers)
    to.holds.fencing_blockers[node] = {verbatim(model::hidden_secret)};
}

}  // namespace

Status authorize_request(const controller::Controller& controller, const cib::acl::Policy& policy,
                         controller::Request& request) {
  using namespace relevo::controller;
  const auto& document = controller.document();
  if (is_request_of<PingRequest>(request)) return {};
  if (is_request_of<SubscribeRequest, WaitIdleRequest>(request)) return acls::check_read(document, policy);
  if (is_request_of<FenceRequest, FenceCleanupRequest, StopRequest>(request))
    return acls::check_write_cib(document, policy);
  if (const auto* cleanup = std::get_if<CleanupRequest>(&request))
    return acls::check_write_resource(document, policy, cleanup->resource);
  if (const auto* write = std::get_if<AttributeRequest>(&request)) {
    const auto node = write->node.empty() ? controller.snapshot().local_node : write->node;
    return acls::check_write_attribute(document, policy, node, write->name, write->value);
  }
  if (auto* apply = std::get_if<ApplyRequest>(&request)) {
    // The controller fills in the node and the time, so that the user cannot falsify the history.
    apply->change.origin.clear();
    apply->change.at = {};
    auto checked = acls::authorize_change(document, policy, std::move(apply->change));
    if (!checked) return pass(checked.error());
    apply->change = std::move(*checked);
    return {};
  }
  return fail(ErrorKind::permission, msg::acl::needs_exempt_user());
}

Status check_declared_files(const cib::Document& document, const cib::Change& change) {
  const auto applied = cib::apply_within_limits(document, change);
  if (applied) return file_sync::check_unprivileged_change(document, applied->document);
  // The change may still apply after another one that is waiting. Otherwise the controller reports the same error.
  const bool names_attribute = std::ranges::any_of(change.operations, [](const cib::Operation& one) {
    return one.xml.find(model::files_attribute) != std::string::npos;
  });
  return names_attribute ? Status(pass(applied.error())) : Status();
}

Status check_access_request(const cib::Document& document, const std::optional<cib::acl::Policy>& policy,
                            const nlohmann::json& request) {
  const auto right = parse_right(text_of(request, "right"));
  if (!right) return fail(ErrorKind::invalid, msg::acl::unknown_right(text_of(request, "right")));
  if (!policy) return {};
  switch (*right) {
    case Right::read:
      return acls::check_read(document, *policy);
    case Right::read_all:
      return acls::check_read_all(document, *policy);
    case Right::write_resource:
      return acls::check_write_resource(document, *policy, text_of(request, "resource"));
    case Right::write_cib:
      return acls::check_write_cib(document, *policy);
    case Right::exempt:
      break;
  }
  return fail(ErrorKind::permission, msg::acl::needs_exempt_user());
}

Result<controller::Snapshot> readable_snapshot(const controller::Controller& controller,
                                               const cib::acl::Policy& policy) {
  if (policy.hides_nothing(controller.document().root())) return controller.snapshot();
  if (auto allowed = acls::check_read(controller.document(), policy); !allowed) return pass(allowed.error());
  auto whole = controller.snapshot();
  const auto document = cib::Document::take(std::exchange(whole.cib, {}));
  if (!document) return fail(ErrorKind::permission, msg::acl::needs_read_all(policy.user()));
  const auto view = acls::view_of(*document, policy);
  // The members are copied one by one, so that a new member stays hidden until it has a rule.
  controller::Snapshot shown;
  shown.cib = view.text();
  shown.local_node = whole.local_node;
  shown.dc = whole.dc;
  shown.quorum_reason = whole.quorum_reason;
  shown.quorate = whole.quorate;
  shown.synced = whole.synced;
  shown.idle = whole.idle;
  shown.feature_level = whole.feature_level;
  if (policy.may_read_all_of(document->section("status"))) copy_fencing_state(whole, shown);
  for (const auto& resource : whole.holds.refused_resources)
    if (xml::find(view.section("resources"), "primitive", resource)) shown.holds.refused_resources.insert(resource);
  return shown;
}

}  // namespace relevo::resmgr
