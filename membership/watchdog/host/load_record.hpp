// Reads one of the files that records.hpp describes.
#pragma once

#include <optional>
#include <string>
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/watchdog.hpp"

namespace relevo::watchdog {

/// Returns nothing if the file is missing. It also logs a warning if the file is unreadable or damaged.
template <class Record>
std::optional<Record> load_record(const std::string& path, std::optional<Record> (*decode)(BytesView)) {
  const auto text = io::read_file(path);
  if (!text && text.error().kind == ErrorKind::not_found) return std::nullopt;
  auto record = text ? decode(as_bytes(*text)) : std::nullopt;
  if (!record) log::write(Level::warning, text ? msg::watchdog::file_damaged(path) : text.error().reason);
  return record;
}

}  // namespace relevo::watchdog
