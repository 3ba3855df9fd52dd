// Writes the Ansible inventory of a lab. Lab hosts run no SSH server, so a script replaces ssh and enters the host.
#include "cli/lab/inventory.hpp"

#include <nlohmann/json.hpp>

#include "cli/lab/store.hpp"
#include "cli/lab/verb.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/self.hpp"
#include "common/io/file.hpp"

namespace relevo::cli::lab {
namespace {

/// Returns the script that replaces ssh. Ansible calls it with ssh options, the host name, and a shell command.
std::string ssh_wrapper_script(const Lab& lab) {
  return fmt::format(
      "#!/bin/sh\n"
      "while :; do case $1 in -[oplbcmiFEJS]) shift 2 ;; -*) shift ;; *) break ;; esac; done\n"
      "host=$1; shift\n"
      "exec '{}/relevo' lab exec --name '{}' \"$host\" -- /bin/sh -c \"cd; $*\"\n",
      bin_dir(), lab.name);
}

int run_inventory(const Arguments& args) {
  if (auto permitted = check_rights(); !permitted) return print_error(permitted.error());
  const auto lab = load(lab_name(args));
  if (!lab) return print_error(lab.error());
  const auto script = folder_of(lab_name(args)) + "/ssh";
  if (const auto written = io::write_file_durably(script, ssh_wrapper_script(*lab), 0755); !written)
    return print_error(written.error());
  nlohmann::json groups;
  for (const auto& host : hosts_of(*lab)) {
    const auto* group = host.role == Host::Role::node ? "nodes" : host.role == Host::Role::dns ? "dns" : "clients";
    groups[group]["hosts"][host.name] = {{"relevo_address", address_of(host, 0)}};
  }
  print_json({{"all",
               {{"vars",
                 {{"ansible_ssh_executable", script},
                  {"ansible_ssh_transfer_method", "piped"},
                  {"ansible_python_interpreter", "/usr/bin/python3"},
                  {"ansible_become", false},
                  {"ansible_remote_tmp", "/tmp/.ansible"},  // home directories are shared and read-only
                  {"virtual_ip", vip_address(*lab)},
                  {"virtual_ip_prefix", prefix_of(*lab)}}},
                {"children", groups}}}});
  return exit_ok;
}

}  // namespace

Command inventory_command() {
  return Command("inventory", "Print an Ansible inventory of the hosts", run_inventory,
                 Usage("> hosts.json", 0, 0,
                       "Print an Ansible inventory of the lab hosts, as JSON.\n"
                       "If a playbook starts services, create the lab with --systemd.\n\n"
                       "Examples:\n"
                       "  relevo lab inventory > hosts.json\n"
                       "  ansible-playbook -i hosts.json site.yml",
                       {name_option}));
}

}  // namespace relevo::cli::lab
