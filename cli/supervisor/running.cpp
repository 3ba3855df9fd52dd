// The supervisor's file: written whole, read with distrust.
#include "cli/supervisor/running.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::supervisor {
namespace {

std::uint64_t number_in(const nlohmann::json& json, const char* key) {
  const auto it = json.find(key);
  return it != json.end() && it->is_number_unsigned() ? it->get<std::uint64_t>() : 0;
}

bool flag_in(const nlohmann::json& json, const char* key) {
  const auto it = json.find(key);
  return it != json.end() && it->is_boolean() && it->get<bool>();
}

ProcessId process_in(const nlohmann::json& json) {
  return {static_cast<pid_t>(number_in(json, "pid")), number_in(json, "start")};
}

/// The process that listens on the daemon's local socket. The kernel tells it also when that process hangs.
std::optional<ProcessId> listener(const io::Root& root, std::size_t daemon) {
  const auto path = io::unix_path(daemon == membershipd ? root.membership_socket() : root.resmgr_socket());
  const io::Fd fd(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  ucred peer{};
  socklen_t size = sizeof peer;
  if (!path || ::connect(fd.get(), path->get(), sizeof(sockaddr_un)) != 0 ||
      ::getsockopt(fd.get(), SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
    return std::nullopt;
  // The kernel keeps 15 letters. Another program there is not ours to stop.
  const auto name = io::read_file(fmt::format("/proc/{}/comm", peer.pid));
  if (!name || trim(*name) != std::string_view(daemon_names[daemon]).substr(0, 15)) return std::nullopt;
  return identify(peer.pid);
}

}  // namespace

std::string supervisor_file(const io::Root& root) { return root.run_dir() + "/supervisor.json"; }
std::string supervisor_lock(const io::Root& root) { return root.run_dir() + "/supervisor.lock"; }

std::string supervisor_socket(const io::Root& root) { return root.run_dir() + "/supervisor.sock"; }

std::string log_file(const io::Root& root, std::size_t daemon) {
  return root.log_dir() + (daemon == membershipd ? "/membershipd.log" : "/resmgrd.log");
}

io::Fd open_log(const std::string& path) {
  return io::Fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0640));
}

std::string enabled_marker(const io::Root& root) { return root.state_dir() + "/enabled"; }

bool hostd_starts_cluster(const io::Root& root) { return io::file_exists(enabled_marker(root)); }

Status write_running(const io::Root& root, const Running& running) {
  nlohmann::json json = {
      {"pid", running.supervisor.pid}, {"start", running.supervisor.start}, {"stopping", running.stopping}};
  for (std::size_t i = 0; i < daemon_names.size(); ++i) {
    const auto& daemon = running.daemons[i];
    json[daemon_names[i]] = {
        {"pid", daemon.process.pid},           {"start", daemon.process.start}, {"restarts", daemon.restarts},
        {"quick_deaths", daemon.quick_deaths}, {"hangs", daemon.hangs},         {"speaks", daemon.speaks},
        {"last_end", daemon.last_end.text()}};
  }
  const auto text = json.dump() + "\n";
  const auto temporary = supervisor_file(root) + ".new";
  io::Fd fd(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0644));
  if (!fd.valid() || ::write(fd.get(), text.data(), text.size()) != static_cast<ssize_t>(text.size()))
    return fail(msg::general::context(temporary, io::errno_text(errno)));
  if (::rename(temporary.c_str(), supervisor_file(root).c_str()) != 0)
    return fail(msg::general::context(supervisor_file(root), io::errno_text(errno)));
  return {};
}

std::optional<Running> read_running(const io::Root& root) {
  const auto text = io::read_file(supervisor_file(root), 1U << 16);
  if (!text) return std::nullopt;
  const auto json = parse_json(*text);
  if (!json.is_object()) return std::nullopt;
  Running running;
  running.supervisor = process_in(json);
  running.stopping = flag_in(json, "stopping");
  for (std::size_t i = 0; i < daemon_names.size(); ++i) {
    const auto it = json.find(daemon_names[i]);
    if (it == json.end() || !it->is_object()) continue;
    auto& daemon = running.daemons[i];
    daemon.process = process_in(*it);
    daemon.restarts = static_cast<std::uint32_t>(number_in(*it, "restarts"));
    daemon.quick_deaths = static_cast<std::uint32_t>(number_in(*it, "quick_deaths"));
    daemon.hangs = static_cast<std::uint32_t>(number_in(*it, "hangs"));
    daemon.speaks = flag_in(*it, "speaks");
    if (const auto end = it->find("last_end"); end != it->end() && end->is_string())
      daemon.last_end = verbatim(end->get<std::string>());
  }
  return running;
}

std::optional<Running> live_supervisor(const io::Root& root) {
  auto running = read_running(root);
  if (running && !is_alive(running->supervisor)) running.reset();
  return running;
}

Running what_runs(const io::Root& root) {
  auto running = read_running(root).value_or(Running{});
  for (std::size_t i = 0; i < daemon_names.size(); ++i) {
    auto& process = running.daemons[i].process;
    if (!is_alive(process)) process = listener(root, i).value_or(ProcessId{});
  }
  return running;
}

bool any_daemon(const Running& running) {
  return std::any_of(running.daemons.begin(), running.daemons.end(),
                     [](const auto& daemon) { return is_alive(daemon.process); });
}

std::size_t log_size(const io::Root& root, std::size_t daemon) {
  std::error_code none;
  const auto size = std::filesystem::file_size(log_file(root, daemon), none);
  return none ? 0 : size;
}

std::string log_tail(const io::Root& root, std::size_t daemon, std::size_t lines, std::size_t from) {
  const auto text = io::read_file(log_file(root, daemon));
  if (!text) return {};
  const auto fresh = std::string_view(*text).substr(from <= text->size() ? from : 0);
  auto all = split(trim(fresh), '\n');
  all.erase(std::unique(all.begin(), all.end()), all.end());  // a daemon that refuses says the same at each start
  if (all.size() > lines) all.erase(all.begin(), all.end() - static_cast<std::ptrdiff_t>(lines));
  return join(all, "\n");
}

}  // namespace relevo::cli::supervisor
