// libcmap.so.4: reads and tracks the configuration and the statistics. Source: cmap_overview(3).
#include <corosync/cmap.h>

#include <algorithm>
#include <cstring>
#include <deque>
#include <map>
#include <utility>

#include "membership/corosync/key_map.hpp"
#include "membership/corosync/libraries/handles.hpp"

namespace relevo::corosync {
namespace {

/// The daemon reports each change of the configuration, but the statistics change all the time.
constexpr Duration statistics_interval = 500ms;
constexpr unsigned all_changes = CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY;
static_assert(static_cast<int>(ValueType::i8) == CMAP_VALUETYPE_INT8 &&
              static_cast<int>(ValueType::str) == CMAP_VALUETYPE_STRING);

struct Tracker {
  std::string key;
  unsigned flags = 0;
  cmap_notify_fn_t callback = nullptr;
  void* user_data = nullptr;
};

unsigned event_of(const KeyChange& change) {
  if (!change.before) return CMAP_TRACK_ADD;
  return change.after ? CMAP_TRACK_MODIFY : CMAP_TRACK_DELETE;
}

bool is_tracked(const KeyChange& change, const Tracker& tracker) {
  const bool is_prefix = (tracker.flags & CMAP_TRACK_PREFIX) != 0;
  return (tracker.flags & event_of(change)) != 0 &&
         (is_prefix ? change.key.starts_with(tracker.key) : change.key == tracker.key);
}

cmap_notify_value notify_value(const std::optional<Value>& value) {
  if (!value) return {};  // NOLINT(bugprone-invalid-enum-default-initialization): an absent value has the type 0
  return {static_cast<cmap_value_types_t>(value->type), value->bytes.size(), value->bytes.data()};
}

void describe(const Value& value, std::size_t* size, cmap_value_types_t* type) {
  if (size != nullptr) *size = value.bytes.size();
  if (type != nullptr) *type = static_cast<cmap_value_types_t>(value.type);
}

bool is_too_long(const char* key) { return ::strnlen(key, CMAP_KEYNAME_MAXLEN + 1) > CMAP_KEYNAME_MAXLEN; }

class Cmap : public Connection {
 public:
  static constexpr std::uint32_t handle_tag = 0x636d6100;

  explicit Cmap(bool is_statistics) : is_statistics_(is_statistics) {}

  CsResult<Value> get(const char* key) {
    if (is_too_long(key)) return tl::unexpected(CS_ERR_NAME_TOO_LONG);
    return read().and_then([&](KeyMap&& keys) -> CsResult<Value> {
      const auto found = keys.find(key);
      if (found == keys.end()) return tl::unexpected(CS_ERR_NOT_EXIST);
      return std::move(found->second);
    });
  }

  CsResult<Value> get(const char* key, ValueType type) {
    auto value = get(key);
    return value && value->type != type ? tl::unexpected(CS_ERR_INVALID_PARAM) : std::move(value);
  }

  CsResult<std::uint64_t> begin_iteration(const char* prefix) {
    if (is_too_long(prefix)) return tl::unexpected(CS_ERR_NAME_TOO_LONG);
    return read().map([&](KeyMap&& keys) {
      std::erase_if(keys, [&](const auto& entry) {
        return !entry.first.starts_with(prefix) || is_too_long(entry.first.c_str());
      });
      const auto state = lock_state();
      iterations_.emplace(++last_number_, std::move(keys));
      return last_number_;
    });
  }

  cs_error_t next(std::uint64_t iteration, char* key, std::size_t* size, cmap_value_types_t* type) {
    const auto state = lock_state();
    const auto found = iterations_.find(iteration);
    if (found == iterations_.end()) return CS_ERR_BAD_HANDLE;
    if (found->second.empty()) return CS_ERR_NO_SECTIONS;
    const auto entry = found->second.extract(found->second.begin());
    std::memcpy(key, entry.key().c_str(), entry.key().size() + 1);
    describe(entry.mapped(), size, type);
    return CS_OK;
  }

