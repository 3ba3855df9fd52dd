// Each subcommand that changes a secret makes exactly one change of the CIB.
#include "cli/commands/secret/actions.hpp"

#include <functional>

#include "cli/session/secrets.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/output.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/secret.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/parameters.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/secrets/parameters.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::cli::secret {
namespace {

using session::Session;

/// The state of a parameter after a change. An empty text is removed from the CIB.
struct NewState {
  std::string parameter_value, encrypted;
};
using StateBuilder = std::function<Result<NewState>(Session&, pugi::xml_node primitive)>;

Result<pugi::xml_node> find_primitive(const cib::Document& document, const Request& request) {
  auto resource = edit::find_resource(document, request.resource);
  if (resource && std::string_view(resource->name()) != "primitive")
    return fail(ErrorKind::invalid, msg::secret::not_a_primitive(request.resource));
  return resource;
}

Status require_secret(pugi::xml_node primitive, const Request& request) {
  const bool is_secret = request.value_only ? secrets::encrypted_values(primitive).contains(request.parameter)
                                            : secrets::secret_parameters(primitive).contains(request.parameter);
  if (is_secret) return {};
  return fail(ErrorKind::not_found, msg::secret::not_secret(request.resource, request.parameter));
}

Status change_parameter(const Request& request, const StateBuilder& build) {
  auto session = Session::open_for_tool(request.root);
  if (!session) return pass(session.error());
  return session->update(secrets::client_name, [&]() -> Result<cib::Edit> {
    const auto& document = session->document();
    const auto primitive = find_primitive(document, request);
    if (!primitive) return pass(primitive.error());
    const auto state = build(*session, *primitive);
    if (!state) return pass(state.error());
    cib::Edit edit;
    if (!request.value_only)
      edit.operations =
          cib::edit::set_instance_attributes(document, request.resource, {{request.parameter, state->parameter_value}});
    for (auto& operation : secrets::store_value(document, request.resource, request.parameter, state->encrypted))
      edit.operations.push_back(std::move(operation));
    return edit;
  });
}

/// A mistyped name would store the new password and leave the real one unchanged.
Status check_parameter_name(const cib::Document& document, pugi::xml_node primitive, const Request& request) {
  if (request.value_only || secrets::secret_parameters(primitive).contains(request.parameter)) return {};
  const auto agent = edit::agent_of(primitive);
  const auto known = metadata::ask_agent(agent);
  if (!known) return {};  // this node may not have the agent
  edit::EditResult result;
  edit::check_parameters({document, request.force}, request.resource, agent, *known,
                         {{request.parameter, std::string(model::secret_placeholder)}}, false, result);
  for (const auto& warning : result.warnings) print_warning(warning);
  return result.errors.empty() ? Status() : fail(ErrorKind::invalid, result.errors.front());
}

Result<NewState> encrypted_state(Session& session, pugi::xml_node primitive, const Request& request,
                                 const std::string& value) {
  auto encrypted = session::encrypt_secret(session, io::find_root(request.root), primitive, request.parameter, value);
  if (!encrypted) return pass(encrypted.error());
  return NewState{std::string(model::secret_placeholder), std::move(*encrypted)};
}

/// Returns the cluster's CIB, or the copy on this node's disk while the cluster is stopped.
Result<cib::Document> current_cib(const Request& request) {
  const auto opened = Session::open_for_tool(request.root);
  if (opened) return opened->document().clone();
  const auto root = io::find_root(request.root);
  if (opened.error().kind != ErrorKind::not_connected || !io::file_exists(root.cib_file())) return pass(opened.error());
  return session::read_stored_cib(root);
}

Result<std::string> value_in(const cib::Document& document, const Request& request) {
  const auto primitive = find_primitive(document, request);
  if (!primitive) return pass(primitive.error());
  if (auto ok = require_secret(*primitive, request); !ok) return pass(ok.error());
  return session::read_secret(io::find_root(request.root), document, request.resource, request.parameter);
}

Result<std::string> current_value(const Request& request) {
  return current_cib(request).and_then([&](const cib::Document& document) { return value_in(document, request); });
}

}  // namespace

