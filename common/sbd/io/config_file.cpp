// The location of the SBD configuration file on each distribution.
#include "common/sbd/io/config_file.hpp"

#include "common/io/file.hpp"

namespace relevo::sbd {

std::string config_path(const io::Root& root) {
  const auto exists = [&root](const char* path) { return io::file_exists(root.prefix + path); };
  const bool uses_sysconfig =
      exists("/etc/sysconfig/sbd") ||
      (exists("/etc/sysconfig") && !exists("/etc/default/sbd") && !exists("/etc/debian_version"));
  return root.prefix + (uses_sysconfig ? "/etc/sysconfig/sbd" : "/etc/default/sbd");
}

Result<std::string> read_config_text(const io::Root& root) {
  auto text = io::read_file(config_path(root), 1U << 16);
  if (!text && text.error().kind == ErrorKind::not_found) return std::string();
  return text;
}

Result<Config> read_config(const io::Root& root) {
  const auto text = read_config_text(root);
  if (!text) return pass(text.error());
  auto config = parse_config(*text);
  if (!config) return in_context(config.error(), config_path(root));
  return config;
}

}  // namespace relevo::sbd
