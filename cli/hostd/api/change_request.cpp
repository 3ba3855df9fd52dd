// Parses and plans change requests. cli/hostd/schema/change_types.cpp lists them.
#include "cli/hostd/api/change_request.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/clone_requests.hpp"
#include "cli/hostd/api/constraints.hpp"
#include "cli/hostd/api/fields.hpp"
#include "cli/hostd/api/remedy_change.hpp"
#include "cli/hostd/api/settings_changes.hpp"
#include "cli/hostd/api/switchover.hpp"
#include "cli/hostd/schema/change_types.hpp"
#include "cli/session/move_simulation.hpp"
#include "cli/session/secrets.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/clone_request.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/edit/clones.hpp"
#include "resmgr/edit/constraints.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/edit/nodes.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/edit/update.hpp"
#include "resmgr/events/log/undo.hpp"
#include "resmgr/forecast/mirror_check.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/services.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/procedure/deletion.hpp"
#include "resmgr/procedure/move.hpp"
#include "resmgr/procedure/restart.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

using IsHidden = std::function<bool(const std::string& parameter)>;

/// Removes the brackets from a command pattern, and drops each bracketed part whose member the request omits.
std::string without_omitted_parts(std::string pattern, const json& args) {
  for (auto begin = pattern.find('['); begin != std::string::npos; begin = pattern.find('[')) {
    const auto part = pattern.substr(begin + 1, pattern.find(']') - begin - 1);
    const auto member = part.substr(part.find('{') + 1, part.find('}') - part.find('{') - 1);
    pattern.replace(begin, part.size() + 2, args.value(member, json()).empty() ? "" : part);
  }
  return pattern;
}

/// Returns the equivalent command for a request. The values of secret parameters are replaced by `...`.
std::string command_of(const ChangeRequest& request, std::string_view pattern, const IsHidden& is_hidden) {
  std::vector<std::string> parts;
  // Fence devices use `relevo stonith` instead of `relevo resource`.
  const auto& agent_class = model::class_of_agent(request.arg("agent"));
  const bool is_device = agent_class.is_fence_agent;
  for (const auto& part : words(without_omitted_parts(std::string(pattern), request.args))) {
    std::string out;
    std::size_t at = 0;
    for (auto begin = part.find('{'); begin != std::string::npos; begin = part.find('{', at)) {
      const auto end = part.find('}', begin);
      const auto name = part.substr(begin + 1, end - begin - 1);
      out += part.substr(at, begin - at);
      if (name == "parameters") {
        std::vector<std::string> pairs;
        for (const auto& [key, value] : request.parameters())
          pairs.push_back(shell_argument(fmt::format("{}={}", key, is_hidden(key) ? "..." : value)));
        out += join(pairs, " ");
      } else if (const auto value = request.arg(name.c_str()); !value.empty()) {
        out += shell_argument(is_device && name == "agent" ? value.substr(agent_class.name.size() + 1) : value);
      }
      at = end + 1;
    }
    out += is_device && part == "resource" ? std::string("stonith") : part.substr(at);
    if (!out.empty()) parts.push_back(std::move(out));
  }
  if (const auto group = request.arg("group"); !group.empty()) parts.push_back("--group " + shell_argument(group));
  return join(parts, " ");
}

/// Returns the agent to which the parameters of a request belong. The agent is empty for a group or a clone.
edit::Agent agent_for(const cib::Document& document, const ChangeRequest& request) {
  if (const auto named = metadata::parse_agent(request.arg("agent")))
    return {named->standard, named->provider, named->type};
  const auto resource = edit::find_resource(document, request.arg("resource"));
  const bool is_primitive = resource && std::string_view(resource->name()) == "primitive";
  return is_primitive ? edit::agent_of(*resource) : edit::Agent{};
}

/// Replaces a short node name in the request with the full name.
Status expand_node_name(const cib::Document& document, ChangeRequest& request) {
  const auto name = request.arg("node");
  if (name.empty() || edit::is_remote_node(document, name)) return {};
  const auto node = edit::find_node(document, name);
  if (!node) return pass(node.error());
  request.args["node"] = std::string(xml::attribute_or(*node, "uname"));
  return {};
}

