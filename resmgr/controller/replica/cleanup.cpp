// Selects the history entries that a cleanup erases, and records what the probes must restore.
#include "resmgr/controller/replica/cleanup.hpp"

#include <algorithm>

#include "common/base/assert.hpp"
#include "common/message/codes/controller.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/erased_history.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

/// Returns whether a node has been unfenced, or a fence device may provide unfencing. It evaluates no rule.
bool uses_unfencing(const cib::Document& cib) {
  const auto provides = [](const pugi::xml_node& element) {
    return xml::attribute_or(element, "name") == "provides" ||
           model::unfences_automatically(xml::attribute_or(element, "type"));
  };
  return attributes::any_node_has(cib, model::unfenced_attribute) || cib.section("resources").find_node(provides);
}

bool is_number(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

/// The configuration does not list the parts of a bundle, such as `web-0`, `web-docker-0` and `web-ip-192.168.1.2`.
bool is_bundle_part(std::string_view recorded, std::string_view bundle) {
  if (!recorded.starts_with(bundle) || !recorded.substr(bundle.size()).starts_with('-')) return false;
  const auto part = recorded.substr(bundle.size() + 1);
  // An ID cannot contain colons, so an IPv6 address is written with dots too.
  if (part.starts_with("ip-")) return part.find('.') != std::string_view::npos;
  for (const std::string_view container : {"docker-", "podman-", "rkt-"})
    if (part.starts_with(container)) return is_number(part.substr(container.size()));
  return is_number(part);
}

/// The resource that a cleanup names. It is looked up once, because it may be compared with thousands of results.
class NamedResource {
 public:
  NamedResource(const cib::Document& cib, const std::string& name) : name_(name) {
    const auto element = cib.section("resources").find_node([&](const pugi::xml_node& node) {
      return xml::attribute_or(node, "id") == name;
    });
    is_bundle_ = std::string_view(element.name()) == "bundle";
    for (const auto& found : element.select_nodes(".//primitive"))
      primitives_.emplace(xml::attribute_or(found.node(), "id"));
  }
  /// Results are recorded by primitive and instance.
  [[nodiscard]] bool has(std::string_view recorded) const {
    const auto primitive = model::primitive_id(recorded);
    return name_.empty() || recorded == name_ || primitive == name_ || primitives_.contains(primitive) ||
           (is_bundle_ && is_bundle_part(recorded, name_));
  }

 private:
  std::string name_;  ///< empty for all resources
  bool is_bundle_ = false;
  std::set<std::string, std::less<>> primitives_;
};

void clean_node(NodeId node, const NamedResource& named, bool refresh, SharedCib& cib, const NodeTable& nodes,
                Cleaned& cleaned) {
  auto& document = cib.document();
  const auto history = cib.history();
  const auto uuid = nodes.uuid_of(cib, node);
  // Rule P8. A member could leave or be unfenced before the probes have restored its history.
  const bool is_member = nodes.is_member(node);
  const bool may_leave = is_member && has_announced_shutdown(document, uuid);
  const bool awaits_unfencing =
      is_member && !attributes::transient(document, uuid, model::unfenced_attribute) && uses_unfencing(document);
  if (refresh && !is_member)
    for (auto& id : confirm_erased_resources(document, uuid, [&](const std::string& one) { return named.has(one); }))
      if (!history.find(uuid, id).last()) cleaned.items.push_back({std::move(id), nodes.name_of(node)});
  ErasedHistory erased;
  bool has_erased_active = false;
  for (const auto& resource : recorded_resources(document, uuid)) {
    if (!named.has(resource)) continue;
    // Only this entry tells the target that the resource may still arrive.
    if (is_member && last_migration(history, uuid, resource).is_pending()) {
      if (forget_failures(document, uuid, resource)) cib.touch();
      continue;
    }
    if (!refresh && !has_failure(history, uuid, resource) && !has_uncounted_failure(history, uuid, resource)) continue;
    // Rule P8. A start or a promote may be queued behind a probe. Without the pending entry, the result of that probe
    // would let the resource start on another node. The operation's own result replaces the new probe.
    if (const auto last = history.find(uuid, resource).last();
        is_member && last.is_pending() && last.task() != "monitor") {
      forget_failures(document, uuid, resource);
      forget_failed_recurring(history, uuid, resource);
      forget_last_failure(history, uuid, resource);
      cleaned.items.push_back({resource, nodes.name_of(node)});
      continue;
    }
    if (const auto entries = history.find(uuid, resource); !entries.last() || op_history::may_be_active(entries)) {
      // A cleanup of a failed stop is the way to repeat that stop, which a node that is leaving still needs.
      if (may_leave && entries.last().task() != "stop") continue;
      if (awaits_unfencing) attributes::set_transient(document, uuid, model::unknown_resources_attribute, "true");
      has_erased_active = true;
    }
    if (is_member) erased.add(history.find(uuid, resource));
    forget_resource(history, uuid, resource);
    forget_failures(document, uuid, resource);
    cleaned.items.push_back({resource, nodes.name_of(node)});
  }
  erased.store(document, uuid);
  RELEVO_ASSERT(
      !is_member || !has_erased_active || attributes::transient(document, uuid, model::erased_history_attribute),
      "rule P8: a cleanup has left no record of an active resource on node {}", node);
}

}  // namespace

Answer clean_up(const CleanupRequest& request, SharedCib& cib, const NodeTable& nodes) {
  const auto node = nodes.node_of(request.node);
  if (!request.node.empty() && !node) return Error{msg::controller::unknown_node(request.node), ErrorKind::not_found};
  // Rule P12. The history of an unclean node says which resources wait for its fence.
  if (node && nodes.is_unclean(cib, *node))
    return Error{msg::controller::node_is_unclean(request.node), ErrorKind::invalid};
  const NamedResource named(cib.document(), request.resource);
  Cleaned cleaned;
  // The history of an absent node is erased only if the administrator names that node, and so vouches for it.
  if (node)
    clean_node(*node, named, request.refresh, cib, nodes, cleaned);
  else
    for (const auto& member : nodes.members()) clean_node(member.node, named, request.refresh, cib, nodes, cleaned);
  if (!cleaned.items.empty()) cib.touch();
  return cleaned;
}

}  // namespace relevo::controller
