// Passes the set of all ports through the rules at once. Source: libnftables-json(5), nft(8) and ufw(8).
#include "resmgr/doctor/firewall_rules.hpp"

#include <algorithm>
#include <bitset>

#include <nlohmann/json.hpp>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/reachability.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::doctor {
namespace {

using nlohmann::json;
using PortSet = std::bitset<UINT16_MAX + 1>;

PortSet port_range(std::uint64_t first, std::uint64_t last) {
  return first > last || last > UINT16_MAX ? PortSet() : ~PortSet() >> (UINT16_MAX - (last - first)) << first;
}

ClosedPorts all_except(const PortSet& open, const ClientPacket& packet, Firewall::Kind kind, std::string place) {
  ClosedPorts closed{kind, std::move(place), packet.protocol == "udp"};
  for (std::size_t port = 1; port < open.size(); ++port) {
    if (open[port]) continue;
    if (closed.ranges.empty() || open[port - 1]) closed.ranges.emplace_back(port, port);
    closed.ranges.back().second = port;
  }
  return closed;
}

/// The ports that the conditions of a rule select.
struct RuleMatch {
  PortSet ports = ~PortSet();
  bool is_certain = true;  ///< the rule applies to every client

  void restrict_to(const RuleMatch& other) {
    ports &= other.ports;
    is_certain &= other.is_certain;
  }
};

RuleMatch match_if(bool condition) { return {condition ? ~PortSet() : PortSet()}; }
RuleMatch possible_match() { return {.is_certain = false}; }

json json_member(const json& object, const char* name) { return object.contains(name) ? object[name] : json(); }
std::string json_string(const json& object, const char* name) {
  const auto value = json_member(object, name);
  return value.is_string() ? value.get<std::string>() : "";
}
std::string nft_table_of(const json& object) {
  return json_string(object, "family") + " " + json_string(object, "table");
}

/// Evaluates the chains of a ruleset for one kind of packet.
class NftEvaluator {
 public:
  NftEvaluator(const json& objects, ClientPacket packet) : packet_(std::move(packet)) {
    for (const auto& object : objects) {
      if (const auto rule = json_member(object, "rule"); !rule.is_null())
        rules_[nft_table_of(rule) + " " + json_string(rule, "chain")].push_back(json_member(rule, "expr"));
      if (const auto set = json_member(object, "set"); !set.is_null())
        sets_[nft_table_of(set) + " @" + json_string(set, "name")] = json_member(set, "elem");
    }
  }

  /// Returns the name of the packet's address family in nftables.
  [[nodiscard]] std::string family() const { return packet_.address.find(':') == std::string::npos ? "ip" : "ip6"; }

  /// Returns the ports on which a client may pass a base chain.
  PortSet open_ports(const json& chain) {
    table_ = nft_table_of(chain);
    accepted_.reset();
    const auto undecided = run_chain(json_string(chain, "name"), ~PortSet(), 0);
    return json_string(chain, "policy") == "drop" ? accepted_ : accepted_ | undecided;
  }

 private:
  /// The ports that reach the next rule of a chain, and those that have left it without a verdict.
  struct Flow {
    PortSet remaining, returned;
    int depth = 0;
  };

  /// Returns the packet's value of an expression such as `meta iifname`, or an empty string if it is unknown.
  [[nodiscard]] std::string value_of(const std::string& key) const {
    if (key == "iif" || key == "iifname") return packet_.interface;
    if (key == "l4proto" || key == "protocol" || key == "nexthdr") return packet_.protocol;
    if (key == "nfproto") return family() == "ip" ? "ipv4" : "ipv6";
    if (key == "ct state") return "new";
    if (key == "ct status") return "none";
    return key == "daddr" ? packet_.address : "";
  }

  [[nodiscard]] RuleMatch match_element(const std::string& key, const json& element) const {
    if (key == "dport") {
      const auto range = element.is_number() ? json::array({element, element}) : json_member(element, "range");
      if (!range.is_array() || range.size() != 2 || !range[0].is_number_unsigned() || !range[1].is_number_unsigned())
        return possible_match();
      return {port_range(range[0].get<std::uint64_t>(), range[1].get<std::uint64_t>())};
    }
    const auto value = value_of(key), text = element.is_string() ? element.get<std::string>() : "";
    if (value.empty() || text.empty() || text.starts_with('@')) return possible_match();
    return match_if(text.ends_with('*') ? value.starts_with(text.substr(0, text.size() - 1)) : value == text);
  }

