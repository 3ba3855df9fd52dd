// Checks that this host has no quorum device to destroy.
#include "cli/compat/pcs/qdevice.hpp"

#include <filesystem>

#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs_cluster.hpp"

namespace relevo::cli::pcs {

Status qdevice_command(const Arguments& arguments) {
  const auto command = join(arguments.words, " ");
  // pcs deletes the client certificates, and Relevo has none. The token of a node is not a certificate, and is kept.
  if (command == "net-client destroy") return {};
  if (command != "destroy net") return unknown_subcommand("", "qdevice");
  const auto tokens = io::find_root(arguments.root).config_dir() + "/arbiter";
  std::error_code error;
  if (std::filesystem::is_empty(tokens, error) || error == std::errc::no_such_file_or_directory) return {};
  return fail(ErrorKind::exists, msg::pcs_cluster::arbiter_in_use(tokens));
}

}  // namespace relevo::cli::pcs
