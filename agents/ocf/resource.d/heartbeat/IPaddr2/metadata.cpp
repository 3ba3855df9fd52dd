// The metadata of ocf:heartbeat:IPaddr2. Parameter names and defaults are those of the standard agent.
#include "agents/address/settings.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

std::vector<ParameterInfo> parameters() {
  const std::string only_default =
      "If this is set to a non-default value, the standard IPaddr2 agent from resource-agents is used instead.";
  return {
      {"ip", "string", "", "IPv4 or IPv6 address", "The IPv4 or IPv6 address. This parameter is required.", true, true},
      {"nic", "string", "", "Network interface",
       "The network interface, optionally followed by a colon and a label. If unset, the agent uses the interface "
       "whose subnet contains the address."},
      {"cidr_netmask", "string", "", "Prefix length",
       "The prefix length or netmask, such as '24' or '255.255.255.0'. If unset, the agent uses the prefix length of "
       "the subnet that contains the address."},
      {"broadcast", "string", "", "Broadcast address",
       "The IPv4 broadcast address. If unset or '+', it is derived from the prefix. The value '-' selects the "
       "network address."},
      {"proto", "string", "", "Address protocol", only_default},
      {"iflabel", "string", "", "Interface label",
       "Labels an IPv4 address as 'NIC:LABEL'. The full label is limited to 15 characters."},
      {"lvs_support", "boolean", "false", "LVS direct routing", only_default},
      {"lvs_ipv6_addrlabel", "boolean", "true", "IPv6 address labels for LVS",
       "This parameter applies only if 'lvs_support' is enabled."},
      {"lvs_ipv6_addrlabel_value", "integer", "99", "IPv6 address label value",
       "This parameter applies only if 'lvs_support' is enabled."},
      {"clusterip_hash", "string", "sourceip-sourceport", "Cluster IP hash function", only_default},
      {"clusterip_firewall", "string", "auto", "Cluster IP firewall tool", only_default},
      {"clusterip_hash_seed", "string", "", "Cluster IP hash seed", only_default},
      {"clusterip_table", "string", "mangle", "Cluster IP firewall table", only_default},
      {"clusterip_chain", "string", "PREROUTING", "Cluster IP firewall chain", only_default},
      {"clusterip_mac_mangle", "boolean", "false", "Rewrite the cluster IP MAC address", only_default},
      {"mac", "string", "", "Cluster IP MAC address", only_default},
      {"unique_clone_address", "boolean", "false", "Use a separate address for each clone instance",
       "Adds the clone instance number to the last octet of the address."},
      {"arp_interval", "integer", "200", "Milliseconds between announcements",
       "The interval between gratuitous ARP packets or neighbor advertisements, in milliseconds."},
      {"arp_count", "integer", "5", "Number of announcements after a start",
       "The number of gratuitous ARP packets or neighbor advertisements to send when the resource starts. The first "
       "packet is sent before the start action completes."},
      {"arp_count_refresh", "integer", "0", "Number of announcements per monitor operation",
       "The number of gratuitous ARP packets or neighbor advertisements to send during each monitor operation. 0 sends "
       "none."},
      {"arp_bg", "boolean", "", "Announce in the background",
       "Accepted for compatibility. It has no effect, because all announcements except the first are always sent in "
       "the background."},
      {"arp_sender", "string", "", "Program that sends announcements",
       "Accepted for compatibility. It has no effect, because the agent sends the announcements itself."},
      {"send_arp_opts", "string", "", "Options for the announcement program",
       "Accepted for compatibility. It has no effect, because the agent sends the announcements itself."},
      {"flush_routes", "boolean", "false", "Flush the routing cache on stop",
       "Accepted for compatibility. It has no effect, because Linux 3.6 and later have no routing cache."},
      {"run_arping", "boolean", "false", "Check for a duplicate IPv4 address", only_default},
      {"nodad", "boolean", "false", "Skip duplicate address detection",
       "Skips IPv6 duplicate address detection, so that the address is usable immediately."},
      {"noprefixroute", "boolean", "false", "Do not add a subnet route",
       "Prevents the kernel from adding a route for the subnet of the address."},
      {"preferred_lft", "string", "forever", "Preferred lifetime",
       "The preferred lifetime in seconds, or 'forever'. With 0, the kernel does not choose the address as a source "
       "address."},
      {"network_namespace", "string", "", "Network namespace",
       "The network namespace in which to create the address, as listed by 'ip netns'. An address in a namespace is "
       "not removed automatically if the cluster daemons fail."},
      {"check_link_status", "boolean", "true", "Check the link status",
       "If true, the monitor fails while the interface has no carrier."},
      {model::via_parameter, "string", "", "How the network finds the address",
       "One of 'arp', 'probe:PORT', 'hetzner', 'digitalocean', 'aws' and 'hook:PATH'. If it is set, the address may be "
       "outside the subnets of the host. Only 'arp' sends announcements."},
      {model::via_token_parameter, "string", "", "API token of the provider",
       "The API token for 'hetzner' and 'digitalocean'. Store it with 'relevo secret set'.", false, false, true},
      {model::via_endpoint_parameter, "string", "", "API endpoint of the provider",
       "The base URL of the provider's API. If unset, the public API is used.", false, false, true},
      {model::via_local_parameter, "boolean", "true", "Add the address to an interface",
       "Set it to false if the provider translates the address to another address of the node."},
  };
}

}  // namespace

Metadata metadata() {
  Metadata m;
  m.name = "IPaddr2";
  m.version = "1.0";
  m.short_text = "Manages virtual IPv4 and IPv6 addresses";
  m.long_text =
      "Adds a virtual IP address to a network interface, announces it on the subnet, and removes it on stop. "
      "This built-in agent uses netlink and raw sockets, and runs no external programs.";
  m.parameters = parameters();
  m.actions = {
      {"start", "20s"},        {"stop", "20s"},    {"status", "20s", "10s", "0"}, {"monitor", "20s", "10s", "0"},
      {"validate-all", "20s"}, {"meta-data", "5s"}};
  return m;
}

}  // namespace relevo::agents::ipaddr2
