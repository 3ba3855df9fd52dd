// A denial is one line, such as: audit(1700000000.123:45): avc:  denied  { read } for  pid=7 comm="x" scontext=u:r:t:s0
#include "resmgr/doctor/selinux.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

/// Returns the text between `start` and the next of the characters in `ends`.
std::string_view audit_field(std::string_view line, std::string_view start, std::string_view ends) {
  constexpr std::size_t max_length = 200;
  const auto at = line.find(start);
  if (at == std::string_view::npos) return {};
  const auto rest = line.substr(at + start.size(), max_length);
  return rest.substr(0, rest.find_first_of(ends));
}

std::string context_type(std::string_view line, std::string_view field) {
  const auto parts = split(audit_field(line, field, " "), ':');
  return parts.size() > 2 ? parts[2] : "";
}

}  // namespace

Denials find_denials(std::string_view log, WallTime since) {
  Denials denials;
  for (const auto& line : split(log, '\n')) {
    const auto permissions = trim(audit_field(line, "avc:  denied  {", "}"));
    if (permissions.empty()) continue;
    const auto time = parse_int(audit_field(line, "audit(", "."));
    if (time && *time < since.seconds) continue;
    const auto program = audit_field(line, " comm=\"", "\"");
    const auto domain = context_type(line, " scontext=");
    if (domain != "cluster_t" && domain != "corosync_t" && domain != "pacemaker_t" && !program.starts_with("relevo"))
      continue;
    ++denials.count;
    denials.last = fmt::format("{} ({}): {{ {} }} {}:{}", program, domain, permissions,
                               context_type(line, " tcontext="), audit_field(line, " tclass=", " \x1d'"));
  }
  return denials;
}

Denials read_denials(const HostView& host, WallTime now) {
  constexpr std::int64_t day = 86'400;
  if (host.glob("/sys/fs/selinux/enforc[e]").empty()) return {};
  // Both commands print only the end of the log. Without auditd, the journal has the denials.
  const auto log = host.glob("/var/log/audit/audit.lo[g]").empty()
                       ? host.run("journalctl", {"--quiet", "--output=cat", "--since=-24h", "--lines=10000",
                                                 "_TRANSPORT=audit", "_TRANSPORT=kernel"})
                       : host.run("tail", {"--bytes=4000000", "/var/log/audit/audit.log"});
  if (!log) return {.is_unreadable = true};
  return find_denials(*log, WallTime{now.seconds - day});
}

}  // namespace relevo::doctor
