// See lease.hpp. The record is one line: ip prefix interface seconds.
#include "common/net/lease.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <net/if.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

/// The open record, locked; -1 when there is none or, without `wait`, when somebody else has it.
int lock_record(const std::string& path, bool wait) {
  for (;;) {
    const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (fd < 0) return -1;
    int locked = -1;
    do locked = ::flock(fd, wait ? LOCK_EX : LOCK_EX | LOCK_NB);
    while (locked != 0 && errno == EINTR);
    struct stat info{};
    // Replaced or removed between opening and locking: a lock on what nobody finds any more is worth nothing.
    if (locked == 0 && ::fstat(fd, &info) == 0 && info.st_nlink > 0) return fd;
    ::close(fd);
    if (locked != 0) return -1;
  }
}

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

}  // namespace

HeldLease::HeldLease(HeldLease&& other) noexcept
    : fd_(std::exchange(other.fd_, -1)), record_(std::move(other.record_)) {}
HeldLease::~HeldLease() {
  if (fd_ >= 0) ::close(fd_);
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
  const int replaced = lock_record(path, true);
  // No fsync: after a power cut the address is gone as well.
  const bool done = written == static_cast<ssize_t>(line.size()) && ::rename(temporary.c_str(), path.c_str()) == 0;
  const int error = errno;
  if (replaced >= 0) ::close(replaced);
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

std::optional<HeldLease> try_hold_lease(const std::string& folder, const std::string& resource) {
  const int fd = lock_record(lease_path(folder, resource), false);
  if (fd < 0) return std::nullopt;
  auto record = read_record(fd);
  if (record) return HeldLease(fd, std::move(*record));
  ::close(fd);
  return std::nullopt;
}

void remove_lease(const std::string& folder, const std::string& resource) {
  const auto path = lease_path(folder, resource);
  const int held = lock_record(path, true);
  ::unlink(path.c_str());
  if (held >= 0) ::close(held);
}

const InterfaceAddress* find_leased(const std::vector<InterfaceAddress>& list, const LeaseRecord& record) {
  const auto interface = static_cast<int>(::if_nametoindex(record.interface_name.c_str()));
  for (const auto& address : list) {
    const bool here = interface == 0 || address.interface == interface;
    if (here && address.ip == record.ip && address.prefix == record.prefix) return &address;
  }
  return nullptr;
}

}  // namespace relevo::net