edit::EditResult create_change(const ChangeRequest& request, const edit::EditContext& edit_context,
                               const PlanningContext& context) {
  const auto agent = metadata::parse_agent(request.arg("agent"));
  edit::EditResult change;
  if (!agent) {
    change.add_error(agent.error().reason);
    return change;
  }
  edit::NewResource wanted;
  wanted.id = request.arg("id");
  wanted.agent = {agent->standard, agent->provider, agent->type};
  wanted.parameters = request.parameters();
  wanted.group = request.arg("group");
  change = edit::create(edit_context, wanted, context.load_metadata, context.probe_address);
  if (auto warning = metadata::enabled_service_warning(agent->standard, agent->type); !warning.empty())
    change.warnings.push_back(std::move(warning));
  return change;
}

/// Calls the function in resmgr/edit that implements the request.
Result<edit::EditResult> change_of(const ChangeRequest& request, const edit::EditContext& edit_context,
                                   const PlanningContext& context) {
  const auto& what = request.action;
  const auto resource = request.arg("resource"), node = request.arg("node");
  if (!resource.empty())
    if (const auto found = edit::find_resource(edit_context.document, resource); !found) return pass(found.error());
  if (auto change = settings_change(request, edit_context)) return std::move(*change);
  const bool is_off = what.starts_with("un");
  if (what.ends_with("standby")) return edit::set_node_flag(edit_context, {node}, "standby", !is_off);
  if (what.ends_with("maintenance")) return edit::set_node_flag(edit_context, {node}, "maintenance", !is_off);
  if (what == "ban") return edit::ban(edit_context, {resource, node});
  if (what == "clear") return edit::clear_move_constraints(edit_context, {resource});
  if (what == "enable") return edit::enable(edit_context, {resource});
  if (what == "disable") return edit::disable(edit_context, {resource});
  if (what == "create") return create_change(request, edit_context, context);
  if (what == "update")
    return edit::update(edit_context, resource, {request.parameters()}, context.load_metadata, context.probe_address);
  if (what == "operation")
    return edit::update(edit_context, resource, {{}, {}, {{request.arg("name"), request.parameters()}}},
                        context.load_metadata, context.probe_address);
  if (what == "meta") return edit::update_meta(edit_context, resource, request.parameters());
  if (creates_constraint(request)) return create_constraint(edit_context, request);
  if (what == "bring") return change_from_remedy(edit_context.document, resource, node, context.conditions);
  if (what == "constraint") return edit_constraint(edit_context, request.arg("id"), request.args);
  if (what == "constraint_delete") return edit::remove_constraints(edit_context, {request.arg("id")});
  if (what == "clone")
    return edit::make_clone(edit_context, resource, {request.arg("id"), request.parameters()}, context.load_metadata);
  if (what == "unclone") return edit::unclone(edit_context, resource);
  return edit::EditResult{};
}

Status plan_undo_change(const cib::Document& document, const PlanningContext& context, PlannedChange& planned) {
  auto undo = context.undo != nullptr ? *context.undo : events::plan_undo(document, context.history);
  if (!undo) return pass(undo.error());
  auto applied = cib::apply_within_limits(document, {undo->operations, "", "", "", context.conditions.now.at});
  if (!applied) return pass(applied.error());
  planned.after = std::move(applied->document);
  planned.operations = std::move(undo->operations);
  planned.reverts = undo->change.version;
  planned.deletes = std::move(undo->deletes);
  planned.warnings = std::move(undo->warnings);
  const auto is_secret = session::secrets_in(context.load_metadata, &document, context.history);
  planned.reverted = events::without_secrets(std::move(undo->change), is_secret).description;
  return {};
}