Status set_secret(const Request& request) {
  return change_parameter(request, [&](Session& session, pugi::xml_node primitive) -> Result<NewState> {
    if (auto known = check_parameter_name(session.document(), primitive, request); !known) return pass(known.error());
    return encrypted_state(session, primitive, request, request.value);
  });
}

Status print_secret(const Request& request) {
  const auto value = current_value(request);
  if (!value) return pass(value.error());
  print_line(*value);
  return {};
}

Status verify_secret(const Request& request) {
  const auto value = current_value(request);
  return value ? Status() : pass(value.error());
}

Status stash_secret(const Request& request) {
  auto done = change_parameter(request, [&](Session& session, pugi::xml_node primitive) -> Result<NewState> {
    const auto pairs = cib::edit::resource_pairs(session.document(), request.resource, "instance_attributes");
    const auto value = cib::edit::pair_value(pairs, request.parameter);
    if (!value || model::needs_decryption(*value))
      return fail(value ? ErrorKind::exists : ErrorKind::not_found,
                  msg::secret::nothing_to_stash(request.resource, request.parameter));
    return encrypted_state(session, primitive, request, *value);
  });
  if (done) print_warning(msg::secret::plain_text_remains(request.parameter));
  return done;
}

Status unstash_secret(const Request& request) {
  return change_parameter(request, [&](Session& session, pugi::xml_node) -> Result<NewState> {
    const auto value = value_in(session.document(), request);
    if (!value) return pass(value.error());
    if (model::replace_invalid_bytes(*value) != *value)
      return fail(ErrorKind::invalid, msg::secret::value_not_xml(request.parameter));
    return NewState{*value, ""};
  });
}

Status delete_secret(const Request& request) {
  return change_parameter(request, [&](Session&, pugi::xml_node primitive) -> Result<NewState> {
    if (auto ok = require_secret(primitive, request); !ok) return pass(ok.error());
    return NewState{};
  });
}

Status list_secrets(const Request& request) {
  const auto document = current_cib(request);
  if (!document) return pass(document.error());
  const auto keys = secrets::load_keys(io::find_root(request.root));
  if (!keys) return pass(keys.error());
  for (const auto& primitive : edit::primitives_in(document->section("resources"))) {
    const auto id = xml::attribute_or(primitive, "id");
    const auto names = secrets::secret_parameters(primitive);
    for (const auto& name : names) {
      const auto value = secrets::decrypt(*keys, id, name, secrets::encrypted_value(primitive, name));
      say("{} {} {}", id, name, value ? "ok" : "unusable: " + value.error().message);
    }
    for (const auto& [name, value] : secrets::encrypted_values(primitive))
      if (!names.contains(name)) say("{} {} unused", id, name);
  }
  return {};
}

Status sync_keys(const Request& request) {
  auto opened = Session::open_for_tool(request.root);
  if (!opened) return pass(opened.error());
  const auto keys = secrets::load_keys(io::find_root(request.root));
  if (!keys) return pass(keys.error());
  if (auto shared = session::share_secret_keys(*opened, *keys); !shared) return shared;
  // A node writes its keys together with a new version of the configuration.
  return opened->apply({{cib::Verb::bump, "", ""}}, secrets::client_name);
}

Status rotate_key(const Request& request) {
  // The first sync restores lost key files, so that the new key is the newest in the cluster.
  if (auto synced = sync_keys(request); !synced) return synced;
  const auto keys = secrets::add_key(io::find_root(request.root));
  if (!keys) return pass(keys.error());
  if (auto synced = sync_keys(request); !synced) return synced;
  say("Key {} now encrypts new values. Existing values keep their key.", secrets::key_id(*keys->rbegin()));
  return {};
}

}  // namespace relevo::cli::secret
