// Checks that this host has no quorum device to destroy.
#include <filesystem>

#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs_cluster.hpp"

namespace relevo::cli::pcs {
namespace {

/// Playbooks run these commands even for a cluster without a quorum device.
Status check_no_device(const Arguments& arguments) {
  const auto command = join(arguments.words, " ");
  // pcs deletes the client certificates, and Relevo has none. The token of a node is not a certificate, and is kept.
  if (command == "net-client destroy") return {};
  if (command != "destroy net") return unknown_subcommand("", "qdevice");
  const auto tokens = io::find_root(arguments.root).config_dir() + "/arbiter";
  std::error_code error;
  if (std::filesystem::is_empty(tokens, error) || error == std::errc::no_such_file_or_directory) return {};
  return fail(ErrorKind::exists, msg::pcs_cluster::arbiter_in_use(tokens));
}

}  // namespace

CommandTable qdevice_table() {
  const StatusHandler check = with_command_words(1, check_no_device);
  return {
      {"qdevice destroy net", "", "", check, help_of_next_row, reads_host},
      {"qdevice net-client destroy", "", "", check,
       "Check that no quorum device is set up on this host. This command exists for pcs scripts, and deletes "
       "nothing.\n"
       "Use relevo-arbiter to manage a quorum device.",
       reads_host},
      {"qdevice", "", "", check, "", {.alternative = &msg::pcs::alternative_qdevice}},
  };
}

}  // namespace relevo::cli::pcs
