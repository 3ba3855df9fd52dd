// A claim removes an element that cannot exist: `<relevo-claim purpose="NUMBER" service="NAME" ids="SUFFIX"
// run="NUMBER"/>`.
#include "resmgr/temporary/claim.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/temporary/record.hpp"

namespace relevo::temporary {
namespace {

constexpr std::string_view claim_start = "<relevo-claim ";

bool is_claim(const cib::Operation& operation) {
  return operation.verb == cib::Verb::remove && operation.xml.starts_with(claim_start);
}

}  // namespace

std::optional<Purpose> parse_purpose(std::string_view number) {
  const auto value = parse_uint(number);
  if (!value || *value > static_cast<std::uint64_t>(Purpose::apply)) return std::nullopt;
  return static_cast<Purpose>(*value);
}

std::vector<cib::Operation> with_claim(std::vector<cib::Operation> operations, const Claim& claim) {
  if (operations.empty()) return operations;
  operations.push_back({.verb = cib::Verb::remove,
                        .target = "crm_config",
                        .xml = fmt::format(R"({}purpose="{}" service="{}" ids="{}" run="{}"/>)", claim_start,
                                           static_cast<int>(claim.purpose), xml::escape(claim.service),
                                           xml::escape(claim.id_suffix), claim.run),
                        .if_exists = true});
  return operations;
}

std::optional<Claim> take_claim(std::vector<cib::Operation>& operations) {
  const auto found = std::ranges::find_if(operations, is_claim);
  if (found == operations.end()) return std::nullopt;
  pugi::xml_document storage;
  storage.load_string(found->xml.c_str());
  std::erase_if(operations, is_claim);
  const auto element = storage.first_child();
  const auto purpose = parse_purpose(xml::attribute_or(element, "purpose"));
  if (!purpose) return std::nullopt;
  // Root may copy a command with this name from the status, so the name must not contain shell metacharacters.
  return Claim{*purpose, attributes::id_part(xml::attribute_or(element, "service")),
               std::string(xml::attribute_or(element, "ids")), element.attribute("run").as_ullong()};
}

std::vector<cib::Operation> keep_stopped(const cib::Document& document, const std::vector<std::string>& resources) {
  std::vector<cib::Operation> operations;
  for (const auto& resource : resources)
    if (const auto pair = temporary_stop(document, resource))
      operations.push_back({cib::Verb::modify, "resources", recorded_text(pair)});
  return operations;
}

std::vector<cib::Operation> keep_constraints(const cib::Document& document, const std::vector<std::string>& ids) {
  std::vector<cib::Operation> operations;
  for (const auto& id : ids)
    if (const auto constraint = document.section("constraints").find_child_by_attribute("id", id.c_str());
        constraint && has_record_for(document, id))
      operations.push_back({cib::Verb::modify, "constraints", recorded_text(constraint)});
  return operations;
}

}  // namespace relevo::temporary
