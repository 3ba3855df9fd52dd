// The pure part of `relevo service logs`: the requests to the nodes, the journal's format, and the merged result.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cli/hostd/protocol/codec.hpp"
#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::service {

/// The options as the user has entered them. An empty string selects the default.
struct LogOptions {
  std::string service, lines, since, node;
};

/// The request to one node. It has no unit names, because the node takes those from its own configuration.
struct LogQuery {
  std::string service{};
  std::size_t lines = 0;
  std::int64_t since = 0;  ///< in seconds since 1970
  RELEVO_WIRE(service, lines, since)
};
/// The requests by node.
using LogQueries = std::map<std::string, LogQuery>;

/// One entry of a journal. Its texts have no control characters, except for the line breaks in `message`.
struct LogEntry {
  std::int64_t time_us = 0;
  std::string node{}, source{}, message{};
  RELEVO_WIRE(time_us, node, source, message)
};

/// The answer of one node.
struct NodeLog {
  std::vector<LogEntry> entries{};  ///< the oldest first
  bool is_truncated = false;        ///< older entries are missing because of the size limit
  RELEVO_WIRE(entries, is_truncated)
};

/// The latest entries of all nodes.
struct MergedLog {
  std::vector<LogEntry> entries;      ///< the oldest first
  std::vector<UserMessage> problems;  ///< one for each node whose entries are missing or incomplete
};

/// Validates the options, and returns at least one request. Errors: invalid, not_found.
Result<LogQueries> log_queries(const cib::Document& document, const LogOptions& options, LocalTime now);
/// Returns the arguments of journalctl that select the members of the service. Errors: invalid, not_found.
Result<std::vector<std::string>> journal_arguments(const cib::Document& document, const LogQuery& query);
/// Parses the output of that command.
[[nodiscard]] NodeLog parse_journal(std::string_view output);
/// Merges the replies of relevo-hostd to `queries`.
[[nodiscard]] MergedLog merge_logs(const LogQueries& queries, const nlohmann::json& replies);

}  // namespace relevo::cli::service
