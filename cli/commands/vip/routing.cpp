// This node runs its own check, and asks the others through relevo-hostd.
#include "cli/commands/vip/routing.hpp"

#include <unistd.h>

#include <algorithm>
#include <set>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/commands/vip/vip.hpp"
#include "cli/diagnosis/doctor/via_check.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/output.hpp"
#include "common/config/saved_secret.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/via.hpp"
#include "common/message/codes/vip_command.hpp"
#include "common/net/host.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/stored_secret.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::vip {
namespace {

using edit::vip::host_prefix;

Result<std::string> read_token(const std::string& path) {
  constexpr std::size_t max_size = 4096;
  const auto content = io::read_file(path == "-" ? "/dev/stdin" : path, max_size);
  if (!content) return pass(content.error());
  const auto token = config::api_token_in(*content);
  if (!token) return fail(ErrorKind::invalid, msg::via::token_file_invalid(path));
  return *token;
}

Result<net::Place> local_place(const std::map<std::string, std::string>& parameters) {
  const std::string nic(model::value_in(parameters, "nic"));
  const auto ip = parse_ip(model::value_in(parameters, "ip")).value_or(Address());
  return net::Host().find_routed_interface(ip, nic.substr(0, nic.find(':')), std::nullopt);
}

hostd::AddressVerdict check_here(const hostd::AddressCheck& request) {
  const auto is_local = local_place(request.parameters).and_then([&](const net::Place&) {
    return doctor::check_via(io::find_root(""), request.node, request.parameters);
  });
  return {is_local.value_or(true), is_local ? "" : is_local.error().reason.text()};
}

/// Returns the verdict of each node, or why it could not be asked.
hostd::ByHost<Result<hostd::AddressVerdict>> ask_nodes(const Routing& routing, session::Session* session) {
  const auto self = session != nullptr ? session->snapshot().local_node : cluster_admin::host_name();
  auto parameters = routing.parameters;
  parameters.emplace(model::via_parameter, "arp");
  hostd::ByHost<hostd::AddressCheck> requests;
  if (session != nullptr)
    for (const auto& node : edit::node_names(session->document()))
      if (node != self) requests[node] = {node, parameters};
  hostd::ByHost<Result<hostd::AddressVerdict>> verdicts;
  verdicts.emplace(self, check_here({self, parameters}));
  if (requests.empty()) return verdicts;
  auto others = hostd::client::request_each(io::find_root(""), hostd::ops.check_address, requests);
  for (const auto& [node, request] : requests) verdicts.emplace(node, others ? others->at(node) : pass(others.error()));
  return verdicts;
}

bool is_member(const cib::Document& document, const std::string& node) {
  return cib::read_membership(document.section("status").find_child_by_attribute("uname", node.c_str())).is_member;
}

/// A stopped address does not have its port open, so the test on the nodes would miss it.
Status check_port_is_unused(const Routing& routing, const cib::Document& document) {
  for (const auto& other : edit::virtual_addresses_in(document.section("resources")))
    for (const auto& text : scheduler::possible_parameters(other.primitive, model::via_parameter))
      if (const auto via = model::parse_via(text);
          via && via->probe_port != 0 && via->probe_port == routing.via.probe_port)
        return fail(ErrorKind::exists, msg::via::port_taken(via->probe_port, other.text));
  return {};
}

}  // namespace

UserMessage usage_problem(const Arguments& args, const edit::vip::AddressArgument& address) {
  const auto method = args.has("via") ? args.value("via") : "arp";
  const auto via = model::parse_via(method);
  if (!via) return method == "bgp" ? msg::via::bgp_has_guide() : msg::via::unknown_method(method);
  for (const auto* option : {"token-file", "endpoint"})
    if (args.has(option) && !via->needs_token()) return msg::via::option_of_other_method(option, method);
  if (via->needs_token() && args.value("token-file").empty()) return msg::via::token_required(method);
  if (const auto url = args.value("endpoint");
      args.has("endpoint") &&
      ((!url.starts_with("https://") && !url.starts_with("http://")) || url.find('@') != std::string::npos))
    return msg::via::endpoint_invalid();
  if (!via->is_arp() && !address.prefix.empty() && address.prefix != host_prefix(address.ip))
    return msg::via::prefix_unused(method, host_prefix(address.ip), address.text);
  return {};
}

