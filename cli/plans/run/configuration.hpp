// Derives the CIB from the file of `relevo run`. The CIB also stores the agreed file.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/plans/run/file.hpp"
#include "common/base/address.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/new_address.hpp"

namespace relevo::cli::run_file {

/// Returns an address of the file without its prefix.
[[nodiscard]] Address ip_of(const std::string& address);
/// Returns the ID of the resource for an address of the file.
[[nodiscard]] std::string id_of_address(const std::string& address);
/// Returns the shared_text() of the last agreed file, or an empty string.
[[nodiscard]] std::string agreed_text(const cib::Document& document);
/// Returns whether each address of the file has its resource.
[[nodiscard]] bool has_all_addresses(const cib::Document& document, const File& file);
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

/// Returns the CIB with which a node starts from its file. It keeps what `stored` has in addition to an earlier file.
Result<cib::Document> first_cib(const cib::Document& stored, const File& file, const edit::vip::HostFactsReader& host,
                                WallTime now);

}  // namespace relevo::cli::run_file
