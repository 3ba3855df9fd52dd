// Combines the route table, the table of change requests, the options of a service and schemas.json.
#include "cli/hostd/schema/openapi.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/schema/change_types.hpp"
#include "cli/hostd/schema/route_table.hpp"
#include "cli/plans/service/options.hpp"
#include "common/base/text.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

json reference(std::string_view section, std::string_view name) {
  return {{"$ref", fmt::format("#/components/{}/{}", section, name)}};
}

json content(const std::string& media_type, json schema) { return {{media_type, {{"schema", std::move(schema)}}}}; }

json closed_object(json properties, json required) {
  return {{"type", "object"},
          {"properties", std::move(properties)},
          {"required", std::move(required)},
          {"additionalProperties", false}};
}

json change_schema(const ChangeType& type) {
  const json text{{"type", "string"}};
  json properties{{"do", {{"const", type.name}}}, {"digest", text}};
  for (const auto* members : {&type.required, &type.optional})
    for (const auto member : *members)
      properties[std::string(member)] = member == "parameters" ? reference("schemas", "StringMap") : text;
  json required = type.required;
  required.push_back("do");
  auto schema = closed_object(std::move(properties), std::move(required));
  schema["title"] = type.name;
  schema["x-role"] = role_name(type.role);
  if (!type.command.empty()) schema["description"] = fmt::format("Equivalent command: {}", type.command);
  return schema;
}

/// Returns the options of a service in the form of `members` in schemas.json.
json service_member_schemas() {
  auto members = json::object();
  for (const auto& option : service::request_options()) {
    if (option.api_name.empty()) continue;
    json schema{{"type", option.is_flag() ? "boolean" : "string"}};
    if (option.is_list()) schema = {{"type", "array"}, {"items", schema}};
    schema["description"] = option.api_description;
    members[std::string(option.api_name)] = {{"required", option.is_required}, {"schema", std::move(schema)}};
  }
  return members;
}

json request_content(const Route& route, const json& members) {
  if (route.endpoint == Endpoint::apply_config)
    return content("application/yaml", reference("schemas", "Configuration"));
  if (route.takes_change()) {
    auto schema = reference("schemas", "Change");
    if (route.endpoint == Endpoint::apply) schema["required"] = json::array({"digest"});
    return content("application/json", std::move(schema));
  }
  auto properties = json::object(), required = json::array();
  for (const auto member : route.members) {
    const auto& definition = members.at(std::string(member));
    properties[std::string(member)] = definition.at("schema");
    if (definition.value("required", false)) required.push_back(member);
  }
  return content("application/json", closed_object(std::move(properties), std::move(required)));
}

json responses_of(const Route& route, const json& components) {
  auto responses = json::object();
  for (const auto& [status, error] : components.at("responses").items())
    responses[status] = reference("responses", status);
  const auto media_type =
      components.at("schemas").at(std::string(route.response)).value("contentMediaType", "application/json");
  const auto body = content(media_type, reference("schemas", route.response));
  responses["200"] = {{"description", "The request succeeded."}, {"content", body}};
  if (route.endpoint == Endpoint::state)
    responses["200"]["content"].update(content("text/plain", {{"type", "string"}}));
  if (route.path == "config") responses["200"]["headers"]["ETag"] = reference("headers", "ETag");
  if (route.endpoint == Endpoint::apply)
    responses["202"] = {{"description", "The change was accepted, but was not complete when the wait ended."},
                        {"content", body}};
  return responses;
}

json security_of(const Route& route) {
  auto alternatives = json::array();
  if (route.role == Role::none) return alternatives;
  if (route.effect != Effect::credential) alternatives.push_back({{"token", json::array()}});
  alternatives.push_back({{"sessionCookie", json::array()}, {"sessionKey", json::array()}});
  return alternatives;
}

json operation_of(const Route& route, const json& definitions) {
  const bool has_name = route.path.ends_with('/');
  auto id = fmt::format("{}_{}{}", to_lower(route.method), route.path, has_name ? "by_name" : "");
  std::ranges::replace_if(id, [](char c) { return c == '/' || c == '.'; }, '_');
  auto parameters = json::array();
  if (has_name) parameters.push_back(reference("parameters", "name"));
  for (const auto name : route.parameters) parameters.push_back(reference("parameters", name));
  if (route.effect == Effect::changes) parameters.push_back(reference("parameters", "Idempotency-Key"));
  json operation{{"operationId", id},
                 {"summary", route.summary},
                 {"x-role", route.role == Role::none ? "none" : role_name(route.role)},
                 {"security", security_of(route)},
                 {"parameters", std::move(parameters)},
                 {"responses", responses_of(route, definitions.at("components"))}};
  if (route.method != "GET")
    operation["requestBody"] = {{"content", request_content(route, definitions.at("members"))}};
  return operation;
}

std::string generate() {
  auto definitions = parse_json(schemas_json());
  definitions["members"].update(service_member_schemas());
  json document{{"openapi", "3.1.0"}, {"info", definitions.at("info")}, {"components", definitions.at("components")}};
  for (const auto& type : change_types())
    document["components"]["schemas"]["Change"]["oneOf"].push_back(change_schema(type));
  for (const auto& route : routes()) {
    const auto path = fmt::format("{}{}{}", api_prefix, route.path, route.path.ends_with('/') ? "{name}" : "");
    document["paths"][path][to_lower(route.method)] = operation_of(route, definitions);
  }
  return document.dump(1) + "\n";
}

}  // namespace

const std::string& openapi_document() {
  static const auto text = generate();
  return text;
}

}  // namespace relevo::cli::hostd::api
