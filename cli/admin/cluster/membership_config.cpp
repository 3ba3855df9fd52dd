// Checks that the local node is meant, and prints its configuration file.
#include "cli/admin/cluster/membership_config.hpp"

#include <fmt/format.h>

#include "cli/session/session.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::cluster_admin {

Status print_membership_config(const session::CibSource& source, const std::optional<std::string>& node) {
  bool is_local = !node;
  if (!is_local)
    if (const auto session = session::Session::open(source)) {
      const auto found = edit::find_node(session->document(), *node);
      is_local = found && xml::attribute_or(*found, "uname") == session->snapshot().local_node;
    }
  if (!is_local) return fail(ErrorKind::unsupported, msg::pcs::remote_config_unsupported(*node));
  const auto root = io::find_root(source.root);
  const auto text = io::read_file(io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf());
  if (!text) return pass(text.error());
  fmt::print("{}", *text);
  return {};
}

}  // namespace relevo::cli::cluster_admin