/// Checks the values against the types of their form fields. The code in resmgr/edit does not, because commands accept
/// such values.
FieldErrors field_errors_of(const ChangeRequest& request, const cib::Document& document, const edit::Agent& agent,
                            const PlanningContext& context) {
  const bool is_new = request.action == "create";
  if (request.action == "meta") {
    const auto resource = edit::find_resource(document, request.arg("resource"));
    return resource ? validate_fields(meta_attribute_fields(resource->name()), request.parameters(), false)
                    : FieldErrors();
  }
  if ((!is_new && request.action != "update") || agent.type.empty()) return {};
  const auto metadata = context.load_metadata(agent);
  return metadata ? validate_fields(metadata->parameters, request.parameters(), is_new) : FieldErrors();
}

/// Converts warnings about invalid durations to field errors. Commands only warn about them for compatibility, but a
/// form can reject the field.
FieldErrors duration_errors(const ChangeRequest& request, const edit::EditResult& change) {
  FieldErrors errors;
  for (const auto& [name, value] : request.parameters())
    if (std::find(change.warnings.begin(), change.warnings.end(), edit::invalid_duration_message(name, value)) !=
        change.warnings.end())
      errors[name] = {"time", msg::api::field_time()};
  return errors;
}

json field_error_json(std::string_view id, std::string text) {
  return {{"id", id}, {"values", json::object()}, {"text", std::move(text)}};
}

Rejection rejection_of(const FieldErrors& errors) {
  std::vector<UserMessage> lines;
  for (const auto& [name, error] : errors) lines.push_back(msg::general::context(name, error.message));
  Rejection rejection(Error{join_messages(lines, "\n"), ErrorKind::invalid});
  for (const auto& [name, error] : errors) rejection.fields[name] = field_error_json(error.id, error.message.text());
  return rejection;
}

/// Removes the `--force` hints from the errors, because the web UI has no such option.
Rejection rejection_of(const edit::EditResult& change) {
  Rejection rejection(Error{edit::without_force_hint(join_messages(change.errors, "\n")), ErrorKind::invalid});
  std::vector<UserMessage> rest;
  for (const auto& error : change.errors) {
    const auto field = change.option_of_error.find(error);
    if (field == change.option_of_error.end())
      rest.push_back(edit::without_force_hint(error));
    else
      rejection.fields[field->second] = field_error_json("said", rejection.index.add(edit::without_force_hint(error)));
  }
  rejection.other_errors = join_messages(rest, "\n");
  return rejection;
}

/// Returns the procedure of a move, a switchover, a restart or a deletion, and null for any other request.
std::shared_ptr<procedure::Procedure> procedure_of(const ChangeRequest& request) {
  const auto resource = request.arg("resource");
  if (const bool is_switchover = request.action == "switchover"; is_switchover || request.action == "move")
    return std::make_shared<procedure::Procedure>(
        procedure::move({resource, request.arg("node"), /*away=*/false, /*promoted=*/is_switchover}));
  if (request.action == "restart") return std::make_shared<procedure::Procedure>(procedure::restart(resource));
  if (request.action == "delete") return std::make_shared<procedure::Procedure>(procedure::deletion({resource}));
  return nullptr;
}

