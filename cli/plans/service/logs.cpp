// Validates log requests, parses the JSON output of journalctl, and merges the entries of the nodes by time.
#include "cli/plans/service/logs.hpp"

#include <algorithm>

#include "cli/hostd/protocol/messages.hpp"
#include "cli/hostd/protocol/reply.hpp"
#include "cli/plans/service/configuration.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_lifecycle.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::cli::service {
namespace {

constexpr std::size_t default_log_lines = 100, max_log_lines = 2000, max_log_field_bytes = 4096;
/// JSON can triple the size of a text, which must then still fit into hostd::max_child_answer.
constexpr std::size_t max_log_bytes = 512U << 10;

Status check_line_count(std::size_t lines) {
  if (lines >= 1 && lines <= max_log_lines) return {};
  return fail(ErrorKind::invalid, msg::service_lifecycle::invalid_lines(max_log_lines));
}

Result<std::int64_t> parse_since(const std::string& text, LocalTime now) {
  if (text.empty()) return 0;
  if (const auto age = parse_duration(text.ends_with('d') ? "P" + text.substr(0, text.size() - 1) + "D" : text))
    return now.at.seconds - *age / 1s;
  if (const auto date = rules::parse_date(text, now.utc_offset)) return date->seconds;
  return fail(ErrorKind::invalid, msg::service_lifecycle::invalid_since(text));
}

/// A service logs what its clients send, so a field must not be able to control the administrator's terminal.
std::string journal_field(const nlohmann::json& entry, const char* name, bool keeps_line_breaks = false) {
  const auto value = entry.value(name, nlohmann::json());
  auto text = hostd::decode<std::string>(value);
  // journalctl prints a field with unprintable characters as a list of bytes.
  for (const auto byte : hostd::decode<std::vector<std::uint8_t>>(value)) text += static_cast<char>(byte);
  if (text.size() > max_log_field_bytes) text = text.substr(0, max_log_field_bytes) + "...";
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if ((byte < 0x20 && (byte != '\n' || !keeps_line_breaks)) || byte == 0x7f) text[i] = ' ';
    if (i > 0 && text[i - 1] == '\xc2' && byte >= 0x80 && byte < 0xa0) text[i - 1] = text[i] = ' ';  // C1 controls
  }
  return text;
}

Result<NodeLog> node_log_of(const nlohmann::json& reply) {
  const auto result = hostd::decode<hostd::HostResult<hostd::Nothing>>(reply);
  // The oldest releases reject an unknown request without a message code.
  if (result.status == 404 && (result.message.code().empty() || result.message.is(msg::hostd::unknown_request)))
    return fail(msg::service_lifecycle::logs_unsupported());
  if (result.status != 200 && !result.message.empty()) return fail(result.message);
  const auto answer = parse_json(hostd::decode<hostd::Text>(reply).text);
  if (!answer.contains("entries")) return fail(msg::service::message_unreadable());
  return hostd::decode<NodeLog>(answer);
}

}  // namespace

Result<LogQueries> log_queries(const cib::Document& document, const LogOptions& options, LocalTime now) {
  const std::size_t lines = options.lines.empty() ? default_log_lines : parse_uint(options.lines).value_or(0);
  if (const auto valid = check_line_count(lines); !valid) return pass(valid.error());
  const auto since = parse_since(options.since, now);
  if (!since) return pass(since.error());
  const auto found = find_service(document, options.service);
  if (!found) return pass(found.error());
  const LogQuery query{found->definition.name, lines, *since};
  LogQueries queries;
  for (const auto& node : edit::node_names(document))
    if (options.node.empty() && !edit::is_remote_node(document, node)) queries[node] = query;
  if (!queries.empty()) return queries;
  const auto node = edit::find_node(document, options.node);
  if (!node) return pass(node.error());
  queries[std::string(xml::attribute_or(*node, "uname"))] = query;
  return queries;
}

Result<std::vector<std::string>> journal_arguments(const cib::Document& document, const LogQuery& query) {
  if (const auto valid = check_line_count(query.lines); !valid) return pass(valid.error());
  const auto found = find_service(document, query.service);
  if (!found) return pass(found.error());
  // With --reverse, a size limit cuts the oldest entries.
  auto arguments = words(
      fmt::format("--no-pager --quiet --all --reverse --output=json --output-fields=MESSAGE,SYSLOG_IDENTIFIER,_COMM "
                  "--lines={} --since=@{}",
                  query.lines, std::max<std::int64_t>(query.since, 1)));
  for (const auto& id : found->primitives) {
    const cib::ResourceView resource(*edit::find_resource(document, id));
    if (resource.agent_class() != "systemd") continue;
    auto units = words(resource.own_meta(model::units_attribute));
    units.emplace_back(resource.type());
    // full_unit_name() escapes the wildcards that journalctl would expand to other units.
    for (const auto& unit : units) arguments.push_back("--unit=" + model::full_unit_name(unit));
  }
  return edit::without_duplicates(arguments);
}

NodeLog parse_journal(std::string_view output) {
  NodeLog log;
  std::size_t bytes = 0;
  for (const auto& line : split(output, '\n')) {
    if (line.empty()) continue;
    const auto fields = parse_json(line);
    log.is_truncated = !fields.is_object() || bytes > max_log_bytes;
    if (log.is_truncated) break;
    LogEntry entry{parse_int(journal_field(fields, "__REALTIME_TIMESTAMP")).value_or(0), "",
                   journal_field(fields, fields.contains("SYSLOG_IDENTIFIER") ? "SYSLOG_IDENTIFIER" : "_COMM"),
                   journal_field(fields, "MESSAGE", /*keeps_line_breaks=*/true)};
    bytes += entry.source.size() + entry.message.size();
    log.entries.push_back(std::move(entry));
  }
  std::ranges::reverse(log.entries);
  return log;
}

MergedLog merge_logs(const LogQueries& queries, const nlohmann::json& replies) {
  MergedLog merged;
  auto& entries = merged.entries;
  for (const auto& [node, query] : queries) {
    auto log = node_log_of(hostd::object_of(replies, node.c_str()));
    if (!log) {
      merged.problems.push_back(msg::service_lifecycle::log_missing(node, log.error().reason));
      continue;
    }
    if (log->is_truncated) merged.problems.push_back(msg::service_lifecycle::log_truncated(node));
    for (auto& entry : log->entries) entries.emplace_back(std::move(entry)).node = node;
    std::ranges::stable_sort(entries, {}, &LogEntry::time_us);
    if (entries.size() > query.lines)
      entries.erase(entries.begin(), entries.end() - static_cast<std::ptrdiff_t>(query.lines));
  }
  return merged;
}

}  // namespace relevo::cli::service
