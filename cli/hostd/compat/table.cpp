// The routes of the pcsd-compatible API, and the parsers for its forms and cookies.
#include "cli/hostd/compat/table.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "cli/hostd/page/routes.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::hostd::compat {

std::span<const Route> routes() {
  static constexpr std::array<Route, 22> all{{
      {"auth", Ask::login, Role::nobody, false},
      {"check_auth", Ask::check_login, Role::viewer, true},
      {"check_host", Ask::check_host, Role::viewer, true},
      {"status", Ask::status, Role::viewer, true},
      {"pacemaker_node_status", Ask::node_status, Role::viewer, true},
      {"get_quorum_info", Ask::quorum, Role::viewer, true},
      {"get_corosync_conf", Ask::read_config, Role::viewer, true},
      {"known_hosts_change", Ask::know_hosts, Role::admin, false},
      {"remove_file", Ask::remove_file, Role::admin, false},
      {"put_file", Ask::put_file, Role::admin, false},
      {"set_corosync_conf", Ask::write_config, Role::admin, false},
      {"reload_corosync_conf", Ask::reload, Role::admin, true},
      {"remove_nodes_from_cib", Ask::forget_nodes, Role::admin, false},
      {"cluster_start", Ask::start, Role::admin, true},
      {"cluster_stop", Ask::stop, Role::admin, false},
      {"cluster_enable", Ask::enable, Role::admin, true},
      {"cluster_disable", Ask::disable, Role::admin, true},
      {"cluster_destroy", Ask::destroy, Role::admin, true},
      {"sbd_disable", Ask::no_watchdog, Role::admin, true},
      {"set_certs", Ask::certificate, Role::admin, false},
      {"get_configs", Ask::read_client_hosts, Role::admin, true},
      {"set_configs", Ask::keep_client_hosts, Role::admin, false},
  }};
  return all;
}

Result<Form> Form::read(const io::HttpRequest& request) {
  Form form;
  // A form body has the syntax of a query string, except that `+` encodes a space.
  std::string sent = "/?";
  for (const char c : request.body) c == '+' ? sent += "%20" : sent += c;
  auto address = page::read_target(request.target), body = page::read_target(trim(sent));
  if (!address) return pass(address.error());
  if (!body) return pass(body.error());
  form.path_ = std::move(address->path);
  form.pairs_ = std::move(address->query);
  form.pairs_.insert(form.pairs_.end(), body->query.begin(), body->query.end());
  std::set<std::string_view> names;
  for (const auto& pair : form.pairs_)
    if (!names.insert(pair.first).second) return fail(ErrorKind::invalid, "a name stands twice in the request");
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

}  // namespace relevo::cli::hostd::compat
