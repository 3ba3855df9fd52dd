// The ID of a constraint is cli-drill-RESOURCE-DRILL-NUMBER, so a drill never touches the moves and bans of a user.
#include "cli/commands/drill/constraints.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::cli::drill {
namespace {

constexpr std::string_view drill_prefix = "cli-drill-";

std::string prefix_of(const DrillConstraints& drill) {
  return fmt::format("{}{}-{}-", drill_prefix, drill.resource, drill.drill_id);
}

bool is_expired(const pugi::xml_node& location, WallTime now) {
  const auto end = rules::parse_date(xml::attribute_or(location.child("rule").child("date_expression"), "end"));
  return end && end->seconds <= now.seconds;
}

pugi::xml_node find_in_force(const cib::Document& document, std::string_view prefix, WallTime now) {
  return document.section("constraints").find_child([&](const pugi::xml_node& location) {
    return xml::attribute_or(location, "id").starts_with(prefix) && !is_expired(location, now);
  });
}

std::string condition_xml(const std::string& id, const std::vector<std::string>& attributes) {
  if (attributes.empty()) return {};
  auto text = fmt::format(R"(<rule id="{}-if" score="0" boolean-op="or">)", id);
  for (std::size_t i = 0; i < attributes.size(); ++i)
    text += fmt::format(R"(<expression id="{}-if-{}" attribute="{}" operation="defined"/>)", id, i,
                        xml::escape(attributes[i]));
  return text + "</rule>";
}

}  // namespace

std::vector<cib::Operation> DrillConstraints::replace(const cib::Document& document, const NodeScores& scores,
                                                      WallTime now) const {
  const auto prefix = prefix_of(*this);
  std::vector<cib::Operation> operations;
  for (const auto& location : document.section("constraints").children("rsc_location"))
    if (const auto id = xml::attribute_or(location, "id");
        id.starts_with(prefix) || (id.starts_with(drill_prefix) && is_expired(location, now)))
      operations.push_back(
          {cib::Verb::remove, "constraints", fmt::format(R"(<rsc_location id="{}"/>)", xml::escape(id))});
  for (std::size_t i = 0; i < scores.size(); ++i) {
    const auto id = xml::escape(prefix + std::to_string(i));
    operations.push_back(
        {cib::Verb::create, "constraints",
         fmt::format(R"(<rsc_location id="{0}" rsc="{1}"><rule id="{0}-rule" score="{2}" boolean-op="and"{3}>)"
                     R"(<expression id="{0}-node" attribute="#uname" operation="eq" value="{4}" type="string"/>)"
                     R"(<date_expression id="{0}-end" operation="lt" end="{5}"/>{6}</rule></rsc_location>)",
                     id, xml::escape(resource), scores[i].score, is_promotion ? R"( role="Promoted")" : "",
                     xml::escape(scores[i].node), edit::expiry_time(now, constraint_lifetime),
                     condition_xml(id, scores[i].if_defined))});
  }
  return operations;
}

bool DrillConstraints::are_in_force(const cib::Document& document, WallTime now) const {
  return !find_in_force(document, prefix_of(*this), now).empty();
}

std::string resource_in_drill(const cib::Document& document, WallTime now) {
  return std::string(xml::attribute_or(find_in_force(document, drill_prefix, now), "rsc"));
}

}  // namespace relevo::cli::drill
