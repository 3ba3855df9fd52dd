// Implements the requests of fuse(4) that a loop device needs.
#include "cli/lab/disk_server.hpp"

#include <linux/fuse.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string_view>

namespace relevo::cli::lab {
namespace {

constexpr std::uint32_t largest_transfer = 128U << 10;
constexpr std::uint64_t first_disk_inode = FUSE_ROOT_ID + 1;
constexpr int hung_request_poll_ms = 20;

template <class T>
T struct_from(std::string_view bytes) {
  T value{};
  bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

template <class T>
std::string bytes_from(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

struct FuseReply {
  int error = 0;
  std::string data{};
};

fuse_attr inode_attributes(std::uint64_t inode) {
  fuse_attr attributes{};
  attributes.ino = inode;
  attributes.nlink = 1;
  attributes.mode = inode == FUSE_ROOT_ID ? S_IFDIR | 0700 : S_IFREG | 0600;
  attributes.size = shared_disk_size;
  return attributes;
}

FuseReply look_up_disk(std::string_view name, const std::vector<ServedDisk>& disks) {
  const auto found = std::ranges::find(disks, name.substr(0, name.find('\0')), &ServedDisk::name);
  if (found == disks.end()) return {ENOENT};
  fuse_entry_out entry{};
  entry.nodeid = first_disk_inode + static_cast<std::uint64_t>(found - disks.begin());
  entry.attr = inode_attributes(entry.nodeid);
  return {0, bytes_from(entry)};
}

FuseReply answer_metadata(const fuse_in_header& header, std::string_view body, const std::vector<ServedDisk>& disks) {
  switch (header.opcode) {
    case FUSE_INIT: {
      fuse_init_out init{};
      init.major = FUSE_KERNEL_VERSION;
      init.minor = FUSE_KERNEL_MINOR_VERSION;
      init.max_write = largest_transfer;
      return {0, bytes_from(init)};
    }
    case FUSE_LOOKUP:
      return look_up_disk(body, disks);
    case FUSE_GETATTR: {
      fuse_attr_out attributes{};
      attributes.attr = inode_attributes(header.nodeid);
      return {0, bytes_from(attributes)};
    }
    case FUSE_OPEN: {
      fuse_open_out opened{};
      opened.open_flags = FOPEN_DIRECT_IO;  // a cache would hide the writes of the other nodes
      return {0, bytes_from(opened)};
    }
    default:
      return {ENOSYS};
  }
}

FuseReply read_disk(const ServedDisk& disk, std::string_view body) {
  const auto request = struct_from<fuse_read_in>(body);
  std::string data(request.size, '\0');
  if (::pread(disk.content, data.data(), data.size(), static_cast<off_t>(request.offset)) < 0) return {errno};
  return {0, std::move(data)};
}

FuseReply write_disk(const ServedDisk& disk, std::string_view body) {
  const auto request = struct_from<fuse_write_in>(body);
  const auto data = body.substr(sizeof request);
  const auto size = ::pwrite(disk.content, data.data(), data.size(), static_cast<off_t>(request.offset));
  if (size < 0) return {errno};
  return {0, bytes_from(fuse_write_out{static_cast<std::uint32_t>(size), 0})};
}

/// Handles one request. Returns false if the request must wait, because its disk hangs.
bool handle_fuse_request(int fuse, std::string_view request, const std::vector<ServedDisk>& disks) {
  const auto header = struct_from<fuse_in_header>(request);
  const auto body = request.substr(sizeof header);
  if (header.opcode == FUSE_FORGET || header.opcode == FUSE_BATCH_FORGET) return true;  // these have no reply
  FuseReply reply{EIO};
  if (header.opcode == FUSE_READ || header.opcode == FUSE_WRITE) {
    const auto& disk = disks.at(header.nodeid - first_disk_inode);
    const auto state = disk.state();
    if (state == DiskState::hung) return false;
    if (state == DiskState::working)
      reply = header.opcode == FUSE_READ ? read_disk(disk, body) : write_disk(disk, body);
  } else {
    reply = answer_metadata(header, body, disks);
  }
  const auto length = static_cast<std::uint32_t>(sizeof(fuse_out_header) + reply.data.size());
  const auto bytes = bytes_from(fuse_out_header{length, -reply.error, header.unique}) + reply.data;
  static_cast<void>(!::write(fuse, bytes.data(), bytes.size()));  // fails only if the request was aborted
  return true;
}

}  // namespace

void serve_disks(int fuse, const std::vector<ServedDisk>& disks) {
  std::vector<char> buffer(largest_transfer + FUSE_MIN_READ_BUFFER);
  std::vector<std::string> requests;
  while (true) {
    pollfd readable{fuse, POLLIN, 0};
    if (::poll(&readable, 1, requests.empty() ? -1 : hung_request_poll_ms) > 0) {
      const auto size = ::read(fuse, buffer.data(), buffer.size());
      if (size > 0) requests.emplace_back(buffer.data(), static_cast<std::size_t>(size));
      if (size < 0 && errno != EINTR && errno != ENOENT) return;
    }
    std::erase_if(requests, [&](const std::string& request) { return handle_fuse_request(fuse, request, disks); });
  }
}

}  // namespace relevo::cli::lab
