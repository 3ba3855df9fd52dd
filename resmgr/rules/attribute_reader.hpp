// Reads attribute sets, such as `meta_attributes`, `instance_attributes` and `cluster_property_set`. This is the only
// place that knows their precedence, `id-ref` and `#default`. It reports which values depend on a rule.
// scheduler::AttributeSets builds on it and evaluates those rules, which needs the time and a node.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <pugixml.hpp>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace relevo::rules {

/// One name-value pair of an attribute set. It refers to the text of the document.
struct Setting {
  std::string_view name;        ///< The name of the attribute.
  std::string_view value;       ///< The value, which is never `#default`.
  bool is_conditional = false;  ///< The set has a rule, so the value applies only while that rule is true.
};

/// Returns the sets named `set_name` whose content is written in `owner`, in the order of AttributeReader::sets().
/// Code that changes a pair uses this, because a set with an `id-ref` belongs to another element.
[[nodiscard]] std::vector<pugi::xml_node> own_sets(const pugi::xml_node& owner, const char* set_name);

/// Reads the attribute sets of one document, which must not change while the reader is in use.
/// One reader for many elements is faster than one for each, because it keeps an index of the IDs.
class AttributeReader {
 public:
  /// The elements that contain the sets. Among sets with the same score, those of an earlier owner take precedence.
  using Owners = std::initializer_list<pugi::xml_node>;

  /// Creates a reader for the document that contains `element`.
  explicit AttributeReader(const pugi::xml_node& element);

  /// Returns the target of the element's `id-ref`, or the element itself if it has none.
  /// Returns an empty node if the target does not exist.
  [[nodiscard]] pugi::xml_node resolve(const pugi::xml_node& element);

  /// Returns the sets named `set_name` in the order of precedence: `cib-bootstrap-options`, the higher score, the
  /// earlier owner, and the later set within one owner. Each `id-ref` is replaced with its target.
  [[nodiscard]] std::vector<pugi::xml_node> sets(Owners owners, const char* set_name);
  /// Returns the pairs of one of those sets. A pair without a value, or with the value `#default`, is omitted.
  [[nodiscard]] std::vector<Setting> settings_in(const pugi::xml_node& set);
  /// Returns the pairs of all sets in the order of precedence. A name can occur several times.
  [[nodiscard]] std::vector<Setting> settings(Owners owners, const char* set_name);

  /// Returns the value that applies while no rule is true. It does not depend on the time or on a node.
  [[nodiscard]] std::optional<std::string_view> unconditional_value(Owners owners, const char* set_name,
                                                                    std::string_view name);
  /// Returns the values that some result of the rules would select, in the order of precedence.
  /// Only the last one can be unconditional.
  [[nodiscard]] std::vector<Setting> possible_values(Owners owners, const char* set_name, std::string_view name);
  /// Returns the value that applies if all rules are true, or an empty string.
  [[nodiscard]] std::string_view preferred_value(Owners owners, const char* set_name, std::string_view name);
  /// Returns the meta attribute of a resource that applies if all rules are true.
  /// It comes from the resource and its template, or else from the nearest parent, or else from `rsc_defaults`.
  [[nodiscard]] std::optional<Setting> inherited_meta(pugi::xml_node resource, std::string_view name);

 private:
  std::optional<Setting> read_pair(const pugi::xml_node& pair, bool is_conditional);
  std::optional<Setting> find_in(const pugi::xml_node& set, std::string_view name);

  pugi::xml_node configuration_;
  std::size_t references_ = 0;  ///< The number of references that have been resolved.
  std::unordered_map<std::string_view, pugi::xml_node> by_id_;
};

}  // namespace relevo::rules
