// Encodes and stores the restart state, and discards it after a reboot or a clean stop.
#include "resmgr/daemon/restart_files.hpp"

#include <unistd.h>

#include <filesystem>

#include "common/base/bytes.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/daemon/actives_file.hpp"

namespace relevo::resmgr {
namespace {
constexpr std::uint64_t state_magic = 0x3154535352564c52ULL;  // "RLVRSST1"
constexpr std::size_t length_size = 4;                        // every item starts with its length
}  // namespace

Bytes encode(const controller::RestartState& state) {
  Writer out;
  out.u64(state_magic);
  out.u32(static_cast<std::uint32_t>(state.unsettled.size()));
  for (const auto& operation : state.unsettled) out.bytes(executor::encode(operation));
  out.u32(static_cast<std::uint32_t>(state.unmanaged.size()));
  for (const auto& resource : state.unmanaged) out.text(resource);
  out.boolean(state.attributes.has_value());
  if (state.attributes) {
    out.u32(static_cast<std::uint32_t>(state.attributes->size()));
    for (const auto& [name, value] : *state.attributes) {
      out.text(name);
      out.text(value);
    }
  }
  out.u32(state.departures.ring.rep.value);
  out.u64(state.departures.ring.seq);
  out.u32(static_cast<std::uint32_t>(state.departures.nodes.size()));
  for (const auto node : state.departures.nodes) out.u32(node.value);
  out.boolean(state.departures.end_with_quorum);
  controller::put_unfencing_calls(out, state.unfencing_calls);
  return out.take();
}

Result<controller::RestartState> decode_restart_state(BytesView bytes) {
  Reader in(bytes);
  controller::RestartState state;
  const bool is_known = in.u64() == state_magic;
  for (auto left = in.count(in.u32(), length_size); left > 0 && is_known && in.ok(); --left) {
    auto operation = executor::decode_operation(in.bytes());
    if (!operation) return pass(operation.error());
    state.unsettled.push_back(std::move(*operation));
  }
  for (auto left = in.count(in.u32(), length_size); left > 0 && in.ok(); --left) state.unmanaged.insert(in.text());
  if (in.boolean()) {
    auto& attributes = state.attributes.emplace();
    for (auto left = in.count(in.u32(), 2 * length_size); left > 0 && in.ok(); --left) {
      auto name = in.text();
      attributes[std::move(name)] = in.text();
    }
  }
  if (in.ok() && !in.done()) {  // Earlier releases end the file here.
    state.departures.ring.rep = NodeId(in.u32());
    state.departures.ring.seq = in.u64();
    for (auto left = in.count(in.u32(), length_size); left > 0; --left) state.departures.nodes.emplace_back(in.u32());
    state.departures.end_with_quorum = in.done() || in.boolean();
    if (!in.done()) state.unfencing_calls = controller::get_unfencing_calls(in);
  }
  if (!is_known || !in.ok()) return fail(ErrorKind::invalid, msg::resmgrd::restart_state_damaged());
  return state;
}

Bytes encode(const controller::LoneRecord& record) {
  Writer out;
  out.u64(record.tenure);
  out.u32(record.peer.value);
  out.text(record.peer_state);
  out.boolean(record.newest_since.has_value());
  out.u64(record.newest_since.value_or(cib::Version{}).admin_epoch);
  out.u64(record.newest_since.value_or(cib::Version{}).epoch);
  out.boolean(record.is_storage_contested);
  return out.take();
}

controller::LoneRecord decode_lone_record(BytesView bytes) {
  Reader in(bytes);
  controller::LoneRecord record;
  record.tenure = in.u64();
  record.peer = NodeId(in.u32());
  record.peer_state = in.text();
  const bool is_newest = in.boolean();
  const cib::Version version{in.u64(), in.u64(), 0};
  if (is_newest) record.newest_since = version;
  record.is_storage_contested = in.boolean();
  return in.ok() ? record : controller::LoneRecord{};
}

// /run is normally empty after a reboot, but with --root it may be on a disk.
bool RestartFiles::is_from_earlier_boot() const {
  const auto saved_boot = io::read_file(boot_path());
  return saved_boot && *saved_boot != io::boot_id();
}

bool RestartFiles::is_first_of_boot() const {
  std::error_code error;
  return (!std::filesystem::exists(directory_, error) && !error) || is_from_earlier_boot();
}

bool RestartFiles::open(bool predecessor_died) const {
  const bool rebooted = is_from_earlier_boot();
  std::error_code ignored;
  if (rebooted) std::filesystem::remove_all(directory_, ignored);
  // After a rollback, an older release may have run and stopped without removing these files.
  if (!predecessor_died) clear();
  auto done = io::make_directories(agents_directory(), 0700);
  if (done) done = replace_private_file(boot_path(), io::boot_id());
  if (!done) log::write(Level::error, done.error().reason);
  return predecessor_died && !rebooted;
}

Result<controller::RestartState> RestartFiles::load() const {
  if (!io::file_exists(state_path())) return controller::RestartState{};
  const auto text = io::read_file(state_path());
  if (!text) return pass(text.error());
  auto state = decode_restart_state(as_bytes(*text));
  if (!state) return in_context(state.error(), state_path());
  return state;
}

Status RestartFiles::save(const controller::RestartState& state) const {
  return replace_private_file(state_path(), as_text(encode(state)));
}

std::string RestartFiles::current_actives_path(const io::Root& root) const {
  return io::file_exists(spare_actives_path()) ? spare_actives_path() : actives_path(root);
}

Status RestartFiles::keep_attributes(const controller::AttributeMap& attributes) const {
  return replace_private_file(attributes_path(), as_text(encode(controller::RestartState{{}, attributes, {}})));
}

std::optional<controller::AttributeMap> RestartFiles::take_kept_attributes() const {
  const auto text = io::read_file(attributes_path());
  ::unlink(attributes_path().c_str());
  if (!text) return std::nullopt;
  return decode_restart_state(as_bytes(*text)).value_or(controller::RestartState{}).attributes;
}

Status RestartFiles::save(const controller::LoneRecord& record) const {
  ::unlink(lone_record_path().c_str());
  return record.tenure == 0 ? Status{} : replace_private_file(lone_record_path(), as_text(encode(record)));
}

controller::LoneRecord RestartFiles::load_lone_record() const {
  return decode_lone_record(as_bytes(io::read_file(lone_record_path()).value_or("")));
}

void RestartFiles::clear() const {
  for (const auto& path : {state_path(), crashes_path()}) ::unlink(path.c_str());
}

}  // namespace relevo::resmgr
