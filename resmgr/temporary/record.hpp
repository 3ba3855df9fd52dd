// The records of temporary settings in the CIB. Each states what a command has set, what was there before, and who
// owns it. They are part of the configuration, so a backup or a checkpoint has a setting together with its record.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/temporary/claim.hpp"

namespace relevo::temporary {

/// The process that has made a claim.
struct Owner {
  std::string node;
  std::string boot{};       ///< empty if unknown
  std::int64_t pid = 0;     ///< 0 if the resource manager cannot see the process
  std::uint64_t start = 0;  ///< when the process started, in clock ticks after the boot
  std::uint64_t run = 0;    ///< see Claim::run

  /// Returns a word that identifies the owner among those of its node.
  [[nodiscard]] std::string token() const;
  auto operator<=>(const Owner&) const = default;
};

/// The record of one nvpair or constraint.
struct Record {
  std::string element_id;
  Owner owner;
  Purpose purpose = Purpose::restart;
  std::string service{};
  std::uint64_t last_fence = 0;         ///< the last successful fence of the owner's node before the claim
  std::string current{};                ///< the XML that the owner has written
  std::string previous{};               ///< the XML before that; empty if the owner has created the element
  std::vector<std::string> replaced{};  ///< the XML of the constraints that the owner has deleted in its favor
  bool has_owner_ended = false;         ///< outlasts the report of the owner's node
};

/// A temporary setting that still has the value in its record.
struct Setting {
  Record record;
  pugi::xml_node element;

  /// Returns whether the element is a transient node attribute, and thus in the status section.
  [[nodiscard]] bool is_transient() const {
    return std::string_view(element.parent().parent().name()) == "transient_attributes";
  }
};

/// Returns the elements that a command can own, by their IDs.
[[nodiscard]] std::map<std::string, pugi::xml_node> ownable_elements(const cib::Document& document);
/// Returns the XML of an element in the form that a record has.
[[nodiscard]] std::string recorded_text(const pugi::xml_node& element);

/// Returns whether the document has records, without parsing them.
[[nodiscard]] bool has_records(const cib::Document& document);
/// Returns whether the document has a record for the element, even one that is damaged or out of date.
[[nodiscard]] bool has_record_for(const cib::Document& document, std::string_view element_id);
/// Returns the settings that are still as their owners have written them. A damaged record describes none.
[[nodiscard]] std::vector<Setting> settings_in_force(const cib::Document& document);
/// Returns the nvpair that stops the resource for a command's own use, or a null node. Also works on a restricted view.
[[nodiscard]] pugi::xml_node temporary_stop(const cib::Document& document, std::string_view resource);
/// Adds a record without content to the view of a restricted user, for each temporary setting that the view shows.
///
/// The records themselves are hidden from such a user, whose commands must still recognize a temporary setting.
void mark_temporary_settings(const cib::Document& document, const cib::Document& view);

/// Returns the operations that add a record, or replace the one for the same element.
[[nodiscard]] std::vector<cib::Operation> store_record(const cib::Document& document, const Record& record);
/// Returns the operations that remove all records except those for the elements in `kept`. They cannot fail.
[[nodiscard]] std::vector<cib::Operation> remove_records(const cib::Document& document,
                                                         const std::vector<std::string>& kept);

}  // namespace relevo::temporary
