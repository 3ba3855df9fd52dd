// Runs an sd-bus connection to systemd on the event loop, and decodes its replies and signals.
// Sources: sd-bus(3), sd_bus_get_fd(3), org.freedesktop.systemd1(5).
#include "common/systemd/client.hpp"

#include <fcntl.h>
#include <poll.h>
#include <systemd/sd-bus.h>
#include <systemd/sd-daemon.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <map>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "common/io/fd.hpp"
#include "common/io/readable.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::systemd {
namespace {

constexpr const char* socket_address = "unix:path=/run/systemd/private";
constexpr const char* service_name = "org.freedesktop.systemd1";
constexpr const char* manager_path = "/org/freedesktop/systemd1";
constexpr const char* manager_interface = "org.freedesktop.systemd1.Manager";
constexpr std::string_view unit_interface = "org.freedesktop.systemd1.Unit";
constexpr const char* properties_interface = "org.freedesktop.DBus.Properties";
constexpr const char* unit_path_prefix = "/org/freedesktop/systemd1/unit";

/// A reload makes systemd send signals for hundreds of units. They must not delay the rest of the loop.
constexpr int messages_per_turn = 64;
constexpr auto write_retry_delay = std::chrono::milliseconds(5);

using Bus = std::unique_ptr<sd_bus, sd_bus* (*)(sd_bus*)>;
using Message = std::unique_ptr<sd_bus_message, sd_bus_message* (*)(sd_bus_message*)>;
using Reply = tl::expected<sd_bus_message*, CallError>;
using Arguments = std::vector<std::variant<std::string, std::int32_t>>;

/// Copies a string that libsystemd has allocated, and frees it.
std::string take_string(char* text) {
  const std::unique_ptr<char, decltype(&std::free)> owner(text, &std::free);
  return text == nullptr ? std::string() : text;
}

CallError connection_error(int error) {
  // Only root may use the socket, and no retry changes that.
  const bool is_permanent = error == EACCES || error == EPERM;
  return {is_permanent ? CallError::Kind::refused : CallError::Kind::disconnected,
          msg::io::systemd_unreachable(io::errno_text(error))};
}

CallError error_of(const sd_bus_error& error) {
  const auto is_named = [&](const char* name) { return sd_bus_error_has_name(&error, name) != 0; };
  auto kind = CallError::Kind::refused;
  if (is_named(SD_BUS_ERROR_NO_REPLY) || is_named(SD_BUS_ERROR_DISCONNECTED) || is_named(SD_BUS_ERROR_TIMEOUT))
    kind = CallError::Kind::disconnected;
  else if (is_named("org.freedesktop.systemd1.NoSuchUnit") || is_named("org.freedesktop.systemd1.UnitMasked") ||
           is_named(SD_BUS_ERROR_UNKNOWN_OBJECT) || is_named(SD_BUS_ERROR_INVALID_ARGS))
    kind = CallError::Kind::no_such_unit;
  return {kind, verbatim(error.message != nullptr ? error.message : error.name)};
}

// Each function below reads one variant. It returns false if the variant has another type, and then reads nothing.

bool read_string(sd_bus_message* message, std::string& value) {
  const char* text = nullptr;
  if (sd_bus_message_read(message, "v", "s", &text) <= 0) return false;
  value = text;
  return true;
}

bool read_strings(sd_bus_message* message, std::vector<std::string>& values) {
  if (sd_bus_message_enter_container(message, 'v', "as") <= 0) return false;
  sd_bus_message_enter_container(message, 'a', "s");
  for (const char* text = nullptr; sd_bus_message_read(message, "s", &text) > 0;) values.emplace_back(text);
  sd_bus_message_exit_container(message);
  sd_bus_message_exit_container(message);
  return true;
}

bool read_bytes(sd_bus_message* message, std::string& value) {
  if (sd_bus_message_enter_container(message, 'v', "ay") <= 0) return false;
  const void* data = nullptr;
  std::size_t size = 0;
  if (sd_bus_message_read_array(message, 'y', &data, &size) > 0) value.assign(static_cast<const char*>(data), size);
  sd_bus_message_exit_container(message);
  return true;
}

bool read_has_job(sd_bus_message* message, bool& has_job) {
  std::uint32_t id = 0;
  const char* path = nullptr;
  if (sd_bus_message_read(message, "v", "(uo)", &id, &path) <= 0) return false;
  has_job = id != 0;
  return true;
}

bool read_flag(sd_bus_message* message, bool& value) {
  int flag = 0;
  if (sd_bus_message_read(message, "v", "b", &flag) <= 0) return false;
  value = flag != 0;
  return true;
}

bool read_conditions(sd_bus_message* message, bool& has_own) {
  if (sd_bus_message_enter_container(message, 'v', "a(sbbsi)") <= 0) return false;
  sd_bus_message_enter_container(message, 'a', "(sbbsi)");
  for (const char* text = nullptr;
       sd_bus_message_read(message, "(sbbsi)", nullptr, nullptr, nullptr, &text, nullptr) > 0;)
    has_own |= !std::string_view(text).ends_with("/zz-relevo.*");
  sd_bus_message_exit_container(message);
  sd_bus_message_exit_container(message);
  return true;
}

bool read_commands(sd_bus_message* message, bool& has_any) {
  if (sd_bus_message_enter_container(message, 'v', "a(sasbttttuii)") <= 0) return false;
  sd_bus_message_enter_container(message, 'a', "(sasbttttuii)");
  while (sd_bus_message_skip(message, "(sasbttttuii)") > 0) has_any = true;
  sd_bus_message_exit_container(message);
  sd_bus_message_exit_container(message);
  return true;
}

bool read_property(sd_bus_message* message, std::string_view name, UnitState& unit) {
  if (name == "Id") return read_string(message, unit.id);
  if (name == "LoadState") return read_string(message, unit.load_state);
  if (name == "ActiveState") return read_string(message, unit.active_state);
  if (name == "SubState") return read_string(message, unit.sub_state);
  if (name == "UnitFileState") return read_string(message, unit.unit_file_state);
  if (name == "Result") return read_string(message, unit.result);
  if (name == "Type") return read_string(message, unit.type);
  if (name == "Restart") return read_string(message, unit.restart);
  if (name == "InvocationID") return read_bytes(message, unit.invocation_id);
  if (name == "ExecMainStatus") return sd_bus_message_read(message, "v", "i", &unit.exit_status) > 0;
  if (name == "Job") return read_has_job(message, unit.has_job);
  if (name == "Before") return read_strings(message, unit.before);
  if (name == "After") return read_strings(message, unit.after);
  if (name == "ConsistsOf") return read_strings(message, unit.consists_of);
  if (name == "KillMode") return read_string(message, unit.kill_mode);
  if (name == "ControlGroup") return read_string(message, unit.control_group);
  if (name == "RemainAfterExit") return read_flag(message, unit.remains_after_exit);
  if (name == "SendSIGKILL") return read_flag(message, unit.sends_sigkill);
  if (name == "RefuseManualStart") return read_flag(message, unit.refuses_manual_start);
  if (name == "RefuseManualStop") return read_flag(message, unit.refuses_manual_stop);
  if (name == "Conditions") return read_conditions(message, unit.has_own_conditions);
  if (name == "ExecCondition") return read_commands(message, unit.has_own_conditions);
  if (name == "ConditionResult") return read_flag(message, unit.meets_conditions);
  if (name == "ConditionTimestampMonotonic") return sd_bus_message_read(message, "v", "t", &unit.start_attempt) > 0;
  if (name == "DropInPaths") return read_strings(message, unit.drop_in_paths);
  return false;
}

/// Reads a dictionary of properties. Returns false if it is malformed.
bool read_properties(sd_bus_message* message, UnitState& unit) {
  int status = sd_bus_message_enter_container(message, 'a', "{sv}");
  while (status > 0 && (status = sd_bus_message_enter_container(message, 'e', "sv")) > 0) {
    const char* name = nullptr;
    if (sd_bus_message_read(message, "s", &name) > 0 && !read_property(message, name, unit))
      sd_bus_message_skip(message, "v");
    status = sd_bus_message_exit_container(message);
  }
  return status >= 0;
}

/// Returns the ActiveState in a PropertiesChanged signal, or an empty string.
std::string read_signaled_state(sd_bus_message* message) {
  UnitState unit;
  const char* interface = nullptr;
  if (sd_bus_message_read(message, "s", &interface) > 0 && interface == unit_interface) read_properties(message, unit);
  return unit.active_state;
}

tl::expected<UnitState, CallError> read_unit_state(sd_bus_message* message) {
  UnitState unit;
  if (!read_properties(message, unit) || unit.id.empty() || unit.active_state.empty())
    return tl::unexpected(CallError{CallError::Kind::refused, msg::io::systemd_incomplete_state()});
  return unit;
}

tl::expected<std::string, CallError> read_job_path(sd_bus_message* message) {
  const char* path = nullptr;
  if (sd_bus_message_read(message, "o", &path) > 0) return path;
  return tl::unexpected(CallError{CallError::Kind::refused, msg::io::systemd_job_missing()});
}

}  // namespace

