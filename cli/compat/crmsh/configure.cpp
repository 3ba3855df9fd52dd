// The command table of the `configure` level, and the commands that do not handle configuration text.
#include "cli/compat/crmsh/configure.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "cli/admin/cib/agent_meta.hpp"
#include "cli/admin/resource/location.hpp"
#include "cli/compat/crmsh/checks.hpp"
#include "cli/compat/crmsh/configure_text.hpp"
#include "cli/compat/crmsh/language/load.hpp"
#include "cli/compat/crmsh/language/modify.hpp"
#include "cli/compat/crmsh/language/references.hpp"
#include "cli/compat/crmsh/language/resource_state.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Reports a resource that the cluster will stop because it is deleted or renamed.
void check_is_stopped(const PendingCib& pending, Element object, edit::EditResult& result) {
  if (!has_tag(object, {"primitive"}) || !edit::find_resource(pending.committed(), name_of(object))) return;
  if (!resource_admin::active_nodes(pending.session(), name_of(object)).empty())
    add_finding(result, Severity::doubtful, msg::crm::resource_active(name_of(object)));
}

Status delete_objects(PendingCib& pending, const Words& words) {
  auto names = words;
  const bool is_forced = std::erase(names, "--force") + std::erase(names, "-f") > 0;
  if (names.empty()) return fail(ErrorKind::invalid, msg::crm::statement_incomplete("ID"));
  return pending.change([&](edit::Draft& draft, edit::EditResult& result) -> Status {
    for (const auto& name : names) {
      const auto original = find_object(pending.document(), name);
      if (!original && !edit::id_exists(pending.document(), name)) return pass(original.error());
      if (!original) {  // a part of an object, such as an operation
        erase_element(
            draft.document().configuration().find_node([&](Element part) { return attr(part, "id") == name; }));
        continue;
      }
      // An earlier argument may have deleted the object already.
      const auto object = find_object(draft.document(), key_of(*original));
      if (!object || type_of(*object) != type_of(*original)) continue;
      if (has_tag(*object, {"primitive"})) result.info.push_back(msg::edit::deleting_resource(name));
      const auto parent = object->parent();
      const bool is_bundled = has_tag(*object, {"primitive"}) && has_tag(parent, {"bundle"});
      delete_object(draft, *object, result);
      // As in crmsh, a bundle is deleted with its primitive. `load` and `edit` can keep a bundle without one.
      if (!is_bundled) continue;
      result.info.push_back(msg::crm::dependent_deleted("bundle", name_of(parent)));
      delete_object(draft, parent, result);
    }
    for (const auto object : is_forced ? Elements() : objects_of(pending.document()))
      if (has_tag(object, {"primitive"}) && !find_primitive(draft.document(), name_of(object)))
        check_is_stopped(pending, object, result);
    return {};
  });
}

Status rename_command(PendingCib& pending, const Words& words) {
  return pending.change([&](edit::Draft& draft, edit::EditResult& result) {
    check_is_stopped(pending, find_object(draft.document(), words[0]).value_or(Element()), result);
    return rename_object(draft, words[0], words[1]);
  });
}

Status erase_objects(PendingCib& pending, const Words& words) {
  return pending.change([&](edit::Draft& draft, edit::EditResult& result) {
    if (words.empty())
      for (const auto object : objects_of(draft.document())) check_is_stopped(pending, object, result);
    for (auto section : children_of(draft.document().configuration()))
      if (has_tag(section, {"nodes"}) != words.empty()) section.remove_children();
    return Status();
  });
}

Status set_command(PendingCib& pending, const Words& words) {
  return pending.change([&](edit::Draft& draft, edit::EditResult&) { return set_by_path(draft, words[0], words[1]); });
}

Status modgroup_command(PendingCib& pending, const Words& words) {
  return pending.change([&](edit::Draft& draft, edit::EditResult&) { return modify_group(draft, words); });
}

