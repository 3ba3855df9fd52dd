// Resolves the names of clone instances and clone members, and validates roles and actions.
#include "cli/hostd/api/clone_requests.hpp"

#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/clone_request.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::hostd::api {

std::string without_instance_number(const cib::Document& document, const std::string& name) {
  if (!model::has_instance_number(name)) return name;
  const auto id = model::primitive_id_string(name);
  const auto found = edit::find_resource(document, id);
  return found && edit::enclosing_clone_or_bundle(*found) ? id : name;
}

std::string enclosing_clone_id(const cib::Document& document, const std::string& id) {
  const auto found = edit::find_resource(document, id);
  const auto outer = found ? edit::enclosing_clone_or_bundle(*found) : pugi::xml_node();
  return std::string_view(outer.name()) == "bundle" ? std::string() : std::string(xml::attribute_or(outer, "id"));
}

bool is_promotable_clone(const cib::Document& document, const std::string& id) {
  // A clone is always a top-level resource.
  const auto clone = document.section("resources").find_child_by_attribute("id", id.c_str());
  return scheduler::EvaluatedResource(clone, io::local_now()).is_promotable_clone();
}

Result<std::vector<UserMessage>> resolve_clone_names(const cib::Document& document, ChangeRequest& request) {
  const bool is_constraint = creates_constraint(request);
  std::vector<UserMessage> notes;
  for (const auto* member : {"resource", "other"}) {
    if (!request.args.contains(member)) continue;
    auto id = without_instance_number(document, request.arg(member));
    // The scheduler places and promotes the instances of a clone, not the resources in it.
    if (is_constraint || request.action == "switchover")
      if (auto clone = enclosing_clone_id(document, id); !clone.empty()) {
        if (is_constraint) notes.push_back(msg::clone_request::applies_to_clone(id, clone));
        id = std::move(clone);
      }
    request.args[member] = id;
  }
  if (!notes.empty() && request.arg("resource") == request.arg("other"))
    return fail(ErrorKind::invalid, msg::clone_request::same_clone(request.arg("resource")));
  return notes;
}

void check_role_or_action(const cib::Document& document, const std::string& resource, const std::string& member,
                          const std::string& value, const char* choices, edit::EditResult& change) {
  if (value.empty()) return;
  const auto earlier_errors = change.errors.size();
  edit::check_options(change, {{member, value}}, {{member, choices}});
  const bool needs_promotable = value != "Started" && value != "start" && value != "stop";
  if (change.errors.size() == earlier_errors && needs_promotable && !is_promotable_clone(document, resource))
    change.add_error(msg::clone_request::not_promotable(value, resource), member);
}

}  // namespace relevo::cli::hostd::api
