// Reads the timestamps of the daemons' log formats and of journalctl, and redacts lines.
#include "cli/diagnosis/report/content/log_filter.hpp"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>
#include <ranges>

#include "common/base/text.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/model/check_secrets.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::cluster_report {
namespace {

/// In `pattern`, 0 stands for a digit and ? for any character.
bool starts_like(std::string_view line, std::string_view pattern) {
  return std::ranges::equal(line.substr(0, pattern.size()), pattern, [](char c, char expected) {
    return expected == '0' ? c >= '0' && c <= '9' : expected == '?' || c == expected;
  });
}

std::optional<std::int64_t> time_of(std::string_view line, const LogFilter::ToUtc& to_utc) {
  // The timestamp of a JSON line is in UTC.
  constexpr std::string_view member = R"("TIMESTAMP":")";
  const bool is_json = line.starts_with('{') && line.find(member) != std::string_view::npos;
  if (is_json) line.remove_prefix(line.find(member) + member.size());
  if (!starts_like(line, "0000-00-00?00:00:00")) return std::nullopt;
  const auto number = [line](std::size_t at, std::size_t size) { return parse_int(line.substr(at, size)).value_or(0); };
  const auto date = std::chrono::year(static_cast<int>(number(0, 4))) / static_cast<int>(number(5, 2)) /
                    static_cast<int>(number(8, 2));
  if (!date.ok()) return std::nullopt;
  const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
  const auto seconds = days * 86400 + number(11, 2) * 3600 + number(14, 2) * 60 + number(17, 2);
  return (is_json ? seconds : to_utc(seconds)) * 1000 + (starts_like(line.substr(19), ".000") ? number(20, 3) : 0);
}

void hide_values(std::string& text, const std::set<std::string>& secrets) {
  // In reverse order, a secret comes before another one that is its prefix.
  for (const auto& secret : std::views::reverse(secrets))
    for (auto at = text.find(secret); at != std::string::npos; at = text.find(secret, at + model::hidden_secret.size()))
      text.replace(at, secret.size(), model::hidden_secret);
}

/// JSON escapes quotes, so the values of a JSON line are redacted after decoding.
std::string redact_line(const std::string& line, const std::set<std::string>& secrets) {
  using nlohmann::json;
  auto object = line.starts_with('{') ? parse_json(line) : json();
  if (!object.is_object() || !std::all_of(object.begin(), object.end(), [](const json& v) { return v.is_string(); }))
    return model::without_embedded_secrets(model::line_without_check_secrets(line));
  for (auto& value : object) {
    auto& text = value.get_ref<std::string&>();
    hide_values(text, secrets);
    text = model::without_embedded_secrets(model::line_without_check_secrets(text));
  }
  return object.dump(-1, ' ', false, json::error_handler_t::replace);
}

}  // namespace

void LogFilter::add(std::string_view line) {
  if (const auto time = time_of(line, to_utc_)) {
    is_selected_ =
        *time >= std::max<std::int64_t>(selection_.from_ms, 0) && *time <= std::min(selection_.to_ms, max_time_ms);
    if (is_selected_) records_.push_back({*time, file_, {}});
  }
  if (!is_selected_ || records_.empty()) return;
  records_.back().text.append(line).push_back('\n');
  size_ += line.size() + 1;
  for (; size_ > selection_.max_bytes; records_.pop_front()) {
    size_ -= records_.front().text.size();
    is_cut_ = true;
  }
}

void LogFilter::move_to(HostData& data) {
  data.files.try_emplace(file_);
  data.logs_cut = data.logs_cut || is_cut_;
  std::ranges::move(records_, std::back_inserter(data.records));
  records_.clear();
  size_ = 0;
}

std::string redact(std::string text, const std::set<std::string>& secrets) {
  hide_values(text, secrets);
  auto lines = split(text, '\n');
  for (auto& line : lines) line = redact_line(line, secrets);
  return join(lines, "\n");
}

}  // namespace relevo::cli::cluster_report