/// Takes the edits of the preview from the procedure that will make them.
Status plan_procedure(const ChangeRequest& request, const cib::Document& document,
                      const forecast::Conditions& conditions, PlannedChange& planned) {
  const auto now = conditions.now;
  const auto& resource = planned.resource;
  if (const auto found = edit::find_resource(document, resource); !found) return pass(found.error());
  if (request.action == "switchover" && !is_promotable_clone(document, resource))
    return fail(ErrorKind::invalid, msg::clone_request::switchover_not_promotable(resource));
  auto edits = planned.procedure->planned_edits(document, now);
  // The state of the resource makes the request invalid. It is not a failure of the server.
  if (!edits) return fail(ErrorKind::invalid, edits.error().reason);
  if (request.action == "move")
    if (auto ok =
            session::check_move(document, {resource, planned.node, false, edits->temporary, edits->final}, conditions);
        !ok)
      return ok;
  if (request.action == "move" && is_replica_on(document, resource, planned.node, now))
    edits->warnings.push_back(msg::clone_request::move_has_instance(resource, planned.node));
  if (request.action == "switchover") {
    const auto warnings = check_switchover(document, resource, planned.node, *edits, conditions);
    if (!warnings) return pass(warnings.error());
    edits->warnings.insert(edits->warnings.end(), warnings->begin(), warnings->end());
  }
  auto previewed = edits->temporary;
  if (request.action == "delete") previewed.insert(previewed.end(), edits->final.begin(), edits->final.end());
  auto applied = cib::apply_within_limits(document, {std::move(previewed), "", "", "", now.at});
  if (!applied) return pass(applied.error());
  planned.after = std::move(applied->document);
  planned.operations = std::move(edits->temporary);
  planned.final_operations = std::move(edits->final);
  planned.warnings = std::move(edits->warnings);
  if (request.action == "restart") planned.warnings.push_back(msg::http_api::change_restart_note(resource));
  return {};
}

/// Returns the CIB as it would be after a cleanup of the resource, or of all resources if none is named.
Result<cib::Document> after_cleanup(const ChangeRequest& request, const cib::Document& document, LocalTime now) {
  auto after = document.clone();
  auto ids = request.arg("resource").empty() ? edit::resource_ids(document) : std::vector{request.arg("resource")};
  for (const auto& id : ids)
    if (const auto done = forecast::apply_event(after, {forecast::EventKind::cleanup, id}, now); !done)
      return pass(done.error());
  return after;
}

}  // namespace

std::string shell_argument(const std::string& text) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("-_.:/=@%+,").find(c) != std::string_view::npos;
  };
  if (!text.empty() && std::all_of(text.begin(), text.end(), is_plain)) return text;
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

std::string ChangeRequest::arg(const char* name) const {
  const auto found = args.find(name);
  return found != args.end() && found->is_string() ? found->get<std::string>() : std::string();
}

edit::Pairs ChangeRequest::parameters() const {
  edit::Pairs pairs;
  if (const auto found = args.find("parameters"); found != args.end())
    for (const auto& [name, value] : found->items()) pairs.emplace_back(name, value.get<std::string>());
  return pairs;
}

Result<ChangeRequest> parse_change_request(const json& body) {
  ChangeRequest request{"", json::object()};
  const auto what = body.find("do");
  const auto* known = what != body.end() && what->is_string() ? find_change_type(what->get<std::string>()) : nullptr;
  if (known == nullptr) return fail(ErrorKind::invalid, msg::api::request_action_unknown());
  request.action = known->name;
  for (const auto& [name, value] : body.items()) {
    if (name == "do" || name == "digest") continue;
    if (std::ranges::count(known->required, name) + std::ranges::count(known->optional, name) == 0)
      return fail(ErrorKind::invalid, msg::api::request_action_member_unknown(request.action, name));
    const bool is_map = name == "parameters";
    const bool is_valid_type =
        is_map ? value.is_object() &&
                     std::all_of(value.begin(), value.end(), [](const json& one) { return one.is_string(); })
               : value.is_string();
    if (!is_valid_type)
      return fail(ErrorKind::invalid,
                  is_map ? msg::api::request_string_map_expected(name) : msg::api::request_string_expected(name));
    request.args[name] = value;
  }
  for (const auto& name : known->required) {
    if (const auto value = request.args.value(std::string(name), json()); value.empty() || value == "")
      return fail(ErrorKind::invalid, msg::api::request_action_member_missing(request.action, name));
  }
  const bool has_score = request.action == "prefer" || request.action == "together" || request.action == "apart";
  if (has_score && request.arg("score").empty())
    request.args["score"] = request.action == "apart" ? "-INFINITY" : "INFINITY";
  return request;
}

bool is_fence(const ChangeRequest& request) { return request.action == "fence" || request.action == "fence_confirm"; }

