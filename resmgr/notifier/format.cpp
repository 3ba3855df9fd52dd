// Builds the text, the mail headers and the JSON object of a message.
#include "resmgr/notifier/format.hpp"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/message/codes/notifier.hpp"
#include "resmgr/model/text_validation.hpp"

namespace relevo::notifier {
namespace {

constexpr std::size_t max_listed_names = 3, max_listed_lines = 8, max_line_bytes = 500;

std::string subject_line(const Message& message, const Origin& origin) {
  return fmt::format("[{}] {}", origin.cluster.empty() ? "cluster" : origin.cluster, message.subject);
}

std::string body_text(const Message& message, const Origin& origin) {
  std::string text = "What happened:\n";
  for (const auto& line : message.happened) text += fmt::format("- {}\n", line);
  return text + fmt::format("\nDowntime: {}\nNext step: {}\n\nBegan: {}\nID: {}\nReported by: {}\n", message.downtime,
                            message.next_step, time_text(message.began_ms), message.problem, origin.node);
}

/// A header must be ASCII, and a line break in it would begin another header.
std::string mail_header(std::string_view name, std::string value) {
  std::ranges::replace_if(value, [](unsigned char c) { return c < ' ' || c > '~'; }, '?');
  return fmt::format("{}: {}\n", name, value);
}

/// Slack reads `<!channel>` and `<URL|label>` as markup, and the output of an agent can contain them.
std::string without_chat_markup(std::string_view text) {
  std::string escaped;
  for (const char c : text) escaped += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
  return escaped;
}

}  // namespace

std::string duration_text(std::int64_t ms) {
  const auto seconds = ms / 1000, minutes = seconds / 60;
  if (minutes >= 60) return fmt::format("{} h {} min", minutes / 60, minutes % 60);
  if (minutes > 0) return fmt::format("{} min {} s", minutes, seconds % 60);
  const auto tenths = (ms + 99) / 100;  // rounded up, because an interruption is not 0.0 s
  return fmt::format("{}.{} s", tenths / 10, tenths % 10);
}

std::string time_text(std::int64_t ms) {
  const std::chrono::sys_seconds at{std::chrono::seconds(ms / 1000)};
  const auto day = std::chrono::floor<std::chrono::days>(at);
  const std::chrono::year_month_day date(day);
  const auto seconds = (at - day).count();
  return fmt::format("{:04}-{:02}-{:02} {:02}:{:02}:{:02} UTC", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), seconds / 3600,
                     seconds / 60 % 60, seconds % 60);
}

UserMessage first_names(const Names& names) {
  std::vector<std::string> listed(names.begin(), names.end());
  if (listed.size() <= max_listed_names) return verbatim(join(listed, ", "));
  listed.resize(max_listed_names);
  return msg::notifier::and_more(join(listed, ", "), names.size() - max_listed_names);
}

std::vector<UserMessage> first_lines(std::vector<UserMessage> lines) {
  const auto count = lines.size();
  if (count <= max_listed_lines + 1) return lines;
  lines.resize(max_listed_lines);
  lines.push_back(msg::notifier::more_lines(count - max_listed_lines));
  return lines;
}

std::string one_line(const UserMessage& message) {
  auto text = message.text();
  // A sentence can end with a reason that has its own period.
  if (text.ends_with("..")) text.pop_back();
  if (text.size() > max_line_bytes) text = text.substr(0, max_line_bytes) + "...";
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' '; }, ' ');
  return model::replace_invalid_bytes(text);
}

std::string format_mail(const Message& message, const Origin& origin, const std::vector<std::string>& addresses,
                        const std::string& sender) {
  return mail_header("To", join(addresses, ", ")) + (sender.empty() ? "" : mail_header("From", sender)) +
         mail_header("Subject", subject_line(message, origin)) +
         "Auto-Submitted: auto-generated\nMIME-Version: 1.0\nContent-Type: text/plain; charset=UTF-8\n"
         "Content-Transfer-Encoding: 8bit\n\n" +
         body_text(message, origin);
}

std::string format_webhook(const Message& message, const Origin& origin) {
  const nlohmann::json body{
      {"text", without_chat_markup(subject_line(message, origin) + "\n" + body_text(message, origin))},
      {"message_id", message.id},
      {"id", message.problem},
      {"kind", message.kind},
      {"state", message.is_ended ? "ended" : "open"},
      {"cluster", origin.cluster},
      {"reported_by", origin.node},
      {"subject", message.subject},
      {"what_happened", message.happened},
      {"began_ms", message.began_ms},
      {"downtime_ms", message.downtime_ms},
      {"next_step", message.next_step},
      {"nodes", message.nodes},
      {"resources", message.resources}};
  return body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

}  // namespace relevo::notifier
