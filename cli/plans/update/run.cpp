// Compares the copies of a run, and limits the size of its log.
#include "cli/plans/update/run.hpp"

#include <algorithm>

namespace relevo::cli::update {

void Log::add(std::string line) {
  constexpr std::size_t max_lines = 200;
  std::erase_if(line, [](unsigned char c) { return c < ' ' && c != '\t'; });
  lines.push_back(std::move(line));
  if (lines.size() > max_lines) lines.erase(lines.begin());
  ++count;
}

Strings Log::read(std::size_t& seen) const {
  const auto unread = count - std::min(seen, count), kept = std::min(unread, lines.size());
  Strings out(lines.end() - static_cast<std::ptrdiff_t>(kept), lines.end());
  if (unread > kept) out.insert(out.begin(), fmt::format("({} lines are only in the journal)", unread - kept));
  seen = count;
  return out;
}

bool Run::may_replace(const Run& stored) const {
  return generation == stored.generation ? owner == stored.owner && revision >= stored.revision
                                         : generation > stored.generation;
}

std::size_t Run::updated_nodes() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(nodes, [](const auto& node) { return node.second.next == Phase::done; }));
}

Run newest_run(const Reports& reports) {
  Run newest;
  for (const auto& [name, report] : reports)
    if (report && report->run.may_replace(newest)) newest = report->run;
  return newest;
}

bool has_lost_coordinator(const Run& run, const Reports& reports, bool is_online) {
  const auto found = reports.find(run.coordinator);
  if (run.state != State::running || run.restarts_coordinator() || found == reports.end()) return false;
  return found->second ? !found->second->is_coordinating : !is_online;
}

Status check_all_answered(const Reports& reports) {
  for (const auto& [name, report] : reports)
    if (!report) return pass(report.error());
  return {};
}

}  // namespace relevo::cli::update
