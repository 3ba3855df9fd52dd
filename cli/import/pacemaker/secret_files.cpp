// Pacemaker keeps a value on one line in RESOURCE/PARAMETER, and its MD5 digest in RESOURCE/PARAMETER.sign.
#include "cli/import/pacemaker/secret_files.hpp"

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/secret.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/secrets/parameters.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::cli::migrate {
namespace {

/// Source: experiments with crm_resource of Pacemaker 2.1.5, which cannot load a longer value.
constexpr std::size_t max_pacemaker_secret_bytes = 254;

/// A secret parameter, with its value or the reason why it cannot be migrated.
struct MigratedSecret {
  pugi::xml_node primitive;
  std::string resource, parameter;
  Result<std::string> value{};
};
using SecretReader = Result<std::string> (*)(const io::Root&, const MigratedSecret&);

std::string secret_directory(const io::Root& root, const MigratedSecret& secret) {
  return fmt::format("{}/var/lib/pacemaker/lrm/secrets/{}", root.prefix, secret.resource);
}

std::string secret_path(const io::Root& root, const MigratedSecret& secret) {
  return fmt::format("{}/{}", secret_directory(root, secret), secret.parameter);
}

/// Returns the part of a file that Pacemaker uses: its first line without trailing white space.
std::string first_line_trimmed(const std::string& text) {
  const auto line = text.substr(0, text.find('\n'));
  return line.substr(0, line.find_last_not_of(" \t\r\v\f") + 1);
}

Result<std::string> read_from_pacemaker(const io::Root& root, const MigratedSecret& secret) {
  const auto path = secret_path(root, secret);
  const auto text = io::read_file(path, secrets::max_value_bytes + 1);
  if (!text) return pass(text.error());
  const auto digest = io::read_file(path + ".sign", 4096);
  if (!digest) return pass(digest.error());
  auto value = first_line_trimmed(*text);
  if (model::md5_hex(value) != trim(*digest)) return fail(ErrorKind::invalid, msg::secret::checksum_mismatch(path));
  return value;
}

Result<std::string> read_from_relevo(const io::Root& root, const MigratedSecret& secret) {
  const auto keys = secrets::load_keys(root);
  if (!keys) return pass(keys.error());
  auto value = secrets::decrypt(*keys, secret.resource, secret.parameter,
                                secrets::encrypted_value(secret.primitive, secret.parameter));
  if (value && (value->size() > max_pacemaker_secret_bytes || first_line_trimmed(*value) != *value))
    return fail(ErrorKind::invalid, msg::secret::unfit_for_pacemaker(max_pacemaker_secret_bytes));
  return value;
}

std::vector<MigratedSecret> read_secrets(const io::Root& root, const cib::Document& document, SecretReader read) {
  std::vector<MigratedSecret> all;
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    for (const auto& name : secrets::secret_parameters(primitive)) {
      MigratedSecret secret{primitive, std::string(xml::attribute_or(primitive, "id")), name};
      secret.value = read(root, secret);
      const auto ok = secret.value ? secrets::check_secret(primitive, name, *secret.value) : pass(secret.value.error());
      if (!ok)
        secret.value = fail(ok.error().kind, msg::secret::cannot_migrate(secret.resource, name, ok.error().reason));
      all.push_back(std::move(secret));
    }
  return all;
}

Findings secret_failures(const std::vector<MigratedSecret>& all) {
  Findings out;
  for (const auto& secret : all)
    if (!secret.value)
      out.push_back({Severity::fail, secret.value.error().reason, msg::secret::remedy_set_or_unstash()});
  return out;
}

}  // namespace

Findings check_secret_import(const io::Root& root, const cib::Document& document) {
  const auto all = read_secrets(root, document, read_from_pacemaker);
  auto out = secret_failures(all);
  if (!all.empty()) out.push_back({Severity::warn, msg::secret::one_value_for_all_nodes(), msg::secret::remedy_sync()});
  return out;
}

Findings check_secret_export(const io::Root& root, const cib::Document& document) {
  return secret_failures(read_secrets(root, document, read_from_relevo));
}

Result<cib::Document> import_secrets(const io::Root& root, const cib::Document& document) {
  const edit::Draft draft(document);
  for (const auto& secret : read_secrets(root, draft.document(), read_from_pacemaker)) {
    if (!secret.value) return pass(secret.value.error());
    // Each node creates its own key. The first sync gives all keys to all nodes, and selects one CIB.
    const auto keys = secrets::load_or_create_keys(root);
    if (!keys) return pass(keys.error());
    const auto encrypted = secrets::encrypt(*keys->rbegin(), secret.resource, secret.parameter, *secret.value);
    if (!encrypted) return pass(encrypted.error());
    edit::update_block(draft, secret.primitive, "meta_attributes",
                       {{std::string(model::secret_attribute_prefix) + secret.parameter, *encrypted}});
  }
  return draft.document().clone();
}

Result<cib::Document> export_secrets(const io::Root& root, const cib::Document& document) {
  for (const auto& secret : read_secrets(root, document, read_from_relevo)) {
    if (!secret.value) return pass(secret.value.error());
    const auto path = secret_path(root, secret);
    auto done = io::make_directories(secret_directory(root, secret), 0700);
    if (done) done = io::write_file_durably(path, *secret.value + "\n", 0600);
    if (done) done = io::write_file_durably(path + ".sign", model::md5_hex(*secret.value) + "\n", 0600);
    if (!done) return pass(done.error());
  }
  auto exported = document.clone();
  secrets::remove_encrypted_values(exported);
  return exported;
}

}  // namespace relevo::cli::migrate
