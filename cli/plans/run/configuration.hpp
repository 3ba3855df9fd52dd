// Derives cluster.conf and the CIB from the file of `relevo run`. The CIB also stores the agreed file.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/plans/run/file.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/new_address.hpp"

namespace relevo::cli::run_file {

/// Returns the text of cluster.conf. `uuid` is empty until the cluster has had quorum.
[[nodiscard]] std::string cluster_conf_text(const File& file, const std::string& uuid, std::uint64_t version);

/// Returns the shared_text() of the last agreed file, or an empty string.
[[nodiscard]] std::string agreed_text(const cib::Document& document);
/// Returns whether a file with this digest was agreed recently, and another one has replaced it.
[[nodiscard]] bool was_replaced(const cib::Document& document, const std::string& digest);
/// Returns the last agreed file.
[[nodiscard]] std::optional<File> agreed_file(const cib::Document& document);
/// Returns a warning for each address of the file that ARP may not move to this host.
[[nodiscard]] std::vector<UserMessage> address_warnings(const File& file, const edit::vip::HostFactsReader& host);
/// Changes the CIB from the last agreed file to this one. It keeps moves, standby and other resources.
/// New checks take effect only after add_check_rule(). Returns a warning for each reference to what it deletes.
std::vector<UserMessage> write_file(edit::Draft& draft, const File& file, const edit::vip::HostFactsReader& host,
                                    edit::vip::CheckForm form);
/// Returns the IDs of the addresses whose checks have no location rule yet.
[[nodiscard]] std::vector<std::string> addresses_without_check_rule(const cib::Document& document, const File& file);
/// Lets the checks of one of those addresses decide where it runs.
void add_check_rule(edit::Draft& draft, const File& file, const std::string& id);

/// Whether the first CIB of a node has the virtual IPs.
enum class FirstCib : std::uint8_t { with_addresses, empty };
/// Returns the CIB with which a new node starts. One with addresses has the higher version, so it wins a sync.
Result<cib::Document> first_cib(const File& file, FirstCib kind, const edit::vip::HostFactsReader& host, WallTime now);

/// The lowest config_version of a cluster that has had quorum. A new node has a lower one, and adopts the cluster's
/// file.
inline constexpr std::uint64_t agreed_config_version = 1'000'000;
/// Returns the config_version of a new node. It depends on the content, because one of two nodes must leave if their
/// files differ under the same version. A node that may hold the addresses has the higher version.
[[nodiscard]] std::uint64_t first_config_version(const File& file, FirstCib kind);

}  // namespace relevo::cli::run_file
