// Attribute sets (`meta_attributes`, `instance_attributes`, ...) and the rules that switch them on.
// Alerts have such sets, too.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include <pugixml.hpp>

#include "resmgr/scheduler/facts.hpp"

namespace relevo::scheduler {

using Groups = std::vector<std::string>;  ///< what a pattern matched: the whole, then the groups
/// `%1` to `%9` replaced by the groups, if there are any.
[[nodiscard]] std::string with_groups(std::string_view text, const Groups* groups);

/// What a rule may ask about. What is absent makes every expression about it false.
struct Subject {
  const Node* node = nullptr;
  std::string_view agent_class{}, provider{}, type{};
  std::string_view operation{};
  std::optional<Milliseconds> interval{};
  const std::vector<Attribute>* parameters = nullptr;  ///< for value-source=param
  const std::vector<Attribute>* meta = nullptr;        ///< for value-source=meta
  const Groups* groups = nullptr;                      ///< of the rsc-pattern that the rule belongs to
};

[[nodiscard]] Subject about(const Resource& resource);

[[nodiscard]] std::optional<std::string_view> value_of(const std::vector<Attribute>& attributes, std::string_view name);

class AttributeSets {
 public:
  /// `notes` may be absent; all else must outlive it.
  AttributeSets(const pugi::xml_node& configuration, WallTime now, std::chrono::seconds utc_offset, Notes* notes)
      : configuration_(configuration), now_(now), utc_offset_(utc_offset), notes_(notes) {}

  /// To ask once more when all is read; nothing is told twice.
  explicit AttributeSets(const Facts& facts)
      : AttributeSets(facts.configuration, facts.now, facts.utc_offset, nullptr) {}

  [[nodiscard]] bool holds(const pugi::xml_node& rule, const Subject& subject);
  /// Adds the pairs of the owners' sets of that name. A pair wins over those of the same name that come later: the
  /// higher score is first, then the earlier owner, then the later set; what `into` has already wins over all.
  void collect(std::initializer_list<pugi::xml_node> owners, const char* set_name, const Subject& subject,
               std::vector<Attribute>& into);
  /// What an `id-ref` leads to, or the element itself.
  pugi::xml_node resolve(const pugi::xml_node& element);
  /// A date as people write it; nothing (and a note that names `of`) for other text.
  std::optional<WallTime> date(std::string_view text, std::string_view of);
  /// When an answer given so far may become another one.
  [[nodiscard]] std::optional<WallTime> changes_at() const { return changes_at_; }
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
  std::unordered_map<std::string_view, pugi::xml_node> by_id_;  ///< filled when the first id-ref is met
};

}  // namespace relevo::scheduler
