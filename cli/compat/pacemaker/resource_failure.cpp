// crm_resource --fail: records a failed monitor in the status section, so that the cluster recovers the resource.
#include <algorithm>

#include "cli/admin/resource/lookup.hpp"
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/message/codes/compat.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/history/node_history.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

/// Pacemaker's name for a monitor result that the cluster did not request.
constexpr std::string_view asynchronous_monitor = "asyncmon";

/// Returns the history of the running instance that --resource and --node select.
Result<const scheduler::ResourceHistory*> history_to_fail(const scheduler::ClusterState& cluster, const Call& call) {
  const auto index = resource_admin::find_named_resource(cluster, call.id);
  if (index && cluster.resources[*index].kind != scheduler::ResourceKind::primitive)
    return fail(ErrorKind::unsupported, msg::compat::fail_needs_primitive(call.id));
  for (const auto& history : cluster.histories) {
    const auto& node = cluster.nodes[history.node];
    if (node.name != call.node || !node.online || !history.instance) continue;
    if (history.name != call.id && cluster.instances[*history.instance].name != call.id) continue;
    // The new entry replaces the last failure. It must not hide a failed stop, which blocks the recovery.
    if (history.failed() || history.pending != scheduler::AgentTask::none)
      return fail(ErrorKind::try_again, msg::compat::fail_needs_idle_resource(call.id, call.node));
    if (scheduler::is_active(history.role)) return &history;
  }
  return fail(ErrorKind::not_found, msg::compat::fail_needs_active_resource(call.id, call.node));
}

/// Returns the operation that writes the last failure of the resource.
cib::Operation failure_entry(const Call& call, op_history::ResourceEntries history, WallTime now) {
  const auto root = call.session.document().root();
  const auto key = op_history::unplanned_transition_key(0, model::ocf_ok, xml::attribute_or(root, "dc-uuid"));
  const std::string reason(msg::compat::simulated_failure().text());
  op_history::EntryValues values;
  values.resource = history.id();
  values.task = asynchronous_monitor;
  values.origin = "crm_resource";
  values.feature_set = xml::attribute_or(root, "crm_feature_set");
  values.transition_key = key;
  values.exit_reason = reason;
  values.node = call.node;
  values.rc = model::ocf_error;
  values.changed_at = now;
  values.digest = xml::attribute(history.last().element(), "op-digest");
  // Only the executor assigns new call IDs. With the highest existing ID and time, the failure sorts after every
  // recorded result and before the stop that recovers the resource. See happened_before().
  for (const auto entry : history.entries()) {
    values.call_id = std::max(values.call_id, entry.call_id().value_or(0));
    values.changed_at = std::max(values.changed_at, entry.changed_at().value_or(now));
  }
  pugi::xml_document holder;
  auto entry = op_history::ResourceEntries(holder).append(op_history::last_failure_id(history.id()));
  entry.write(values);
  return {cib::Verb::modify, xml::path_of(history.element()), xml::print(entry.element(), xml::Style::compact), true};
}

/// Returns the operation that raises the fail count. It names no other attribute, because agents change those.
cib::Operation raised_fail_count(const cib::Document& document, std::string_view node_id, std::string_view resource,
                                 WallTime now) {
  const auto suffix = fmt::format("{}#{}", resource, op_history::operation_name(asynchronous_monitor, {}));
  const auto count = "fail-count-" + suffix;
  auto copy = document.clone();
  for (const auto& name : attributes::transient_names(copy, node_id, ""))
    if (name != count) attributes::remove_transient(copy, node_id, name);
  attributes::set_transient(copy, node_id, count, "value++");
  attributes::set_transient(copy, node_id, "last-failure-" + suffix, std::to_string(now.seconds));
  const auto state = attributes::node_state(copy, node_id);
  return {cib::Verb::modify, xml::path_of(state), xml::print(state.child("transient_attributes"), xml::Style::compact),
          true};
}

Result<cib::Edit> failure_edit(const Call& call) {
  const auto& document = call.session.document();
  const auto cluster = resource_admin::cluster_state_of(call.session);
  const auto found = history_to_fail(cluster, call);
  if (!found) return pass(found.error());
  const auto node_id = cluster.nodes[(*found)->node].id;
  const auto history = op_history::NodeHistory(attributes::node_state(document, node_id)).find((*found)->name);
  if (!history.last()) return fail(ErrorKind::try_again, msg::compat::fail_needs_idle_resource(call.id, call.node));
  // The guard fails if a stop or a role change has begun since the CIB was read.
  return cib::Edit{
      {failure_entry(call, history, cluster.now), raised_fail_count(document, node_id, history.id(), cluster.now)},
      cib::Guard::element,
      history.last().element()};
}

}  // namespace

int mark_failed(Call& call) {
  if (!call.session.live())
    return report("crm_resource", {msg::pacemaker_tool::running_cluster_required("--fail"), ErrorKind::unsupported});
  const auto done = call.session.update("crm_resource", [&] { return failure_edit(call); });
  return done ? exit_ok : report("crm_resource", done.error());
}

}  // namespace relevo::cli::pacemaker::resource
