// From checked sections to the typed configuration; see cluster_config.hpp.
#include "common/config/cluster_config.hpp"

#include "common/base/text.hpp"
#include "common/config/checker.hpp"
#include "common/config/link_section.hpp"
#include "common/config/merge.hpp"
#include "common/config/nodes.hpp"
#include "common/config/quorum_section.hpp"
#include "common/config/raw_values.hpp"
#include "common/config/syntax.hpp"
#include "common/config/timers.hpp"
#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

void fill_logging(ClusterConfig& config) {
  auto& log = config.logging;
  log.to_stderr = flag_of(config, "logging.to_stderr", true);
  log.to_syslog = flag_of(config, "logging.to_syslog", true);
  log.to_logfile = flag_of(config, "logging.to_logfile", false);
  log.logfile = word_of(config, "logging.logfile");
  const auto debug = word_of(config, "logging.debug");
  log.level = debug == "trace" ? Level::trace : debug == "on" ? Level::debug : Level::info;
}

Profile profile_of(const std::string& word) {
  return word == "fast" ? Profile::fast : word == "wan" ? Profile::wan : Profile::standard;
}

LinkMode link_mode_of(const std::string& word) {
  return word == "active" ? LinkMode::active : word == "rr" ? LinkMode::round_robin : LinkMode::passive;
}

IpVersion ip_version_of(const std::string& word) {
  if (word == "ipv4") return IpVersion::ipv4;
  if (word == "ipv6") return IpVersion::ipv6;
  if (word == "ipv4-6") return IpVersion::ipv4_6;
  return word == "ipv6-4" ? IpVersion::ipv6_4 : IpVersion::system;
}

/// knet_mtu and netmtu speak of what the network carries; an IPv6 and a UDP header go off that.
Status fill_mtu(ClusterConfig& config, std::string_view file) {
  constexpr std::int64_t headers = 48, smallest = 576, found_out_above = 65'535;
  const auto knet = number_of(config, "totem.knet_mtu", 0);
  const auto mtu = knet != 0 ? knet : number_of(config, "totem.netmtu", 0);
  if (mtu == 0 || mtu > found_out_above) return {};  // 65536 is what knet writes for "as large as it goes"
  if (mtu < smallest)
    return fail(ErrorKind::invalid, msg::config::mtu_too_small(file, knet != 0 ? "knet_mtu" : "netmtu", mtu, smallest));
  config.totem.mtu = static_cast<std::uint32_t>(mtu - headers);
  return {};
}

Status fill_totem(ClusterConfig& config, std::string_view file) {
  auto& t = config.totem;
  t.cluster_name = word_of(config, "totem.cluster_name");
  t.config_version = static_cast<std::uint64_t>(number_of(config, "totem.config_version", 0));
  t.window_size = static_cast<std::uint32_t>(number_of(config, "totem.window_size", t.window_size));
  t.max_messages = static_cast<std::uint32_t>(number_of(config, "totem.max_messages", t.max_messages));
  t.miss_count = static_cast<std::uint32_t>(number_of(config, "totem.miss_count_const", t.miss_count));
  t.fail_recv = static_cast<std::uint32_t>(number_of(config, "totem.fail_recv_const", t.fail_recv));
  t.seqno_unchanged = static_cast<std::uint32_t>(number_of(config, "totem.seqno_unchanged_const", t.seqno_unchanged));
  t.keyfile = word_of(config, "totem.keyfile");
  t.profile = profile_of(word_of(config, "totem.profile"));
  t.link_mode = link_mode_of(word_of(config, "totem.link_mode"));
  t.pmtud_interval = std::chrono::seconds(number_of(config, "totem.knet_pmtud_interval", 30));
  const auto transport = word_of(config, "totem.transport");
  t.ip_version = ip_version_of(word_of(config, "totem.ip_version"));
  if (transport == "udp" || transport == "udpu")
    config.notes.push_back({Level::info, msg::config::transport_ignored(file, transport)});
  return fill_mtu(config, file);
}

}  // namespace

Result<ClusterConfig> parse_cluster_config(std::string_view text, std::string_view file) {
  auto root = parse_sections(text, file);
  if (!root) return pass(root.error());
  ClusterConfig config;
  merge_repeated(*root, file, config.notes);
  if (auto ok = check_sections(*root, config, file); !ok) return pass(ok.error());
  if (!config.raw.contains("totem.version")) return fail(ErrorKind::invalid, msg::config::version_missing(file));
  if (auto ok = fill_nodes(*root, config, file); !ok) return pass(ok.error());
  if (auto ok = fill_totem(config, file); !ok) return pass(ok.error());
  if (auto ok = fill_timers(config, file); !ok) return pass(ok.error());
  if (auto ok = fill_links(config, file); !ok) return pass(ok.error());
  if (auto ok = fill_quorum(config, file); !ok) return pass(ok.error());
  fill_logging(config);
  config.system.sched_rr = flag_of(config, "system.sched_rr", true);
  return config;
}

}  // namespace relevo::config