  cs_error_t end_iteration(std::uint64_t iteration) {
    const auto state = lock_state();
    return iterations_.erase(iteration) != 0 ? CS_OK : CS_ERR_BAD_HANDLE;
  }

  CsResult<std::uint64_t> track(Tracker tracker) {
    const std::scoped_lock only_one(snapshot_mutex_);
    auto keys = read(is_statistics_ ? "cmap-stats" : ipc::cmap_watch_report);
    if (!keys) return tl::unexpected(keys.error());
    const auto state = lock_state();
    // Once the daemon sends the changes, a frame may already be newer than this answer.
    if (is_statistics_ || !known_) update(std::move(*keys));
    if (is_statistics_ && trackers_.empty()) set_timer(statistics_interval);
    trackers_.emplace(++last_number_, std::move(tracker));
    return last_number_;
  }

  cs_error_t stop_tracking(std::uint64_t tracker) {
    const auto state = lock_state();
    if (trackers_.erase(tracker) == 0) return CS_ERR_BAD_HANDLE;
    std::erase_if(notifications_, [&](const auto& notification) { return notification.first == tracker; });
    if (trackers_.empty()) set_timer(Duration::zero());
    return CS_OK;
  }

 private:
  CsResult<KeyMap> read(std::string_view name) {
    return report(name).and_then([](const std::string& text) -> CsResult<KeyMap> {
      if (auto keys = parse_key_map(text)) return std::move(*keys);
      return tl::unexpected(CS_ERR_LIBRARY);
    });
  }
  CsResult<KeyMap> read() { return read(is_statistics_ ? "cmap-stats" : "cmap"); }

  void update(KeyMap keys) {
    if (known_)
      for (const auto& change : changes_between(*known_, keys))
        for (const auto& [number, tracker] : trackers_)
          if (is_tracked(change, tracker)) notifications_.emplace_back(number, change);
    known_ = std::move(keys);
    if (has_callback()) wake_dispatch();
  }

  bool on_event(ipc::MembershipFrame type, BytesView payload) override {
    if (type != ipc::MembershipFrame::cmap) return true;
    auto keys = parse_key_map(as_text(payload));
    if (keys) update(std::move(*keys));
    return keys.has_value();
  }

  void on_timer() override {
    const std::scoped_lock only_one(snapshot_mutex_);
    auto keys = read();
    const auto state = lock_state();
    if (keys) update(std::move(*keys));
  }

  [[nodiscard]] bool has_callback() const override { return !notifications_.empty(); }

  void run_callback(Lock& state) override {
    const auto [number, change] = std::move(notifications_.front());
    notifications_.pop_front();
    const auto tracker = trackers_.at(number);
    unlock_for_callback(state);
    tracker.callback(handle, number, static_cast<std::int32_t>(event_of(change)), change.key.c_str(),
                     notify_value(change.after), notify_value(change.before), tracker.user_data);
  }

  const bool is_statistics_;
  std::mutex snapshot_mutex_;  ///< keeps two threads from applying their answers in the wrong order
  std::uint64_t last_number_ = 0;
  std::map<std::uint64_t, KeyMap> iterations_;
  std::map<std::uint64_t, Tracker> trackers_;
  std::optional<KeyMap> known_;
  std::deque<std::pair<std::uint64_t, KeyChange>> notifications_;
};

template <class Number>
cs_error_t get_number(cmap_handle_t handle, const char* key, ValueType type, Number* number) {
  const auto get = [&](Cmap& cmap) {
    const auto value = cmap.get(key, type);
    if (value) std::memcpy(number, value->bytes.data(), sizeof *number);
    return value ? CS_OK : value.error();
  };
  return with<Cmap>(handle, get, key, number);
}

}  // namespace
}  // namespace relevo::corosync