bool creates_constraint(const ChangeRequest& request) {
  return request.action == "prefer" || request.action == "together" || request.action == "apart" ||
         request.action == "after";
}

Role minimum_role(const ChangeRequest& request) {
  const auto* word = find_change_type(request.action);
  return word == nullptr ? Role::admin : word->role;
}

tl::expected<PlannedChange, Rejection> plan_change(const ChangeRequest& wanted, const cib::Document& document,
                                                   const PlanningContext& context) {
  auto request = wanted;
  auto notes = resolve_clone_names(document, request);
  if (!notes) return pass(notes.error());
  // The equivalent command keeps a short node name.
  auto displayed = with_level_members(request, document);
  if (auto expanded = expand_node_name(document, request); !expanded) return pass(expanded.error());
  PlannedChange planned;
  const auto agent = agent_for(document, request);
  const auto is_hidden = [&](const std::string& parameter) {
    return session::is_secret(context.load_metadata, agent, parameter);
  };
  for (const auto& [name, value] : request.parameters())
    planned.writes_secret = planned.writes_secret || is_hidden(name) || model::without_embedded_secrets(value) != value;
  auto pattern = find_change_type(request.action)->command;
  if (const auto id = location_id_by_role(document, request)) {
    displayed.args["id"] = *id;
    pattern = request.arg("role").empty()
                  ? "relevo constraint location add {id} {resource} {node} score={score}"
                  : "relevo constraint location add {id} {resource} {node} score={score} role={role} --force";
    if (!request.arg("role").empty()) displayed.args["role"] = edit::role_for_schema(document, request.arg("role"));
  }
  if (request.action == "constraint") {
    const auto [xml, replaces] = edit_xml(document, request.arg("id"), request.args);
    displayed.args["xml"] = xml;
    pattern = replaces ? "relevo cibadmin --replace --scope constraints --xml-text {xml}"
                       : "relevo cibadmin --modify --xml-text {xml}";
  }
  planned.equivalent_command = command_of(displayed, pattern, is_hidden);
  planned.resource = request.arg("resource");
  planned.node = request.arg("node");
  planned.procedure = procedure_of(request);
  if (planned.procedure) {
    if (auto ok = plan_procedure(request, document, context.conditions, planned); !ok) return pass(ok.error());
    return planned;
  }
  if (is_fence(request)) {
    planned.after = document.clone();
    return planned;
  }
  if (request.action == "undo") {
    if (auto undo_status = plan_undo_change(document, context, planned); !undo_status) return pass(undo_status.error());
    if (const auto kept = forecast::check_mirrors_after(document, context.conditions, planned.operations); !kept)
      return pass(Error(kept.error().reason, ErrorKind::invalid));
    return planned;
  }
  if (request.action == "cleanup") {
    auto after = after_cleanup(request, document, context.conditions.now);
    if (!after) return pass(after.error());
    planned.after = std::move(*after);
    return planned;
  }
  if (const auto errors = field_errors_of(request, document, agent, context); !errors.empty())
    return tl::unexpected(rejection_of(errors));
  auto change = change_of(request, {document, false, true}, context);
  if (!change) return pass(change.error());
  if (!change->errors.empty()) return tl::unexpected(rejection_of(*change));
  if (const auto errors = duration_errors(request, *change); !errors.empty())
    return tl::unexpected(rejection_of(errors));
  if (request.action == "bring") planned.equivalent_command = join_messages(change->info, " && ").text();
  if (const auto kept = forecast::check_mirrors_after(document, context.conditions, change->operations); !kept)
    return pass(Error(kept.error().reason, ErrorKind::invalid));
  auto applied = cib::apply_within_limits(document, {change->operations, "", "", "", context.conditions.now.at});
  if (!applied) return pass(applied.error());
  planned.after = std::move(applied->document);
  planned.operations = std::move(change->operations);
  planned.warnings = std::move(*notes);
  planned.warnings.insert(planned.warnings.end(), change->warnings.begin(), change->warnings.end());
  return planned;
}

}  // namespace relevo::cli::hostd::api
