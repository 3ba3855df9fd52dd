// The file is the same for all nodes, so it can express only the settings that the nodes share.
#include "cli/import/keepalived/run_file_export.hpp"

#include <algorithm>
#include <set>

#include "cli/import/keepalived/timers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/import_run_file.hpp"
#include "common/message/codes/keepalived.hpp"
#include "common/message/codes/run.hpp"
#include "common/xml/chars.hpp"

namespace relevo::cli::keepalived {
namespace {

/// Collects the file and its problems.
class RunFileConverter {
 public:
  RunFileConverter(const ImportPlan& plan, const NodeFacts& facts) : plan_(plan), facts_(facts) {}

  RunFileExport convert(const std::vector<std::string>& node_addresses) {
    // That note describes a change of cluster.conf. add_service() replaces it.
    for (const auto& finding : plan_.findings.list())
      if (!finding.message.is(msg::keepalived::heartbeat_interval_shortened))
        findings_.add(finding.kind, finding.at, finding.message);
    for (const auto& node : plan_.node_files) add_node(node);
    for (const auto& value : node_addresses) set_node_address(value);
    for (const auto& [name, addresses] : file_.nodes)
      if (addresses.empty()) errors_.insert(msg::run::node_address_missing(name));
    for (const auto& service : plan_.services) add_service(service);
    if (errors_.empty()) return {run_file::parse(run_file::format(file_), ""), std::move(findings_)};
    return {fail(ErrorKind::invalid, join_messages({errors_.begin(), errors_.end()}, "\n")), std::move(findings_)};
  }

 private:
  void refuse_if(bool is_used, const SourceLocation& at, const std::string& keyword) {
    if (is_used) errors_.insert(msg::import_run_file::not_convertible(to_string(at), keyword));
  }
  void warn(const SourceLocation& at, UserMessage message) {
    findings_.add(Finding::Kind::warning, at, std::move(message));
  }

  /// keepalived accepts any bytes, but the file and the CIB hold only UTF-8 text.
  void require_text(const std::string& text, const SourceLocation& at) {
    if (xml::first_bad_character(text) != std::string::npos)
      errors_.insert(msg::import_run_file::invalid_character(to_string(at)));
  }

  /// `owner` is an instance or a sync group. Without a recipient, keepalived sends no mail.
  void refuse_notifications(const auto& owner, const Configuration& configuration) {
    for (const auto& script : owner.scripts)
      refuse_if(true, script.at, script.event.empty() ? "notify" : "notify_" + script.event);
    refuse_if(owner.sends_mail && !configuration.mail.to.empty(), owner.at, "smtp_alert");
  }

  void add_node(const NodeFile& node) {
    const auto& configuration = node.configuration;
    const SourceLocation whole_file{configuration.file, 0};
    require_text(node.name, whole_file);
    auto& addresses = file_.nodes[node.name];
    if (configuration.load_balancing) refuse_if(true, *configuration.load_balancing, "virtual_server");
    if (!configuration.routes.empty()) refuse_if(true, configuration.routes[0].at, "static_routes");
    for (const auto& [keyword, fifo] : configuration.fifos) refuse_if(!fifo.path.empty(), whole_file, keyword);
    if (!configuration.interface_delays.empty()) warn(whole_file, msg::import_run_file::interface_delays_dropped());
    for (const auto& group : configuration.groups) refuse_notifications(group, configuration);
    for (const auto& instance : configuration.instances) {
      require_text(instance.source, instance.at);
      if (addresses.empty() && !instance.source.empty()) addresses = {instance.source};
      if (!instance.routes.empty()) refuse_if(true, instance.routes[0].at, "virtual_routes");
      refuse_notifications(instance, configuration);
      refuse_if(instance.preempt_delay.count() != 0, instance.at, "preempt_delay");
      refuse_if(instance.virtual_interface.has_value(), instance.at, "use_vmac or use_ipvlan");
      if (instance.garp_count != Instance().garp_count || instance.garp_refresh_count != 0)
        warn(instance.at, msg::import_run_file::gratuitous_arp_dropped(instance.name));
      for (const auto& address : instance.addresses) {
        refuse_if(!address.label.empty(), address.at, "label");
        refuse_if(!address.broadcast.empty(), address.at, "brd");
        refuse_if(!address.preferred_lft.empty(), address.at, "preferred_lft");
        refuse_if(address.has_no_route, address.at, "noprefixroute");
      }
    }
  }

