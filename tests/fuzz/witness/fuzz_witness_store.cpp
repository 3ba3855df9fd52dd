// Fuzz target: bytes as a credential file, as a packet of relevo-witness, as a URL and as the reply of a store.
#include <cstdint>
#include <cstdlib>

#include "common/config/saved_secret.hpp"
#include "membership/witnessd/reply.hpp"
#include "membership/witnessd/signature.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::witness;
  const relevo::BytesView bytes(data, size);
  const std::string text(relevo::as_text(bytes));
  // These values become parts of a request line or of a header.
  if (const auto key = parse_access_key(text); key && key->id.find_first_of(" \r\n") != std::string::npos) std::abort();
  if (const auto sas = parse_sas_token(text); sas && sas->query.find_first_of(" \r\n") != std::string::npos)
    std::abort();
  if (const auto token = relevo::config::api_token_in(text);
      token && token->find_first_of(" \r\n") != std::string::npos)
    std::abort();
  if (const auto password = relevo::config::password_in(text);
      password && password->find_first_of("\r\n") != std::string::npos)
    std::abort();
  if (object_url("https://host/" + text, "a/b").find_first_of(" \r\n?#") != std::string::npos) std::abort();
  if (const auto job = decode_job(bytes); job && !decode_job(encode(*job))) std::abort();
  (void)decode_result(bytes);
  (void)decode_known_store(bytes);
  const relevo::http::Reply denial{403, {{"date", text}}, text};
  (void)date_of(denial);
  if (interpret({}, denial).kind != Answer::Kind::failed) std::abort();
  return 0;
}
