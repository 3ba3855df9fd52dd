// Device operations with time limits, so that one device that hangs does not block the others.
#include "cli/admin/sbd/devices.hpp"

#include <sys/utsname.h>

#include <algorithm>
#include <future>
#include <map>
#include <set>

#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/blocking_wait.hpp"
#include "common/message/codes/sbd.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/io/disk.hpp"

namespace relevo::cli::sbd_admin {
namespace {

/// Runs `operation` for each device on its own thread. A thread that misses the time limit is abandoned, because
/// direct I/O cannot be canceled. `operation` must therefore own its data.
template <class T, class Operation>
std::vector<Result<T>> run_on_devices(const std::vector<std::string>& paths, std::chrono::seconds limit,
                                      const Operation& operation) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  std::vector<std::future<Result<T>>> futures;
  for (const auto& path : paths) {
    std::packaged_task<Result<T>()> task([operation, path] { return operation(path); });
    futures.push_back(task.get_future());
    std::thread(std::move(task)).detach();
  }
  std::vector<Result<T>> results;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    if (futures[i].wait_until(deadline) == std::future_status::ready)
      results.push_back(futures[i].get());
    else
      results.emplace_back(fail(ErrorKind::timeout, msg::sbd_command::device_timeout(paths[i], limit.count())));
  }
  return results;
}

Result<DeviceContent> read_content(const std::string& path) {
  const auto disk = sbd::Disk::open(path, sbd::Disk::Access::read);
  const auto header = disk ? disk->read_header() : pass(disk.error());
  auto slots = header ? disk->read_slots() : pass(header.error());
  if (!slots) return pass(slots.error());
  return DeviceContent{*header, std::move(*slots)};
}

/// Returns the header of the device that has stored the message.
Result<sbd::Header> write_message(const std::string& path, const std::string& node, const sbd::Mailbox& message) {
  const auto disk = sbd::Disk::open(path);
  auto header = disk ? disk->read_header() : pass(disk.error());
  if (!header) return header;
  if (const auto safe = sbd::check_timeouts(header->timeouts); !safe && sbd::is_fence_request(message.type))
    return in_context(safe.error(), path);
  const auto slot = disk->slot_of(node);
  const auto written = slot ? disk->write_mailbox(*slot, message) : pass(slot.error());
  if (!written) return pass(written.error());
  return header;
}

Result<std::vector<sbd::Disk>> open_exclusively(const std::vector<std::string>& paths) {
  std::vector<sbd::Disk> disks;
  for (const auto& path : paths) {
    auto disk = sbd::Disk::open(path, sbd::Disk::Access::exclusive);
    if (!disk) return pass(disk.error());
    if (const auto fits = disk->check_size(); !fits) return pass(fits.error());
    disks.push_back(std::move(*disk));
  }
  return disks;
}

}  // namespace

Result<DeviceContent> read_device(const std::string& path, std::chrono::seconds io_timeout) {
  return run_on_devices<DeviceContent>({path}, io_timeout, &read_content).front();
}

Status set_timeout(sbd::Timeouts& timeouts, const std::string& name, const std::string& value) {
  const std::map<std::string, std::chrono::seconds*> fields{{"watchdog-timeout", &timeouts.watchdog},
                                                            {"allocate-timeout", &timeouts.allocate},
                                                            {"loop-timeout", &timeouts.loop},
                                                            {"msgwait-timeout", &timeouts.msgwait}};
  if (!fields.contains(name)) return fail(ErrorKind::invalid, msg::sbd_command::timeout_unknown(name));
  const auto seconds = parse_int(value);
  if (!seconds || *seconds < 0 || *seconds > sbd::max_timeout.count())
    return in_context({msg::sbd::seconds_invalid(value, 0, sbd::max_timeout.count()), ErrorKind::invalid}, name);
  *fields.at(name) = std::chrono::seconds(*seconds);
  return {};
}

Status check_unused(const std::vector<std::string>& paths) {
  if (const auto disks = open_exclusively(paths); !disks) return pass(disks.error());
  for (const auto& path : paths) {
    const auto listed = run_tool("wipefs", {"--no-act", "--noheadings", "--output", "TYPE", "--", path});
    if (!listed) return pass(listed.error());
    if (const auto types = words(*listed); !types.empty())
      return fail(ErrorKind::exists, msg::sbd_command::device_has_signature(path, types.front()));
  }
  return {};
}

Status initialize_devices(const std::vector<std::string>& paths, const sbd::Timeouts& timeouts) {
  if (auto safe = sbd::check_timeouts(timeouts); !safe) return safe;
  const auto disks = open_exclusively(paths);
  if (!disks) return pass(disks.error());
  for (const auto& disk : *disks) {
    if (auto done = disk.initialize(timeouts); !done) return done;
    if (const auto header = disk.read_header(); !header) return pass(header.error());
  }
  return {};
}

std::string local_host_name() {
  utsname system{};
  ::uname(&system);
  return system.nodename;
}

Status send_message(const std::vector<std::string>& paths, const std::string& node, const sbd::Mailbox& message,
                    std::chrono::seconds io_timeout) {
  for (const auto& name : {node, message.sender})
    if (auto valid = sbd::check_node_name(name); !valid) return valid;
  const auto results = run_on_devices<sbd::Header>(
      paths, io_timeout, [node, message](const std::string& path) { return write_message(path, node, message); });
  std::set<std::string> written;  // Two paths to one device count once.
  std::vector<UserMessage> errors;
  std::chrono::seconds msgwait{};
  for (std::size_t i = 0; i < paths.size(); ++i) {
    if (const auto& header = results[i]) {
      written.insert(header->minor_version > 0 ? sbd::uuid_text(header->uuid) : paths[i]);
      msgwait = std::max(msgwait, header->timeouts.msgwait);
    } else {
      errors.push_back(header.error().reason);
    }
  }
  if (paths.size() == 1 && !errors.empty()) return fail(errors.front());
  for (const auto& error : errors) print_warning(error);
  if (const auto required = sbd::required_devices(paths.size()); written.size() < required)
    return fail(msg::sbd_command::message_not_delivered(node, written.size(), required));
  if (message.type != sbd::MessageType::exit) io::blocking_wait(msgwait);
  return {};
}

}  // namespace relevo::cli::sbd_admin
