// The connection from relevo-hostd to the local resource manager.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "common/base/result.hpp"
#include "common/io/unix_socket.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::hostd {

/// Sends asynchronous requests to the resource manager. Connects when a request needs it.
class ResmgrConnection {
 public:
  using Done = std::function<void(Result<nlohmann::json>)>;

  /// If `acl_user` is not empty, the resource manager applies the ACLs of that user to every request.
  ResmgrConnection(io::Loop& loop, std::string socket, std::string acl_user = {});
  ~ResmgrConnection();
  ResmgrConnection(const ResmgrConnection&) = delete;
  ResmgrConnection& operator=(const ResmgrConnection&) = delete;

  /// The asynchronous form of resmgr::Client::request(). Additional errors: not_connected; timeout, after which the
  /// request may still have been executed.
  void request(nlohmann::json request, Duration limit, Done done);
  /// Fetches the current snapshot.
  void snapshot(Duration limit, std::function<void(Result<resmgr::Snapshot>)> done);

 private:
  struct PendingRequest {
    Done done;
    io::Timer timer;
  };
  void connect();
  void on_frame(const io::Frame& frame);
  void complete(std::uint64_t id, Result<nlohmann::json> answer);
  void on_disconnect();

  io::Loop& loop_;
  std::string socket_, acl_user_;
  std::unique_ptr<io::Connection> connection_;
  std::map<std::uint64_t, PendingRequest> pending_;
  std::uint64_t last_id_ = 0;
};

}  // namespace relevo::cli::hostd
