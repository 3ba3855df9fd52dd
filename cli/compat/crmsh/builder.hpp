// Converts one `crm configure` statement to an XML element in a draft CIB.
// If the statement replaces an element, the new element takes over its position and its member resources.
#pragma once

#include "cli/compat/crmsh/tokens.hpp"

namespace relevo::cli::crmsh {

/// Returns whether the `id` attribute of the element refers to another element, as in a tag or resource set.
[[nodiscard]] bool is_reference(const pugi::xml_node& element);

/// Parses the arguments of one statement. Each public method handles one type of statement and adds errors to `change`.
class Builder {
 public:
  /// `name` is the first word of the statement, for error messages.
  Builder(edit::Draft& draft, TokenCursor words, std::string name, Existing existing, const FindAgent& find_agent,
          edit::EditResult& change)
      : draft_(draft),
        tokens_(words),
        name_(std::move(name)),
        existing_(existing),
        find_agent_(find_agent),
        change_(change) {}

  /// `node [ID:] UNAME [attributes ...] [utilization ...]`
  void node();
  /// `primitive ID AGENT|@TEMPLATE ...` or `rsc_template ID AGENT ...`. `tag` is the XML tag to create.
  void primitive(const char* tag);
  /// `group ID MEMBER...`, `clone ID MEMBER` or `ms ID MEMBER`. The members must exist.
  void group_or_clone(const char* tag, bool promotable);
  /// `tag ID MEMBER...`
  void tag();
  /// `location ID RESOURCE [NAME=VALUE...]`, followed by `SCORE: NODE` or by rules.
  void location();
  /// `colocation ID SCORE: RESOURCE[:ROLE]...`
  void colocation();
  /// `order ID [KIND:|SCORE:] RESOURCE[:ACTION]...`
  void order();
  /// `rsc_ticket ID TICKET: RESOURCE[:ROLE]...`
  void ticket();
  /// `property`, `rsc_defaults` or `op_defaults`. The set has the ID `default_id` unless the statement gives one.
  /// The values are merged into an existing set. With Existing::replace, they replace the set.
  void options(const char* section, const char* tag, const char* default_id);
  /// `xml TEXT`: inserts an element that the crm syntax cannot express.
  /// A set of defaults must be enclosed in its section, `rsc_defaults` or `op_defaults`.
  void raw_xml();

 private:
  /// Returns whether the word starts a block, such as `params`, `meta` or `op`.
  static bool is_block_word(const std::string& word);
  /// Creates an element that replaces `old`, or else the element with this ID, and keeps its member resources.
  /// Adds an error and returns an empty node if the ID is empty, or if Existing::refuse forbids the replacement.
  pugi::xml_node create_element(const char* section, const char* tag, const std::string& id, pugi::xml_node old = {});
  /// Copies an XML element into a section, where it replaces the element with the same ID.
  /// With Existing::update, nvpair sets are merged, and former members of a group or clone become top-level resources.
  void insert(const char* section, const pugi::xml_node& element);
  /// Removes from the draft the resources that `element` defines as its members.
  void remove_definitions_of_members(const pugi::xml_node& element);
  /// Moves the former members that are not in `members` to the top level of the resources section.
  void release_members(pugi::xml_node element, const std::vector<std::string>& members);
  /// Parses the remaining words as blocks. Pairs before the first keyword belong to the block `parameters`.
  void blocks(pugi::xml_node element, const char* parameters);
  /// Appends an op element for the action in the next word. `id` is the ID of the resource.
  pugi::xml_node operation(pugi::xml_node element, const std::string& id);
  void set_score(pugi::xml_node element, const std::string& id, const std::string& score);
  /// Parses `rule [$role=ROLE] SCORE: EXPRESSION` up to the next `rule`, and appends it to the constraint.
  void rule(pugi::xml_node element);
  /// Returns the remaining words. NAME=VALUE words are left out and become attributes of the constraint.
  /// The exceptions are `sequential` and `require-all` in brackets, which belong to a resource set.
  std::vector<std::string> take_members(pugi::xml_node element);
  /// Writes the resources of a colocation or ordering. Two resources go into the XML attributes that the parameters
  /// name. More than two, or any with brackets or `_rsc_set_`, become resource sets.
  void write_resources(pugi::xml_node element, const char* first, const char* first_role, const char* second,
                       const char* second_role, const char* set_role);
  /// Appends resource sets. `( a b )` means sequential=false, and `[ a b ]` also means require-all=false.
  /// A NAME=VALUE word in the brackets overrides these values.
  void add_sets(pugi::xml_node element, const std::vector<std::string>& members, const char* role_name);

  edit::Draft& draft_;
  TokenCursor tokens_;
  std::string name_;
  Existing existing_;
  const FindAgent& find_agent_;
  edit::EditResult& change_;
};

}  // namespace relevo::cli::crmsh
