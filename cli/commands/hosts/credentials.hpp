// The commands for credentials other than the administrator's password: join tokens for hosts, login tokens for pcs
// clients, and the web certificate. The `*_main` functions return the exit code.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::hosts {

/// `host invite`: prints a command with a join token for another host.
int invite_main(const std::vector<std::string>& args);
/// `host join TOKEN`: makes this host and the inviting host trust each other.
int join_main(const std::vector<std::string>& args);
/// `host certificate [new [NAME|ADDRESS]...]`: prints the web certificate, or creates a new one.
int certificate_main(const std::vector<std::string>& args);
/// `host tokens [end NAME|all]`: lists or revokes the login tokens of pcs clients.
int tokens_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::hosts
