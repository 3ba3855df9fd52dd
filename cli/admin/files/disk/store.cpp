// The lock of the store is held through tests and reloads. That of the installer is held only while
// files are read or replaced, so it is the only one for which a start can wait.
#include "cli/admin/files/disk/store.hpp"

#include <algorithm>

#include "cli/admin/files/disk/reader.hpp"
#include "cli/diagnosis/doctor/start_store.hpp"
#include "cli/support/file_stamps.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::files {
namespace {

constexpr std::size_t kept_revisions = 10;
constexpr const char *state_name = "state", *before_name = "before", *revision_prefix = "revision-";

std::string stores_directory() { return io::Root{}.state_dir() + "/files"; }

template <class T>
std::string record_text(const T& value) {
  return resmgr::write_json(hostd::encode(value));
}

template <class T>
Result<T> read_record(const std::string& directory, const std::string& name) {
  const auto value = io::read_file(fmt::format("{}/{}", directory, name)).and_then(resmgr::read_json);
  if (!value) return fail(msg::file_sync::store_damaged(directory, value.error().reason));
  return hostd::decode<T>(*value);
}

Result<io::Fd> take_named_lock(const std::string& name, Duration limit) {
  // A unit can start before Relevo's daemons have created the directory.
  (void)io::make_directories(io::Root{}.run_dir());
  auto lock = doctor::take_lock({}, name.c_str(), doctor::Clock::now() + limit);
  if (!lock) return fail(ErrorKind::try_again, msg::file_sync::busy());
  return lock;
}

}  // namespace

State State::with_revision(const std::string& id) const {
  State next{history, "", unloaded};
  std::erase(next.history, id);
  next.history.insert(next.history.begin(), id);
  next.history.resize(std::min(next.history.size(), kept_revisions));
  return next;
}

Store::Store(std::string instance)
    : instance_(std::move(instance)),
      directory_(fmt::format("{}/{}", stores_directory(), instance_)),
      installer_(directory_, fmt::format("{}/saved-files/{}", io::Root{}.state_dir(), instance_), instance_) {}

Strings Store::instances() {
  Strings names;
  for (const auto& path : entries_of(stores_directory())) names.push_back(path.filename());
  return names;
}

Result<io::Fd> Store::lock(Duration limit) const { return take_named_lock("store-" + instance_, limit); }

Result<io::Fd> Store::mark_sync(Duration limit) const { return take_named_lock("sync-" + instance_, limit); }

Result<io::Fd> Store::lock_installer() const { return take_named_lock("installer-" + instance_, 3min); }

Status Store::complete() const {
  if (!installer_.is_pending()) return {};
  const auto lock = lock_installer();
  if (!lock) return pass(lock.error());
  return installer_.complete().map([](const Strings&) {});
}

Result<State> Store::read_state() const {
  return io::file_exists(fmt::format("{}/{}", directory_, state_name)) ? read_record<State>(directory_, state_name)
                                                                       : State();
}

Result<LocalState> Store::read(const Scope& scope, bool waits_for_writers) const {
  const auto lock = lock_installer();
  if (!lock) return pass(lock.error());
  auto state = installer_.complete().and_then([&](const Strings&) { return read_state(); });
  if (!state) return pass(state.error());
  auto own = state->history.empty() ? Revision() : revision(state->history.front());
  if (!own) return pass(own.error());
  auto disk = waits_for_writers ? read_settled_disk(scope) : read_disk(scope);
  if (!disk) return pass(disk.error());
  return LocalState{std::move(*state), std::move(*own), std::move(*disk)};
}

Result<Revision> Store::revision(const std::string& id) const {
  auto stored = read_record<Revision>(directory_, revision_prefix + id);
  if (const auto valid = stored ? check_revision(*stored) : Status(); !valid)
    return fail(msg::file_sync::store_damaged(directory_, valid.error().reason));
  return stored;
}

Result<Snapshot> Store::files_before() const { return read_record<Snapshot>(directory_, before_name); }

Status Store::record(const Revision& revision, const State& state) const {
  const auto path = fmt::format("{}/{}{}", directory_, revision_prefix, revision.header.id);
  return io::make_directories(directory_, 0700)
      .and_then([] { return io::make_durable(stores_directory()); })
      .and_then([&] { return io::write_file_durably(path, record_text(revision), 0600); })
      .and_then([&] { return save(state.with_revision(revision.header.id)); });
}

Status Store::save(const State& state) const {
  // A reader must not find a state whose revision is being deleted.
  const auto lock = lock_installer();
  if (!lock) return pass(lock.error());
  return io::write_file_durably(fmt::format("{}/{}", directory_, state_name), record_text(state), 0600).map([&] {
    prune(state);
  });
}

Result<Displaced> Store::install(const Snapshot& disk, const Snapshot& wanted, const State& state,
                                 const Revision* added, const std::function<Status()>& may_begin) const {
  const auto lock = lock_installer();
  if (!lock) return pass(lock.error());
  std::map<std::string, std::string> records{{state_name, record_text(state)}};
  if (state.previous) records[before_name] = record_text(disk);
  if (added != nullptr) records[revision_prefix + added->header.id] = record_text(*added);
  const auto saved = installer_.prepare(disk, wanted, records);
  if (!saved) return pass(saved.error());
  if (const auto allowed = may_begin(); !allowed) {
    (void)installer_.cancel();
    return pass(allowed.error());
  }
  const auto renamed = installer_.complete();
  if (!renamed) return fail(msg::file_sync::not_completed(renamed.error().reason));
  prune(state);
  return Displaced{*saved, *renamed};
}

void Store::prune(const State& state) const {
  for (const auto& path : entries_of(directory_)) {
    const auto name = path.filename().string();
    const bool is_old = name.starts_with(revision_prefix) &&
                        std::ranges::count(state.history, name.substr(std::string_view(revision_prefix).size())) == 0;
    if (is_old || (name == before_name && !state.previous)) ::unlink(path.c_str());
  }
}

void Store::inherit(const Scope& scope, const Strings& others) const {
  if (io::file_exists(directory_)) return;
  for (const auto& instance : instances()) {
    if (std::ranges::count(others, instance) != 0) continue;
    const Store old(instance);
    const auto lock = old.lock(0s);
    const auto local = old.read({});
    if (lock && local && !local->revision.files.scope.shared_with(scope).paths.empty() &&
        io::rename_durably(old.directory_, directory_))
      return;
  }
}

}  // namespace relevo::cli::files
