// The rows of the option table; see options.hpp. docs/guide/cluster-conf.md tells people the same.
#include "common/config/option_rows.hpp"

#include <algorithm>

#include "common/config/witness_stores.hpp"
#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

constexpr std::int64_t any = std::int64_t{1} << 40;
constexpr std::int64_t newest_version = std::int64_t{1} << 62;  // people write dates there: 20261218150000
constexpr std::int64_t longest_ms = 600'000;

/// Collects rows; several keys, separated by spaces, may share what is said of them.
class Rows {
 public:
  explicit Rows(std::string_view section) : section_(section) {}

  void number(std::string_view keys, std::int64_t low, std::int64_t high) { add(keys, Kind::number, Use::used, low, high); }
  void milliseconds(std::string_view keys, std::int64_t low, std::int64_t high) {
    add(keys, Kind::milliseconds, Use::used, low, high);
  }
  void boolean(std::string_view keys) { add(keys, Kind::boolean, Use::used, 0, 0); }
  void text(std::string_view keys) { add(keys, Kind::text, Use::used, 0, 0); }
  void word(std::string_view keys) { add(keys, Kind::word, Use::used, 0, 0); }
  /// `why` is said to who writes another word.
  void choice(std::string_view keys, std::string_view words, const UserMessage& why = {}) {
    add(keys, Kind::choice, Use::used, 0, 0, why, words);
  }
  /// Known, without effect.
  void accept(std::string_view keys, Kind kind, const UserMessage& why, std::int64_t low = 0, std::int64_t high = any,
              std::string_view words = {}) {
    add(keys, kind, Use::accepted, low, high, why, words);
  }
  void refuse(std::string_view keys, const UserMessage& why) { add(keys, Kind::text, Use::refused, 0, 0, why); }
  /// Of the keys that came last.
  void counts(Change change) {
    for (auto i = last_; i < rows_.size(); ++i) rows_[i].change = change;
  }

  void move_to(std::vector<OptionRow>& table) const { table.insert(table.end(), rows_.begin(), rows_.end()); }

 private:
  void add(std::string_view keys, Kind kind, Use use, std::int64_t low, std::int64_t high, const UserMessage& why = {},
           std::string_view words = {}) {
    last_ = rows_.size();
    for (std::size_t start = 0; start < keys.size();) {
      const auto end = std::min(keys.find(' ', start), keys.size());
      rows_.push_back({section_, keys.substr(start, end - start), kind, use, low, high, words, why, Change::running});
      start = end + 1;
    }
  }

  std::string_view section_;
  std::vector<OptionRow> rows_;
  std::size_t last_ = 0;
};

