// The state directory is the root directory of the daemons. Its `run` is a link to a directory in memory.
#include "cli/commands/run/node_setup.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <linux/magic.h>
#include <sys/file.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/plans/run/configuration.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/running.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"
#include "common/net/addresses.hpp"
#include "common/net/host_interface.hpp"
#include "common/xml/tree.hpp"
#include "membership/seal/authkey.hpp"
#include "membership/seal/keyring.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::cli::run {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_state_directory_length = 64;
/// No lease of a virtual IP is longer. An address with a longer lifetime belongs to another program. Unit: s.
constexpr std::uint32_t longest_lease = 10;
constexpr std::string_view run_directory_prefix = "relevo-run.";

/// The daemons can rotate their own copy of the key.
std::string key_source_path(const io::Root& root) { return root.authkey() + ".source"; }

/// Returns an empty document if there is no readable one.
cib::Document stored_cib(const io::Root& root) {
  auto stored = io::read_file(root.cib_file()).and_then(cib::Document::parse);
  return stored ? std::move(*stored) : cib::Document();
}

Status remove_stale_addresses(const io::Root& root, const std::optional<Input>& input) {
  std::set<std::string> virtual_ips;
  for (const auto& file : {run_file::agreed_file(stored_cib(root)), input ? std::optional(input->file) : std::nullopt})
    for (const auto groups = file.value_or(run_file::File()).groups; const auto& group : groups)
      for (const auto& address : group.addresses) virtual_ips.insert(ip_text(run_file::ip_of(address)));
  const auto present = net::addresses();
  if (!present) return pass(present.error());
  for (const auto& address : *present) {
    if (address.valid_lft > longest_lease || !virtual_ips.contains(ip_text(address.ip))) continue;
    // Another node has probably taken the address over.
    auto removed = net::remove_address(address, address.label);
    if (!removed && removed.error().kind != ErrorKind::not_found) return removed;
    log::write(Level::notice, msg::run::stale_address_removed(ip_text(address.ip)));
  }
  return {};
}

Status create_run_directory(const io::Root& root) {
  remove_run_directory(root);
  // A container with a read-only root has only /dev/shm.
  for (const std::string parent : {"/run", "/dev/shm"}) {
    struct statfs file_system{};
    auto path = fmt::format("{}/{}XXXXXX", parent, run_directory_prefix);
    if (::statfs(parent.c_str(), &file_system) != 0 || file_system.f_type != TMPFS_MAGIC ||
        ::mkdtemp(path.data()) == nullptr)
      continue;
    if (::symlink(path.c_str(), (root.prefix + "/run").c_str()) == 0) return {};
    const auto cause = io::errno_text(errno);
    ::rmdir(path.c_str());
    return fail(msg::run::state_directory_unusable(root.prefix, cause));
  }
  return fail(msg::run::no_memory_directory());
}

/// The daemon refuses a key that is a link or that others can read, as a mounted secret usually is.
Status write_key(const io::Root& root, const std::string& key) {
  return io::write_file_durably(root.authkey(), key, 0400).and_then([&] {
    return io::write_file_durably(key_source_path(root), key, 0400);
  });
}

bool has_usable_key(const io::Root& root) {
  const auto key = io::read_file(root.authkey(), seal::max_key_file);
  return key && seal::read_key_file(as_bytes(*key), root.authkey()) && supervisor::check_key(root, {});
}

/// The secret keys belong to the CIB.
void remove_daemon_state(const io::Root& root) {
  std::error_code ignored;
  std::vector<fs::path> obsolete;
  for (fs::directory_iterator entry(root.state_dir(), ignored), end; entry != end; entry.increment(ignored))
    if (const auto name = entry->path().filename().string();
        !name.starts_with(events::file_name) && name != "secret-keys")
      obsolete.push_back(entry->path());
  for (const auto& path : obsolete) fs::remove_all(path, ignored);
}

}  // namespace

Result<Input> read_input(const std::string& path) {
  auto file = io::read_file(path, run_file::max_file_size).and_then([&](const auto& text) {
    return run_file::parse(text, path);
  });
  if (!file) return pass(file.error());
  const auto key_path = (fs::path(path).parent_path() / (file->key_file.empty() ? "authkey" : file->key_file)).string();
  file->key_file = key_path;
  auto key = io::read_file(key_path, seal::max_key_file);
  const auto usable =
      key.and_then([&](const auto& content) { return seal::read_key_file(as_bytes(content), key_path); });
  if (!usable) return fail(ErrorKind::invalid, msg::run::key_unreadable(usable.error().reason));
  return Input{std::move(*file), std::move(*key)};
}

Result<std::string> local_node(const run_file::File& file) {
  const auto present = net::addresses();
  if (!present) return pass(present.error());
  const auto local = std::ranges::find_if(file.nodes, [&](const auto& node) {
    return std::ranges::any_of(*present,
                               [&](const auto& one) { return std::ranges::count(node.second, ip_text(one.ip)) != 0; });
  });
  if (local == file.nodes.end()) return fail(ErrorKind::invalid, msg::run::host_not_listed());
  // The membership daemon prefers the node that has the name of the host.
  const auto host = cluster_admin::host_name();
  const auto has_host_name = [&](const auto& node) {
    return equals_ignoring_case(node.first.substr(0, node.first.find('.')), host.substr(0, host.find('.')));
  };
  if (!has_host_name(*local) && std::ranges::any_of(file.nodes, has_host_name))
    return fail(ErrorKind::invalid, msg::run::host_has_other_name(host, local->first));
  return local->first;
}

