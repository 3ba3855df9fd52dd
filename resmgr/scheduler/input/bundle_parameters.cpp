// Generates the agent parameters for the implicit containers, IP addresses and connections of a bundle.
// Histories hold digests of these parameters, so they must match Pacemaker's exactly or the bundle would restart.
// Sources: Pacemaker Explained, "Bundles", and the graphs that crm_simulate prints.
#include "common/base/address.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/scheduler/input/read_context.hpp"

namespace relevo::scheduler {
namespace {

constexpr std::string_view log_directory = "/var/log/pacemaker/bundles/";

struct Replica {
  std::string name;     ///< For example `httpd-bundle-0`. It is also the host name inside the container.
  std::string address;  ///< Empty if the replica has no IP address of its own.
};

/// Returns the TCP port of the connection to a replica. 3121 is the standard port of Pacemaker Remote.
std::string port_of(const pugi::xml_node& network) {
  return std::string(xml::attribute_or(network, "control-port", "3121"));
}

/// Adds `run_opts`, the command line options of the container, and `mount_points`, the host directories that belong to
/// this replica alone. The order and the spacing of the options are part of the digest.
void add_run_options(ReadContext& in, const pugi::xml_node& bundle, const pugi::xml_node& container,
                     const std::vector<Replica>& replicas, std::size_t number, std::vector<Attribute>& into) {
  const auto network = bundle.child("network");
  const auto& replica = replicas[number];
  const bool has_content = !bundle.child("primitive").empty();
  std::string run = std::string_view(container.name()) == "docker" ? " --restart=no" : "";
  std::string mounts;
  const auto mount = [&](const std::string& source) { mounts += (mounts.empty() ? "" : ",") + source; };
  if (!replica.address.empty()) run += " -h " + replica.name;
  run += " -e PCMK_stderr=1";
  if (const auto net = xml::attribute(container, "network")) run += fmt::format(" --net={}", *net);
  run += " -e PCMK_remote_port=" + port_of(network);
  for (auto m = bundle.child("storage").child("storage-mapping"); m; m = m.next_sibling("storage-mapping")) {
    const auto root = xml::attribute(m, "source-dir-root");
    const auto source =
        root ? fmt::format("{}/{}", *root, replica.name) : std::string(xml::attribute_or(m, "source-dir"));
    if (root) mount(source);
    run += fmt::format(" -v {}:{}", source, xml::attribute_or(m, "target-dir"));
    if (const auto options = xml::attribute(m, "options")) run += fmt::format(":{}", *options);
  }
  if (has_content) {
    run += fmt::format(" -v /etc/pacemaker/authkey:/etc/pacemaker/authkey -v {0}{1}:/var/log", log_directory,
                       replica.name);
    mount(std::string(log_directory) + replica.name);
  }
  // A container that uses the host's network and has no address of its own needs no published ports.
  if (xml::attribute_or(container, "network") != "host" || !replica.address.empty()) {
    const std::string address = replica.address.empty() ? "" : replica.address + ":";
    for (auto p = network.child("port-mapping"); p; p = p.next_sibling("port-mapping")) {
      const auto host_port = xml::attribute(p, "port").value_or(xml::attribute_or(p, "range"));
      run += fmt::format(" -p {}{}:{}", address, host_port, xml::attribute_or(p, "internal-port", host_port));
    }
    if (has_content) run += fmt::format(" -p {0}{1}:{1}", address, port_of(network));
  }
  if (const auto options = xml::attribute(container, "options")) run += fmt::format(" {}", *options);
  run += " ";
  if (!replica.address.empty())
    for (const auto& other : replicas) run += fmt::format(" --add-host={}:{}", other.name, other.address);
  into.push_back({"mount_points", in.store_string(std::move(mounts))});
  into.push_back({"run_opts", in.store_string(std::move(run))});
}

/// Returns the generated parameters for one part of one replica. The configured primitive has none.
std::vector<Attribute> part_parameters(ReadContext& in, const pugi::xml_node& bundle, const pugi::xml_node& container,
                                       BundlePart part, const std::vector<Replica>& replicas, std::size_t number) {
  const auto network = bundle.child("network");
  std::vector<Attribute> all;
  if (part == BundlePart::address) {
    all = {{"ip", in.store_string(replicas[number].address)},
           {"cidr_netmask", xml::attribute_or(network, "host-netmask", "32")}};
    if (const auto interface = xml::attribute(network, "host-interface")) all.push_back({"nic", *interface});
  } else if (part == BundlePart::connection) {
    // Without an address, the connection goes to the container's host. parameters() replaces the placeholder.
    const auto& address = replicas[number].address;
    all = {{"addr", address.empty() ? std::string_view("#uname") : in.store_string(address)},
           {"port", in.store_string(port_of(network))}};
  } else if (part == BundlePart::container) {
    all = {{"image", xml::attribute_or(container, "image")},
           {"allow_pull", "true"},
           {"force_kill", "false"},
           {"reuse", "false"},
           {"monitor_cmd", "/bin/true"}};
    const auto command = xml::attribute(container, "run-command");
    if (command)
      all.push_back({"run_cmd", *command});
    else if (bundle.child("primitive"))
      all.push_back({"run_cmd", "/usr/sbin/pacemaker-remoted"});
    add_run_options(in, bundle, container, replicas, number, all);
  }
  return all;
}

}  // namespace

void generate_bundle_parameters(ReadContext& in) {
  for (const auto b : in.cluster.resources.indexes()) {
    const auto& bundle = in.cluster.resources[b];
    if (bundle.kind != ResourceKind::bundle) continue;
    pugi::xml_node container;
    for (const auto* name : {"docker", "podman", "rkt"})
      if (container.empty()) container = bundle.element.child(name);
    std::vector<Replica> replicas;
    replicas.reserve(bundle.clone.max);
    const auto first = xml::attribute(bundle.element.child("network"), "ip-range-start");
    for (std::uint32_t number = 0; number < bundle.clone.max; ++number)
      replicas.push_back(
          {fmt::format("{}-{}", bundle.id, number), first ? address_after(*first, number) : std::string()});
    for (const auto part : bundle.children)
      for (const auto i : in.cluster.resources[part].instances)
        if (auto& instance = in.cluster.instances[i]; instance.number < replicas.size())
          instance.generated_parameters = part_parameters(in, bundle.element, container,
                                                          in.cluster.resources[part].part, replicas, instance.number);
  }
}

}  // namespace relevo::scheduler
