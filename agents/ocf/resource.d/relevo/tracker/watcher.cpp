// Watches files with inotify, and interfaces and addresses with rtnetlink.
// Source: inotify(7), "Limitations and caveats"; rtnetlink(7).
#include "agents/ocf/resource.d/relevo/tracker/watcher.hpp"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <linux/magic.h>
#include <linux/rtnetlink.h>
#include <sys/inotify.h>
#include <sys/socket.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <deque>
#include <filesystem>
#include <utility>

namespace relevo::agents::tracker {
namespace {

namespace fs = std::filesystem;

/// The pause after events that arrive in quick succession. It limits the load from a busy directory such as /tmp.
constexpr Duration debounce_delay = std::chrono::milliseconds(50);

/// Returns whether the path is on a local file system. On NFS or GFS2, inotify misses the changes of other hosts.
bool is_local(const fs::path& path) {
  constexpr long xfs = 0x58465342, zfs = 0x2fc12fc1;
  constexpr std::array<long, 8> local = {EXT4_SUPER_MAGIC, xfs,         BTRFS_SUPER_MAGIC,    F2FS_SUPER_MAGIC, zfs,
                                         TMPFS_MAGIC,      RAMFS_MAGIC, OVERLAYFS_SUPER_MAGIC};
  struct statfs found{};
  return ::statfs(path.c_str(), &found) == 0 &&
         std::find(local.begin(), local.end(), static_cast<long>(found.f_type)) != local.end();
}

/// Makes the kernel drop the events of lease renewals, so that they do not wake the process. A new address has equal
/// creation and update times, and a renewed one does not. Without the filter, the tracker only does more work.
void ignore_renewals(const io::Fd& socket) {
  constexpr std::uint32_t times = sizeof(nlattr);
  std::array<sock_filter, 14> code = {{
      {BPF_LD | BPF_H | BPF_ABS, 0, 0, offsetof(nlmsghdr, nlmsg_type)},
      {BPF_JMP | BPF_JEQ | BPF_K, 0, 11, htons(RTM_NEWADDR)},
      // Find the attribute with the times.
      {BPF_LD | BPF_IMM, 0, 0, sizeof(nlmsghdr) + sizeof(ifaddrmsg)},
      {BPF_LDX | BPF_IMM, 0, 0, IFA_CACHEINFO},
      {BPF_LD | BPF_B | BPF_ABS, 0, 0, static_cast<std::uint32_t>(SKF_AD_OFF + SKF_AD_NLATTR)},
      {BPF_JMP | BPF_JEQ | BPF_K, 7, 0, 0},
      {BPF_MISC | BPF_TAX, 0, 0, 0},
      // Compare them.
      {BPF_LD | BPF_IND, 0, 0, times + offsetof(ifa_cacheinfo, cstamp)},
      {BPF_ST, 0, 0, 0},
      {BPF_LD | BPF_IND, 0, 0, times + offsetof(ifa_cacheinfo, tstamp)},
      {BPF_LDX | BPF_MEM, 0, 0, 0},
      {BPF_JMP | BPF_JEQ | BPF_X, 1, 0, 0},
      {BPF_RET | BPF_K, 0, 0, 0},           // drop
      {BPF_RET | BPF_K, 0, 0, UINT32_MAX},  // deliver
  }};
  const sock_fprog program{code.size(), code.data()};
  (void)::setsockopt(socket.get(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
}

io::Fd network_socket(bool watch_addresses) {
  io::Fd fd(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE));
  sockaddr_nl to{};
  to.nl_family = AF_NETLINK;
  to.nl_groups = RTMGRP_LINK | (watch_addresses ? RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR : 0);
  if (!fd.valid() || ::bind(fd.get(), reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0) return {};
  ignore_renewals(fd);
  return fd;
}

}  // namespace

Watcher::Watcher(io::Loop& loop, bool watch_addresses, std::function<void()> on_change)
    : loop_(loop), on_change_(std::move(on_change)), files_(loop), network_(loop) {
  attach(files_, io::Fd(::inotify_init1(IN_CLOEXEC | IN_NONBLOCK)));
  attach(network_, network_socket(watch_addresses));
}

void Watcher::attach(EventSource& source, io::Fd fd) {
  if (!fd.valid()) return;
  source.ready = std::make_unique<io::Readable>(loop_, std::move(fd));
  wait(source);
}

/// Discards the events instead of parsing them. The kernel may drop events, so the caller must read the state anyway.
void Watcher::wait(EventSource& source) {
  source.ready->wait([this, &source] {
    std::array<char, 32768> buffer{};
    while (::read(source.ready->fd(), buffer.data(), buffer.size()) > 0 || errno == ENOBUFS) {
    }
    if (std::exchange(source.last_event, loop_.now()) + debounce_delay < loop_.now())
      wait(source);
    else
      source.pause.after(debounce_delay, [this, &source] { wait(source); });
    source.has_event = true;
    on_change_();
  });
}

/// Removes those of `watches` that no path uses any more. Several paths can share the watch of a directory.
void Watcher::remove_unused_watches(const std::set<int>& watches) {
  for (const int watch : watches)
    if (std::none_of(watches_.begin(), watches_.end(), [&](const auto& one) { return one.second.contains(watch); }))
      (void)::inotify_rm_watch(files_.ready->fd(), watch);
}

bool Watcher::watch_file(const std::string& path) {
  if (!files_.ready) return false;
  constexpr int max_components = 1000;  // symbolic links can form a loop
  std::set<int> watches;
  bool is_reliable = true;
  const auto watch = [&](const fs::path& watched_path, std::uint32_t mask) {
    const int number = ::inotify_add_watch(files_.ready->fd(), watched_path.c_str(), mask | IN_MASK_ADD);
    if (number >= 0) watches.insert(number);
    is_reliable = is_reliable && number >= 0 && is_local(watched_path);
  };
  std::error_code error;
  const auto whole = fs::absolute(path, error);
  std::deque<fs::path> rest(whole.begin(), whole.end());
  fs::path at;
  // Resolve the path one component at a time. Each directory is watched before its entry is examined, so no change
  // between the two is missed.
  for (int i = 0; i < max_components && !rest.empty(); ++i) {
    const auto next = rest.front() == ".." ? at.parent_path() : at / rest.front();
    rest.pop_front();
    if (const auto target = fs::read_symlink(next, error); !error) {
      rest.insert(rest.begin(), target.begin(), target.end());
      continue;
    }
    at = next;
    const bool is_folder = fs::is_directory(at, error);
    if (is_folder && !rest.empty()) watch(at, IN_CREATE | IN_DELETE | IN_MOVE | IN_ONLYDIR);
    if (!is_folder && rest.empty() && fs::exists(at, error)) watch(at, IN_CLOSE_WRITE);
    if (!is_folder) break;
  }
  remove_unused_watches(std::exchange(watches_[path], std::move(watches)));
  return is_reliable;
}

}  // namespace relevo::agents::tracker