bool is_running() { return sd_booted() > 0; }

class Client::Impl : public std::enable_shared_from_this<Impl> {
 public:
  Impl(io::Loop& loop, Signals signals) : loop_(loop), signals_(std::move(signals)), timer_(loop) {}

  void call(const char* path, const char* interface, const char* method, const Arguments& arguments,
            std::function<void(Reply)> done) {
    std::uint64_t cookie = 0;
    if (const int status = send(path, interface, method, arguments, cookie); status < 0) {
      post([done = std::move(done), status](Impl&) { done(tl::unexpected(connection_error(-status))); });
    } else {
      pending_.emplace(cookie, std::move(done));
    }
    // This also notices a connection that has failed.
    if (bus_) timer_.after(Duration(0), [this] { process(); });
  }

  void queue_job(const char* method, const std::string& unit, const char* mode, Callback<std::string> done) {
    call(manager_path, manager_interface, method, {unit, mode},
         [done = std::move(done)](const Reply& reply) { done(reply.and_then(read_job_path)); });
  }

  /// Sets UnitState::has_processes. systemd keeps the control group of a stopped service while it has processes.
  void add_processes(tl::expected<UnitState, CallError> state, const Callback<UnitState>& done) {
    if (!state || state->control_group.empty() || !state->id.ends_with(".service") ||
        (state->active_state != "inactive" && state->active_state != "failed"))
      return done(std::move(state));
    call(manager_path, manager_interface, "GetUnitProcesses", {state->id}, [state, done](const Reply& reply) mutable {
      // systemd unloads the unit when its last process has exited.
      if (!reply && reply.error().kind != CallError::Kind::no_such_unit) return done(tl::unexpected(reply.error()));
      state->has_processes =
          reply && sd_bus_message_enter_container(*reply, 'a', "(sus)") > 0 && sd_bus_message_at_end(*reply, 0) == 0;
      done(std::move(state));
    });
  }

