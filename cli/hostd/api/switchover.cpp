// Asks the forecast about both steps of a switchover: with the temporary constraint, and after its removal.
#include "cli/hostd/api/switchover.hpp"

#include <algorithm>

#include "cli/hostd/api/clone_requests.hpp"
#include "cli/session/move_outcome.hpp"
#include "common/message/codes/clone_request.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::cli::hostd::api {
namespace {

/// Returns the running instances of the primitives in `resource`. A non-empty `node` selects those on it.
procedure::ActiveInstances running_instances(const cib::Document& document, const std::string& resource,
                                             const std::string& node, LocalTime now) {
  auto instances = procedure::Observation(document, now).active(resource, node);
  std::erase_if(instances, [](const procedure::ActiveInstance& one) { return !one.is_running; });
  return instances;
}

bool is_promoted_on(const cib::Document& document, const std::string& clone, const std::string& node, LocalTime now) {
  return std::ranges::any_of(running_instances(document, clone, node, now), &procedure::ActiveInstance::is_promoted);
}

/// Returns the value of the node attribute in which the agent of the primitive stores its promotion score. The result
/// is empty if the node has no such attribute.
pugi::xml_attribute agent_score(const cib::Document& document, const std::string& primitive, const std::string& node) {
  const auto is_score = [name = session::promotion_score_attribute(primitive)](const pugi::xml_node& pair) {
    return model::primitive_id(xml::attribute_or(pair, "name")) == name;
  };
  // A transient attribute overrides a permanent one.
  for (const auto* section : {"status", "nodes"})
    if (const auto pair = document.section(section).find_child_by_attribute("uname", node.c_str()).find_node(is_score))
      return pair.attribute("value");
  return {};
}

}  // namespace

Result<std::vector<UserMessage>> check_switchover(const cib::Document& document, const std::string& clone,
                                                  const std::string& node, const procedure::PlannedEdits& edits,
                                                  const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  const auto on_target = running_instances(document, clone, node, now);
  if (on_target.empty()) return fail(ErrorKind::invalid, msg::clone_request::switchover_no_instance(clone, node));
  const auto outcome = session::predict_move(
      document, {clone, node, /*away=*/false, edits.temporary, edits.final, /*promoted=*/true}, conditions);
  if (!outcome) return pass(outcome.error());
  if (outcome->kind == session::MoveOutcome::Kind::blocked)
    return fail(ErrorKind::invalid, msg::clone_request::switchover_impossible(clone, node));
  // The temporary constraint outweighs a finite negative score, with which an agent marks an outdated replica.
  const bool is_promotable = std::ranges::any_of(on_target, [&](const procedure::ActiveInstance& instance) {
    const auto score = model::parse_score(agent_score(document, instance.primitive, node).value());
    return score && score->value >= 0;
  });
  if (!is_promotable) return std::vector{msg::clone_request::switchover_no_score(node)};
  // This is only a warning, because the real scores are known only after the promotion.
  if (outcome->kind == session::MoveOutcome::Kind::arrives) return std::vector<UserMessage>();
  return std::vector{msg::clone_request::switchover_may_return(node)};
}

bool is_switched_over(const cib::Document& document, const std::string& clone, const std::string& node, LocalTime now) {
  return is_promoted_on(document, clone, node, now) &&
         edit::clear_move_constraints({document}, {clone, node}).operations.empty();
}

bool is_replica_on(const cib::Document& document, const std::string& resource, const std::string& node, LocalTime now) {
  const auto clone = enclosing_clone_id(document, resource);
  if (!is_promotable_clone(document, clone.empty() ? resource : clone)) return false;
  const auto instances = running_instances(document, resource, node, now);
  return !instances.empty() && std::ranges::none_of(instances, &procedure::ActiveInstance::is_promoted);
}

}  // namespace relevo::cli::hostd::api