  void set_node_address(const std::string& value) {
    const auto equals = value.find('=');
    const auto node = file_.nodes.find(value.substr(0, equals));
    if (equals != std::string::npos && node != file_.nodes.end() && parse_ip(value.substr(equals + 1)))
      node->second = {value.substr(equals + 1)};
    else
      errors_.insert(msg::run::address_option_invalid(value));
  }

  /// Returns the interfaces on which a candidate has the addresses of the service.
  static std::set<std::string> interfaces_of(const Service& service, std::size_t candidate) {
    std::set<std::string> names;
    for (const auto& address : service.addresses) names.insert(address_on(service, candidate, address).interface);
    return names;
  }

  /// Returns the value of `nic`. Without one, each host finds the interface by the subnet of the address.
  std::string nic_of(const Service& service) {
    std::set<std::string> names;
    Words settings;
    bool has_several = false;
    for (std::size_t i = 0; i < service.candidates.size(); ++i) {
      const auto own = interfaces_of(service, i);
      has_several = has_several || own.size() > 1;
      names.insert(own.begin(), own.end());
      if (!own.begin()->empty())
        settings.push_back(fmt::format("'nic: {}' on {}", *own.begin(), service.candidates[i].node_name));
    }
    if (names.size() == 1) return *names.begin();
    const auto link_local =
        std::ranges::find_if(service.addresses, [](const auto& one) { return one.ip.starts_with("fe80:"); });
    if (link_local == service.addresses.end()) {
      warn(service.at, has_several ? msg::import_run_file::several_interfaces(service.name)
                                   : msg::import_run_file::interfaces_differ(service.name, join(settings, ", ")));
      return "";
    }
    if (has_several)
      errors_.insert(msg::import_run_file::link_local_interfaces(service.name, link_local->ip));
    else
      warn(service.at, msg::import_run_file::link_local_interfaces_differ(service.name, join(settings, ", ")));
    return link_local->interface;
  }

  /// An address always leaves a node on which its own interface has no carrier. No other interface can be tracked.
  void check_tracked_interface(const Service& service, std::size_t candidate, const WeightedCheck& used) {
    if (interfaces_of(service, candidate).contains(used.check.name)) return;
    const bool is_for_vrrp =
        std::ranges::count(service.instances[candidate], used.check.name, &Instance::interface) != 0;
    refuse_if(!is_for_vrrp, used.at, "track_interface");
    if (is_for_vrrp) warn(used.at, msg::import_run_file::interface_not_tracked(service.name));
  }

  /// Returns the scripts and process checks of one candidate, each of them once.
  std::vector<NodeCheck> node_checks(const Service& service, std::size_t candidate) {
    const auto& name = service.candidates[candidate].node_name;
    const auto node = std::ranges::find(plan_.node_files, name, &NodeFile::name);
    const auto& addresses = file_.nodes[name];
    std::vector<NodeCheck> out;
    std::set<std::pair<CheckKind, std::string>> commands;
    for (const auto& used : service.candidates[candidate].checks) {
      refuse_if(used.weight.reverse, used.at, "reverse");
      refuse_if(used.check.kind == CheckKind::file, used.at, "track_file");
      if (used.check.kind == CheckKind::interface) check_tracked_interface(service, candidate, used);
      if (used.check.kind != CheckKind::script && used.check.kind != CheckKind::process) continue;
      const auto& check = node->configuration.checks.at(used.check);
      refuse_if(check.processes.match != "name", check.at, "a match of the arguments of a process");
      refuse_if(check.processes.min_count != 1 && !check.processes.max_count, check.at, "quorum");
      refuse_if(check.processes.max_count.has_value(), check.at, "quorum_max");
      // A check without a command already has a warning.
      if (check.command.empty() || !commands.emplace(check.id.kind, check.command).second) continue;
      if (candidate == 0 && used.weight.points != 0)
        warn(check.at, msg::import_run_file::weight_dropped(check.id.name));
      if (candidate == 0 && used.weight.points == 0)
        findings_.add(Finding::Kind::note, check.at, msg::import_run_file::address_stays(check.id.name));
      out.push_back({&check, &node->configuration, name, addresses.empty() ? "" : addresses[0],
                     facts_.read_script.at(static_cast<std::size_t>(node - plan_.node_files.begin()))});
    }
    return out;
  }

