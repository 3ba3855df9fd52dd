// Evaluates the rules that enable attribute sets, and merges the sets that rules::AttributeReader has read.
// Location rules and alerts use the same code.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "resmgr/rules/attribute_reader.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// The result of an `rsc-pattern` match: the whole match, followed by the capture groups.
using PatternMatch = std::vector<std::string>;
/// Replaces `%0` to `%9` with the entries of `match`. Returns the text unchanged if `match` is null.
[[nodiscard]] std::string expand_captures(std::string_view text, const PatternMatch* match);

/// The context in which a rule is evaluated. An expression about a missing node, agent or operation is false.
struct RuleContext {
  const Node* node = nullptr;
  std::string_view agent_class{}, provider{}, type{};
  std::string_view operation{};
  std::optional<Milliseconds> interval{};
  const std::vector<Attribute>* parameters = nullptr;  ///< For value-source=param.
  const std::vector<Attribute>* meta = nullptr;        ///< For value-source=meta.
  const PatternMatch* match = nullptr;                 ///< The match of the constraint's rsc-pattern.
};

/// Returns a rule context with the class, provider and type of the resource.
[[nodiscard]] RuleContext rule_context_for(const Resource& resource);

/// Returns the value of the first attribute with this name.
[[nodiscard]] std::optional<std::string_view> value_of(const std::vector<Attribute>& attributes, std::string_view name);

/// Evaluates rules and merges attribute sets for one configuration at one point in time.
class AttributeSets {
 public:
  /// `notes` receives warnings and may be null. The configuration and `notes` must outlive this object.
  AttributeSets(const pugi::xml_node& configuration, WallTime now, std::chrono::seconds utc_offset, Notes* notes)
      : reader_(configuration), now_(now), utc_offset_(utc_offset), notes_(notes) {}

  /// Creates an evaluator for use after read_cluster_state(). It reports no warnings, so that none appears twice.
  explicit AttributeSets(const ClusterState& cluster)
      : AttributeSets(cluster.configuration, cluster.now, cluster.utc_offset, nullptr) {}

  /// Returns whether the rule is true. A rule that exceeds the size or depth limit is false and adds a warning.
  [[nodiscard]] bool is_true(const pugi::xml_node& rule, const RuleContext& context);
  /// Appends the name-value pairs of all enabled sets named `set_name` in the `owners`.
  ///
  /// The first value of a name wins. Values that are already in `into` come first, and the others follow in the order
  /// of rules::AttributeReader::sets().
  void collect(std::initializer_list<pugi::xml_node> owners, const char* set_name, const RuleContext& context,
               std::vector<Attribute>& into);
  /// Returns the target of the element's `id-ref`, or the element itself if it has none.
  /// Returns an empty node if the target does not exist.
  pugi::xml_node resolve(const pugi::xml_node& element) { return reader_.resolve(element); }
  /// Parses an ISO 8601 date. For invalid text, returns nothing and adds a warning that names the element `element_id`.
  std::optional<WallTime> date(std::string_view text, std::string_view element_id);
  /// Returns the earliest future time at which a result computed so far may change.
  [[nodiscard]] std::optional<WallTime> changes_at() const { return changes_at_; }
  /// Records a time at which a result may change. Times that are not in the future are ignored.
  void may_change_at(WallTime at);

 private:
  /// Evaluates one element of a rule. `visited` counts elements, and passes its limit when the rule is too large.
  bool evaluate(const pugi::xml_node& element, const RuleContext& context, std::size_t depth, std::size_t& visited);
  bool evaluate_date_expression(const pugi::xml_node& element);

  rules::AttributeReader reader_;
  WallTime now_;
  std::chrono::seconds utc_offset_;
  Notes* notes_;
  std::optional<WallTime> changes_at_{};
};

}  // namespace relevo::scheduler
