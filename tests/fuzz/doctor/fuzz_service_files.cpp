// Uses any bytes as every file and every program output that the checks of a service read.
#include "cli/diagnosis/trial/plan/findings.hpp"
#include "resmgr/doctor/configuration_test.hpp"
#include "resmgr/doctor/containers.hpp"
#include "resmgr/doctor/data_search.hpp"
#include "resmgr/doctor/firewall_rules.hpp"
#include "resmgr/doctor/local_mounts.hpp"
#include "resmgr/doctor/packages.hpp"
#include "resmgr/doctor/sockets.hpp"
#include "resmgr/doctor/unit_checks.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/unit_guard/guard.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::doctor;
  const std::string text(reinterpret_cast<const char*>(data), size);
  ServiceHost host;
  host.read = [&](const std::string&, std::size_t limit) { return text.substr(0, limit); };
  host.kind_of = [](const std::string& path) { return path.ends_with('0') ? PathKind::missing : PathKind::executable; };
  host.has_address = [](const std::string&) { return false; };
  host.run = [&](const std::vector<std::string>&, const std::string&) { return ProgramResult{0, text}; };
  ResourceCheck check;
  check.type = "haproxy";
  check.parameters[relevo::model::units_variable] = "haproxy@a";
  ResourceFacts facts;
  test_configuration(host, check, check_unit_start(host, check, facts), facts.service);
  (void)parse_socket_table(text, "TCP", {});
  (void)relevo::unit_guard::parse_guard(text);
  (void)inspect_images(host, check, {{"podman"}});
  (void)closed_by_nftables(text, {"10.0.0.1", "eth0", "tcp"});
  (void)closed_by_ufw(text, {"10.0.0.1", "eth0", "tcp"});
  (void)find_packages(host, {"/a"}, {"/a"});
  (void)find_local_mounts({relevo::parse_mount_table(text), text, {"/a"}, host.has_address});
  DataHost data_host{host, {}, {}, {}, {}, {}};
  data_host.examine = [&](const std::string& path) {
    using enum PathStatus::Kind;
    return PathStatus{path.ends_with('1') ? link : path.ends_with('d') ? directory : file, {}, text.substr(0, 64)};
  };
  data_host.list = [](const std::string& directory, std::size_t) {
    return std::vector<std::string>{directory.starts_with("/proc") ? "1" : "a.conf"};
  };
  (void)search_data(data_host, {"a", "a", "a.service", {"a.service"}, {text}}, "n1", {});
  (void)relevo::takeover::local_files_options(relevo::takeover::displayed_paths({text}));
  (void)relevo::cli::trial::queried_name(text);
  return 0;
}
