// Creates and inspects self-signed certificates, for TLS servers that have none from a certificate authority.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::io {

/// A certificate and its private key, both in PEM format.
struct Certificate {
  std::string certificate, key;
};

/// Creates a self-signed certificate with a new P-256 key. `names` are the host names and IP addresses it is valid for.
Result<Certificate> make_certificate(const std::vector<std::string>& names, int days);

/// The properties of a certificate that decide whether it must be renewed.
struct CertificateInfo {
  WallTime expires_at;        ///< the expiry time
  bool is_generated = false;  ///< it comes from make_certificate(), not from the administrator or an authority
};
/// Parses a certificate in PEM format. Fails with `invalid` if the text is not a certificate.
Result<CertificateInfo> read_certificate(const std::string& certificate);

}  // namespace relevo::io
