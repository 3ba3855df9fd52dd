// See lease.hpp. The record is one line: ip prefix interface seconds.
#include "common/net/lease.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/net/host.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

std::optional<LeaseRecord> read_record(int fd) {
  std::array<char, 256> buffer{};
  const auto n = ::read(fd, buffer.data(), buffer.size());
  if (n <= 0) return std::nullopt;
  const auto parts = words(std::string_view(buffer.data(), static_cast<std::size_t>(n)));
  if (parts.size() != 4) return std::nullopt;
  const auto ip = parse_ip(parts[0]);
  const auto prefix = parse_uint(parts[1]);
  const auto lease = parse_uint(parts[3]);
  if (!ip || !prefix || *prefix > 8 * ip_size(*ip) || !lease || *lease == 0 || *lease > 3600) return std::nullopt;
  return LeaseRecord{*ip, static_cast<std::uint8_t>(*prefix), parts[2], std::chrono::seconds(*lease)};
}

/// Only root may open the file, because any reader could lock it and so block every stop.
int open_lock_file(const std::string& folder, int flags) {
  return ::open((folder + "/renewal.lock").c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | flags, 0600);
}

/// It only tests the lock. If it took the lock, a stop that is paused could let all other leases expire.
void wait_for_renewals(const std::string& folder) {
  const io::Fd file(open_lock_file(folder, 0));
  for (;; ::poll(nullptr, 0, 1)) {
    struct flock lock{};
    lock.l_type = F_WRLCK;
    if (::fcntl(file.get(), F_OFD_GETLK, &lock) != 0 || lock.l_type == F_UNLCK) return;
  }
}

}  // namespace

RenewalLock::RenewalLock(const std::string& folder) : file_(open_lock_file(folder, O_CREAT)) {
  struct flock lock{};
  lock.l_type = F_RDLCK;
  if (::fcntl(file_.get(), F_OFD_SETLK, &lock) != 0) file_.reset();
}

/// A process that is forked meanwhile shares the open file, so closing it would not release the lock.
RenewalLock::~RenewalLock() {
  struct flock lock{};
  lock.l_type = F_UNLCK;
  ::fcntl(file_.get(), F_OFD_SETLK, &lock);
}

bool LeaseRecords::is_current() {
  struct stat info{};
  ::stat(folder_.c_str(), &info);
  const auto time = std::chrono::seconds(info.st_ctim.tv_sec) + std::chrono::nanoseconds(info.st_ctim.tv_nsec);
  if (std::exchange(change_time_, time) == time && info.st_ctim.tv_nsec != 0) return is_reliable_;
  change_seen_ = std::chrono::steady_clock::now();
  return is_reliable_ = false;
}

const std::map<std::string, LeaseRecord>& LeaseRecords::read() {
  if (is_current()) return records_;
  // Two changes within one tick of the kernel's clock give the directory the same time.
  constexpr auto longest_tick = std::chrono::milliseconds(100);
  const bool has_tick_passed = std::chrono::steady_clock::now() - change_seen_ > longest_tick;
  auto names = leased_resources(folder_);
  is_reliable_ = has_tick_passed && !names.empty();
  // A listing can miss a record that is being replaced.
  for (const auto& [resource, record] : std::exchange(records_, {})) names.push_back(resource);
  for (const auto& name : names) {
    if (records_.contains(name)) continue;
    if (auto record = read_lease(folder_, name))
      records_.emplace(name, std::move(*record));
    else
      is_reliable_ = false;
  }
  return records_;
}

std::string lease_path(const std::string& folder, const std::string& resource) {
  std::string name = resource;
  for (auto& c : name) {
    if (c == '/') c = '_';
  }
  return folder + "/lease-" + name;
}

Status write_lease(const std::string& folder, const std::string& resource, const LeaseRecord& record) {
  const auto path = lease_path(folder, resource);
  const auto temporary = path + ".new";
  const auto line =
      fmt::format("{} {} {} {}\n", ip_text(record.ip), record.prefix, record.interface_name, record.lease.count());
  const int fd = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
  if (fd < 0) return fail(msg::general::context(temporary, errno_text(errno)));
  const auto written = ::write(fd, line.data(), line.size());
  ::close(fd);
  // No fsync: after a power cut the address is gone as well.
  const bool done = written == static_cast<ssize_t>(line.size()) && ::rename(temporary.c_str(), path.c_str()) == 0;
  const int error = errno;
  if (!done) {
    ::unlink(temporary.c_str());
    return fail(msg::general::context(path, errno_text(error)));
  }
  return {};
}

std::optional<LeaseRecord> read_lease(const std::string& folder, const std::string& resource) {
  const int fd = ::open(lease_path(folder, resource).c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (fd < 0) return std::nullopt;
  auto record = read_record(fd);
  ::close(fd);
  return record;
}

std::vector<std::string> leased_resources(const std::string& folder) {
  constexpr std::string_view prefix = "lease-";
  std::vector<std::string> resources;
  auto* directory = ::opendir(folder.c_str());
  if (directory == nullptr) return resources;
  while (const auto* entry = ::readdir(directory))
    if (const std::string_view name = entry->d_name; name.starts_with(prefix))
      resources.emplace_back(name.substr(prefix.size()));
  ::closedir(directory);
  return resources;
}

void remove_lease(const std::string& folder, const std::string& resource) {
  ::unlink(lease_path(folder, resource).c_str());
  wait_for_renewals(folder);
}

const InterfaceAddress* find_leased(Host& host, const LeaseRecord& record) {
  const auto& all = host.addresses();
  if (!all) return nullptr;
  const auto* link = host.find_link(record.interface_name);
  return find_leased(*all, record, link != nullptr ? std::optional(link->index) : std::nullopt);
}

}  // namespace relevo::net
