// Manages the TLS certificate of the web UI. All hosts present the same certificate, which is either self-signed or
// installed by the administrator.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/hostd/daemon/replicator.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/certificate.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Creates, renews and installs the certificate in the shared data, and makes the TLS server use it.
class WebCertificate {
 public:
  /// Makes the TLS server present a certificate on new connections. Errors: the server cannot use the certificate.
  using Activate = std::function<Status(const io::Certificate&)>;

  WebCertificate(io::Loop& loop, SharedData& shared_data, HelperClient& helper, Replicator& replicator,
                 Activate activate);
  WebCertificate(const WebCertificate&) = delete;
  WebCertificate& operator=(const WebCertificate&) = delete;

  /// Makes the TLS server use the certificate in the shared data, if there is one.
  void load();
  /// Returns the certificate in the shared data. It is empty if there is none yet.
  [[nodiscard]] io::Certificate current() const;
  /// Creates a self-signed certificate if there is none, or if the current self-signed one is about to expire.
  ///
  /// Warning: a call before the initial synchronization can replace the valid certificate of the other hosts.
  void create_if_needed();
  /// Replaces the current certificate with a new self-signed one.
  void create(std::function<void(Status)> done);
  /// Creates a new self-signed certificate if the current one lacks the name of any host. `nodes` has the names and
  /// addresses of the new nodes. A certificate that the administrator installed is kept.
  void extend(const std::vector<std::string>& nodes, std::function<void()> done);
  /// Returns whether the administrator installed the certificate. No host can renew such a certificate.
  [[nodiscard]] bool is_custom() const;

  /// Replies with the certificate, and in `missing` with the names that it lacks. A name that appears later does not
  /// cause a renewal, because each new certificate makes browsers warn again.
  void describe(const Respond<CertificateState>& respond);
  /// Creates a new self-signed certificate with the `added` names and the usual ones. Later certificates
  /// also include these names, until a request gives other names.
  void renew(const Names& added, const Respond<CertificateState>& respond);
  /// Installs the administrator's certificate and key on all hosts.
  void install(const CertificateAndKey& files, const Respond<>& respond);
  /// Sends the certificate to all other hosts, and fails if one of them cannot be reached.
  void distribute(const Respond<>& respond);

 private:
  [[nodiscard]] bool needs_certificate() const;
  /// Creates a self-signed certificate for `names`, stores it in the shared data, and starts to use it.
  Status issue(const std::vector<std::string>& names);
  [[nodiscard]] std::vector<std::string> all_reachable_names(std::vector<std::string> names) const;
  [[nodiscard]] std::vector<std::string> certificate_names() const;

  io::Loop& loop_;
  SharedData& shared_data_;
  HelperClient& helper_;
  Replicator& replicator_;
  Activate activate_;
  io::Timer retry_timer_;
  bool is_creating_ = false;        ///< whether create_if_needed() is waiting for the helper
  std::string active_certificate_;  ///< the certificate that the TLS server presents
};

}  // namespace relevo::cli::hostd
