// Defaults of resources and operations; see defaults.hpp.
#include "cli/compat/pcs/defaults.hpp"

#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::cli::pcs {
namespace {

std::string condition_text(const pugi::xml_node& condition) {
  const std::string_view kind = condition.name();
  const auto value = [&](const char* name) { return xml::attribute_or(condition, name); };
  if (kind == "rsc_expression")
    return fmt::format("resource {}:{}:{}", value("class"), value("provider"), value("type"));
  if (kind == "op_expression")
    return fmt::format("op {}{}{}", value("name"), xml::attribute(condition, "interval") ? " interval=" : "",
                       value("interval"));
  if (kind == "date_expression" && (value("operation") == "gt" || value("operation") == "lt"))
    return fmt::format("date {} {}", value("operation"), value(value("operation") == "gt" ? "start" : "end"));
  return on_one_line(attributes_of(condition));
}

void print_conditions(const pugi::xml_node& rule, bool full, std::size_t indent) {
  const auto id = [&](const pugi::xml_node& node) {
    return full ? fmt::format(" (id:{})", xml::attribute_or(node, "id")) : std::string();
  };
  fmt::print("{:{}}Rule: boolean-op={} score={}{}\n", "", indent, xml::attribute_or(rule, "boolean-op", "and"),
             xml::attribute_or(rule, "score", "INFINITY"), id(rule));
  for (auto inner = xml::first_element(rule); inner; inner = xml::next_element(inner)) {
    if (std::string_view(inner.name()) == "rule")
      print_conditions(inner, full, indent + 2);
    else
      fmt::print("{:{}}Expression: {}{}\n", "", indent + 2, condition_text(inner), id(inner));
  }
}

/// All conditions must hold and the time of one is over.
bool has_ended(const pugi::xml_node& rule) {
  const auto now = io::local_now();
  if (xml::attribute_or(rule, "boolean-op", "and") != "and") return false;
  for (const auto& condition : rule.children("date_expression")) {
    const auto end = rules::parse_date(xml::attribute_or(condition, "end"), now.utc_offset);
    if (end && *end <= now.at) return true;
  }
  return false;
}

Status show_defaults(const Arguments& arguments, const char* section) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  nlohmann::json out = nlohmann::json::array();
  for (const auto& set : session->document().section(section).children("meta_attributes")) {
    const auto rule = set.child("rule");
    if (has_ended(rule) && !arguments.all) continue;
    const auto values = sorted_pairs(set);
    const std::string id(xml::attribute_or(set, "id"));
    out.push_back({{"id", id}, {"values", std::map<std::string, std::string>(values.begin(), values.end())}});
    if (arguments.json) continue;
    const auto score = xml::attribute(set, "score");
    fmt::print("Meta Attrs{}: {}{}\n", has_ended(rule) ? " (expired)" : "", id,
               score ? fmt::format(" score={}", *score) : "");
    for (const auto& [name, value] : values) fmt::print("  {}={}\n", name, value);
    if (rule) print_conditions(rule, arguments.full, 2);
  }
  if (arguments.json) fmt::print("{}\n", out.dump(2));
  if (!arguments.json && out.empty()) fmt::print("No defaults set\n");
  return {};
}

Status create_set(const Arguments& arguments, edit::DefaultsKind whose) {
  const Sections sections(arguments.words, {"meta", "rule"});
  const auto options = parse_pairs(sections.words(""));
  const auto values = parse_pairs(sections.words("meta"));
  if (!options) return pass(options.error());
  if (!values) return pass(values.error());
  for (const auto& [name, value] : *options)
    if (name != "id" && name != "score") return fail(ErrorKind::invalid, msg::pcs::invalid_defaults_set_option(name));
  const edit::DefaultsSet wanted{edit::value_or(*options, "id"), edit::value_or(*options, "score"), *values,
                                  sections.words("rule")};
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::create_defaults(asked, whose, wanted); });
}

Status change_set(Arguments arguments, edit::DefaultsKind whose) {
  const auto verb = arguments.take();
  if (verb == "create") return create_set(arguments, whose);
  if (verb == "remove" || verb == "delete")
    return cib_admin::run_edit(arguments, [&](const edit::EditContext& asked) {
      return edit::remove_defaults(asked, whose, arguments.words);
    });
  const auto id = arguments.take();
  std::erase(arguments.words, "meta");
  const auto values = parse_pairs(arguments.words);
  if (!values) return pass(values.error());
  if (verb != "update" || id.empty()) return usage_error("resource defaults set");
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::update_defaults_set(asked, whose, id, *values); });
}

}  // namespace

Status defaults_command(Arguments arguments, edit::DefaultsKind whose) {
  const auto first = arguments.empty() ? std::string("config") : arguments.words.front();
  if (first == "config" || first == "show")
    return show_defaults(arguments, whose == edit::DefaultsKind::resources ? "rsc_defaults" : "op_defaults");
  if (first == "set" || first == "update") arguments.take();
  if (first == "set") return change_set(std::move(arguments), whose);
  if (first.find('=') == std::string::npos && first != "update")
    return fail(ErrorKind::invalid, msg::pcs::invalid_defaults_argument(first));
  const auto values = parse_pairs(arguments.words);
  if (!values) return pass(values.error());
  if (values->empty()) return usage_error("resource defaults update");
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& asked) { return edit::update_defaults(asked, whose, *values); });
}

}  // namespace relevo::cli::pcs
