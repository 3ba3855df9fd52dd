// Encodes a record. Both encodings have the same fields.
#include "common/log/structured/record.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace relevo::log {
namespace {

Fields all_fields(const Record& record, std::size_t max_value_size) {
  Fields fields{{"MESSAGE", record.message},
                {"PRIORITY", std::to_string(record.priority)},
                {"SYSLOG_IDENTIFIER", record.program}};
  fields.insert(fields.end(), record.fields.begin(), record.fields.end());
  for (auto& [name, value] : fields) value.resize(std::min(value.size(), max_value_size));
  return fields;
}

}  // namespace

std::string to_journal_datagram(const Record& record) {
  constexpr std::size_t max_value_size = 4096;
  std::string datagram = "SYSLOG_FACILITY=3\n";  // daemon, as for the standard error of a service
  for (auto& [name, value] : all_fields(record, max_value_size)) {
    std::ranges::replace(value, '\n', ' ');
    datagram.append(name).append("=").append(value).append("\n");
  }
  return datagram;
}

std::string to_json_line(const Record& record, std::size_t max_size) {
  for (auto max_value_size = max_size;; max_value_size /= 2) {
    auto object = nlohmann::json::object();
    for (auto& [name, value] : all_fields(record, max_value_size)) object[name] = std::move(value);
    auto line = object.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    if (line.size() <= max_size || max_value_size == 0) return line;
  }
}

}  // namespace relevo::log
