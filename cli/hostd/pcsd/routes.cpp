// The routes of the pcsd-compatible API, and the parsers for its forms and cookies.
#include "cli/hostd/pcsd/routes.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "cli/hostd/api/routes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd::pcsd {

std::span<const Route> routes() {
  static constexpr std::array<Route, 22> all{{
      {"auth", Operation::login, Role::none, false},
      {"check_auth", Operation::check_login, Role::viewer, true},
      {"check_host", Operation::check_host, Role::viewer, true},
      {"status", Operation::status, Role::viewer, true},
      {"pacemaker_node_status", Operation::node_status, Role::viewer, true},
      {"get_quorum_info", Operation::quorum, Role::viewer, true},
      {"get_corosync_conf", Operation::read_config, Role::viewer, true},
      {"known_hosts_change", Operation::check_peer_hosts, Role::admin, false},
      {"remove_file", Operation::remove_file, Role::admin, false},
      {"put_file", Operation::put_file, Role::admin, false},
      {"set_corosync_conf", Operation::write_config, Role::admin, false},
      {"reload_corosync_conf", Operation::reload, Role::admin, true},
      {"remove_nodes_from_cib", Operation::remove_nodes, Role::admin, false},
      {"cluster_start", Operation::start, Role::admin, true},
      {"cluster_stop", Operation::stop, Role::admin, false},
      {"cluster_enable", Operation::enable, Role::admin, true},
      {"cluster_disable", Operation::disable, Role::admin, true},
      {"cluster_destroy", Operation::destroy, Role::admin, true},
      {"sbd_disable", Operation::disable_sbd, Role::admin, true},
      {"set_certs", Operation::certificate, Role::admin, false},
      {"get_configs", Operation::get_known_hosts, Role::admin, true},
      {"set_configs", Operation::store_known_hosts, Role::admin, false},
  }};
  return all;
}

std::optional<resmgr::Right> required_right(Operation operation) {
  switch (operation) {
    case Operation::login:
    case Operation::check_login:
      return std::nullopt;
    case Operation::check_host:
    case Operation::status:
    case Operation::quorum:
    case Operation::read_config:
      return resmgr::Right::read;
    case Operation::node_status:
      return resmgr::Right::read_all;
    case Operation::start:
    case Operation::stop:
    case Operation::enable:
    case Operation::disable:
      return resmgr::Right::write_cib;
    default:
      return resmgr::Right::exempt;
  }
}

Result<Form> Form::read(const io::HttpRequest& request) {
  Form form;
  // A form body has the syntax of a query string, except that `+` encodes a space.
  std::string sent = "/?";
  for (const char c : request.body) c == '+' ? sent += "%20" : sent += c;
  auto address = api::read_target(request.target), body = api::read_target(trim(sent));
  if (!address) return pass(address.error());
  if (!body) return pass(body.error());
  form.path_ = std::move(address->path);
  form.pairs_ = std::move(address->query);
  form.pairs_.insert(form.pairs_.end(), body->query.begin(), body->query.end());
  std::set<std::string_view> names;
  for (const auto& pair : form.pairs_)
    if (!names.insert(pair.first).second) return fail(ErrorKind::invalid, msg::hostd::pcsd_duplicate_parameter());
  return form;
}

std::string Form::value(std::string_view name) const {
  const auto found = std::find_if(pairs_.begin(), pairs_.end(), [&](const auto& pair) { return pair.first == name; });
  return found == pairs_.end() ? std::string() : found->second;
}

std::string_view cookie_in(std::string_view cookies, std::string_view name) {
  std::string_view value;
  while (!cookies.empty()) {
    const auto end = std::min(cookies.find(';'), cookies.size());
    const auto pair = trim(cookies.substr(0, end));
    cookies.remove_prefix(std::min(end + 1, cookies.size()));
    if (!pair.starts_with(name) || pair.substr(name.size()).empty() || pair[name.size()] != '=') continue;
    if (!value.empty()) return {};
    value = pair.substr(name.size() + 1);
  }
  return value;
}

}  // namespace relevo::cli::hostd::pcsd