void totem_timers(Rows& rows) {
  rows.choice("profile", "default|fast|wan");
  rows.milliseconds("token token_retransmit consensus", 10, longest_ms);
  rows.milliseconds("token_coefficient", 0, longest_ms);
  rows.milliseconds("hold", 1, longest_ms);
  rows.milliseconds("join merge", 5, longest_ms);
  rows.milliseconds("heartbeat_interval", 2, 10'000);
  rows.milliseconds("link_timeout", 10, 60'000);
  rows.number("token_retransmits_before_loss_const", 1, 100);
  rows.number("window_size", 1, 2000);
  rows.number("max_messages", 1, 1000);
  rows.number("miss_count_const", 0, 100);
  rows.number("fail_recv_const", 10, 1'000'000);
  rows.number("seqno_unchanged_const", 1, 100'000);
}

void totem_identity(Rows& rows) {
  rows.number("version", 2, 2);
  rows.text("cluster_name");
  rows.counts(Change::never);
  rows.accept("cluster_uuid", Kind::text, msg::config::why_no_cluster_uuid());
  rows.number("config_version", 0, newest_version);
  rows.text("keyfile");
  rows.counts(Change::never);
  rows.refuse("key", msg::config::why_no_inline_key());
  rows.choice("transport", "knet|udp|udpu");
  rows.choice("ip_version", "ipv4|ipv6|ipv4-6|ipv6-4");
  rows.boolean("clear_node_high_bit");
  rows.counts(Change::never);
  rows.choice("link_mode", "passive|active|rr");
  rows.number("knet_mtu", 0, 65'535);
  rows.number("netmtu", 0, 65'536);
  rows.number("knet_pmtud_interval", 1, 86'400);
}

void totem_without_effect(Rows& rows) {
  rows.accept("secauth", Kind::boolean, msg::config::why_always_encrypted());
  rows.accept("crypto_model crypto_cipher crypto_hash", Kind::text, msg::config::why_always_encrypted());
  rows.accept("token_warning", Kind::number, msg::config::why_no_token_warning(), 0, 100);
  rows.accept("cancel_token_hold_on_retransmit", Kind::boolean, msg::config::why_token_not_held());
  rows.accept("block_unlisted_ips", Kind::boolean, msg::config::why_unlisted_always_blocked());
  rows.accept("nodeid", Kind::number, msg::config::why_ids_from_node_list(), 1, 0xffffffff);
  rows.accept("send_join", Kind::number, msg::config::why_no_join_delay(), 0, longest_ms);
  rows.accept("downcheck", Kind::number, msg::config::why_no_downcheck());
  rows.accept("heartbeat_failures_allowed max_network_delay", Kind::number, msg::config::why_links_have_heartbeats());
  rows.accept("ip_dscp", Kind::text, msg::config::why_no_dscp());
  rows.accept("threads", Kind::text, msg::config::why_single_thread());
  rows.accept("knet_compression_model knet_compression_threshold knet_compression_level", Kind::text,
              msg::config::why_no_compression());
  rows.accept("rrp_mode", Kind::text, msg::config::why_replaced_by_link_mode());
  rows.accept(
      "vsftype rrp_token_expired_timeout rrp_problem_count_timeout rrp_problem_count_threshold "
      "rrp_problem_count_mcast_threshold rrp_autorecovery_check_timeout",
      Kind::text, msg::config::why_unused_in_corosync_3());
}

void totem_section(std::vector<OptionRow>& table) {
  Rows rows("totem");
  totem_identity(rows);
  totem_timers(rows);
  totem_without_effect(rows);
  rows.move_to(table);
}

void interface_section(std::vector<OptionRow>& table) {
  Rows rows("totem.interface");
  rows.number("linknumber ringnumber", 0, 7);
  rows.number("mcastport", 1, 65'535 - 8);
  rows.number("knet_link_priority", 0, 255);
  rows.milliseconds("knet_ping_interval", 2, 10'000);
  rows.milliseconds("knet_ping_timeout", 10, 60'000);
  rows.accept("knet_ping_precision", Kind::number, msg::config::why_fixed_latency_smoothing());
  rows.accept("knet_pong_count", Kind::number, msg::config::why_fixed_pong_count());
  rows.accept("knet_transport", Kind::choice, msg::config::why_always_udp(), 0, 0, "udp|sctp");
  rows.accept("bindnetaddr mcastaddr broadcast ttl", Kind::text, msg::config::why_no_multicast());
  rows.move_to(table);
  Rows member("totem.interface.member");
  member.accept("memberaddr", Kind::text, msg::config::why_addresses_from_node_list());
  member.move_to(table);
}

void node_section(std::vector<OptionRow>& table) {
  Rows rows("nodelist.node");
  rows.word("ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr ring5_addr ring6_addr ring7_addr name");
  rows.number("nodeid", 1, 0xffffffff);
  rows.number("quorum_votes", 0, 65'535);
  rows.move_to(table);
}

void quorum_sections(std::vector<OptionRow>& table) {
  Rows rows("quorum");
  rows.choice("provider", "corosync_votequorum");
  rows.number("expected_votes", 0, 1'000'000);  // crmsh writes 0 beside a device: as if it were not there
  rows.accept("votes", Kind::number, msg::config::why_votes_from_node_list(), 0, 65'535);
  rows.boolean("two_node wait_for_all last_man_standing auto_tie_breaker allow_downscale");
  rows.milliseconds("last_man_standing_window", 0, longest_ms);
  rows.text("auto_tie_breaker_node");
  rows.accept("expected_votes_tracking", Kind::boolean, msg::config::why_no_vote_tracking());
  rows.accept("leaving_timeout", Kind::number, msg::config::why_unused_in_corosync());
  rows.move_to(table);

  Rows device("quorum.device");
  device.choice("model", "net|witness", msg::config::why_only_net_model());
  device.number("votes", 0, 65'535);
  device.milliseconds("timeout", 100, longest_ms);
  device.accept("sync_timeout", Kind::milliseconds, msg::config::why_setting_not_needed(), 100, longest_ms);
  device.choice("master_wins", "0|no|off", msg::config::why_no_master_wins());
  device.move_to(table);

  Rows net("quorum.device.net");
  net.word("host");
  net.number("port", 1, 65'535);
  net.choice("algorithm", "ffsplit|lms", msg::config::why_test_algorithms());
  net.text("tie_breaker");
  net.accept("tls", Kind::choice, msg::config::why_always_tls(), 0, 0, "on|required|off");
  net.accept("connect_timeout", Kind::number, msg::config::why_no_connect_timeout());
  net.accept("force_ip_version", Kind::number, msg::config::why_ip_version_from_host(), 0, 6);
  net.accept("keep_active_partition_tie_breaker", Kind::choice, msg::config::why_active_partition_preferred(), 0, 0,
             "enabled|disabled");
  net.move_to(table);

  Rows witness("quorum.device.witness");
  static const auto store_names = list_store_types("{}", "|", "|");
  witness.choice("type", store_names);
  witness.text("location");
  witness.word("region id");
  witness.boolean("late_claim");
  witness.milliseconds("check_interval", 1000, 3'600'000);
  witness.move_to(table);

  Rows heuristics("quorum.device.heuristics");
  heuristics.choice("mode", "off", msg::config::why_no_heuristics());
  heuristics.accept("timeout sync_timeout interval", Kind::number, msg::config::why_no_heuristics());
  heuristics.accept("exec_", Kind::text, msg::config::why_no_heuristics());
  heuristics.move_to(table);
}

void outside_of_sections(std::vector<OptionRow>& table) {
  Rows rows("");
  rows.accept("compatibility", Kind::text, msg::config::why_corosync_1_only());
  rows.move_to(table);
}

void other_sections(std::vector<OptionRow>& table) {
  for (const std::string_view section : {"logging", "logging.logger_subsys", "logging.logging_daemon"}) {
    Rows rows(section);
    rows.boolean("to_stderr to_logfile to_syslog");
    rows.text("logfile");
    if (section == "logging") rows.choice("format", "text|json");
    rows.choice("debug", "on|off|trace");
    rows.accept("timestamp", Kind::choice, msg::config::why_always_timestamps(), 0, 0, "on|off|hires");
    rows.accept("fileline function_name blackbox", Kind::boolean, msg::config::why_one_log_level());
    rows.accept("logfile_priority syslog_facility syslog_priority subsys tags name", Kind::text,
                msg::config::why_one_log_level());
    rows.move_to(table);
  }
  Rows process("system");
  process.boolean("sched_rr");
  process.counts(Change::restart);
  process.accept("priority qb_ipc_type move_to_root_cgroup allow_knet_handle_fallback state_dir", Kind::text,
                 msg::config::why_setting_not_needed());
  process.move_to(table);
  Rows resources("resources");
  resources.accept("watchdog_device", Kind::choice, msg::config::why_no_watchdog(), 0, 0, "off");
  resources.accept("watchdog_timeout", Kind::number, msg::config::why_no_watchdog());
  resources.move_to(table);
  Rows fencing("fencing");
  fencing.boolean("watchdog");
  fencing.number("paused_until", 0, any);
  fencing.number("sbd_version", 0, newest_version);
  fencing.move_to(table);
  Rows uidgid("uidgid");
  uidgid.text("uid gid");
  uidgid.move_to(table);
}

}  // namespace

std::vector<OptionRow> make_option_rows() {
  std::vector<OptionRow> table;
  totem_section(table);
  interface_section(table);
  node_section(table);
  quorum_sections(table);
  other_sections(table);
  outside_of_sections(table);
  return table;
}

}  // namespace relevo::config
