// Performs requests on an S3 bucket or an Azure container.
#pragma once

#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "common/http/client.hpp"
#include "common/io/fd.hpp"
#include "common/io/root.hpp"
#include "common/witness/protocol.hpp"
#include "membership/witnessd/address_book.hpp"
#include "membership/witnessd/cached_file.hpp"
#include "membership/witnessd/proxy_settings.hpp"

namespace relevo::witness {

/// Any number of threads may use it at once.
class Buckets {
 public:
  explicit Buckets(const io::Root& root);

  /// Blocks for at most 7 s. It sets `learned` even if it fails.
  [[nodiscard]] Result<Answer> perform(const Job& job, Learned& learned);

 private:
  struct Connection {
    std::string ca;
    io::Fd ca_copy{};  ///< in memory, because libcurl before 7.77 takes only a path
    http::Session session{};
    std::chrono::steady_clock::time_point opened{};
    std::string host{}, address{};  ///< of the store or the proxy; empty if its URL has a numeric address
  };
  Result<Connection> take_connection(const Store& store, const std::string& ca);
  Result<Answer> exchange(const Job& job, const std::string& credentials, const http::Proxy& proxy,
                          Connection& connection, Learned& learned);
  Result<http::Reply> send(http::Request request, Connection& connection, AddressBook::Deadline deadline);

  std::map<std::string, CachedFile> files_;     ///< by name
  std::atomic<std::int64_t> clock_offset_ = 0;  ///< the store's time minus this host's, in seconds
  CachedFile environment_file_;
  ProxySettings proxy_settings_;
  AddressBook addresses_;
  std::mutex mutex_;
  std::vector<Connection> idle_;
};

}  // namespace relevo::witness
