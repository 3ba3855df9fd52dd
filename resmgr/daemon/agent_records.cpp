// Writes and parses the records of running agents. The first line of a record is `TAG SESSION RESOURCE`, and the second
// is `PID START`.
#include "resmgr/daemon/agent_records.hpp"

#include <fcntl.h>
#include <sodium.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/daemon/process_table.hpp"

namespace relevo::resmgr {
namespace {

std::uint64_t first_tag() {
  // Far above any limit that an administrator would set, and far below RLIM_INFINITY.
  constexpr std::uint64_t lowest = 1ULL << 60U;
  std::uint64_t random = 0;
  ::randombytes_buf(&random, sizeof random);
  return lowest + random % lowest;
}

bool append(const io::Fd& file, const std::string& line) {
  return file.valid() && ::write(file.get(), line.data(), line.size()) == static_cast<ssize_t>(line.size());
}

}  // namespace

std::optional<AgentRecord> parse_agent_record(std::string_view text) {
  const auto first_end = text.find('\n');
  if (first_end == std::string_view::npos) return std::nullopt;
  const auto first = words(text.substr(0, first_end));
  if (first.size() < 2) return std::nullopt;
  const auto tag = parse_uint(first[0]), session = parse_uint(first[1]);
  if (!tag || !session) return std::nullopt;
  AgentRecord record{*tag, static_cast<pid_t>(*session), first.size() > 2 ? first[2] : ""};
  const auto second = words(text.substr(first_end + 1));
  if (second.size() < 2 || !text.ends_with('\n')) return record;
  record.pid = static_cast<pid_t>(parse_uint(second[0]).value_or(0));
  record.start = parse_uint(second[1]).value_or(0);
  return record;
}

AgentRecords::AgentRecords(std::string directory, OnKilled on_killed)
    : directory_(std::move(directory)), on_killed_(std::move(on_killed)), last_tag_(first_tag()) {}

std::unique_ptr<io::Child> AgentRecords::run(io::Loop& loop, io::ChildSpec spec,
                                             std::function<void(io::ChildResult)> on_done) {
  const auto tag = ++last_tag_;
  const auto path = fmt::format("{}/{}", directory_, tag);
  const auto resource = spec.environment.find("OCF_RESOURCE_INSTANCE");
  const auto record = std::make_shared<AgentRecord>(
      AgentRecord{tag, ::getsid(0), resource == spec.environment.end() ? "" : resource->second});
  const io::Fd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  const bool is_recorded = append(file, fmt::format("{} {} {}\n", tag, record->session, record->resource));
  // The agent runs even without a record: a full /run must not make every stop fail.
  if (!is_recorded && !is_failing_)
    log::write(Level::error, msg::resmgrd::agent_record_failed(path, io::errno_text(errno)));
  is_failing_ = !is_recorded;

  // The pid is known only after the spawn, and this process may die in between. For that time the agent carries the
  // tag as its soft RLIMIT_LOCKS, which Linux ignores. A child has its limits from the moment it exists and keeps
  // them across `exec env -i`. Neither is true of an environment variable.
  rlimit original{};
  ::getrlimit(RLIMIT_LOCKS, &original);
  const rlimit tagged{tag, original.rlim_max};
  ::setrlimit(RLIMIT_LOCKS, &tagged);
  auto child =
      io::Child::run(loop, std::move(spec), [this, path, record, on_done = std::move(on_done)](io::ChildResult result) {
        // An agent that exited by itself may have left its service in the group.
        if (result.was_killed)
          on_killed_(path, *record);
        else
          ::unlink(path.c_str());
        on_done(std::move(result));
      });
  ::setrlimit(RLIMIT_LOCKS, &original);

  // The agent's limit is restored only after its pid is in the record, so it can be identified at every moment.
  const auto process = child->pid() > 0 ? read_process(child->pid()) : std::nullopt;
  record->pid = child->pid();
  record->start = process ? process->start : 0;
  if (process && append(file, fmt::format("{} {}\n", process->pid, process->start)))
    ::prlimit(process->pid, RLIMIT_LOCKS, &original, nullptr);
  return child;
}

}  // namespace relevo::resmgr
