// Everything the daemon must know before it starts: configuration, key, addresses.
#include "membership/daemon/setup.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/normalize_text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/key_file.hpp"
#include "membership/daemon/reload.hpp"

namespace relevo::membership {
namespace {

Result<std::string> find_config(const CommandLine& line, const io::Root& root) {
  if (!line.config.empty()) return line.config;
  if (io::file_exists(root.cluster_conf())) return root.cluster_conf();
  if (io::file_exists(root.corosync_conf())) return root.corosync_conf();
  return fail(ErrorKind::not_found, msg::membership::configuration_missing(root.cluster_conf(), root.corosync_conf()));
}

/// `keyfile` of the configuration, else the key beside the file that was read.
std::string key_path(const Setup& setup) {
  if (!setup.config.totem.keyfile.empty()) return setup.root.prefix + setup.config.totem.keyfile;
  if (setup.config_path == setup.root.corosync_conf()) return setup.root.corosync_authkey();
  return setup.root.authkey();
}

}  // namespace

Result<Setup> prepare(const CommandLine& line) {
  Setup setup;
  setup.root = io::find_root(line.root);
  auto path = find_config(line, setup.root);
  if (!path) return pass(path.error());
  setup.config_path = *path;
  auto text = io::read_file(*path, config::max_config_size);
  if (!text) return pass(text.error());
  auto plain = config::normalize_text(*text, *path);
  if (!plain) return pass(plain.error());
  auto config = config::parse_cluster_config(*plain, *path);
  if (!config) return pass(config.error());
  if (*path == setup.root.corosync_conf() && config::is_unfinished(*config))
    return fail(ErrorKind::invalid, msg::membership::sample_configuration(*path, setup.root.cluster_conf()));
  setup.config_text = std::move(*plain);
  setup.config = std::move(*config);
  const auto known = parse_names(io::read_file(names_path(setup.root.state_dir())).value_or(""));
  auto addresses = resolve_nodes(setup.config, known, &setup.remembered);
  if (!addresses) return in_context(addresses.error(), setup.config_path);
  setup.addresses = std::move(*addresses);
  if (!setup.remembered.empty())
    setup.config.notes.push_back(
        {Level::warning, msg::membership::using_cached_addresses(join(setup.remembered, ", "))});
  auto host = host_facts();
  if (!line.node_name.empty()) host = HostFacts{line.node_name, {}};
  const auto self = find_local_node(setup.config, setup.addresses, host);
  if (!self) return in_context(self.error(), setup.config_path);
  setup.self = *self;
  if (const auto strange = strange_address({}, {setup.config, setup.addresses}, *self); !strange.empty())
    setup.config.notes.push_back({Level::warning, msg::membership::unreachable_at_address(*path, strange)});
  setup.key_path = key_path(setup);
  auto key = load_key_file(setup.key_path);
  if (!key) return pass(key.error());
  setup.key = std::move(*key);
  // pcs writes one of these paths into every configuration, but only Corosync's packages create the directories.
  for (const std::string directory : {"/var/log/corosync", "/var/log/cluster"})
    if (!io::file_exists(setup.root.prefix + directory))
      setup.redirected_logs.push_back(setup.root.prefix + directory + "/corosync.log");
  return setup;
}

log::LogConfig log_config(const Setup& setup) {
  const auto& logging = setup.config.logging;
  log::LogConfig out;
  out.name = "relevo-membershipd";
  out.to_stderr = logging.to_stderr;
  out.to_syslog = logging.to_syslog;
  if (logging.to_logfile && !logging.logfile.empty()) out.logfile = setup.root.prefix + logging.logfile;
  if (std::ranges::find(setup.redirected_logs, out.logfile) != setup.redirected_logs.end())
    out.logfile = setup.root.log_dir() + "/corosync.log";
  out.level = setup.debug ? std::min(logging.level, Level::debug) : logging.level;
  return out;
}

Duration shortest_link_timeout(const config::TotemConfig& totem) {
  auto shortest = Duration::max();
  for (const auto& link : totem.links) shortest = std::min(shortest, link.timeout > Duration{} ? link.timeout : totem.link_timeout);
  return totem.links.empty() ? totem.link_timeout : shortest;
}

}  // namespace relevo::membership
