// This host's copy of the shared data: its file, the changes to it, and lookups in its list of trusted hosts.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/shared_store.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// Returns the path of the file that holds the shared data.
[[nodiscard]] std::string shared_store_file(const io::Root& root);
/// Reads the shared data from disk. A file that cannot be read is renamed to `*.bad`, and the result is then empty.
/// Errors: the rename fails.
[[nodiscard]] Result<SharedStore> load_shared_store(const io::Root& root);

/// Owns the local SharedStore, and saves each change to disk. A host is trusted if an entry `host/NAME` has its key.
class SharedData {
 public:
  /// Describes this host.
  struct LocalHost {
    std::string system_name;  ///< the system's host name
    std::string key;          ///< the public host key
    std::uint16_t port = 0;   ///< the TLS port
  };
  /// The cause of a change. `discovered` is the entry of a node, which each other node can also obtain by itself.
  enum class Change : std::uint8_t { written, discovered, merged };

  /// `on_change` is called after each change has been saved to `file`.
  SharedData(std::string file, SharedStore store, LocalHost local, std::function<void(Change)> on_change);
  SharedData(const SharedData&) = delete;
  SharedData& operator=(const SharedData&) = delete;

  /// Returns the current entries.
  [[nodiscard]] const SharedStore& store() const { return store_; }
  /// Sets an entry. A null value removes it.
  void write(const std::string& name, nlohmann::json value, Change cause = Change::written);
  /// Merges the copy of another host, in the format of SharedStore::text(). Ignores invalid text.
  void merge(const std::string& text);

  /// Returns the name under which the shared data lists this host, or the system's host name if it is not listed.
  [[nodiscard]] std::string own_name() const;
  /// Returns the system's host name.
  [[nodiscard]] const std::string& system_name() const { return local_.system_name; }
  /// Returns the public key of this host.
  [[nodiscard]] const std::string& own_key() const { return local_.key; }
  /// Returns the TLS port of this host.
  [[nodiscard]] std::uint16_t own_port() const { return local_.port; }
  /// Records the port that the TLS server has bound. If the configured port is 0, the kernel chooses it.
  void set_own_port(std::uint16_t port) { local_.port = port; }

  /// Returns the name of the host with this public key, or an empty string if the key is not trusted.
  [[nodiscard]] std::string name_of(const std::string& key) const;
  /// Returns the names of the other hosts whose address is known.
  [[nodiscard]] std::vector<std::string> other_hosts() const;
  /// Returns the destination for an address that a user has given.
  [[nodiscard]] Destination destination_for(const std::string& name, const HostAddress& given) const;

 private:
  void save() const;

  std::string file_;
  SharedStore store_;
  LocalHost local_;
  std::function<void(Change)> on_change_;
};

}  // namespace relevo::cli::hostd