  void reload(Callback<void> done) {
    waiting_for_reload_.push_back(std::move(done));
    if (!is_reloading_) send_reload();
  }

 private:
  void post(std::function<void(Impl&)> work) {
    loop_.post([weak = weak_from_this(), work = std::move(work)] {
      if (const auto self = weak.lock()) work(*self);
    });
  }

  void send_reload() {
    is_reloading_ = true;
    call(manager_path, manager_interface, "Reload", {},
         [this, callbacks = std::exchange(waiting_for_reload_, {})](const Reply& reply) {
           for (const auto& done : callbacks) done(reply.map([](sd_bus_message*) {}));
           is_reloading_ = false;
           if (!waiting_for_reload_.empty()) send_reload();
         });
  }

  /// Returns a negative errno on failure. Authentication continues in process(), and messages are queued until then.
  int connect() {
    sd_bus* created = nullptr;
    int status = sd_bus_new(&created);
    Bus bus(created, sd_bus_close_unref);
    if (status >= 0) status = sd_bus_set_address(created, socket_address);
    if (status >= 0) status = sd_bus_start(created);
    if (status >= 0) status = sd_bus_get_fd(created);
    if (status < 0) return status;
    io::Fd copy(::fcntl(status, F_DUPFD_CLOEXEC, 3));
    if (!copy.valid()) return -errno;
    readable_.emplace(loop_, std::move(copy));
    bus_ = std::move(bus);
    wait_for_input();
    return 0;
  }

  int send(const char* path, const char* interface, const char* method, const Arguments& arguments,
           std::uint64_t& cookie) {
    int status = bus_ ? 0 : connect();
    sd_bus_message* created = nullptr;
    if (status >= 0)
      status = sd_bus_message_new_method_call(bus_.get(), &created, service_name, path, interface, method);
    const Message message(created, sd_bus_message_unref);
    for (const auto& argument : arguments) {
      if (status < 0) break;
      const auto* text = std::get_if<std::string>(&argument);
      status = text != nullptr ? sd_bus_message_append(created, "s", text->c_str())
                               : sd_bus_message_append(created, "i", std::get<std::int32_t>(argument));
    }
    return status < 0 ? status : sd_bus_send(bus_.get(), created, &cookie);
  }

  void wait_for_input() {
    if (!readable_) return;
    readable_->wait([weak = weak_from_this(), connection = connection_number_] {
      const auto self = weak.lock();
      if (!self || self->connection_number_ != connection) return;
      self->wait_for_input();
      self->process();
    });
  }

