// Counts the instances of a resource in the operation history, and reads upper bounds of their limits.
#include "resmgr/controller/local/limits.hpp"

#include <algorithm>
#include <initializer_list>
#include <limits>
#include <vector>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::controller {
namespace {

constexpr std::int64_t unlimited = std::numeric_limits<std::int64_t>::max();

/// An instance of the resource on another node.
struct OtherInstance {
  std::string node;
  op_history::ActiveInstance state;
  bool same_instance = false;  ///< for unique clones: it has the number of the requested instance
  bool node_lost = false;
  bool stop_failed = false;
};

/// Returns the instances of the requested resource on all other nodes.
std::vector<OtherInstance> other_instances(HistoryView history, const OpRequest& request) {
  const auto& cib = history.cib();
  const auto& instance = request.operation.resource;
  const bool fencing = cib::bool_option(cib, "stonith-enabled");
  std::vector<OtherInstance> copies;
  for (const auto& state : cib.section("status").children("node_state")) {
    const auto node = xml::attribute_or(state, "uname");
    const auto uuid = xml::attribute_or(state, "id");
    if (node == request.node || !xml::child(cib.section("nodes"), "node", uuid)) continue;
    // Without fencing, the cluster assumes that an absent node runs nothing.
    const auto node_status = standing(cib, uuid);
    if (node_status == Standing::left || (node_status != Standing::member && !fencing)) continue;
    for (const auto resource : history.instances(op_history::NodeHistory(state), model::primitive_id(instance))) {
      const auto id = resource.id();
      const auto active = op_history::certainly_active(resource);
      if (!active) continue;
      copies.push_back({.node = std::string(node),
                        .state = *active,
                        .same_instance = id == instance,
                        .node_lost = node_status != Standing::member,
                        .stop_failed = active->operation_failed && resource.last().task() == "stop"});
    }
  }
  return copies;
}

/// All settings that might apply to one resource. Rules and precedence are not evaluated, because that would repeat
/// the scheduler's logic. Any value that is written somewhere is assumed to be possible.
class ResourceSettings {
 public:
  ResourceSettings(const cib::Document& cib, const pugi::xml_node& top) {
    for (const auto& root : {top, cib.section("rsc_defaults"), cib.section("op_defaults")})
      root.find_node([this](const pugi::xml_node& node) {
        if (node.attribute("id-ref")) has_references_ = true;
        if (std::string_view(node.name()) == "nvpair")
          values_.emplace_back(xml::attribute_or(node, "name"), xml::attribute_or(node, "value"));
        for (const char* name : {"on-fail", "requires"})
          if (const auto value = xml::attribute(node, name)) values_.emplace_back(name, *value);
        return false;
      });
  }

  /// Returns whether the setting might have a value for which `test` holds. An id-ref can hide any value.
  template <class Test>
  [[nodiscard]] bool may_have(std::string_view name, Test test) const {
    return has_references_ || std::any_of(values_.begin(), values_.end(), [&](const auto& setting) {
             return setting.first == name && test(setting.second);
           });
  }

  /// Returns the greatest value under any of the names, but at least 1, or `fallback` if there is none.
  /// An id-ref or a value that is not a number means that there is no limit.
  [[nodiscard]] std::int64_t upper_bound(std::initializer_list<std::string_view> names, std::int64_t fallback) const {
    if (has_references_) return unlimited;
    std::optional<std::int64_t> bound;
    for (const auto& [name, value] : values_)
      if (std::find(names.begin(), names.end(), name) != names.end())
        bound = std::max(bound.value_or(1), parse_int(value).value_or(unlimited));
    return bound.value_or(fallback);
  }

 private:
  std::vector<std::pair<std::string_view, std::string_view>> values_;
  bool has_references_ = false;
};

}  // namespace

std::optional<LimitViolation> find_limit_violation(HistoryView history, const OpRequest& request) {
  const auto& cib = history.cib();
  const auto& operation = request.operation;
  const bool promotes = operation.task == "promote";
  // Starting a fence device only monitors it, so a second instance is harmless.
  if ((!promotes && operation.task != "start") || model::is_fence_class(operation.klass)) return std::nullopt;
  auto copies = other_instances(history, request);
  if (promotes) std::erase_if(copies, [](const OtherInstance& copy) { return !copy.state.promoted; });
  if (copies.empty()) return std::nullopt;

  const auto resources = cib.section("resources");
  const auto primitive = xml::find(resources, "primitive", model::primitive_id(operation.resource));
  if (!primitive) return std::nullopt;
  auto top = primitive;
  while (top.parent() != resources) top = top.parent();
  const std::string_view kind = top.name();
  if (kind == "bundle") return std::nullopt;

  ResourceSettings settings(cib, top);
  // With on-fail=ignore, or with a `requires` that does not wait for fencing, a correct plan may disregard an instance.
  // A template is not read here, so it might contain either setting.
  const bool ignores_failures =
      primitive.attribute("template") || settings.may_have("on-fail", [](auto value) { return value == "ignore"; });
  const bool skips_fencing = primitive.attribute("template") || settings.may_have("requires", [](auto value) {
    return value != "fencing" && value != "unfencing";
  });
  std::erase_if(copies, [&](const OtherInstance& copy) {
    return (copy.state.operation_failed && ignores_failures) || (copy.node_lost && skips_fencing);
  });

  // A primitive runs once. So does each instance of a unique clone, whose ID has an instance number.
  std::int64_t limit = 1;
  if (promotes)
    limit = settings.upper_bound({"promoted-max", "master-max"}, 1);
  else if (model::has_instance_number(operation.resource))
    std::erase_if(copies, [](const OtherInstance& copy) { return !copy.same_instance; });
  else if (kind == "clone" || kind == "master")
    limit = settings.upper_bound({"clone-max"}, unlimited);
  if (static_cast<std::int64_t>(copies.size()) < limit) return std::nullopt;

  LimitViolation violation;
  for (const auto& copy : copies) {
    violation.nodes += (violation.nodes.empty() ? "" : ", ") + copy.node;
    violation.found_by_probe = violation.found_by_probe || copy.state.found_by_probe;
    violation.has_failed_stop = violation.has_failed_stop || copy.stop_failed;
  }
  return violation;
}

}  // namespace relevo::controller