Status default_timeouts(PendingCib& pending, const Words& words) {
  return pending.change([&](edit::Draft& draft, edit::EditResult&) -> Status {
    for (const auto& id : words) {
      const auto primitive = find_primitive(draft.document(), id);
      if (!primitive) return pass(primitive.error());
      const auto described = metadata_of(edit::agent_of(*primitive));
      if (!described) return pass(described.error());
      if (auto done = set_default_timeouts(draft, *primitive, *described); !done) return done;
    }
    return {};
  });
}

Status validate_resource(PendingCib& pending, const Words& words) {
  const auto primitive = find_primitive(pending.document(), words[0]);
  if (!primitive) return pass(primitive.error());
  auto parameters = secrets::with_encrypted_values(*primitive, parameters_of(pending.document(), *primitive));
  parameters.merge(metadata::parameters_from_environment());
  parameters.merge(cib_admin::validation_meta(pending.document(), words[0]));
  return metadata::validate_by_agent(edit::agent_of(*primitive), words[0], {parameters.begin(), parameters.end()});
}

Status get_property(PendingCib& pending, const Words& words) {
  auto names = words;
  const bool as_boolean = std::erase(names, "-t") + std::erase(names, "--true") > 0;
  if (names.empty()) fmt::print("{}\n", join(model::names_of(model::cluster_options()), "\n"));
  for (const auto& name : names) {
    auto value = cib::property(pending.document(), name);
    if (const auto* option = model::find_option(model::cluster_options(), model::canonical_name(name));
        !value && option != nullptr)
      value = option->default_value;
    if (as_boolean) value = parse_bool(value.value_or("")).value_or(false) ? "true" : "false";
    if (!value)
      return fail(
          ErrorKind::not_found,
          msg::crm::property_unknown(name, edit::suggestion_suffix(name, model::names_of(model::cluster_options()))));
    fmt::print("{}\n", *value);
  }
  return {};
}

/// Returns the names of Pacemaker's schemas, from the oldest to the newest.
Words schema_names() {
  Words names;
  for (const auto& [major, last_minor] : {std::pair{1, 3}, std::pair{2, 10}, std::pair{3, 10}, std::pair{4, 0}})
    for (int minor = 0; minor <= last_minor; ++minor) names.push_back(fmt::format("pacemaker-{}.{}", major, minor));
  return names;
}

Status schema_command(PendingCib& pending, const Words& words) {
  if (words.empty()) {
    fmt::print("{}\n", attr(pending.document().root(), "validate-with"));
    return {};
  }
  const auto names = schema_names();
  if (!has_word(names, words[0]))
    return fail(ErrorKind::invalid, msg::crm::schema_unknown(words[0], names.front(), names.back()));
  return pending.change([&](edit::Draft& draft, edit::EditResult&) {
    xml::set_attribute(draft.document().root(), "validate-with", words[0]);
    return Status();
  });
}

/// Raises the schema to that of a new CIB. Relevo reads old syntax directly, so no element changes.
Status upgrade_schema(PendingCib& pending, const Words& words) {
  const auto names = schema_names();
  const auto target = attr(cib::Document().root(), "validate-with");
  if (std::find(names.begin(), names.end(), attr(pending.document().root(), "validate-with")) >=
      std::find(names.begin(), names.end(), target))
    return {};
  if (words.empty() && !is_enabled("force"))
    return fail(ErrorKind::invalid, msg::crm::usage("configure upgrade force"));
  return schema_command(pending, {target});
}

Status verify_pending(PendingCib& pending, const Words& /*words*/) {
  edit::EditResult result;
  if (preference("check_frequency") != "never")
    check_changes(pending.committed(), pending.document(), pending.session().live(), result);
  const auto findings = relevo::explain::verify_configuration(pending.document().text(), io::local_now());
  for (const auto& finding : findings)
    fmt::print(stderr, "{}: {}\n", finding.level >= Level::error ? "ERROR" : "WARNING", finding.message);
  if (relevo::explain::exit_code(findings) != 0) result.add_error(msg::crm::verify_failed());
  return report_notices(result);
}