using namespace relevo::corosync;

cs_error_t cmap_initialize(cmap_handle_t* handle) { return initialize<Cmap>(handle, nullptr, false); }

cs_error_t cmap_initialize_map(cmap_handle_t* handle, cmap_map_t map) {
  if (value_of(map) != CMAP_MAP_ICMAP && value_of(map) != CMAP_MAP_STATS) return CS_ERR_NOT_EXIST;
  return initialize<Cmap>(handle, nullptr, value_of(map) == CMAP_MAP_STATS);
}

cs_error_t cmap_finalize(cmap_handle_t handle) { return finalize<Cmap>(handle); }
cs_error_t cmap_fd_get(cmap_handle_t handle, int* fd) { return get_descriptor<Cmap>(handle, fd); }
cs_error_t cmap_dispatch(cmap_handle_t handle, cs_dispatch_flags_t dispatch_types) {
  return dispatch<Cmap>(handle, dispatch_types);
}
cs_error_t cmap_context_get(cmap_handle_t handle, const void** context) { return get_context<Cmap>(handle, context); }
cs_error_t cmap_context_set(cmap_handle_t handle, const void* context) { return set_context<Cmap>(handle, context); }

cs_error_t cmap_get(cmap_handle_t handle, const char* key_name, void* value, std::size_t* value_len,
                    cmap_value_types_t* type) {
  const auto get = [&](Cmap& cmap) {
    if (value != nullptr && value_len == nullptr) return CS_ERR_INVALID_PARAM;
    const auto found = cmap.get(key_name);
    if (!found) return found.error();
    if (value != nullptr && *value_len < found->bytes.size()) return CS_ERR_INVALID_PARAM;
    if (value != nullptr) std::memcpy(value, found->bytes.data(), found->bytes.size());
    describe(*found, value_len, type);
    return CS_OK;
  };
  return with<Cmap>(handle, get, key_name);
}

cs_error_t cmap_get_string(cmap_handle_t handle, const char* key_name, char** str) {
  const auto get = [&](Cmap& cmap) {
    const auto value = cmap.get(key_name, ValueType::str);
    if (!value) return value.error();
    *str = ::strdup(relevo::as_text(value->bytes).data());  // NOLINT(bugprone-suspicious-stringview-data-usage)
    return *str != nullptr ? CS_OK : CS_ERR_NO_MEMORY;
  };
  return with<Cmap>(handle, get, key_name, str);
}

cs_error_t cmap_get_int8(cmap_handle_t handle, const char* key_name, std::int8_t* i8) {
  return get_number(handle, key_name, ValueType::i8, i8);
}
cs_error_t cmap_get_uint8(cmap_handle_t handle, const char* key_name, std::uint8_t* u8) {
  return get_number(handle, key_name, ValueType::u8, u8);
}
cs_error_t cmap_get_int16(cmap_handle_t handle, const char* key_name, std::int16_t* i16) {
  return get_number(handle, key_name, ValueType::i16, i16);
}
cs_error_t cmap_get_uint16(cmap_handle_t handle, const char* key_name, std::uint16_t* u16) {
  return get_number(handle, key_name, ValueType::u16, u16);
}
cs_error_t cmap_get_int32(cmap_handle_t handle, const char* key_name, std::int32_t* i32) {
  return get_number(handle, key_name, ValueType::i32, i32);
}
cs_error_t cmap_get_uint32(cmap_handle_t handle, const char* key_name, std::uint32_t* u32) {
  return get_number(handle, key_name, ValueType::u32, u32);
}
cs_error_t cmap_get_int64(cmap_handle_t handle, const char* key_name, std::int64_t* i64) {
  return get_number(handle, key_name, ValueType::i64, i64);
}
cs_error_t cmap_get_uint64(cmap_handle_t handle, const char* key_name, std::uint64_t* u64) {
  return get_number(handle, key_name, ValueType::u64, u64);
}
cs_error_t cmap_get_float(cmap_handle_t handle, const char* key_name, float* flt) {
  return get_number(handle, key_name, ValueType::flt, flt);
}
cs_error_t cmap_get_double(cmap_handle_t handle, const char* key_name, double* dbl) {
  return get_number(handle, key_name, ValueType::dbl, dbl);
}

