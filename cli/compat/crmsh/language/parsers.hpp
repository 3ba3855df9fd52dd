// The parsers of the single statements and of their shared parts. Other modules use parse.hpp.
// Each one consumes words, fills the element, and records an error in the cursor.
#pragma once

#include <string>
#include <string_view>

#include "cli/compat/crmsh/language/parse.hpp"
#include "cli/compat/crmsh/language/tokens.hpp"

namespace relevo::cli::crmsh {

/// Parses any number of `rule ...` clauses.
void parse_rules(TokenCursor& words, Element owner);
/// Parses `[$id=ID] [SCORE:] [rule ...] NAME=VALUE...` or `$id-ref=ID`, up to the next keyword.
void parse_attribute_set(TokenCursor& words, Element set);
/// Parses an attribute set and appends it with this tag, if the next word is `keyword`.
bool accept_attribute_set(TokenCursor& words, Element owner, std::string_view keyword, const char* tag);
/// Returns whether the next word ends a list of attributes or members.
[[nodiscard]] bool at_block_keyword(const TokenCursor& words);
/// Parses the ID of another object, such as a member.
void parse_reference(TokenCursor& words, Element reference);
/// Parses the ID of the object that a statement defines, as `ID` or `id=ID`.
void parse_id(TokenCursor& words, Element object);
/// Returns the standard spelling of a role.
[[nodiscard]] std::string role_value(const std::string& word);
/// Returns whether the name is an XML attribute of an operation. Other names are its instance attributes.
[[nodiscard]] bool is_operation_option(std::string_view name);
/// Returns the ACL shortcut, such as `meta:web`, that expands to this XPath. Returns an empty string if there is none.
[[nodiscard]] std::string acl_shortcut_for(const std::string& xpath);

/// The parser of one statement.
using StatementParser = void(TokenCursor& words, Element object, const ParseContext& context);
StatementParser parse_node, parse_primitive, parse_monitor, parse_group_or_clone, parse_bundle;
StatementParser parse_location, parse_colocation, parse_order, parse_ticket;
StatementParser parse_options, parse_tag, parse_fencing_topology, parse_alert;
StatementParser parse_role, parse_acl_target;

}  // namespace relevo::cli::crmsh