bool lists_stored_node(const io::Root& root, const run_file::File& file) {
  const auto stored = supervisor::check_config(root);
  return stored && std::ranges::any_of(stored->nodes, [&](const auto& node) {
           return file.nodes.contains(node.name) && local_node({.nodes = {{node.name, node.addresses}}}).has_value();
         });
}

Status check_capabilities() {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> sets{};
  constexpr std::uint32_t needed = (1U << CAP_NET_ADMIN) | (1U << CAP_NET_RAW);
  if (::syscall(SYS_capget, &header, sets.data()) == 0 && (sets[0].effective & needed) == needed) return {};
  return fail(ErrorKind::permission, msg::run::capabilities_missing());
}

Result<io::Fd> lock_state_directory(const io::Root& root) {
  if (root.prefix.size() > max_state_directory_length)
    return fail(ErrorKind::invalid, msg::run::state_directory_too_long(root.prefix, max_state_directory_length));
  if (const auto made = io::make_directories(root.config_dir(), 0700); !made)
    return fail(msg::run::state_directory_unusable(root.prefix, made.error().reason));
  io::Fd lock(::open((root.prefix + "/lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!lock.valid()) return fail(msg::run::state_directory_unusable(root.prefix, io::errno_text(errno)));
  if (::flock(lock.get(), LOCK_EX | LOCK_NB) != 0)
    return fail(ErrorKind::exists, msg::run::state_directory_in_use(root.prefix));
  return lock;
}

bool has_stored_configuration(const io::Root& root) { return io::file_exists(root.cluster_conf()); }

run_file::View::Key compare_key(const io::Root& root, const std::string& key) {
  using Key = run_file::View::Key;
  const auto is_in = [&](const std::string& path) {
    return io::read_file(path, seal::max_key_file).value_or("") == key;
  };
  return !is_in(key_source_path(root)) ? Key::other : is_in(root.authkey()) ? Key::same : Key::rotated;
}

Status reset_state(const io::Root& root, const Input& input, bool keeps_cib) {
  const auto derive = [&](const cib::Document& stored) {
    return run_file::first_cib(stored, input.file, session::local_host_facts(), io::local_now().at);
  };
  auto document = derive(keeps_cib ? stored_cib(root) : cib::Document());
  if (!document) document = derive(cib::Document());
  if (!document) return pass(document.error());
  // cluster.conf marks the node as set up, so the next process repeats a reset that was interrupted.
  ::unlink(root.cluster_conf().c_str());
  remove_daemon_state(root);
  const auto layout = run_file::layout_of(input.file);
  return io::make_directories(fs::path(root.cib_file()).parent_path(), 0750)
      .and_then([&] { return io::write_file_durably(root.cib_file(), document->disk_text(), 0640); })
      .and_then([&] { return write_key(root, input.key); })
      .and_then([&] {
        const auto text = run_file::cluster_conf_text(layout, "", run_file::first_config_version(layout));
        return io::write_file_durably(root.cluster_conf(), text, 0644);
      });
}

Status prepare_node(const io::Root& root, const std::optional<Input>& input) {
  // Outside a container, the daemons can outlive this command. The supervisor then adopts them.
  if (supervisor::any_daemon(supervisor::what_runs(root))) return {};
  auto done = remove_stale_addresses(root, input).and_then([&] { return create_run_directory(root); });
  if (done) done = io::make_directories(root.run_dir(), 0755);
  if (!done) return done;
  if (!input) return write_host_interfaces(root, {});
  const bool keeps_key = compare_key(root, input->key) != run_file::View::Key::other && has_usable_key(root);
  return keeps_key ? Status() : write_key(root, input->key);
}

std::string agent_directory(const io::Root& root) { return root.prefix + "/run/resource-agents"; }

Status write_host_interfaces(const io::Root& root, const run_file::File& file) {
  // The cluster can still run an address that the file omits, or that a file with an error has.
  const auto path = root.prefix + "/interfaces", before = io::read_file(path).value_or("");
  const auto document = stored_cib(root);
  std::map<std::string, std::string> interfaces;  // by resource
  for (const auto& line : split(before, '\n'))
    if (const auto parts = words(line);
        !parts.empty() && xml::find(document.section("resources"), "primitive", parts[0]))
      interfaces[parts[0]] = parts.size() > 1 ? parts[1] : "";
  for (const auto& group : file.groups)
    for (const auto& address : group.addresses) interfaces[run_file::id_of_address(address)] = group.nic;
  auto done = io::make_directories(agent_directory(root), 0755);
  std::string text;
  for (const auto& [id, nic] : interfaces) {
    text += fmt::format("{} {}\n", id, nic);
    if (done) done = io::write_file_durably(net::host_interface_path(agent_directory(root), id), nic, 0644);
  }
  return done && text != before ? io::write_file_durably(path, text, 0644) : done;
}

void remove_run_directory(const io::Root& root) {
  std::error_code ignored;
  const auto link = root.prefix + "/run";
  const auto target = fs::read_symlink(link, ignored);
  if (!target.filename().string().starts_with(run_directory_prefix)) return;
  fs::remove_all(target, ignored);
  fs::remove(link, ignored);
}

}  // namespace relevo::cli::run
