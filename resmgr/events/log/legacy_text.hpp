// The fixed wording of the sentences in the history file. Only this module reads or writes that wording.
//
// Release 00b17e40 stores only English sentences. It searches them to hide secrets, to undo changes and to find moves,
// and it identifies an event by its sentence. The wording is therefore part of the file format, and does not come from
// the catalogue.
#pragma once

#include <string>
#include <string_view>

#include "common/message/message.hpp"

namespace relevo::events {

/// Returns the sentence to store for a message. A message without a fixed wording is rendered from the catalogue.
[[nodiscard]] std::string legacy_text(const UserMessage& message);

// Each of the next four functions returns its text verbatim if it does not recognize it. legacy_text() restores the
// text from the result.

/// Reads the sentence of an event, such as `VIP started on n1`.
[[nodiscard]] UserMessage read_legacy_event(std::string_view sentence);
/// Reads a sentence about a configuration change, such as `VIP: target-role is Stopped`.
[[nodiscard]] UserMessage read_legacy_change(std::string_view sentence);
/// Reads the kind of an object as fingerprint() hashes it, such as `location constraint`.
[[nodiscard]] UserMessage read_object_kind(std::string_view kind);
/// Reads the name of a setting as fingerprint() hashes it, such as `monitor every 10s timeout`.
[[nodiscard]] UserMessage read_setting_name(std::string_view name);

/// The meaning of an event without a mark for the merge of histories. Such an event does not record whose view it is.
enum class UnmarkedEvent { node_local, cluster_wide, node_state };
/// Classifies an event without a mark. All releases must agree on the result, because it enters the digest of an hour.
[[nodiscard]] UnmarkedEvent classify_unmarked_event(std::string_view sentence);

}  // namespace relevo::events
