// The IDs and values that earlier releases returned in `said`, by the code of the current message.
// They are part of /relevo/v1, so never change an ID or the name of a value. A new message needs no row.
#pragma once

#include <span>
#include <string_view>

namespace relevo::cli::hostd::api {

/// How one message of the catalogue appears under its legacy ID.
///
/// `values` is a list of `NAME=SOURCE`, separated by `|`. `NAME` alone means `NAME={NAME}`.
///
/// | Form | Value |
/// | --- | --- |
/// | `NAME=TEXT` | The text, with the text of the argument in place of each `{ARGUMENT}` |
/// | `NAME+={ARGUMENT}` | The legacy entry of the argument, or its text if it has none |
/// | `NAME!={ARGUMENT}` | The legacy entry of the argument. If it has none, the row does not apply |
/// | `NAME+=@ID` | The entry that the row with this code and that ID gives |
///
/// A dot selects an argument of an argument, or a value of a value.
struct LegacyMessageId {
  std::string_view code;      ///< the code in the catalogue
  std::string_view id;        ///< the legacy ID
  std::string_view values{};  ///< the legacy values
  /// `ARGUMENT=X` limits the row to messages in which that argument has the code or the text X.
  std::string_view condition{};
  /// `NAME={ARGUMENT}` is for a message that appends a phrase to its argument. The result is the legacy entry of the
  /// argument, and the entry of this row becomes its value NAME.
  std::string_view appended_to{};
};

/// Returns the rows, sorted by code. The first row that applies to a message is used.
[[nodiscard]] std::span<const LegacyMessageId> legacy_message_ids();

}  // namespace relevo::cli::hostd::api
