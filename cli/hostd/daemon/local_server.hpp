// Serves the Unix socket through which local commands send requests to relevo-hostd.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "cli/hostd/daemon/accounts.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd {

/// Accepts local commands and checks their permissions. Root may send any request. Other users need the viewer role for
/// a read-only request, and the admin role for any other request. While ACLs are enabled, they also need an ACL right.
class LocalServer {
 public:
  /// Executes a request that has passed the permission check.
  using Execute =
      std::function<void(const std::string& operation, const nlohmann::json& args, const Responder& responder)>;

  LocalServer(io::Loop& loop, Accounts& accounts, Execute execute)
      : loop_(loop), accounts_(accounts), execute_(std::move(execute)) {}
  LocalServer(const LocalServer&) = delete;
  LocalServer& operator=(const LocalServer&) = delete;

  /// Creates the socket below `root`. Errors: the socket cannot be created.
  Status listen(const io::Root& root);

 private:
  void serve(std::unique_ptr<io::Connection> made);
  void execute_if_allowed(const std::string& user, const std::string& operation, const nlohmann::json& args,
                          const Responder& responder);

  io::Loop& loop_;
  io::Root root_;
  Accounts& accounts_;
  Execute execute_;
  std::unique_ptr<io::UnixServer> server_;
  std::map<std::uint64_t, std::shared_ptr<io::Connection>> commands_;  ///< the open connections
  std::uint64_t last_id_ = 0;
};

}  // namespace relevo::cli::hostd