  /// Removes the check that corresponds to `wanted` from another node's checks. Their names and order can differ.
  static NodeCheck take_counterpart(std::vector<NodeCheck>& others, const Check& wanted) {
    auto found = std::ranges::find_if(others, [&](const auto& one) { return one.check->command == wanted.command; });
    if (found == others.end())
      found = std::ranges::find_if(others, [&](const auto& one) { return one.check->id == wanted.id; });
    if (found == others.end()) found = others.begin();
    auto taken = std::move(*found);
    others.erase(found);
    return taken;
  }

  Words checks_of(const Service& service) {
    const auto first = node_checks(service, 0);
    std::vector<std::vector<NodeCheck>> by_check;
    by_check.reserve(first.size());
    for (const auto& one : first) by_check.push_back({one});
    const auto refuse_difference = [&](const std::string& other_node) {
      errors_.insert(msg::import_run_file::checks_differ(service.name, service.candidates[0].node_name, other_node));
    };
    for (std::size_t i = 1; i < service.candidates.size(); ++i) {
      auto own = node_checks(service, i);
      if (own.size() != first.size())
        refuse_difference(service.candidates[i].node_name);
      else
        for (auto& by_node : by_check) by_node.push_back(take_counterpart(own, *by_node[0].check));
    }
    Words virtual_ips;
    for (const auto& address : service.addresses) virtual_ips.push_back(address.ip);
    std::set<std::string> texts;
    for (const auto& by_node : by_check) {
      const auto differs = [&](const NodeCheck& one) { return one.check->command != by_node[0].check->command; };
      const auto converted = convert_check(by_node, virtual_ips, facts_.has_default_user, findings_);
      if (converted)
        texts.insert(converted->begin(), converted->end());
      else
        refuse_difference(std::find_if(by_node.begin(), by_node.end() - 1, differs)->node);
      require_text(join(converted.value_or(Words()), " "), by_node[0].check->at);
    }
    return {texts.begin(), texts.end()};
  }

  void add_service(const Service& service) {
    if (service.addresses.empty()) return;
    for (const auto& node : plan_.node_files)
      if (std::ranges::count(service.candidates, node.name, &Candidate::node_name) == 0)
        errors_.insert(msg::import_run_file::instance_missing(service.name, node.name));
    if (wanted_heartbeat_interval({service}))
      warn(service.at, msg::import_run_file::advert_interval_dropped(service.name));
    // keepalived has no quorum.
    run_file::AddressGroup group{.nic = nic_of(service), .checks = checks_of(service), .runs_without_quorum = true};
    require_text(group.nic, service.at);
    for (const auto& address : service.addresses)
      group.addresses.push_back(fmt::format("{}/{}", address.ip, address.prefix));
    auto ranked = service.candidates;
    std::ranges::stable_sort(ranked, std::greater(), &Candidate::base_priority);
    for (const auto& candidate : ranked) group.preferred_nodes.push_back(candidate.node_name);
    // Nodes of equal priority do not preempt each other either.
    group.stays = ranked.front().nopreempt || ranked.front().base_priority == ranked.back().base_priority;
    file_.groups.push_back(std::move(group));
  }

  const ImportPlan& plan_;
  const NodeFacts& facts_;
  run_file::File file_;
  std::set<UserMessage> errors_;
  Findings findings_;
};

}  // namespace

RunFileExport to_run_file(const ImportPlan& plan, const std::vector<std::string>& node_addresses,
                          const NodeFacts& facts) {
  return RunFileConverter(plan, facts).convert(node_addresses);
}

}  // namespace relevo::cli::keepalived
