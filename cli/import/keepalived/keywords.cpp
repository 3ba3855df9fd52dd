// Tables of the keepalived.conf keywords that the import does not convert, with notes on those that change behavior.
// Source: keepalived.conf(5).
#include <algorithm>
#include <array>
#include <map>

#include "cli/import/keepalived/blocks.hpp"
#include "common/message/codes/keepalived.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::keepalived {
namespace {

/// Returns the keywords for which Relevo behaves differently, each with its note.
const std::map<std::string_view, UserMessage, std::less<>>& keyword_notes() {
  static const auto mac_note = msg::keepalived::virtual_mac_not_used();
  static const auto accept_note = msg::keepalived::packets_accepted();
  static const auto status_note = msg::keepalived::status_interface_not_imported();
  static const auto no_priority_events = msg::keepalived::priority_changes_not_reported();
  static const auto arp_timing = msg::keepalived::arp_timing_not_imported();
  static const std::map<std::string_view, UserMessage, std::less<>> all = {
      {"vrrp_startup_delay", msg::keepalived::startup_delay_not_imported()},
      {"notify_priority_changes", no_priority_events},
      {"vrrp_notify_priority_changes", no_priority_events},
      {"no_email_faults", msg::keepalived::fault_mail_sent()},
      {"garp_master_delay", arp_timing},
      {"vrrp_garp_master_delay", arp_timing},
      {"garp_group", arp_timing},
      {"track_group", msg::keepalived::track_group_not_imported()},
      {"lvs_sync_daemon_interface", msg::keepalived::ipvs_not_synchronized()},
      {"promote_secondaries", msg::keepalived::use_promote_secondaries_sysctl()},
      {"enable_traps", status_note},
      {"use_vmac_addr", mac_note},
      {"enable_snmp_vrrp", status_note},
      {"enable_snmp_rfc", status_note},
      {"enable_snmp_rfcv2", status_note},
      {"enable_snmp_rfcv3", status_note},
      {"enable_snmp_keepalived", status_note},
      {"enable_dbus", status_note},
      {"use_vmac", mac_note},
      {"use_ipvlan", mac_note},
      {"no_accept", accept_note},
      {"strict_mode", accept_note},
      {"vrrp_strict", accept_note},
      {"static_rules", msg::keepalived::static_rules_not_imported()},
      {"static_ipaddress", msg::keepalived::static_addresses_not_imported()},
      {"track_bfd", msg::keepalived::bfd_unsupported()},
      {"notify_master_rx_lower_pri", msg::keepalived::lower_priority_script_not_called()},
      {"notify_deleted", msg::keepalived::script_not_called()},
      {"startup_script", msg::keepalived::script_not_called()},
      {"shutdown_script", msg::keepalived::script_not_called()},
      {"track_src_ip", msg::keepalived::source_address_not_tracked()},
      {"vrf", msg::keepalived::vrf_not_imported()},
  };
  return all;
}

/// Global keywords that have no effect on the virtual IPs.
constexpr std::array ignored_globals = {"smtp_connect_timeout",
                                        "smtp_alert_checker",
                                        "no_checker_emails",
                                        "dbus_service_name",
                                        "dynamic_interfaces",
                                        "disable_local_igmp",
                                        "linkbeat_interfaces",
                                        "linkbeat_use_polling",
                                        "use_pid_dir",
                                        "process_names",
                                        "process_name",
                                        "nftables",
                                        "net_namespace_ipvs",
                                        "namespace_with_ipsets",
                                        "instance",
                                        "max_auto_priority",
                                        "min_auto_priority_delay",
                                        "random_seed",
                                        "umask",
                                        "child_wait_time",
                                        "v3_checksum_as_v2",
                                        "dbus_no_interface_name",
                                        "use_symlink_paths",
                                        "config_save_dir",
                                        "data_use_instance",
                                        "include_check",
                                        "json_version",
                                        "reload_check_config",
                                        "reload_file",
                                        "reload_repeat",
                                        "reload_time_file",
                                        "rs_init_notifies",
                                        "script_security",
                                        "fifo_write_vrrp_states_on_reload",
                                        "startup_script_timeout",
                                        "shutdown_script_timeout",
                                        "log_unknown_vrids",
                                        "tmp_config_directory",
                                        "snmp_socket",
                                        "vmac_addr_prefix",
                                        "iproute_etc_dir",
                                        "iproute_usr_dir",
                                        "process_monitor_rcv_bufs",
                                        "process_monitor_rcv_bufs_force"};
/// Prefixes of further global keywords that have no effect on the virtual IPs.
constexpr std::array ignored_prefixes = {"vrrp_", "lvs_", "enable_snmp_", "checker_", "bfd_", "nftables_"};

/// Keywords of instances and sync groups that have no effect on the virtual IPs.
constexpr std::array ignored_in_instance = {"authentication",
                                            "auth_hmac",
                                            "vmac_xmit_base",
                                            "native_ipv6",
                                            "mcast_dst_ip",
                                            "check_unicast_src",
                                            "unicast_fault_no_peer",
                                            "unicast_ttl",
                                            "old_unicast_checksum",
                                            "garp_lower_prio_delay",
                                            "garp_lower_prio_repeat",
                                            "garp_master_refresh_repeat",
                                            "garp_extra_if",
                                            "down_timer_adverts",
                                            "lower_prio_no_advert",
                                            "higher_prio_send_advert",
                                            "accept",
                                            "skip_check_adv_addr",
                                            "debug",
                                            "v3_checksum_as_v2",
                                            "timer_expired_backup",
                                            "no_virtual_ipaddress",
                                            "vmac_garp_intvl",
                                            "owner_ignore_adverts",
                                            "kernel_rx_buf_size",
                                            "linkbeat_use_polling",
                                            "lvs_sync_daemon",
                                            "thread_timer_expired"};

/// Returns common keywords that the import reads. They are the suggestions for a misspelled keyword.
const std::vector<std::string>& supported_keywords() {
  static const std::vector<std::string> all = {"global_defs",
                                               "vrrp_instance",
                                               "vrrp_script",
                                               "vrrp_sync_group",
                                               "vrrp_track_file",
                                               "vrrp_track_process",
                                               "static_routes",
                                               "virtual_ipaddress",
                                               "virtual_ipaddress_excluded",
                                               "virtual_routes",
                                               "virtual_router_id",
                                               "interface",
                                               "priority",
                                               "state",
                                               "advert_int",
                                               "nopreempt",
                                               "preempt_delay",
                                               "unicast_peer",
                                               "unicast_src_ip",
                                               "track_script",
                                               "track_interface",
                                               "track_process",
                                               "track_file",
                                               "notify",
                                               "notify_master",
                                               "notify_backup",
                                               "notify_fault",
                                               "notify_stop",
                                               "smtp_alert",
                                               "script",
                                               "interval",
                                               "timeout",
                                               "weight",
                                               "script_user",
                                               "router_id",
                                               "enable_script_security",
                                               "smtp_server",
                                               "authentication",
                                               "notification_email"};
  return all;
}

template <std::size_t size>
bool has_word(const std::array<const char*, size>& words, std::string_view word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

}  // namespace

KeywordSupport classify_global_keyword(std::string_view word) {
  constexpr std::array only_in_instances = {"garp_master_delay", "promote_secondaries", "use_vmac_addr"};
  if (has_word(only_in_instances, word)) return KeywordSupport::unknown;
  if (keyword_notes().contains(word)) return KeywordSupport::differs;
  const bool has_ignored_prefix = std::any_of(ignored_prefixes.begin(), ignored_prefixes.end(),
                                              [word](const char* start) { return word.starts_with(start); });
  return has_ignored_prefix || has_word(ignored_globals, word) ? KeywordSupport::no_effect : KeywordSupport::unknown;
}

/// The prefixes in ignored_prefixes apply only in global_defs, so that a typo such as `vrrp_instanc` is reported.
KeywordSupport classify_top_level_keyword(std::string_view word) {
  if (keyword_notes().contains(word)) return KeywordSupport::differs;
  return has_word(ignored_globals, word) ? KeywordSupport::no_effect : KeywordSupport::unknown;
}

KeywordSupport classify_instance_keyword(std::string_view word) {
  if (keyword_notes().contains(word)) return KeywordSupport::differs;
  return has_word(ignored_in_instance, word) ? KeywordSupport::no_effect : KeywordSupport::unknown;
}

UserMessage keyword_note(std::string_view word) {
  const auto found = keyword_notes().find(word);
  return found == keyword_notes().end() ? UserMessage() : found->second;
}

void warn_unknown_keyword(Findings& findings, const Statement& statement, const UserMessage& where) {
  if (statement.words.empty()) return;
  const auto& keyword = statement.words[0];
  const auto suggestion = edit::suggestion_suffix(keyword, supported_keywords());
  findings.add(Finding::Kind::warning, statement.at,
               statement.has_block ? msg::keepalived::unknown_block(keyword, where, suggestion)
                                   : msg::keepalived::unknown_keyword(keyword, where, suggestion));
}

}  // namespace relevo::cli::keepalived