Status preview_pending(PendingCib& pending, const Words& words) {
  for (const auto& word : words) {
    if (is_one_of(word, {"nograph", "actions"})) continue;  // the preview always lists the actions without a graph
    if (!is_one_of(word, {"scores", "utilization"}) && word.find_first_not_of('v') != std::string::npos)
      return fail(ErrorKind::invalid, msg::crm::unexpected_word(word));
    report_warning(msg::crm::option_without_effect(word));
  }
  return pending.preview();
}

Status commit_pending(PendingCib& pending, const Words& words) {
  for (const auto& word : words)
    if (!is_one_of(word, {"force", "replace"})) return fail(ErrorKind::invalid, msg::crm::unexpected_word(word));
  if (has_word(words, "replace")) report_warning(msg::crm::option_without_effect("replace"));
  return pending.commit(has_word(words, "force"));
}

Status discard_pending(PendingCib& pending, const Words& /*words*/) {
  pending.discard();
  return {};
}

using ConfigureCommand = BasicCommand<Status (*)(PendingCib&, const Words&)>;

const std::vector<ConfigureCommand>& configure_table() {
  static const std::vector<ConfigureCommand> table{
      {"show", "[xml] [ID...]", "", show_objects},
      {"save", "[xml] [ID...] FILE", "", save_objects},
      {"load", "[xml] replace|update|push FILE", "", load_objects},
      {"edit", "[xml] [ID...]", "", edit_objects},
      {"filter", "COMMAND [xml] [ID...]", "", filter_objects},
      {"delete,del,rm,remove", "[--force] ID...", "", delete_objects},
      {"rename", "ID NEW", "", rename_command},
      {"erase", "[nodes]", "", erase_objects},
      {"set", "PATH VALUE", "", set_command},
      {"modgroup", "RESOURCE add|remove RESOURCE [after|before RESOURCE]", "", modgroup_command},
      {"default-timeouts", "RESOURCE...", "", default_timeouts},
      {"validate-all", "RESOURCE", "", validate_resource},
      {"get-property,show-property", "[--true] [PROPERTY...]", "", get_property},
      {"schema", "[SCHEMA]", "", schema_command},
      {"upgrade", "[force]", "", upgrade_schema},
      {"verify", "", "", verify_pending},
      {"ptest,simulate", "[nograph|actions]...", "", preview_pending},
      {"commit", "[force] [replace]", "", commit_pending},
      {"refresh", "", "", discard_pending}};
  return table;
}

}  // namespace

std::map<std::string, std::string> configure_usages() {
  auto usages = usages_by_name(configure_table());
  usages.merge(statement_usages());
  return usages;
}

Status run_configure(PendingCib& pending, const std::string& verb, const Words& words) {
  if (verb != "set" && (has_word(words, "--help") || has_word(words, "-h"))) {
    fmt::print("{}\n", msg::crm::usage(fmt::format("configure {} {}", verb, configure_usages().at(verb))));
    return {};
  }
  if (auto opened = pending.open(); !opened && !(verb == "refresh" && pending.has_changes())) return opened;
  if (const auto* found = find_command(configure_table(), verb)) {
    if (auto valid = check_operands("configure " + verb, found->arguments, words); !valid) return valid;
    return found->run(pending, words);
  }
  if (verb == "property" && words.empty()) return get_property(pending, {});
  // An option such as --plan must not become a parameter without a value.
  for (const auto& word : words)
    if (word.starts_with("--") && verb != "xml") return fail(ErrorKind::invalid, msg::crm::option_refused(word));
  auto statement = words;
  statement.insert(statement.begin(), verb);
  return define_object(pending, statement);
}

}  // namespace relevo::cli::crmsh
