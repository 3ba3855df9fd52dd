// The file is the same for all nodes, so it can express only the settings that the nodes share.
#include "cli/import/keepalived/run_file_export.hpp"

#include <algorithm>
#include <set>

#include "common/message/codes/run.hpp"

namespace relevo::cli::keepalived {
namespace {

/// Collects the file and its problems.
class RunFileConverter {
 public:
  explicit RunFileConverter(const ImportPlan& plan) : plan_(plan) {}

  Result<RunFileExport> convert(const std::vector<std::string>& node_addresses) {
    for (const auto& node : plan_.node_files) add_node(node);
    for (const auto& value : node_addresses) set_node_address(value);
    for (const auto& [name, addresses] : file_.nodes)
      if (addresses.empty()) errors_.insert(msg::run::node_address_missing(name));
    for (const auto& service : plan_.services) add_service(service);
    if (!errors_.empty()) return fail(ErrorKind::invalid, join_messages({errors_.begin(), errors_.end()}, "\n"));
    return run_file::parse(run_file::format(file_), "").map([this](run_file::File file) {
      return RunFileExport{std::move(file), {warnings_.begin(), warnings_.end()}};
    });
  }

 private:
  void refuse_if(bool is_used, const char* what) {
    if (is_used) errors_.insert(msg::run::not_convertible(what));
  }

  void add_node(const NodeFile& node) {
    const auto& configuration = node.configuration;
    auto& addresses = file_.nodes[node.name];
    refuse_if(configuration.load_balancing.has_value(), "virtual_server");
    refuse_if(!configuration.routes.empty(), "static_routes");
    refuse_if(!configuration.fifos.empty(), "notify_fifo");
    for (const auto& group : configuration.groups)
      refuse_if(!group.scripts.empty() || group.sends_mail, "notify, smtp_alert");
    for (const auto& instance : configuration.instances) {
      if (addresses.empty() && !instance.source.empty()) addresses = {instance.source};
      refuse_if(!instance.routes.empty(), "virtual_routes");
      refuse_if(!instance.scripts.empty() || instance.sends_mail, "notify, smtp_alert");
      refuse_if(instance.preempt_delay.count() != 0, "preempt_delay");
      refuse_if(instance.virtual_interface.has_value(), "use_vmac, use_ipvlan");
      for (const auto& address : instance.addresses)
        refuse_if(!address.label.empty() || !address.broadcast.empty() || !address.preferred_lft.empty() ||
                      address.has_no_route,
                  "label, brd, preferred_lft, noprefixroute");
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

  std::vector<std::string> checks_of(const Candidate& candidate, const std::string& nic) {
    const auto& known = std::ranges::find(plan_.node_files, candidate.node_name, &NodeFile::name)->configuration.checks;
    std::set<std::string> texts;
    for (const auto& used : candidate.checks) {
      const auto found = known.find(used.check);
      refuse_if(used.weight.reverse, "reverse");
      refuse_if(used.check.kind == CheckKind::file, "track_file");
      // An address always leaves a node on which its own interface has no carrier.
      refuse_if(used.check.kind == CheckKind::interface && used.check.name != nic, "track_interface");
      if (found == known.end() || used.check.kind == CheckKind::interface) continue;
      const auto& check = found->second;
      refuse_if(
          check.processes.match != "name" || check.processes.min_count != 1 || check.processes.max_count.has_value(),
          "param_match, quorum, quorum_max");
      refuse_if(!check.user.empty() && check.user != "root", "user");
      const auto text = (used.check.kind == CheckKind::process ? "process " : "command ") + check.command;
      warnings_.insert({msg::run::check_needs_host(text), msg::run::checks_decide()});
      texts.insert(text);
    }
    return {texts.begin(), texts.end()};
  }

  void add_service(const Service& service) {
    if (service.addresses.empty()) return;
    // keepalived has no quorum.
    run_file::AddressGroup group{.nic = service.addresses.front().interface, .runs_without_quorum = true};
    bool is_alike = service.candidates.size() == plan_.node_files.size();
    group.checks = checks_of(service.candidates.front(), group.nic);
    for (std::size_t i = 0; i < service.candidates.size(); ++i) {
      is_alike = checks_of(service.candidates[i], group.nic) == group.checks && is_alike;
      for (const auto& address : service.addresses)
        is_alike = is_alike && address_on(service, i, address).interface == group.nic;
    }
    if (!is_alike) errors_.insert(msg::run::nodes_not_alike(service.name));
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
  run_file::File file_;
  std::set<UserMessage> errors_, warnings_;
};

}  // namespace

Result<RunFileExport> to_run_file(const ImportPlan& plan, const std::vector<std::string>& node_addresses) {
  return RunFileConverter(plan).convert(node_addresses);
}

}  // namespace relevo::cli::keepalived
