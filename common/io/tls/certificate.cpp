// Creates and parses X.509 certificates with OpenSSL.
#include "common/io/certificate.hpp"

#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <array>
#include <ctime>
#include <memory>
#include <string_view>

#include "common/base/address.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace {

template <auto Free>
struct OpenSslDeleter {
  template <class T>
  void operator()(T* p) const {
    Free(p);
  }
};
using Key = std::unique_ptr<EVP_PKEY, OpenSslDeleter<EVP_PKEY_free>>;
using X509Certificate = std::unique_ptr<X509, OpenSslDeleter<X509_free>>;
using Bio = std::unique_ptr<BIO, OpenSslDeleter<BIO_free>>;

constexpr const char* own_subject = "relevo";

/// Adds the subjectAltName extension, which is the only place where browsers look for names.
/// Host names that would break OpenSSL's list syntax are skipped.
bool add_names(X509* certificate, const std::vector<std::string>& names) {
  std::string text;
  for (const auto& name : names) {
    if (name.find_first_of(",:\n") != std::string::npos && !parse_ip(name)) continue;
    text += fmt::format("{}{}:{}", text.empty() ? "" : ",", parse_ip(name) ? "IP" : "DNS", name);
  }
  if (text.empty()) return true;
  const std::unique_ptr<X509_EXTENSION, OpenSslDeleter<X509_EXTENSION_free>> extension(
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, text.c_str()));
  return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

/// Apple's systems reject a server certificate without this extension.
bool add_server_usage(X509* certificate) {
  const std::unique_ptr<X509_EXTENSION, OpenSslDeleter<X509_EXTENSION_free>> extension(
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_ext_key_usage, "serverAuth"));
  return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

std::string bio_text(BIO* memory) {
  char* data = nullptr;
  const auto size = BIO_get_mem_data(memory, &data);
  return {data, static_cast<std::size_t>(size)};
}

}  // namespace

Result<Certificate> make_certificate(const std::vector<std::string>& names, int days) {
  const Key key(EVP_EC_gen("P-256"));
  const X509Certificate created(X509_new());
  std::uint32_t number = 0;
  if (!key || !created || RAND_bytes(reinterpret_cast<unsigned char*>(&number), sizeof number) != 1)
    return fail(msg::io::generate_key_failed());
  auto* c = created.get();
  auto* subject = X509_get_subject_name(c);
  const auto* name = reinterpret_cast<const unsigned char*>(own_subject);
  // Version 2 means X.509 v3. The validity begins one day ago, to allow for clients whose clock is behind.
  const bool good =
      X509_set_version(c, 2) == 1 && ASN1_INTEGER_set(X509_get_serialNumber(c), static_cast<long>(number)) == 1 &&
      X509_gmtime_adj(X509_getm_notBefore(c), -86400) != nullptr &&
      X509_gmtime_adj(X509_getm_notAfter(c), 86400L * days) != nullptr && X509_set_pubkey(c, key.get()) == 1 &&
      X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_ASC, name, -1, -1, 0) == 1 &&
      X509_set_issuer_name(c, subject) == 1 && add_names(c, names) && add_server_usage(c) &&
      X509_sign(c, key.get(), EVP_sha256()) > 0;
  const Bio certificate_text(BIO_new(BIO_s_mem())), key_text(BIO_new(BIO_s_mem()));
  if (!good || PEM_write_bio_X509(certificate_text.get(), c) != 1 ||
      PEM_write_bio_PKCS8PrivateKey(key_text.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) != 1)
    return fail(msg::io::generate_certificate_failed());
  return Certificate{bio_text(certificate_text.get()), bio_text(key_text.get())};
}

Result<CertificateInfo> read_certificate(const std::string& certificate) {
  const Bio text(BIO_new_mem_buf(certificate.data(), static_cast<int>(certificate.size())));
  const X509Certificate read(text ? PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr) : nullptr);
  tm end{};
  if (!read || ASN1_TIME_to_tm(X509_get0_notAfter(read.get()), &end) != 1)
    return fail(ErrorKind::invalid, msg::io::invalid_certificate());
  const auto* subject = X509_get_subject_name(read.get());
  std::array<char, 64> name{};
  const bool is_ours = X509_NAME_entry_count(subject) == 1 &&
                       X509_NAME_get_text_by_NID(subject, NID_commonName, name.data(), name.size()) > 0 &&
                       std::string_view(name.data()) == own_subject &&
                       X509_NAME_cmp(subject, X509_get_issuer_name(read.get())) == 0;
  return CertificateInfo{{timegm(&end)}, is_ours};
}

}  // namespace relevo::io