  [[nodiscard]] RuleMatch compare(const json& left, const std::string& op, json right) const {
    const auto payload = json_member(left, "payload");
    const auto header = json_string(payload, "protocol");
    if (header == "ether" || header == "vlan") return possible_match();
    if (!header.empty() && header != "th" && header != family() && header != packet_.protocol) return match_if(false);
    const auto meta = json_string(json_member(left, "meta"), "key");
    // `meta protocol` is the EtherType, unlike `ip protocol`.
    if (meta == "protocol" || (op != "==" && op != "in" && op != "!=")) return possible_match();
    const auto key =
        left.contains("ct") ? "ct " + json_string(left["ct"], "key") : meta + json_string(payload, "field");
    if (right.is_string())
      if (const auto set = sets_.find(table_ + " " + right.get<std::string>()); set != sets_.end()) right = set->second;
    if (right.contains("set")) right = json_member(right, "set");
    auto any = match_if(false);
    for (const auto& element : right.is_object() ? json::array({right}) : right) {
      const auto one = match_element(key, element);
      if (!one.is_certain) return one;
      any.ports |= one.ports;
    }
    if (op == "!=") any.ports.flip();
    return any;
  }

  /// Applies a statement to the ports that match. Returns false if the statement is not a verdict.
  bool apply_verdict(const json& statement, const RuleMatch& match, Flow& flow) {
    const auto ports = flow.remaining & match.ports;
    const auto enter = [&](const char* how) {
      return run_chain(json_string(statement[how], "target"), ports, flow.depth + 1);
    };
    PortSet continuing;
    if (statement.contains("accept") || statement.contains("queue"))
      accepted_ |= ports;
    else if (statement.contains("jump"))
      continuing = enter("jump");
    else if (statement.contains("goto"))
      flow.returned |= enter("goto");
    else if (statement.contains("return"))
      flow.returned |= ports;
    else if (!statement.contains("drop") && !statement.contains("reject"))
      return false;
    if (match.is_certain) flow.remaining &= ~ports | continuing;
    return true;
  }

  void apply_verdict_map(const json& map, const RuleMatch& match, Flow& flow) {
    const auto entries = json_member(json_member(map, "data"), "set");
    // A named map is not read, so it may accept anything.
    if (!entries.is_array()) accepted_ |= flow.remaining & match.ports;
    for (const auto& entry : entries) {
      if (!entry.is_array() || entry.size() != 2) continue;
      auto selected = compare(json_member(map, "key"), "==", entry[0]);
      selected.restrict_to(match);
      apply_verdict(entry[1], selected, flow);
    }
  }

  /// Returns the ports that can leave the chain without a verdict.
  PortSet run_chain(const std::string& name, const PortSet& ports, int depth) {
    constexpr int max_depth = 16, max_visits = 10'000;
    if (ports.none() || depth > max_depth || ++visits_ > max_visits) {
      accepted_ |= ports;
      return {};
    }
    Flow flow{ports, {}, depth};
    for (const auto& rule : rules_[table_ + " " + name]) {
      RuleMatch match;
      for (const auto& statement : rule) {
        if (const auto test = json_member(statement, "match"); !test.is_null())
          match.restrict_to(compare(json_member(test, "left"), json_string(test, "op"), json_member(test, "right")));
        else if (statement.contains("vmap"))
          apply_verdict_map(statement["vmap"], match, flow);
        else if (!apply_verdict(statement, match, flow) && !statement.contains("counter") && !statement.contains("log"))
          match.is_certain = false;
      }
    }
    return flow.remaining | flow.returned;
  }

