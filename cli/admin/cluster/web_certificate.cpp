// Asks relevo-hostd for the names in the certificate of the web UI.
#include "cli/admin/cluster/web_certificate.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <vector>

#include "cli/hostd/client/client.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli::cluster_admin {

void warn_if_not_in_certificate(const io::Root& root, const std::string& address) {
  if (address.empty() || ::isatty(STDERR_FILENO) == 0) return;
  const auto reply = hostd::client::request(root, hostd::ops.show_certificate);
  const auto names = reply ? reply->names : std::vector<std::string>();
  if (names.empty() || std::find(names.begin(), names.end(), address) != names.end()) return;
  fmt::print(stderr, "{}\n", msg::hosts::certificate_address_missing(address));
}

}  // namespace relevo::cli::cluster_admin
