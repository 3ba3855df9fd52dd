// The Node of a real host: its kernel, and the directory of the lease records.
#pragma once

#include <optional>
#include <string>

#include "common/net/host.hpp"
#include "common/net/lease.hpp"
#include "resmgr/lease/node.hpp"

namespace relevo::lease {

/// Passes each call to `common/net`.
class KernelNode final : public Node {
 public:
  /// `removals` is a socket from net::open_address_removals(), or -1. It must outlive this object.
  explicit KernelNode(const std::string& record_dir, int removals = -1)
      : record_dir_(record_dir), removals_(removals), records_(record_dir) {}

  [[nodiscard]] Instant now() const override;
  bool lock() override { return lock_.emplace(record_dir_).is_held(); }
  void unlock() override;
  const Records& read_records() override { return records_.read(); }
  bool are_records_current() override { return records_.is_current(); }
  void mark_given_up(const std::string& resource) override;

  Status list() override;
  const net::InterfaceAddresses& addresses() override { return *host().addresses(); }
  std::optional<int> interface_index(const std::string& name) override;
  Status set_lifetime(const InterfaceAddress& address, std::uint32_t seconds, const std::string& interface) override;
  Status add(const InterfaceAddress& address, const std::string& interface) override;
  Status remove(const InterfaceAddress& address, const std::string& interface) override;
  bool promote_secondaries(const std::string& interface) override;
  std::size_t detach_routes(const InterfaceAddress& address) override;
  void reattach_routes(const Address& ip) override;

  [[nodiscard]] bool reports_removals() const override { return removals_ >= 0; }
  [[nodiscard]] bool may_have_removals() const override;
  std::vector<Removal> read_removals() override;
  [[nodiscard]] bool has_network_manager() const override;

 private:
  net::Host& host() { return host_ ? *host_ : host_.emplace(); }

  std::string record_dir_;
  int removals_;
  net::LeaseRecords records_;
  std::optional<net::RenewalLock> lock_;
  std::optional<net::Host> host_;
};

}  // namespace relevo::lease
