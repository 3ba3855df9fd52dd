// Collects, sorts and formats the diagnostics of the keepalived import.
#include "cli/import/keepalived/finding.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

namespace relevo::cli::keepalived {

std::string to_string(const SourceLocation& location) {
  return location.line == 0 ? location.file : fmt::format("{}:{}", location.file, location.line);
}

std::string escape_control_characters(std::string text) {
  for (auto& c : text)
    if (static_cast<unsigned char>(c) < ' ' || c == '\x7f') c = c == '\t' ? ' ' : '?';
  return text;
}

const char* severity_name(Finding::Kind kind) {
  return kind == Finding::Kind::error ? "error" : kind == Finding::Kind::warning ? "warning" : "note";
}

std::string to_string(const Finding& finding) {
  return escape_control_characters(
      fmt::format("{}: {}: {}", to_string(finding.at), severity_name(finding.kind), finding.message));
}

void Findings::add(Finding::Kind kind, const SourceLocation& at, UserMessage message) {
  const bool is_first_error = kind == Finding::Kind::error && !has_errors_;
  has_errors_ = has_errors_ || kind == Finding::Kind::error;
  if (all_.size() < max_findings || is_first_error) all_.push_back({kind, at, std::move(message)});
}

void Findings::add(const Findings& others) {
  for (const auto& finding : others.all_) add(finding.kind, finding.at, finding.message);
}

std::vector<Finding> Findings::list() const {
  auto sorted = all_;
  std::sort(sorted.begin(), sorted.end(), [](const Finding& a, const Finding& b) {
    if (a.at != b.at || a.kind != b.kind) return std::tie(a.at, a.kind) < std::tie(b.at, b.kind);
    // Findings of the same severity about one line are listed alphabetically.
    return a.message.text() < b.message.text();
  });
  sorted.erase(std::unique(sorted.begin(), sorted.end()), sorted.end());
  return sorted;
}

}  // namespace relevo::cli::keepalived
