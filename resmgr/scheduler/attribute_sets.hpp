// Reads attribute sets (`meta_attributes`, `instance_attributes`, `utilization` and others) and evaluates the rules
// that enable them. Location rules and alerts use the same code.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include <pugixml.hpp>

#include "resmgr/scheduler/facts.hpp"

namespace relevo::scheduler {

/// The result of an `rsc-pattern` match: the whole match, followed by the capture groups.
using Groups = std::vector<std::string>;
/// Replaces `%0` to `%9` with the entries of `groups`. Returns the text unchanged if `groups` is null.
[[nodiscard]] std::string with_groups(std::string_view text, const Groups* groups);

/// The context in which a rule is evaluated. An expression about a missing node, agent or operation is false.
struct Subject {
  const Node* node = nullptr;
  std::string_view agent_class{}, provider{}, type{};
  std::string_view operation{};
  std::optional<Milliseconds> interval{};
  const std::vector<Attribute>* parameters = nullptr;  ///< For value-source=param.
  const std::vector<Attribute>* meta = nullptr;        ///< For value-source=meta.
  const Groups* groups = nullptr;                      ///< The match of the constraint's rsc-pattern.
};

/// Returns a rule context with the class, provider and type of the resource.
[[nodiscard]] Subject about(const Resource& resource);

/// Returns the value of the first attribute with this name.
[[nodiscard]] std::optional<std::string_view> value_of(const std::vector<Attribute>& attributes, std::string_view name);

/// Evaluates rules and merges attribute sets for one configuration at one point in time.
class AttributeSets {
 public:
  /// `notes` receives warnings and may be null. The configuration and `notes` must outlive this object.
  AttributeSets(const pugi::xml_node& configuration, WallTime now, std::chrono::seconds utc_offset, Notes* notes)
      : configuration_(configuration), now_(now), utc_offset_(utc_offset), notes_(notes) {}

  /// Creates an evaluator for use after read_facts(). It reports no warnings, so that none appears twice.
  explicit AttributeSets(const Facts& facts)
      : AttributeSets(facts.configuration, facts.now, facts.utc_offset, nullptr) {}

  /// Returns whether the rule is true. A rule that exceeds the size or depth limit is false and adds a warning.
  [[nodiscard]] bool holds(const pugi::xml_node& rule, const Subject& subject);
  /// Appends the name-value pairs of all enabled sets named `set_name` in the `owners`.
  ///
  /// The first value of a name wins. The precedence is: values already in `into`, the set with the higher score, the
  /// earlier owner, and the later set within one owner.
  void collect(std::initializer_list<pugi::xml_node> owners, const char* set_name, const Subject& subject,
               std::vector<Attribute>& into);
  /// Returns the target of the element's `id-ref`, or the element itself if it has none.
  /// Returns an empty node if the target does not exist.
  pugi::xml_node resolve(const pugi::xml_node& element);
  /// Parses an ISO 8601 date. For invalid text, returns nothing and adds a warning that names the element `of`.
  std::optional<WallTime> date(std::string_view text, std::string_view of);
  /// Returns the earliest future time at which a result computed so far may change.
  [[nodiscard]] std::optional<WallTime> changes_at() const { return changes_at_; }
  /// Records a time at which a result may change. Times that are not in the future are ignored.
  void may_change_at(WallTime at);

 private:
  /// Evaluates one element of a rule. `visited` counts elements, and passes its limit when the rule is too large.
  bool evaluate(const pugi::xml_node& part, const Subject& subject, std::size_t depth, std::size_t& visited);
  bool holds_date(const pugi::xml_node& part);

  pugi::xml_node configuration_;
  WallTime now_;
  std::chrono::seconds utc_offset_;
  Notes* notes_;
  std::optional<WallTime> changes_at_{};
  std::unordered_map<std::string_view, pugi::xml_node> by_id_;  ///< Built when the first id-ref is resolved.
};

}  // namespace relevo::scheduler