cs_error_t cmap_iter_init(cmap_handle_t handle, const char* prefix, cmap_iter_handle_t* cmap_iter_handle) {
  const auto begin = [&](Cmap& cmap) {
    return give(cmap.begin_iteration(prefix != nullptr ? prefix : ""), cmap_iter_handle);
  };
  return with<Cmap>(handle, begin, cmap_iter_handle);
}

cs_error_t cmap_iter_next(cmap_handle_t handle, cmap_iter_handle_t iter_handle, char* key_name, std::size_t* value_len,
                          cmap_value_types_t* type) {
  return with<Cmap>(handle, [&](Cmap& cmap) { return cmap.next(iter_handle, key_name, value_len, type); }, key_name);
}

cs_error_t cmap_iter_finalize(cmap_handle_t handle, cmap_iter_handle_t iter_handle) {
  return with<Cmap>(handle, [&](Cmap& cmap) { return cmap.end_iteration(iter_handle); });
}

cs_error_t cmap_track_add(cmap_handle_t handle, const char* key_name, std::int32_t track_type,
                          cmap_notify_fn_t notify_fn, void* user_data, cmap_track_handle_t* cmap_track_handle) {
  const auto track = [&](Cmap& cmap) {
    auto flags = static_cast<unsigned>(track_type);
    if ((flags & ~(all_changes | CMAP_TRACK_PREFIX)) != 0) return CS_ERR_INVALID_PARAM;
    if (key_name == nullptr) flags |= CMAP_TRACK_PREFIX;  // A null key selects all keys.
    const auto* key = key_name != nullptr ? key_name : "";
    if (is_too_long(key)) return CS_ERR_NAME_TOO_LONG;
    return give(cmap.track({key, flags, notify_fn, user_data}), cmap_track_handle);
  };
  return with<Cmap>(handle, track, notify_fn, cmap_track_handle);
}

cs_error_t cmap_track_delete(cmap_handle_t handle, cmap_track_handle_t track_handle) {
  return with<Cmap>(handle, [&](Cmap& cmap) { return cmap.stop_tracking(track_handle); });
}

// The keys reflect cluster.conf and the state of the daemon, so they cannot be written.
cs_error_t cmap_set(cmap_handle_t handle, const char*, const void*, std::size_t, cmap_value_types_t) {
  return not_supported<Cmap>(handle);
}
cs_error_t cmap_set_int8(cmap_handle_t handle, const char*, std::int8_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_uint8(cmap_handle_t handle, const char*, std::uint8_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_int16(cmap_handle_t handle, const char*, std::int16_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_uint16(cmap_handle_t handle, const char*, std::uint16_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_int32(cmap_handle_t handle, const char*, std::int32_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_uint32(cmap_handle_t handle, const char*, std::uint32_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_int64(cmap_handle_t handle, const char*, std::int64_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_uint64(cmap_handle_t handle, const char*, std::uint64_t) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_float(cmap_handle_t handle, const char*, float) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_double(cmap_handle_t handle, const char*, double) { return not_supported<Cmap>(handle); }
cs_error_t cmap_set_string(cmap_handle_t handle, const char*, const char*) { return not_supported<Cmap>(handle); }
cs_error_t cmap_delete(cmap_handle_t handle, const char*) { return not_supported<Cmap>(handle); }
cs_error_t cmap_inc(cmap_handle_t handle, const char*) { return not_supported<Cmap>(handle); }
cs_error_t cmap_dec(cmap_handle_t handle, const char*) { return not_supported<Cmap>(handle); }
