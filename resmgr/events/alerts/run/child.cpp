// Checks an alert agent's path, and builds the setpriv(1) command that runs it without root privileges.
#include "resmgr/events/alerts/run/child.hpp"

#include <pwd.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <unistd.h>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/alerts.hpp"
#include "common/message/codes/notifier.hpp"
#include "resmgr/events/alerts/builtin.hpp"

namespace relevo::alerts {
namespace {
constexpr const char* account = "hacluster";
constexpr const char* system_path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
}  // namespace

EventTime event_time_now() {
  timeval now{};
  ::gettimeofday(&now, nullptr);
  EventTime at{now.tv_sec, static_cast<int>(now.tv_usec), {}};
  ::localtime_r(&now.tv_sec, &at.local);
  return at;
}

std::string find_sendmail() {
  for (const auto& directory : split(system_path, ':'))
    if (auto path = directory + "/sendmail"; ::access(path.c_str(), X_OK) == 0) return path;
  return {};
}

UserMessage why_unusable(const std::string& program) {
  if (program == mail_path && find_sendmail().empty()) return msg::notifier::sendmail_missing();
  if (is_builtin(program)) return {};
  struct stat info{};
  if (!program.starts_with('/')) return msg::alerts::path_not_absolute(program);
  if (::stat(program.c_str(), &info) != 0) return msg::alerts::agent_missing(program);
  if (!S_ISREG(info.st_mode)) return msg::alerts::agent_not_a_file(program);
  return ::access(program.c_str(), X_OK) == 0 ? UserMessage() : msg::alerts::agent_not_executable(program);
}

Result<io::ChildSpec> make_child_spec(Call call, std::uint64_t sequence, const EventTime& at, const io::Root& root) {
  if (auto why = why_unusable(call.program); !why.empty()) return fail(ErrorKind::not_found, std::move(why));
  if (::geteuid() != 0) return fail(ErrorKind::permission, msg::alerts::root_required(call.program, account));
  const auto* user = ::getpwnam(account);
  if (user == nullptr) return fail(ErrorKind::not_found, msg::alerts::user_missing(account));
  add_sequence_and_timestamp(call, sequence, at);
  io::ChildSpec spec;
  spec.program = "/usr/bin/setpriv";
  spec.arguments = {fmt::format("--reuid={}", user->pw_uid), fmt::format("--regid={}", user->pw_gid), "--init-groups",
                    "--", call.program};
  spec.timeout = call.timeout;
  spec.environment = std::move(call.environment);
  spec.environment.emplace("LC_ALL", "C");
  spec.environment.emplace("PATH", fmt::format("{}:{}", io::installation().links, system_path));
  if (!root.prefix.empty()) spec.environment.emplace("RELEVO_ROOT", root.prefix);
  return spec;
}

}  // namespace relevo::alerts
