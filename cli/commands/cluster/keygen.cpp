// Creates the cluster key file, as a keyring or as a raw key. An existing file is replaced only with --force.
#include <fcntl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "cli/commands/cluster/cluster.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/cluster.hpp"
#include "common/message/codes/general.hpp"
#include "membership/seal/keyring.hpp"

namespace relevo::cli::cluster {
namespace {

constexpr mode_t key_mode = 0400;

Result<std::string> random_bytes(std::size_t size) {
  std::string key(size, '\0');
  for (std::size_t have = 0; have < size;) {
    const auto n = ::getrandom(key.data() + have, size - have, 0);
    if (n < 0 && errno != EINTR) return fail(msg::cli::random_bytes_failed(io::errno_text(errno)));
    if (n > 0) have += static_cast<std::size_t>(n);
  }
  return key;
}

/// The same from a device or file of the caller's choice.
Result<std::string> random_bytes(std::size_t size, const std::string& source) {
  const io::Fd fd(::open(source.c_str(), O_RDONLY | O_CLOEXEC));
  if (!fd.valid()) return fail(ErrorKind::not_found, msg::general::context(source, io::errno_text(errno)));
  std::string key(size, '\0');
  for (std::size_t have = 0; have < size;) {
    const auto n = ::read(fd.get(), key.data() + have, size - have);
    if (n == 0) return fail(ErrorKind::invalid, msg::cluster::random_source_too_short(source, have, size));
    if (n < 0 && errno != EINTR) return fail(msg::general::context(source, io::errno_text(errno)));
    if (n > 0) have += static_cast<std::size_t>(n);
  }
  return key;
}

Status sync_folder(const std::string& path) {
  const auto folder = std::filesystem::path(path).parent_path().string();
  const io::Fd fd(::open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!fd.valid() || ::fsync(fd.get()) != 0) return fail(msg::general::context(folder, io::errno_text(errno)));
  return {};
}

/// Creates the file or fails: a key that another process makes at the same moment is not overwritten either.
Status write_new(const std::string& path, std::string_view key) {
  const io::Fd fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, key_mode));
  if (!fd.valid() && errno == EEXIST) return fail(ErrorKind::exists, msg::cluster::key_exists(path));
  if (!fd.valid()) return fail(ErrorKind::permission, msg::general::context(path, io::errno_text(errno)));
  const bool written = ::write(fd.get(), key.data(), key.size()) == static_cast<ssize_t>(key.size()) &&
                       ::fchmod(fd.get(), key_mode) == 0 && ::fsync(fd.get()) == 0;
  if (written) return sync_folder(path);
  const int error = errno;
  ::unlink(path.c_str());
  return fail(msg::general::context(path, io::errno_text(error)));
}

/// A keyring of one active key. Its id is drawn too, so that the key of another cluster is told apart before decryption.
Result<seal::Secret> new_keyring() {
  auto drawn = random_bytes(1 + seal::ring_key_size);
  if (!drawn) return pass(drawn.error());
  const auto id = static_cast<std::uint8_t>(1 + static_cast<std::uint8_t>((*drawn)[0]) % 255);
  seal::Keyring ring;
  ring.entries.push_back(seal::make_entry(id, seal::KeyState::active, io::Loop().wall().seconds,
                                          seal::Secret::copy_of(as_bytes(*drawn).subspan(1))));
  seal::wipe(*drawn);
  return seal::keyring_text(ring);
}

/// As many random bytes as asked for, and nothing else. No source: the kernel's generator.
Result<seal::Secret> new_raw_key(std::size_t size, const std::string& source = "") {
  auto drawn = source.empty() ? random_bytes(size) : random_bytes(size, source);
  if (!drawn) return pass(drawn.error());
  auto key = seal::Secret::copy_of(as_bytes(*drawn));
  seal::wipe(*drawn);
  return key;
}

Status make_key(const std::string& path, const Result<seal::Secret>& key, bool force) {
  if (!key) return pass(key.error());
  const auto folder = std::filesystem::path(path).parent_path().string();
  if (!folder.empty())
    if (auto made = io::make_directories(folder, 0755); !made) return made;
  const auto content = as_text(key->view());
  return force ? io::write_file_durably(path, content, key_mode) : write_new(path, content);
}

int keygen(const Arguments& args) {
  const auto file = args.value("key-file");
  const auto& words = args.words();
  if (!words.empty() && !file.empty()) return print_usage_error(msg::cluster::key_file_given_twice());
  const auto path = !words.empty()  ? words.front()
                    : !file.empty() ? file
                                    : supervisor::usual_key_path(io::find_root(args.value("root")));
  if (auto made = make_key(path, args.number("size") == 0 ? new_keyring() : new_raw_key(args.number("size")),
                           args.has("force"));
      !made)
    return print_error(made.error());
  say("Created the cluster key {}. Copy it to the other nodes, and keep its mode 0400.", path);
  return exit_ok;
}

int make_corosync_key(const Arguments& args) {
  const auto source = args.value("random-file");
  const auto path = !args.value("key-file").empty() ? args.value("key-file")
                                                    : supervisor::usual_key_path(io::find_root(args.value("root")));
  say("Corosync Cluster Engine Authentication key generator.");
  say("Gathering {} bits for key from {}.", std::size_t{args.number("size", 256)} * 8,
      source.empty() ? "/dev/urandom" : source);
  const auto key = new_raw_key(args.number("size", 256), source);
  if (!key) return print_error(key.error());
  say("Writing corosync key to {}.", path);
  if (auto made = make_key(path, key, args.has("force")); !made) return print_error(made.error());
  return exit_ok;
}

}  // namespace

Command keygen_command() {
  return {"keygen", "Create a cluster key file", keygen,
          Usage("[--force] [FILE]", 0, 1,
                "Create a cluster key file. All nodes of a cluster need the same file.\n"
                "The default file is /etc/relevo/authkey, or /etc/corosync/authkey if this node uses corosync.conf.\n"
                "Warning: if you replace the key on only one node, that node cannot rejoin the cluster.\n\n"
                "Examples:\n"
                "  relevo keygen\n"
                "  relevo keygen --size 256 cluster.key",
                {root_option,
                 {"-k, --key-file FILE", "Write the key to FILE (default: authkey in the configuration directory)"},
                 number_option("-s, --size N", "Create a raw N-byte key in Corosync's format instead of Relevo's", 128,
                               4096),
                 {"--force", "Replace an existing key file"}})};
}

int corosync_keygen(const std::vector<std::string>& args) {
  return run_with_usage(
      "corosync-keygen",
      Usage("[-k FILE] [-s SIZE] [-r FILE] [-l]", 0, 0,
            "Create a raw cluster key in Corosync's format. All nodes of a cluster need the same file.\n\n"
            "Example:\n"
            "  corosync-keygen -k cluster.key",
            {root_option,
             {"-k, --key-file FILE", "Write the key to FILE (default: authkey in the configuration directory)"},
             number_option("-s, --size N", "Set the key size in bytes (default: 256)", 128, 4096),
             {"-r, --random-file FILE", "Read random bytes from FILE (default: the kernel's random number generator)"},
             {"-l, --less-secure", "Ignored; accepted for compatibility"},
             {"--force", "Replace an existing key file"}}),
      make_corosync_key, args);
}

}  // namespace relevo::cli::cluster
