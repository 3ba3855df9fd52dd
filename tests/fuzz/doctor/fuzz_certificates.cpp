// Reads any bytes as a certificate in DER and in PEM, and as a configuration file that names certificates.
#include <fmt/format.h>
#include <sodium.h>

#include <cstdlib>

#include "resmgr/doctor/certificates.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  std::string base64(sodium_base64_encoded_len(size, sodium_base64_VARIANT_ORIGINAL), '\0');
  sodium_bin2base64(base64.data(), base64.size(), data, size, sodium_base64_VARIANT_ORIGINAL);
  base64.pop_back();
  // Each certificate that is read must also be published.
  if (const auto certificate =
          doctor::read_pem_certificate("-----BEGIN CERTIFICATE-----" + base64 + "-----END CERTIFICATE-----")) {
    const takeover::Comparison comparison{{*certificate}, {}};
    if (takeover::decode_comparison(takeover::encode_comparison(comparison, SIZE_MAX)) != comparison) std::abort();
  }
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto read = [&](const std::string& path) { return path.size() < 8 ? text : std::string(); };
  const auto list = [](const std::string& path) { return std::vector{path + "/entry"}; };
  (void)doctor::find_certificates({read, list}, {"/etc/a"}, {"/etc"});
  const auto pair =
      fmt::format("-----BEGIN CERTIFICATE-----{0}-----END CERTIFICATE-----PRIVATE KEY-----{0}-----END", base64);
  for (const auto& content : {text, pair}) {
    const auto read_pair = [&](const std::string& path) { return path == "/etc/a" ? "/pair" : content; };
    (void)doctor::find_keyless_certificates({read_pair, list}, {"/etc/a"}, {});
  }
  return 0;
}
