// The import keeps the meaning of each line, or says that it does not.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "cli/import/keepalived/import.hpp"
#include "cli/import/keepalived/import_change.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"

using namespace relevo;
using namespace relevo::cli::keepalived;
using Catch::Contains;

namespace {

ImportPlan plan_for(const std::vector<std::string>& files) {
  const Include none = [](const std::string&, const std::string&) { return Result<std::vector<SourceFile>>(); };
  std::vector<NodeFile> servers;
  for (const auto& text : files) {
    const auto name = fmt::format("n{}", servers.size() + 1);
    servers.push_back({name, read_configuration(name, parse_config({name, text}, name, none))});
  }
  return make_plan(std::move(servers), false);
}

std::string vrrp_block(const std::string& name, const std::string& interface, int router_id, const std::string& address,
                       const std::string& more = "") {
  return fmt::format("vrrp_instance {} {{\ninterface {}\nvirtual_router_id {}\nvirtual_ipaddress {{\n{}\n}}\n{}\n}}\n",
                     name, interface, router_id, address, more);
}

std::string output_for(const std::vector<std::string>& files) { return join(plan_lines(plan_for(files)), "\n"); }

std::string tracker_text(const ImportPlan& plan, const std::string& server) {
  std::string text;
  for (const auto& [name, value] : tracker_parameters(plan, server)) text += fmt::format("{}: {}\n", name, value);
  return text;
}

/// Returns the findings for `main.conf` among these files, in a directory whose name contains wildcard characters.
std::string findings_for_files(const std::map<std::string, std::string>& files) {
  const auto folder = std::filesystem::temp_directory_path() / fmt::format("relevo-include[{}]", ::getpid());
  for (const auto& [name, text] : files) {
    std::filesystem::create_directories((folder / name).parent_path());
    REQUIRE(io::write_file_durably(folder / name, text, 0644));
  }
  const auto configuration = read_node_config(folder / "main.conf", "n1");
  std::filesystem::remove_all(folder);
  auto text = fmt::format("{} instances", configuration.instances.size());
  for (const auto& finding : configuration.findings.list())
    text += fmt::format("; {}{}", finding.kind == Finding::Kind::error ? "error: " : "", finding.message);
  return text;
}

}  // namespace

TEST_CASE("keepalived: an address on a VMAC or IPVLAN interface moves to the parent interface", "[keepalived]") {
  for (const auto& [line, name] : {std::pair{"use_vmac vrrp_ext", "vrrp_ext"},
                                   {"use_vmac", "vrrp.7"},
                                   {"use_vmac 00:00:5e:00:01", "vrrp.7"},
                                   {"use_ipvlan ipv0 10.0.0.9 bridge", "ipv0"}}) {
    INFO(line);
    const auto more =
        fmt::format("{0}\ntrack_interface {{ {1} }}\nvirtual_routes {{ 10.1.0.0/16 dev {1} }}", line, name);
    const auto plan = plan_for({vrrp_block("V", "eth0", 7, fmt::format("10.0.0.1/24 dev {}", name), more)});
    CHECK(plan.services.at(0).addresses.at(0).interface == "eth0");
    CHECK(plan.node_files[0].configuration.instances.at(0).routes.at(0).interface == "eth0");
    CHECK_THAT(tracker_text(plan, "n1"), !Contains(name));
  }
  CHECK_THAT(output_for({vrrp_block("V", "eth0", 7, "10.0.0.1", "use_vmac v0\nnotify_master \"/sbin/ip l show v0\"")}),
             Contains("this command uses the interface v0"));
}

TEST_CASE("keepalived: the same address on two interfaces stays on both", "[keepalived]") {
  const auto file = [](const char* first, const char* second) {
    return vrrp_block("A", first, 1, "fe80::1/64") + vrrp_block("B", second, 2, "fe80::1/64");
  };
  // The second server has the two networks on the opposite interfaces.
  const auto separate = plan_for({file("eth0", "eth1"), file("eth1", "eth0")});
  REQUIRE(separate.services.size() == 2);
  CHECK(address_on(separate.services[0], 1, separate.services[0].addresses.at(0)).interface == "eth1");
  CHECK_THAT(tracker_text(separate, "n1"), Contains("addresses=fe80::1%eth0") && Contains("addresses=fe80::1%eth1"));
  const std::string group = "vrrp_sync_group G { group { A B } }\n";
  const auto together = plan_for({group + file("eth0", "eth1"), group + file("ens3", "ens4")});
  REQUIRE(together.services.size() == 1);
  CHECK(together.services[0].addresses.size() == 2);
  CHECK_THAT(output_for({file("eth0", "eth0")}), Contains("configured twice on the same interface"));
}