  ClientPacket packet_;
  std::map<std::string, std::vector<json>> rules_;  ///< by `FAMILY TABLE CHAIN`
  std::map<std::string, json> sets_;                ///< by `FAMILY TABLE @NAME`
  std::string table_;
  PortSet accepted_;
  int visits_ = 0;
};

/// Reads the column `To` of ufw, such as `10.0.0.1 80,8000:8100/tcp (Web (v6)) on eth0`.
RuleMatch match_ufw_destination(const std::string& column, const ClientPacket& packet) {
  RuleMatch match;
  if (const auto all = words(column); all.size() > 2 && all[all.size() - 2] == "on")
    match = match_if(all.back() == packet.interface);
  for (const auto& word : words(column.substr(0, std::min(column.find('('), column.find(" on "))))) {
    const auto parts = split(word, '/');
    if (parts.size() > 1 && !parse_uint(parts.back())) match.restrict_to(match_if(parts.back() == packet.protocol));
    if (parse_ip(parts[0])) {
      const bool is_subnet = parts.size() > 1 && parse_uint(parts[1]);
      match.restrict_to(is_subnet ? possible_match() : match_if(parts[0] == packet.address));
    } else if (parts[0] != "Anywhere") {
      PortSet listed;
      for (const auto& item : split(parts[0], ','))
        listed |= port_range(parse_uint(item.substr(0, item.find(':'))).value_or(0),
                             parse_uint(item.substr(item.find(':') + 1)).value_or(0));
      match.restrict_to({listed});
    }
  }
  return match;
}

}  // namespace

std::optional<std::vector<ClosedPorts>> closed_by_nftables(std::string_view ruleset, const ClientPacket& packet) {
  // The document is one line. Warnings can follow it.
  const auto objects = json_member(parse_json(ruleset.substr(0, ruleset.find('\n'))), "nftables");
  if (!objects.is_array()) return std::nullopt;
  NftEvaluator evaluator(objects, packet);
  std::vector<ClosedPorts> closed;
  for (const auto& object : objects) {
    const auto chain = json_member(object, "chain");
    const auto family = json_string(chain, "family");
    if (json_string(chain, "hook") != "input" || (family != "inet" && family != evaluator.family())) continue;
    const bool is_firewalld = json_string(chain, "table") == "firewalld";
    closed.push_back(all_except(evaluator.open_ports(chain), packet,
                                is_firewalld ? Firewall::Kind::firewalld : Firewall::Kind::none,
                                is_firewalld ? "" : nft_table_of(chain) + " " + json_string(chain, "name")));
  }
  return closed;
}

ClosedPorts closed_by_ufw(std::string_view status, const ClientPacket& packet) {
  PortSet accepted, remaining = ~PortSet();
  bool accepts_by_default = true;
  for (auto line : split(status, '\n')) {
    if (line.starts_with("Default: ")) accepts_by_default = line.starts_with("Default: allow");
    line = line.substr(0, line.find('#'));
    const bool is_ipv6_rule =
        line.find("(v6)") != std::string::npos || std::ranges::any_of(words(line), [](const std::string& word) {
          return word.find(':') != std::string::npos && parse_ip(word.substr(0, word.find('/')));
        });
    if (is_ipv6_rule != (packet.address.find(':') != std::string::npos)) continue;
    for (const std::string_view action : {" ALLOW IN ", " LIMIT IN ", " DENY IN ", " REJECT IN "}) {
      const auto at = line.find(action);
      if (at == std::string::npos) continue;
      const auto match = match_ufw_destination(line.substr(0, at), packet);
      if (action == " ALLOW IN " || action == " LIMIT IN ")
        accepted |= remaining & match.ports;
      else if (match.is_certain && line.find("Anywhere", at) != std::string::npos)
        remaining &= ~match.ports;
    }
  }
  return all_except(accepts_by_default ? accepted | remaining : accepted, packet, Firewall::Kind::ufw, "");
}

UserMessage how_to_open(const std::vector<ClosedPorts>& closed, ListeningPort port, const std::string& node) {
  const auto has_port = [&](const auto& range) { return range.first <= port.number && port.number <= range.second; };
  const auto found = std::ranges::find_if(
      closed, [&](const auto& one) { return one.is_udp == port.is_udp && std::ranges::any_of(one.ranges, has_port); });
  if (found == closed.end()) return {};
  const auto* protocol = port.is_udp ? "udp" : "tcp";
  if (found->kind == Firewall::Kind::ufw)
    return msg::reachability::fix_run(node, firewall_command({found->kind}, port));
  if (found->kind != Firewall::Kind::firewalld)
    return msg::reachability::fix_nftables(
        node, fmt::format("nft insert rule {} {} dport {} accept", found->place, protocol, port.number));
  // A reload would close the ports of the running cluster if they are open only in the runtime configuration.
  const auto command = fmt::format("firewall-cmd {}--add-port={}/{}",
                                   found->place.empty() ? "" : "--zone=" + found->place + " ", port.number, protocol);
  return msg::reachability::fix_run(node, fmt::format("{0} && {0} --permanent", command));
}

}  // namespace relevo::doctor
