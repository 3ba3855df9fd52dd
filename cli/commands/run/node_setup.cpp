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
#include <set>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/commands/run/address_probe.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/supervisor.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"
#include "common/net/addresses.hpp"
#include "membership/seal/authkey.hpp"
#include "membership/seal/keyring.hpp"

namespace relevo::cli::run {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_state_directory_length = 64;
/// No lease of a virtual IP is longer. An address with a longer lifetime belongs to another program. Unit: s.
constexpr std::uint32_t longest_lease = 10;
constexpr std::string_view run_directory_prefix = "relevo-run.";

/// The daemons can rotate their own copy of the key.
std::string key_source_path(const io::Root& root) { return root.authkey() + ".source"; }

Status remove_stale_addresses(const io::Root& root, const std::optional<Input>& input) {
  std::set<std::string> virtual_ips;
  for (const auto& file : {stored_file(root), input ? input->file : run_file::File()})
    for (const auto& address : virtual_ips_of(file)) virtual_ips.insert(ip_text(address.ip));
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

Status write_first_configuration(const io::Root& root, const run_file::File& file) {
  // cluster.conf comes last, because it marks the node as set up.
  return write_first_cib(root, file).and_then([&](run_file::FirstCib kind) {
    const auto text = run_file::cluster_conf_text(file, "", run_file::first_config_version(file, kind));
    return io::write_file_durably(root.cluster_conf(), text, 0644);
  });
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

Status check_local_node(const run_file::File& file) {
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
  return {};
}

bool lists_stored_node(const io::Root& root, const run_file::File& file) {
  const auto stored = supervisor::check_config(root);
  return stored && std::ranges::any_of(stored->nodes, [&](const auto& node) {
           return file.nodes.contains(node.name) &&
                  check_local_node({.nodes = {{node.name, node.addresses}}}).has_value();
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

bool is_new_node(const io::Root& root) {
  const auto stored = supervisor::check_config(root);
  return stored ? !stored->raw.contains("totem.cluster_uuid") : !has_stored_configuration(root);
}

run_file::File stored_file(const io::Root& root) {
  const auto stored = io::read_file(root.cib_file()).and_then(cib::Document::parse);
  return stored ? run_file::agreed_file(*stored).value_or(run_file::File()) : run_file::File();
}

Result<run_file::FirstCib> write_first_cib(const io::Root& root, const run_file::File& file) {
  // The cluster may not know this node yet. With the addresses in their CIB, two new nodes could start them.
  const auto kind =
      address_in_use(virtual_ips_of(file)).empty() ? run_file::FirstCib::with_addresses : run_file::FirstCib::empty;
  const auto document = run_file::first_cib(file, kind, session::local_host_facts(), io::local_now().at);
  if (!document) return pass(document.error());
  std::error_code ignored;
  fs::remove_all(fs::path(root.cib_file()).parent_path(), ignored);
  return io::make_directories(fs::path(root.cib_file()).parent_path(), 0750)
      .and_then([&] { return io::write_file_durably(root.cib_file(), document->disk_text(), 0640); })
      .map([&] { return kind; });
}

Status hold_resource_manager(const io::Root& root) {
  return io::make_directories(root.run_dir(), 0755).and_then([&] {
    return io::write_file_durably(supervisor::resmgr_hold_file(root), "", 0644);
  });
}

bool is_other_key(const io::Root& root, const std::string& key) {
  return io::read_file(key_source_path(root), seal::max_key_file).value_or("") != key;
}

Status prepare_node(const io::Root& root, const std::optional<Input>& input) {
  // Outside a container, the daemons can outlive this command. The supervisor then adopts them.
  if (supervisor::any_daemon(supervisor::what_runs(root))) return {};
  auto done = remove_stale_addresses(root, input).and_then([&] { return create_run_directory(root); });
  if (done) done = hold_resource_manager(root);
  if (!done || !input) return done;
  // The daemon refuses a key that is a link or that others can read, as a mounted secret usually is.
  if (is_other_key(root, input->key))
    for (const auto& path : {root.authkey(), key_source_path(root)})
      if (done = io::write_file_durably(path, input->key, 0400); !done) return done;
  // Until the node has been in a partition with quorum, a mistake in its first file may be what keeps it out.
  return is_new_node(root) ? write_first_configuration(root, input->file) : Status();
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
