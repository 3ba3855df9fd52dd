// Lists the schema versions, and the syntax that each one has added. Source: the schema files of Pacemaker 3.0.
#include "resmgr/cib/offline/schema_version.hpp"

#include <iterator>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/cib_access.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cib::offline {
namespace {

/// The last minor version of each major version.
constexpr std::uint64_t last_minor_numbers[] = {7, 3, 10, 10, 0};
constexpr SchemaVersion newest_schema{4, 0};

struct SchemaFeature {
  SchemaVersion since;
  const char* xpath;  ///< relative to the `configuration` element
};
constexpr SchemaFeature schema_features[] = {
    {{1, 2}, "fencing-topology | resources/template | constraints/rsc_ticket"},
    {{1, 3}, "tags"},
    {{2, 0}, "acls/acl_target | acls/acl_group | acls/acl_role/acl_permission"},
    {{2, 2}, "constraints/*[@resource-discovery]"},
    {{2, 4}, "fencing-topology/*[@target-attribute]"},
    {{2, 5}, "alerts"},
    {{2, 6}, "constraints/*[@rsc-pattern]"},
    {{2, 8}, "resources/bundle"},
    {{2, 9}, ".//expression[@value-source]"},
    {{2, 10}, "alerts/alert/select | resources/bundle/rkt"},
    {{3, 0}, "resources/bundle/*[@promoted-max]"},
    {{3, 2}, "resources/bundle/podman"},
    {{3, 4}, ".//rsc_expression | .//op_expression"},
    {{3, 6}, "constraints/*[@influence]"},
    {{3, 8}, "acls/*[@name]"}};

/// Returns an element that uses the feature although the schema is too old for it, or a null node.
pugi::xml_node unsupported_use(const Document& document, const SchemaFeature& feature) {
  if (schema_version(document).value_or(newest_schema) >= feature.since) return {};
  return document.configuration().select_node(feature.xpath).node();
}

/// The forms that Relevo's table allows, but none of Pacemaker's schemas.
constexpr std::pair<const char*, MessageCode<1>> forbidden_forms[] = {
    {"resources//*[@provider and @class != 'ocf']", msg::cib_access::provider_needs_ocf},
    {"acls/acl_role/*[@reference and not(@reference = /cib/configuration//@id)]",
     msg::cib_access::acl_reference_missing}};

std::optional<SchemaVersion> parse_schema_name(std::string_view name) {
  constexpr std::string_view prefix = "pacemaker-";
  auto parts = split(name.starts_with(prefix) ? name.substr(prefix.size()) : "", '.');
  parts.resize(2);
  const auto first = parse_uint(parts[0]), second = parse_uint(parts[1]);
  if (!first || !second) return std::nullopt;
  return SchemaVersion{*first, *second};
}

}  // namespace

SchemaVersion schema_version_for_edits(const Document& document) {
  return parse_schema_name(xml::attribute_or(document.root(), "validate-with")).value_or(SchemaVersion{3, 9});
}

Result<SchemaVersion> schema_version(const Document& document) {
  const auto name = xml::attribute_or(document.root(), "validate-with", "none");
  if (name == "none" || name == "pacemaker-next") return newest_schema;
  const auto version = parse_schema_name(name);
  if (version && version->major_number < std::size(last_minor_numbers) &&
      version->minor_number <= last_minor_numbers[version->major_number])
    return *version;
  return fail(ErrorKind::invalid, msg::cib_access::unknown_schema(name));
}

bool has_legacy_schema(const Document& document) {
  return schema_version(document).value_or(newest_schema) < SchemaVersion{3, 0};
}

Status check_schema_features(const Document& before, const Document& after) {
  if (const auto version = schema_version(after); !version) return pass(version.error());
  for (const auto& feature : schema_features)
    if (const auto element = unsupported_use(after, feature); element && !unsupported_use(before, feature))
      return fail(ErrorKind::invalid, msg::cib_access::schema_too_old(xml::path_of(element), feature.since.major_number,
                                                                      feature.since.minor_number));
  if (xml::attribute_or(after.root(), "validate-with") == "none") return {};
  for (const auto& [xpath, message] : forbidden_forms)
    if (const auto match = after.configuration().select_node(xpath);
        match && !before.configuration().select_node(xpath))
      return fail(ErrorKind::invalid, message(xml::attribute_or(match.node(), "id")));
  return {};
}

}  // namespace relevo::cib::offline
