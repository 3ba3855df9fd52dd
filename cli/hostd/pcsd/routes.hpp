// The route table and the request parsing of the pcsd-compatible API. A path that is not listed returns 404. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "cli/hostd/daemon/accounts.hpp"
#include "common/base/result.hpp"
#include "common/io/http.hpp"
#include "resmgr/client/access.hpp"

namespace relevo::cli::hostd::pcsd {

/// The operation that a route performs. routes() maps the paths of pcsd to these values.
enum class Operation : std::uint8_t {
  login,
  check_login,
  check_host,
  status,
  node_status,
  quorum,
  read_config,
  check_peer_hosts,
  remove_file,
  put_file,
  write_config,
  reload,
  remove_nodes,
  start,
  stop,
  enable,
  disable,
  destroy,
  disable_sbd,
  certificate,
  get_known_hosts,
  store_known_hosts,
};

struct Route {
  std::string_view name;  ///< the path below /remote/
  Operation operation;
  Role role;        ///< the minimum role
  bool allows_get;  ///< GET is allowed; pcs uses it for requests without a body, even some that make changes
};
[[nodiscard]] std::span<const Route> routes();
/// Returns the right that an operation needs in addition to its role while ACLs are enabled.
[[nodiscard]] std::optional<resmgr::Right> required_right(Operation operation);
inline constexpr std::string_view prefix = "/remote/";

/// The parameters of a request, from both the query string and the URL-encoded body.
class Form {
 public:
  /// Errors: invalid, for a malformed escape or a duplicate parameter.
  static Result<Form> read(const io::HttpRequest& request);
  [[nodiscard]] const std::string& path() const { return path_; }
  /// Returns the value of a parameter, or an empty string if it is missing.
  [[nodiscard]] std::string value(std::string_view name) const;

 private:
  std::string path_;
  std::vector<std::pair<std::string, std::string>> pairs_;
};

/// Returns the value of a cookie. Cookies are separated by `;`, with or without a space. Returns an empty value if the
/// cookie is missing or repeated, because a request must have exactly one credential.
[[nodiscard]] std::string_view cookie_in(std::string_view cookies, std::string_view name);

}  // namespace relevo::cli::hostd::pcsd