TEST_CASE("keepalived: each keyword that is not imported is named", "[keepalived]") {
  // All keywords of keepalived.conf(5) that have no counterpart. The other tests cover those that have one.
  const auto* global =
      "net_namespace net_namespace_ipvs namespace_with_ipsets instance use_pid_dir linkbeat_use_polling umask "
      "child_wait_time tmp_config_directory config_save_dir process_names process_name vrrp_process_name "
      "checker_process_name bfd_process_name startup_script startup_script_timeout shutdown_script random_seed "
      "shutdown_script_timeout smtp_connect_timeout smtp_alert_checker checker_log_all_failures no_email_faults "
      "vrrp_mcast_group4 vrrp_mcast_group6 lvs_sync_daemon lvs_timeouts lvs_flush lvs_flush_on_stop nftables "
      "vrrp_garp_master_delay vrrp_garp_lower_prio_delay vrrp_down_timer_adverts vrrp_garp_lower_prio_repeat "
      "vrrp_garp_master_refresh_repeat vrrp_garp_interval vrrp_gna_interval vrrp_min_garp vrrp_garp_extra_if "
      "vrrp_lower_prio_no_advert vrrp_higher_prio_send_advert nftables_priority vrrp_iptables vrrp_ipsets "
      "vrrp_check_unicast_src vrrp_skip_check_adv_addr vrrp_strict vrrp_notify_priority_changes max_auto_priority "
      "min_auto_priority_delay vrrp_priority vrrp_no_swap vrrp_cpu_affinity vrrp_rt_priority vrrp_rlimit_rttime "
      "snmp_socket enable_snmp_vrrp enable_snmp_checker enable_snmp_rfc enable_traps enable_dbus dbus_service_name "
      "lvs_notify_fifo fifo_write_vrrp_states_on_reload dynamic_interfaces process_monitor_rcv_bufs reload_file "
      "rs_init_notifies no_checker_emails vrrp_startup_delay log_unknown_vrids vmac_addr_prefix reload_check_config "
      "include_check reload_time_file reload_repeat data_use_instance";
  const auto* top_level = "linkbeat_interfaces track_group static_ipaddress static_rules garp_group child_wait_time";
  const auto* in_instance =
      "vrf use_vmac use_vmac_addr vmac_xmit_base use_ipvlan native_ipv6 mcast_dst_ip track_src_ip check_unicast_src "
      "unicast_fault_no_peer unicast_ttl old_unicast_checksum garp_master_delay garp_lower_prio_delay track_bfd "
      "garp_lower_prio_repeat garp_master_refresh_repeat garp_extra_if down_timer_adverts lower_prio_no_advert "
      "higher_prio_send_advert authentication promote_secondaries accept no_accept skip_check_adv_addr strict_mode "
      "debug notify_master_rx_lower_pri notify_deleted notify_priority_changes kernel_rx_buf_size v3_checksum_as_v2 "
      "timer_expired_backup no_virtual_ipaddress vmac_garp_intvl owner_ignore_adverts";
  const auto is_named = [](const std::string& keyword, const std::string& file) {
    CHECK_THAT(output_for({file}), Contains(keyword) && !Contains("is not a keepalived keyword"));
  };
  for (const auto& keyword : words(global)) is_named(keyword, "global_defs {\n" + keyword + " 1\n}\n");
  for (const auto& keyword : words(top_level)) is_named(keyword, keyword + " {\n}\n");
  for (const auto& keyword : words(in_instance)) is_named(keyword, vrrp_block("V", "eth0", 1, "10.0.0.1", keyword));
  for (const auto* option : {"scope link", "metric 50", "peer 10.0.0.2", "home", "-nodad", "mngtmpaddr", "use_vmac"})
    is_named(option, vrrp_block("V", "eth0", 1, fmt::format("10.0.0.1 {}", option)));
  CHECK(plan_for({"net_namespace blue\n"}).findings.has_errors());
}

TEST_CASE("keepalived: scripts keep their user and their group", "[keepalived]") {
  const auto plan = plan_for({"vrrp_script c {\nscript /bin/c\nuser web$ adm\n}\n" +
                              vrrp_block("V", "eth0", 1, "10.0.0.1", "track_script { c }\nnotify /bin/n ops staff")});
  CHECK_THAT(tracker_text(plan, "n1"), Contains("user=web$:adm") && Contains("user-V-any: ops:staff"));
}

TEST_CASE("keepalived: empty files and missing includes are reported", "[keepalived]") {
  const auto instance = vrrp_block("V", "eth0", 1, "10.0.0.1");
  for (const auto* empty : {"", "\n", "# only a comment\n"})
    CHECK_THAT(findings_for_files({{"main.conf", empty}}), Contains("error: the file is empty"));
  CHECK_THAT(output_for({instance, "global_defs {\n}\n"}), Contains("n2 cannot hold any address"));
  CHECK(findings_for_files({{"main.conf", "include d/*\n"}, {"d/a", "include e/b\n"}, {"d/e/b", instance}}) ==
        "1 instances");
  CHECK(findings_for_files({{"main.conf", instance + "include x\n"}}) == "1 instances; the file x does not exist");
  CHECK(findings_for_files({{"main.conf", instance + "includem x\n"}}) ==
        "1 instances; error: the file x does not exist");
  CHECK_THAT(findings_for_files({{"main.conf", instance + "include x\n"}, {"x", ""}}), Contains("/x is empty"));
}
