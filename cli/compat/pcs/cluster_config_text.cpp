// Collects the settings under the names that pcs gives them in JSON, and renders the other formats from that object.
#include "cli/compat/pcs/cluster_config_text.hpp"

#include <algorithm>
#include <cctype>

#include <nlohmann/json.hpp>

#include "cli/admin/cluster/config_options.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/editor.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/config/witness_stores.hpp"
#include "common/witness/credentials.hpp"

namespace relevo::cli::pcs {
namespace {

using cluster_admin::OptionGroup;
using cluster_admin::options_of_group;
using Settings = nlohmann::json;

std::string string_at(const Settings& object, const char* name) { return object.at(name).get<std::string>(); }

const char* address_type(const std::string& address) {
  const auto ip = parse_ip(address);
  if (!ip) return "FQDN";
  return ip->family == Address::Family::v4 ? "IPv4" : "IPv6";
}

Settings node_settings(const config::Section& node) {
  auto addresses = Settings::array();
  for (const auto& [key, value] : config::options_at(node, ""))
    if (key.starts_with("ring") && key.ends_with("_addr"))
      addresses.push_back({{"addr", value}, {"link", key.substr(4, 1)}, {"type", address_type(value)}});
  return {{"name", config::node_name(node)}, {"nodeid", config::option_of(node, "nodeid")}, {"addrs", addresses}};
}

Settings device_settings(const config::Section& root) {
  auto generic = config::options_at(root, "quorum.device");
  const auto model = generic["model"];
  if (model.empty()) return nullptr;
  generic.erase("model");
  return {{"model", model},
          {"generic_options", generic},
          {"model_options", config::options_at(root, "quorum.device." + model)},
          {"heuristics_options", config::options_at(root, "quorum.device.heuristics")}};
}

Settings cluster_settings(const config::Section& root) {
  auto totem = config::options_at(root, "totem");
  auto transport = transport_of(root);
  const bool is_knet = transport == "knet";
  for (auto& c : transport) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  auto nodes = Settings::array(), links = Settings::object();
  for (const auto* node : config::sections_at(root, "nodelist.node")) nodes.push_back(node_settings(*node));
  for (const auto* link : config::sections_at(root, "totem.interface")) {
    auto options = config::options_at(*link, "");
    options.emplace("linknumber", "0");
    links[options.at("linknumber")] =
        options_of_group(is_knet ? OptionGroup::knet_link : OptionGroup::udp_link, options);
  }
  return {{"cluster_name", totem["cluster_name"]},
          {"cluster_uuid", totem.contains("cluster_uuid") ? Settings(totem["cluster_uuid"]) : Settings()},
          {"transport", transport},
          {"nodes", nodes},
          {"links_options", links},
          {"transport_options", options_of_group(is_knet ? OptionGroup::knet : OptionGroup::udp, totem)},
          {"compression_options", options_of_group(OptionGroup::compression, totem)},
          {"crypto_options", options_of_group(OptionGroup::crypto, totem)},
          {"totem_options", options_of_group(OptionGroup::totem, totem)},
          {"quorum_options", options_of_group(OptionGroup::quorum, config::options_at(root, "quorum"))},
          {"quorum_device", device_settings(root)}};
}

std::string titled_options(const std::string& title, const Settings& options, const std::string& indent = "") {
  if (options.empty()) return {};
  auto out = fmt::format("{}{}:\n", indent, title);
  for (const auto& [name, value] : options.items())
    out += fmt::format("{}  {}: {}\n", indent, name, value.get<std::string>());
  return out;
}

std::string settings_text(const Settings& settings) {
  auto out = fmt::format("Cluster Name: {}\n", string_at(settings, "cluster_name"));
  if (!settings["cluster_uuid"].is_null())
    out += fmt::format("Cluster UUID: {}\n", string_at(settings, "cluster_uuid"));
  out += fmt::format("Transport: {}\nNodes:\n", to_lower(string_at(settings, "transport")));
  for (const auto& node : settings["nodes"]) {
    out += fmt::format("  {}:\n", string_at(node, "name"));
    for (const auto& address : node["addrs"])
      out += fmt::format("    Link {} address: {}\n", string_at(address, "link"), string_at(address, "addr"));
    out += fmt::format("    nodeid: {}\n", string_at(node, "nodeid"));
  }
  if (!settings["links_options"].empty()) out += "Links:\n";
  for (const auto& [number, options] : settings["links_options"].items())
    out += titled_options("Link " + number, options, "  ");
  for (const std::string group : {"Transport", "Compression", "Crypto", "Totem", "Quorum"})
    out += titled_options(group + " Options", settings[to_lower(group) + "_options"]);
  const auto& device = settings["quorum_device"];
  if (device.is_null()) return out;
  return out + fmt::format("Quorum Device: {}\n", string_at(device, "model")) +
         titled_options("Options", device["generic_options"], "  ") +
         titled_options("Model Options", device["model_options"], "  ") +
         titled_options("Heuristics", device["heuristics_options"], "  ");
}

void add_option_arguments(std::vector<std::string>& lines, const std::string& indent, const std::string& keyword,
                          const Settings& options) {
  if (!options.empty() && !keyword.empty()) lines.push_back(indent + keyword);
  for (const auto& [name, value] : options.items())
    lines.push_back(fmt::format("{}  {}", indent, shell_quote(fmt::format("{}={}", name, value.get<std::string>()))));
}

std::string setup_command(const Settings& settings) {
  std::vector<std::string> lines{"pcs cluster setup " + shell_quote(string_at(settings, "cluster_name"))};
  for (const auto& node : settings["nodes"]) {
    lines.push_back(shell_quote(string_at(node, "name")));
    for (const auto& address : node["addrs"])
      lines.back() += fmt::format(" {}", shell_quote("addr=" + string_at(address, "addr")));
  }
  lines.insert(lines.end(), {"transport", shell_quote(to_lower(string_at(settings, "transport")))});
  add_option_arguments(lines, "  ", "", settings["transport_options"]);
  // `pcs cluster setup` numbers the links without gaps, so each link gets its position as its number.
  const auto addresses = settings["nodes"].empty() ? Settings::array() : settings["nodes"].front()["addrs"];
  for (auto link : settings["links_options"]) {
    for (std::size_t place = 0; place < addresses.size(); ++place)
      if (string_at(addresses[place], "link") == link.value("linknumber", "")) {
        link["linknumber"] = std::to_string(place);
        break;
      }
    add_option_arguments(lines, "  ", "link", link);
  }
  for (const std::string group : {"compression", "crypto"})
    add_option_arguments(lines, "  ", group, settings[group + "_options"]);
  for (const std::string group : {"totem", "quorum"})
    add_option_arguments(lines, "", group, settings[group + "_options"]);
  if (settings["cluster_uuid"].is_null()) lines.emplace_back("--no-cluster-uuid");
  return join(lines, " \\\n  ");
}

/// The command names the installed credentials, because its text must not contain them.
std::string witness_add_command(const Settings& options, bool has_ca) {
  const auto type = options.value("type", "");
  std::vector<std::string> lines{
      fmt::format("pcs quorum witness add {} {}", shell_quote(type), shell_quote(options.value("location", "")))};
  if (const auto* store = config::find_store_type(type)) {
    if (store->needs_region) lines.push_back("--region " + shell_quote(options.value("region", "")));
    if (!store->credentials_option.empty())
      lines.push_back(fmt::format("{} /etc/relevo/{}", store->credentials_option, witness::credentials_file));
  }
  if (has_ca) lines.push_back(fmt::format("--ca-file /etc/relevo/{}", witness::ca_file));
  if (options.contains("late_claim")) lines.push_back("--late-claim " + shell_quote(options.value("late_claim", "")));
  return join(lines, " \\\n  ");
}

std::string device_add_command(Settings device, bool has_witness_ca) {
  if (device["model"] == "witness") return witness_add_command(device["model_options"], has_witness_ca);
  std::vector<std::string> lines{"pcs quorum device add"};
  device["generic_options"].erase("votes");  // follows from the algorithm
  add_option_arguments(lines, "", "", device["generic_options"]);
  add_option_arguments(lines, "", "model " + shell_quote(string_at(device, "model")), device["model_options"]);
  add_option_arguments(lines, "", "heuristics", device["heuristics_options"]);
  return join(lines, " \\\n  ");
}

}  // namespace

std::string transport_of(const config::Section& root) {
  const auto transport = config::options_at(root, "totem")["transport"];
  return transport.empty() ? "knet" : to_lower(transport);
}

std::string cluster_config_text(const config::Section& root, OutputFormat format, bool has_witness_ca) {
  const auto settings = cluster_settings(root);
  if (format == OutputFormat::text) return settings_text(settings);
  if (format == OutputFormat::json) return settings.dump(-1, ' ', false, Settings::error_handler_t::replace) + "\n";
  std::vector<std::string> commands{setup_command(settings)};
  if (!settings["quorum_device"].is_null())
    commands.push_back(device_add_command(settings["quorum_device"], has_witness_ca));
  return command_list_text(commands);
}

}  // namespace relevo::cli::pcs
