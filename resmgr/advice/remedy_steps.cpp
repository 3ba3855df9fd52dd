// Collects the constraints, meta attributes, failures, tickets and node states that may keep a resource off a node.
#include "resmgr/advice/remedy_steps.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::advice {
namespace {

using namespace scheduler;

/// Implements possible_steps().
class Possible {
 public:
  Possible(const Situation& situation, ResourceIndex resource, NodeIndex node)
      : situation_(situation), facts_(situation.facts), node_(node), node_name_(facts_.nodes[node].name) {
    together_.push_back(resource);
  }

  std::vector<Step> all() {
    gather();
    add_constraints();
    for (const auto one : together_) add_own(one);
    add_tickets();
    add_node();
    if (facts_.options.maintenance) add_property("maintenance-mode");
    if (facts_.options.stop_all) add_property("stop-all-resources");
    return std::move(steps_);
  }

 private:
  void add(Supposed what, std::string subject, std::string text) {
    const auto is_same = [&](const Step& step) {
      return step.supposition.what == what && step.supposition.subject == subject;
    };
    if (std::none_of(steps_.begin(), steps_.end(), is_same))
      steps_.push_back({{what, std::move(subject)}, std::move(text)});
  }

  [[nodiscard]] bool is_together(ResourceIndex resource) const {
    return std::find(together_.begin(), together_.end(), top_of(facts_, resource)) != together_.end();
  }

  /// Adds to `together_` all resources that are tied to it by mandatory colocations, in either direction.
  void gather() {
    for (bool grows = true; grows;) {
      grows = false;
      for (const auto& one : facts_.colocations) {
        if (!one.score.is_plus_infinity() || is_together(one.follower) == is_together(one.leader)) continue;
        together_.push_back(top_of(facts_, is_together(one.follower) ? one.leader : one.follower));
        grows = true;
      }
    }
  }

  /// Removes the location constraints and anti-colocations that oppose the node. In an opt-in cluster, also allows the
  /// colocated resources on the node.
  void add_constraints() {
    const auto own = same_pair(situation_.document, facts_.resources[together_.front()].id, node_name_);
    for (const auto& location : facts_.locations) {
      if (!is_together(location.resource)) continue;
      const auto here = std::find_if(location.scores.begin(), location.scores.end(),
                                     [&](const auto& one) { return one.node == node_; });
      const bool is_listed = here != location.scores.end();
      const bool is_elsewhere = std::any_of(location.scores.begin(), location.scores.end(), [&](const auto& one) {
        return one.node != node_ && one.score.is_plus_infinity();
      });
      const bool forbids =
          is_listed ? here->score.value < 0 : location.discovery == Discovery::exclusive || is_elsewhere;
      // The new preference replaces a constraint for the same resource and node, so that one needs no separate step.
      if (forbids && std::find(own.begin(), own.end(), location.id) == own.end()) remove(location.id);
    }
    for (const auto& one : facts_.colocations) {
      if (!one.score.is_minus_infinity() || is_together(one.follower) == is_together(one.leader)) continue;
      if (is_on_node(is_together(one.follower) ? one.leader : one.follower)) remove(one.id);
    }
    if (facts_.options.symmetric) return;
    for (const auto one : together_)
      if (one != together_.front()) {
        auto open = preference(facts_.resources[one].id, node_name_, Score(0));
        add(open.supposition.what, open.supposition.subject, open.text);
      }
  }

  void remove(std::string_view id) {
    if (!id.empty()) add(Supposed::remove, std::string(id), fmt::format("relevo constraint delete {}", id));
  }

  [[nodiscard]] bool is_on_node(ResourceIndex resource) const {
    for (const auto part : primitives_of(facts_, resource))
      for (const auto instance : facts_.resources[part].instances)
        if (situation_.places.places[instance].wanted == node_) return true;
    return false;
  }

  /// Returns whether the resource itself sets the meta attribute to `value`. For target-role, tests for `Stopped`.
  [[nodiscard]] static bool says(const Resource& resource, std::string_view name, bool value) {
    for (const auto set : resource.element.children("meta_attributes"))
      for (const auto pair : set.children("nvpair")) {
        const auto text = xml::attribute_or(pair, "value");
        const auto read = name == "target-role" ? equals_ignoring_case(text, "Stopped") : parse_bool(text) == value;
        if (xml::attribute_or(pair, "name") == name && read) return true;
      }
    return false;
  }

  /// Adds the steps for the meta attributes and failures of a resource and of its members.
  void add_own(ResourceIndex top) {
    const auto& row = facts_.resources[top];
    const std::string id(row.id);
    if (row.element && says(row, "target-role", true))
      add(Supposed::enable, id, fmt::format("relevo resource enable {}", id));
    if (row.element && says(row, "is-managed", false))
      add(Supposed::manage, id, fmt::format("relevo resource manage {}", id));
    if (row.element && says(row, "maintenance", true))
      add(Supposed::meta, id + ":maintenance=false", fmt::format("relevo resource meta {} maintenance=false", id));
    for (const auto child : row.children) add_own(child);
    if (row.parent) return;
    const auto is_own = [&](ResourceIndex resource) { return top_of(facts_, resource) == top; };
    const bool has_failed =
        std::any_of(facts_.fail_counts.begin(), facts_.fail_counts.end(),
                    [&](const auto& count) { return is_own(count.resource); }) ||
        std::any_of(facts_.records.begin(), facts_.records.end(), [&](const Record& record) {
          return is_own(record.resource) && (record.failure || record.cannot_run_here || record.cannot_run);
        });
    if (has_failed && row.element) add(Supposed::cleanup, id, fmt::format("relevo resource cleanup {}", id));
  }

  void add_tickets() {
    for (const auto& need : facts_.ticket_needs) {
      if (!is_together(need.resource)) continue;
      const auto& ticket = facts_.tickets[need.ticket];
      const std::string id(ticket.id);
      if (!ticket.granted) add(Supposed::grant, id, fmt::format("ticket {} must be granted", id));
      if (ticket.standby) add(Supposed::activate, id, fmt::format("ticket {} must be taken out of standby", id));
    }
  }

  void add_node() {
    const auto& node = facts_.nodes[node_];
    if (node.standby) add(Supposed::unstandby, node_name_, fmt::format("relevo node unstandby {}", node_name_));
    if (node.maintenance)
      add(Supposed::unmaintenance, node_name_, fmt::format("relevo node unmaintenance {}", node_name_));
    if (!node.online)
      add(Supposed::start, node_name_, fmt::format("{} must come up (relevo cluster start, there)", node_name_));
  }

  void add_property(const std::string& name) {
    add(Supposed::property, name + "=false", fmt::format("relevo property set {}=false", name));
  }

  const Situation& situation_;
  const Facts& facts_;
  NodeIndex node_;
  std::string node_name_;
  std::vector<ResourceIndex> together_;  ///< top-level resources that must share a node; the requested one is first
  std::vector<Step> steps_;
};

}  // namespace

Step preference(std::string_view resource, std::string_view node, Score score) {
  return {{Supposed::location, fmt::format("{}={}:{}", resource, node, to_string(score))},
          fmt::format("relevo constraint location {} prefers {}={}", resource, node, to_string(score))};
}

std::vector<Step> possible_steps(const Situation& situation, ResourceIndex resource, NodeIndex node) {
  return Possible(situation, resource, node).all();
}

}  // namespace relevo::advice