  void process() {
    const auto keep_alive = shared_from_this();
    for (int count = 0; bus_ && count < messages_per_turn; ++count) {
      sd_bus_message* received = nullptr;
      const int status = sd_bus_process(bus_.get(), &received);
      const Message message(received, sd_bus_message_unref);
      if (status < 0 || sd_bus_is_open(bus_.get()) <= 0) return disconnect(status < 0 ? -status : ECONNRESET);
      if (message) dispatch(received);
      if (status > 0) continue;
      // The socket is full only while systemd is busy, so a timer is enough to finish the write.
      if ((sd_bus_get_events(bus_.get()) & POLLOUT) != 0) timer_.after(write_retry_delay, [this] { process(); });
      return;
    }
    if (bus_) timer_.after(Duration(0), [this] { process(); });
  }

  void dispatch(sd_bus_message* message) {
    if (std::uint64_t cookie = 0; sd_bus_message_get_reply_cookie(message, &cookie) >= 0) {
      const auto call = pending_.extract(cookie);
      const auto* error = sd_bus_message_get_error(message);
      if (call) call.mapped()(error != nullptr ? Reply(tl::unexpected(error_of(*error))) : Reply(message));
    } else if (sd_bus_message_is_signal(message, manager_interface, "JobRemoved") > 0) {
      std::uint32_t id = 0;
      const char *job = nullptr, *unit = nullptr, *result = nullptr;
      if (sd_bus_message_read(message, "uoss", &id, &job, &unit, &result) > 0 && signals_.on_job_removed)
        signals_.on_job_removed(job, result);
    } else if (sd_bus_message_is_signal(message, properties_interface, "PropertiesChanged") > 0) {
      char* decoded = nullptr;
      sd_bus_path_decode(sd_bus_message_get_path(message), unit_path_prefix, &decoded);
      const auto unit = take_string(decoded);
      if (unit.empty()) return;
      if (signals_.on_unit_changed) signals_.on_unit_changed(unit);
      if (!signals_.on_active_state) return;
      if (const auto state = read_signaled_state(message); !state.empty()) signals_.on_active_state(unit, state);
    }
  }

  void disconnect(int error) {
    ++connection_number_;
    readable_.reset();
    bus_.reset();
    for (const auto& [cookie, done] : std::exchange(pending_, {})) done(tl::unexpected(connection_error(error)));
    if (signals_.on_disconnected) signals_.on_disconnected();
  }

  io::Loop& loop_;
  Signals signals_;
  io::Timer timer_;
  Bus bus_{nullptr, sd_bus_close_unref};
  std::optional<io::Readable> readable_;
  std::uint64_t connection_number_ = 0;
  std::map<std::uint64_t, std::function<void(Reply)>> pending_;  ///< by message cookie
  std::vector<Callback<void>> waiting_for_reload_;
  bool is_reloading_ = false;
};

Client::Client(io::Loop& loop, Signals signals) : impl_(std::make_shared<Impl>(loop, std::move(signals))) {}
Client::~Client() = default;

void Client::query(const std::string& unit, Callback<UnitState> done) {
  char* encoded = nullptr;
  sd_bus_path_encode(unit_path_prefix, unit.c_str(), &encoded);
  // An empty interface name selects all interfaces, so one reply has a consistent state.
  impl_->call(take_string(encoded).c_str(), properties_interface, "GetAll", {""},
              [impl = impl_.get(), done = std::move(done)](const Reply& reply) {
                impl->add_processes(reply.and_then(read_unit_state), done);
              });
}

void Client::reset_failed(const std::string& unit) {
  // This fails for a unit that is not loaded, which has nothing to reset.
  impl_->call(manager_path, manager_interface, "ResetFailedUnit", {unit}, [](const Reply&) {});
}

void Client::start(const std::string& unit, Callback<std::string> done) {
  reset_failed(unit);
  impl_->queue_job("StartUnit", unit, "replace", std::move(done));
}

void Client::stop(const std::string& unit, Callback<std::string> done) {
  impl_->queue_job("StopUnit", unit, "replace", std::move(done));
}

void Client::stop_unordered_at_shutdown(const std::string& unit, Callback<std::string> done) {
  query("shutdown.target", [this, unit, done = std::move(done)](const tl::expected<UnitState, CallError>& shutdown) {
    if (!shutdown) return done(tl::unexpected(shutdown.error()));
    impl_->queue_job("StopUnit", unit, shutdown->has_job ? "ignore-dependencies" : "replace", done);
  });
}

void Client::kill(const std::string& unit, bool is_main_only) {
  // This fails if the processes have already exited.
  impl_->call(manager_path, manager_interface, "KillUnit", {unit, is_main_only ? "main" : "all", SIGKILL},
              [](const Reply&) {});
}

void Client::reload(Callback<void> done) { impl_->reload(std::move(done)); }

}  // namespace relevo::systemd
