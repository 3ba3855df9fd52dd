// Limits, merges and encodes the data of hosts.
#include "cli/diagnosis/report/content/host_data.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>

#include "common/message/codes/cluster_report.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::cluster_report {
namespace {

using nlohmann::json;

/// The bytes that the timeline adds to a record, apart from the names of the host and the file.
constexpr std::size_t timeline_overhead = std::string_view("2026-12-24T18:00:00.000Z  : ").size();

std::string utc_text(std::int64_t time_ms) {
  constexpr std::int64_t day_ms = 86'400'000;
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(time_ms / day_ms))};
  const auto ms = time_ms % day_ms;
  return fmt::format("{}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), ms / 3'600'000,
                     ms / 60'000 % 60, ms / 1000 % 60, ms % 1000);
}

}  // namespace

bool is_file_name(std::string_view name) {
  return !name.empty() && name.size() <= 200 && name != "." && name != ".." &&
         std::ranges::all_of(name, [](char c) { return c >= ' ' && c <= '~' && c != '/'; });
}

void limit_size(HostData& data, std::string_view host, std::size_t max_bytes) {
  std::size_t size = 0;
  for (const auto& [name, text] : data.files) size += text.size();
  const auto notice = msg::cluster_report::file_omitted().text() + "\n";
  while (size > max_bytes) {
    auto& [name, text] = *std::ranges::max_element(data.files, {}, [](const auto& file) { return file.second.size(); });
    if (text.size() <= notice.size()) break;
    size -= text.size() - notice.size();
    text = notice;
    data.omitted_files.push_back(name);
  }
  std::ranges::stable_sort(data.records, {}, &LogRecord::time_ms);
  auto kept = data.records.rbegin();
  for (; kept != data.records.rend(); ++kept) {
    // A record appears in its log file and in the timeline.
    size += 2 * kept->text.size() + timeline_overhead + host.size() + kept->file.size();
    if (size > max_bytes) break;
  }
  data.logs_cut = data.logs_cut || kept != data.records.rend();
  data.records.erase(data.records.begin(), kept.base());
}

std::string merge_timeline(const std::map<std::string, HostData>& hosts) {
  struct Line {
    std::int64_t time_ms;
    const std::string* host;
    const LogRecord* record;
  };
  std::vector<Line> lines;
  for (const auto& [host, data] : hosts)
    for (const auto& record : data.records)
      lines.push_back({std::clamp<std::int64_t>(record.time_ms - data.offset_ms, 0, max_time_ms), &host, &record});
  std::ranges::stable_sort(lines, {}, &Line::time_ms);
  std::string text;
  for (const auto& line : lines)
    text += fmt::format("{} {} {}: {}", utc_text(line.time_ms), *line.host, line.record->file, line.record->text);
  return text;
}

std::string encode(const HostData& data) {
  json value{{"files", data.files}, {"logs_cut", data.logs_cut}, {"omitted_files", data.omitted_files}};
  auto& records = value["records"] = json::array();
  for (const auto& record : data.records) records.push_back(json::array({record.time_ms, record.file, record.text}));
  return value.dump(-1, ' ', true, json::error_handler_t::replace);
}

std::optional<HostData> decode(std::string_view text) {
  auto value = parse_json(text);
  if (!value.is_object() || !value["files"].is_object() || !value["records"].is_array()) return std::nullopt;
  HostData data;
  data.logs_cut = value["logs_cut"] == true;
  for (const auto& [name, content] : value["files"].items()) {
    if (!is_file_name(name) || !content.is_string()) return std::nullopt;
    data.files[name] = content.get<std::string>();
  }
  const auto is_file = [&](const json& name) {
    return name.is_string() && data.files.contains(name.get<std::string>());
  };
  for (const auto& name : value["omitted_files"])
    if (is_file(name)) data.omitted_files.push_back(name.get<std::string>());
  for (auto& row : value["records"]) {
    if (!row.is_array() || !row[0].is_number_integer() || !is_file(row[1]) || !row[2].is_string()) return std::nullopt;
    const auto time_ms = row[0].get<std::int64_t>();
    if (time_ms < 0 || time_ms > max_time_ms) return std::nullopt;
    data.records.push_back({time_ms, row[1].get<std::string>(), std::move(row[2].get_ref<std::string&>())});
  }
  return data;
}

}  // namespace relevo::cli::cluster_report