Result<Routing> read_routing(const Arguments& args, const edit::vip::AddressArgument& address) {
  const auto need = args.has("without-quorum") ? edit::vip::QuorumNeed::never : edit::vip::QuorumNeed::from_three_nodes;
  const auto nic = args.value("nic");
  const auto created =
      edit::vip::new_address({address, need, nic, args.value("via")}, session::local_host_facts()(address.ip, nic),
                             edit::vip::Refusal::in_cloud);
  if (!created) return pass(created.error());
  const auto& resource = created->resource;
  Routing routing{model::parse_via(args.value("via")).value_or(model::Via()),
                  resource,
                  {resource.parameters.begin(), resource.parameters.end()}};
  if (!routing.via.is_arp() && ::geteuid() != 0) return fail(ErrorKind::permission, msg::vip_command::root_required());
  if (args.has("endpoint")) routing.parameters[model::via_endpoint_parameter] = args.value("endpoint");
  if (routing.via.needs_token()) {
    const auto token = read_token(args.value("token-file"));
    if (!token) return pass(token.error());
    routing.parameters[model::via_token_parameter] = *token;
  }
  for (const auto& warning : created->warnings) print_warning(warning);
  return routing;
}

Status check_routing(Routing& routing, session::Session* session, bool force) {
  auto& parameters = routing.parameters;
  if (!parameters.contains(model::via_parameter) && !parameters.contains("nic")) return {};
  if (session != nullptr)
    if (auto unused = check_port_is_unused(routing, session->document()); !unused) return unused;
  std::vector<UserMessage> problems;
  std::set<bool> is_local;
  for (const auto& [node, verdict] : ask_nodes(routing, session)) {
    if (verdict && verdict->problem.empty()) {
      is_local.insert(verdict->is_local);
    } else if (verdict) {
      problems.push_back(msg::via::check_failed(node, verdict->problem));
    } else if (routing.via.is_arp()) {
      // ARP requires no setup on a node, so the command can continue if a node is unreachable.
      continue;
    } else if (force && !is_member(session->document(), node)) {
      print_warning(msg::via::node_not_asked(node, verdict.error().reason));
    } else {
      problems.push_back(msg::via::node_required(msg::via::node_not_asked(node, verdict.error().reason)));
    }
  }
  if (is_local.size() > 1) problems.push_back(msg::via::nodes_disagree());
  if (!problems.empty()) return fail(join_messages(problems, "\n"));
  if (is_local.contains(false)) parameters[model::via_local_parameter] = "false";
  return {};
}

void warn_about_other_owner(const Routing& routing, const std::string& node) {
  if (!routing.via.hook.empty() && doctor::has_other_owner(io::find_root(""), node, routing.parameters))
    print_warning(msg::via::taken_from_other_server(routing.parameters.at("ip")));
}

Status configure_routing(const Routing& routing, session::Session& session, bool is_preview,
                         edit::NewResource& resource) {
  resource.parameters = {{"ip", routing.parameters.at("ip")}};
  for (const auto& [name, value] : routing.parameters)
    if (name != "ip")
      resource.parameters.emplace_back(
          name, name == model::via_token_parameter ? std::string(model::secret_placeholder) : value);
  if (is_preview || !routing.via.needs_token()) return {};
  pugi::xml_document scratch;
  auto primitive = scratch.append_child("primitive");
  primitive.append_attribute("id") = resource.id.c_str();
  primitive.append_attribute("class") = "ocf";
  const auto encrypted = session::encrypt_secret(session, io::find_root(""), primitive, model::via_token_parameter,
                                                 routing.parameters.at(model::via_token_parameter));
  if (!encrypted) return pass(encrypted.error());
  resource.meta.emplace_back(std::string(model::secret_attribute_prefix) + model::via_token_parameter, *encrypted);
  return {};
}

void add_handlers(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.check_address,
               [](const hostd::AddressCheck& request, const hostd::Respond<hostd::AddressVerdict>& respond) {
                 respond(check_here(request));
               });
}

}  // namespace relevo::cli::vip
