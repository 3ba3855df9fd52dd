// Replicates the keys that encrypt secret parameters. docs/internals/secrets.md has the safety argument.
//
// The keys are not part of the replica. They are only ever added, so each member keeps the union of all that it has
// received. A sync therefore loses no key, whichever CIB wins.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/secret.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::controller {

Answer Controller::Impl::share_secret_keys(SecretKeys&& request, Turn& turn) {
  if (!std::ranges::all_of(request.keys, secrets::is_key)) return Error{msg::secret::invalid_key(), ErrorKind::invalid};
  if (!sync.is_synced()) return Error{msg::controller::synchronizing(), ErrorKind::try_again};
  // The keys are added at once. If the message is lost with the membership connection, the next sync sends them.
  heard(membership.me(), std::move(request), turn);
  send(SecretKeys{secret_keys}, turn);
  return Done{};
}

void Controller::Impl::heard(const groups::Member&, SecretKeys&& m, Turn& turn) {
  // A later release may have keys of another form.
  std::erase_if(m.keys, [](const auto& key) { return !secrets::is_key(key); });
  secret_keys.merge(m.keys);
  turn.out.secret_keys = secret_keys;
}

}  // namespace relevo::controller
