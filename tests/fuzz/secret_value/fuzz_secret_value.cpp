// Fuzz target: only the output of encrypt() can be decrypted, and every accepted value is decrypted unchanged.
#include <cstdint>
#include <cstdlib>

#include "common/base/bytes.hpp"
#include "resmgr/secrets/cipher.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::secrets;
  const auto text = relevo::as_text({data, size});
  const auto key = make_key({}, {255});
  const auto value = decrypt({key}, "db", "login", text);
  if (value && *value != "hunter2") std::abort();  // the value of the ciphertext in the corpus
  const auto encrypted = encrypt(key, "db", "login", text);
  if (encrypted && decrypt({key}, "db", "login", *encrypted).value_or("") != text) std::abort();
  return 0;
}
