// Finds the certificates that configuration files name, and reads their validity without a TLS library.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/takeover/comparison.hpp"

namespace relevo::doctor {

/// Returns the fingerprint and the validity of the first certificate in a PEM file. Returns nothing if there is none,
/// or if the file is a bundle of certificate authorities. The signature is not verified.
[[nodiscard]] std::optional<takeover::Certificate> read_pem_certificate(std::string_view text);

/// The functions with which the search reaches the host.
struct CertificateHost {
  /// Returns the start of a regular file, or an empty string.
  std::function<std::string(const std::string& path)> read;
  /// Returns the paths in a directory. The list is empty for any other path.
  std::function<std::vector<std::string>(const std::string& path)> list;
};

/// Returns the certificates that the words of the `files` name. A relative path is looked up in each of `directories`.
/// The member `resource` of the results is empty.
[[nodiscard]] std::vector<takeover::Certificate> find_certificates(const CertificateHost& host,
                                                                   const std::set<std::string>& files,
                                                                   const std::set<std::string>& directories);
/// Returns those certificates for which the files name no matching private key, except those of authorities.
/// An encrypted key may match any certificate.
[[nodiscard]] std::vector<takeover::Certificate> find_keyless_certificates(const CertificateHost& host,
                                                                           const std::set<std::string>& files,
                                                                           const std::set<std::string>& directories);

}  // namespace relevo::doctor
