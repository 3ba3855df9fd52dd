// Writes log entries with fields. The journal and the JSON format keep the fields, and the text format omits them.
#pragma once

#include "common/base/note.hpp"
#include "common/log/structured/record.hpp"

namespace relevo::log {

/// Like write() in log.hpp, with fields.
void write(Level level, const UserMessage& message, const Fields& fields);
/// Selects JSON or text for every output except the journal. init() does not change the selection.
void use_json_format(bool is_json);

}  // namespace relevo::log
