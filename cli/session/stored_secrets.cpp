// Combines the key files of this node with the CIB of a session.
#include "cli/session/stored_secrets.hpp"

#include "common/message/codes/secret.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/secrets/parameters.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::cli::session {
namespace {

std::string_view stored_form(const cib::Document& document, std::string_view resource, std::string_view parameter) {
  return secrets::encrypted_value(xml::find(document.section("resources"), "primitive", resource), parameter);
}

}  // namespace

std::string secret_from_file(std::string text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  if (text.ends_with('\n')) text.resize(text.size() - (text.ends_with("\r\n") ? 2 : 1));
  return text;
}

Status share_secret_keys(Session& session, const secrets::Keys& keys) {
  if (!session.live()) return fail(ErrorKind::unsupported, msg::secret::needs_cluster());
  const auto answer = session.client().share_secret_keys(keys);
  if (answer) return {};
  // A daemon of an earlier release does not know the request, and sends its errors without a code.
  if (answer.error().kind == ErrorKind::invalid && answer.error().reason.code().empty())
    return fail(ErrorKind::unsupported, msg::secret::needs_upgrade(session.snapshot().local_node));
  return pass(answer.error());
}

Result<secrets::Keys> prepare_secret_keys(Session& session, const io::Root& root) {
  // This request has no keys. If the cluster refuses it, no key file is created.
  if (auto allowed = share_secret_keys(session, {}); !allowed) return pass(allowed.error());
  auto keys = secrets::load_or_create_keys(root);
  if (!keys) return pass(keys.error());
  if (auto shared = share_secret_keys(session, *keys); !shared) return pass(shared.error());
  return keys;
}

Result<std::string> read_secret(const io::Root& root, const cib::Document& document, std::string_view resource,
                                std::string_view parameter) {
  const auto stored = stored_form(document, resource, parameter);
  const auto keys = stored == model::secret_placeholder ? secrets::Keys{} : secrets::load_keys(root);
  if (!keys) return pass(keys.error());
  return secrets::decrypt(*keys, resource, parameter, stored);
}

Result<std::string> encrypt_secret(Session& session, const io::Root& root, pugi::xml_node primitive,
                                   std::string_view parameter, std::string_view value) {
  if (auto ok = secrets::check_secret(primitive, parameter, value); !ok) return pass(ok.error());
  const auto keys = prepare_secret_keys(session, root);
  if (!keys) return pass(keys.error());
  const auto resource = xml::attribute_or(primitive, "id");
  const auto stored = stored_form(session.document(), resource, parameter);
  if (secrets::decrypt(*keys, resource, parameter, stored).value_or("") == value) return std::string(stored);
  return secrets::encrypt(*keys->rbegin(), resource, parameter, value);
}

}  // namespace relevo::cli::session
