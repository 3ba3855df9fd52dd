// Tests for reading certificates, and for finding them in configuration files.
#include <catch2/catch.hpp>

#include <map>

#include "resmgr/doctor/certificates.hpp"

namespace relevo::doctor {
namespace {

// OpenSSL has created these two, and has printed the expected values.
constexpr const char* authority_pem = R"(-----BEGIN CERTIFICATE-----
MIIBMDCB46ADAgECAhQy7GQ0tqAS2OPiKXNnC2OHDjPVkDAFBgMrZXAwDTELMAkG
A1UEAwwCY2EwIBcNMjcwMTA1MTIzMzExWhgPMjA1NDA1MjMxMjMzMTFaMA0xCzAJ
BgNVBAMMAmNhMCowBQYDK2VwAyEA3fsaqjFQXEScqpDeVofFDzasXVOjbgOHEzMt
K8Se2UqjUzBRMB0GA1UdDgQWBBQ/ATk2oUKgCA06vzz3Z9V56KIFgjAfBgNVHSME
GDAWgBQ/ATk2oUKgCA06vzz3Z9V56KIFgjAPBgNVHRMBAf8EBTADAQH/MAUGAytl
cANBABqsjqtnXsIwg27kCd82ai1djZ/CBgF/odvxUPXBl7rUiHppD2Pg+UXorAYP
0Z387utvMUF7v1RFH9Il4ZqNqQw=
-----END CERTIFICATE-----
)";
constexpr const char* server_pem = R"(-----BEGIN CERTIFICATE-----
MIHWMIGJAhRBWOFGltYJBp66VjtIld/yXALTFjAFBgMrZXAwDTELMAkGA1UEAwwC
Y2EwHhcNMjcwMTA1MTIzMzExWhcNMjcwNDA1MTIzMzExWjAPMQ0wCwYDVQQDDARz
aG9wMCowBQYDK2VwAyEAGFzKK8NAqB+O+Xg5cMkGBj971qaJZoKYA14/Cud+Qhsw
BQYDK2VwA0EALfnasmZWxNHVc643wwIME428CRoehQtNQP6qYQLr+xSLg+xjhYXy
l/rTOqCQ0SOSr5itkwYMelJJqGdpUqB1BQ==
-----END CERTIFICATE-----
)";

TEST_CASE("a certificate has the fingerprint and the dates that OpenSSL shows") {
  CHECK(read_pem_certificate(server_pem) ==
        takeover::Certificate{"", "", "79f921b05001722b1c261bc31c7a290f8e08b48a5600aacce154507f3c6cd8b0", 1799152391,
                              1806928391});
  // A date after 2049 has another encoding.
  CHECK(read_pem_certificate(authority_pem).value_or(takeover::Certificate()).not_after == 2663152391);
}

TEST_CASE("a chain counts as its first certificate, and a bundle of authorities does not count") {
  const std::string key = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";
  CHECK(read_pem_certificate(key + server_pem + authority_pem) == read_pem_certificate(server_pem));
  CHECK_FALSE(read_pem_certificate(std::string(authority_pem) + authority_pem));
  CHECK_FALSE(read_pem_certificate(key));
}

/// Returns the paths of the keyless certificates, for a configuration that names all the files.
std::vector<std::string> keyless_among(std::map<std::string, std::string> files) {
  std::string configuration;
  for (const auto& [path, text] : files) configuration += path.ends_with(".pem.key") ? "" : path + "\n";
  files["/etc/web.conf"] = configuration;
  const CertificateHost host{[&](const std::string& path) { return files[path]; },
                             [](const std::string&) { return std::vector<std::string>(); }};
  std::vector<std::string> paths;
  for (const auto& one : find_keyless_certificates(host, {"/etc/web.conf"}, {})) paths.push_back(one.path);
  return paths;
}

/// Returns a stand-in for the key of a certificate. Like a real one, it contains the public key.
std::string key_of(std::string certificate, const std::string& label = "PRIVATE KEY") {
  for (int i = 0; i < 2; ++i) certificate.replace(certificate.find("CERTIFICATE"), 11, label);
  return certificate;
}

TEST_CASE("a server's certificate needs its own key among the files that the configuration names") {
  using Paths = std::vector<std::string>;
  CHECK(keyless_among({{"/s.pem", server_pem}, {"/s.key", key_of(server_pem)}}).empty());
  CHECK(keyless_among({{"/s.pem", key_of(server_pem) + server_pem}}).empty());
  CHECK(keyless_among({{"/s.pem", server_pem}, {"/s.pem.key", key_of(server_pem)}}).empty());
  CHECK(keyless_among({{"/s.pem", server_pem}}) == Paths{"/s.pem"});
  CHECK(keyless_among({{"/s.pem", server_pem}, {"/s.key", key_of(authority_pem)}}) == Paths{"/s.pem"});
  CHECK(keyless_among({{"/s.pem", server_pem}, {"/s.key", key_of(authority_pem, "ENCRYPTED PRIVATE KEY")}}).empty());
}

TEST_CASE("an authority's certificate needs a key only if the configuration has a key without a certificate") {
  CHECK(keyless_among({{"/ca.pem", authority_pem}, {"/s.pem", server_pem}, {"/s.key", key_of(server_pem)}}).empty());
  CHECK(keyless_among({{"/self.pem", authority_pem}, {"/self.key", key_of(server_pem)}}).size() == 1);
}

TEST_CASE("a truncated certificate is not read") {
  const std::string text = server_pem;
  for (auto size = text.find('\n'); size < text.rfind("==\n"); ++size)
    CHECK_FALSE(read_pem_certificate(text.substr(0, size) + "\n-----END CERTIFICATE-----\n"));
}

TEST_CASE("the words of a configuration name certificates in the syntax of common servers") {
  std::map<std::string, std::string> files{
      {"/etc/web/web.conf",
       "ssl_certificate tls/relative.pem;\n# ssl_certificate /tls/comment.pem;\n"
       "ssl_cert = </tls/dovecot.pem\nsmtpd_tls_chain_files=/tls/key.pem,/tls/postfix.pem\n"
       "ssl_cert_file = '/tls/ssl-cert-snakeoil.pem'\ncert-file \"/tls/quoted.pem\";\n"
       "crt-base /base/\nbind :443 ssl crt /certs/ crt based\nroot /other\n"},
      {"/etc/web/sites-available/off", "/tls/unused.pem"},
      {"/etc/web/web.conf.bak", "/tls/unused.pem"}};
  std::set<std::string> configuration;
  for (const auto& [path, text] : files) configuration.insert(path);
  const std::vector<std::string> expected{"/base/based",      "/certs/a.pem",     "/etc/web/tls/relative.pem",
                                          "/tls/dovecot.pem", "/tls/postfix.pem", "/tls/quoted.pem"};
  for (const auto& path : expected) files[path] = server_pem;
  for (const auto* path :
       {"/tls/comment.pem", "/tls/unused.pem", "/tls/ssl-cert-snakeoil.pem", "/other/b.pem", "/certs/a.pem.issuer"})
    files[path] = server_pem;
  const auto list = [&](const std::string& directory) {
    std::vector<std::string> entries;
    for (const auto& [path, text] : files)
      if (path.starts_with(directory) && path != directory && !text.empty()) entries.push_back(path);
    return entries;
  };
  std::vector<std::string> found;
  for (const auto& one :
       find_certificates({[&](const std::string& path) { return files[path]; }, list}, configuration, {"/etc/web"}))
    found.push_back(one.path);
  CHECK(found == expected);
}

}  // namespace
}  // namespace relevo::doctor
