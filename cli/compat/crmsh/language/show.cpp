// Evaluates the filters of `configure show`. Parses each formatted statement again, to find out whether it is complete.
#include "cli/compat/crmsh/language/show.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "cli/compat/crmsh/language/compare.hpp"
#include "cli/compat/crmsh/language/format.hpp"
#include "cli/compat/crmsh/language/parse.hpp"
#include "cli/compat/crmsh/language/references.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

using ElementSet = std::set<Element>;
using ObjectTest = std::function<bool(Element)>;

bool refers_to(Element object, const std::string& id) {
  const auto references = resource_references(object);
  return std::any_of(references.begin(), references.end(),
                     [&](const auto& reference) { return reference.value() == id; });
}

ObjectTest related_test(const cib::Document& document, const std::string& name) {
  if (const auto target = find_object(document, name))
    return [name, element = *target](Element object) {
      return object == element || object == element.parent() || refers_to(object, name);
    };
  return [part = to_lower(name)](Element object) {
    return object.attribute("class") &&
           to_lower(edit::to_string(edit::agent_of(object))).find(part) != std::string::npos;
  };
}

ObjectTest changed_test(const cib::Document& committed) {
  std::map<std::string, Element> old;
  for (const auto object : objects_of(committed)) old[key_of(object)] = object;
  return [old](Element object) { return !old.contains(key_of(object)) || !xml::equal(old.at(key_of(object)), object); };
}

Result<ObjectTest> type_test(const std::string& keyword) {
  Words known;
  for (const auto& type : object_types()) known.emplace_back(type.keyword);
  // crm(8) lists the type `user`, which current schemas no longer have.
  if (!has_word(known, keyword) && keyword != "user")
    return fail(ErrorKind::invalid, msg::crm::unknown_type(keyword, join(known, ", ")));
  return ObjectTest([keyword](Element object) { return type_of(object)->keyword == keyword; });
}

Result<ObjectTest> filter_test(const cib::Document& document, const cib::Document& committed,
                               const std::string& filter) {
  const auto argument = split_at_colon(filter).second;
  if (filter == "changed") return changed_test(committed);
  if (filter.starts_with("type:")) return type_test(argument);
  if (filter.starts_with("related:")) return related_test(document, argument);
  const auto found = find_object(document, filter.starts_with("tag:") ? argument : filter);
  if (!found) return pass(found.error());
  if (filter.starts_with("tag:"))
    return ObjectTest([tag = *found](Element object) { return refers_to(tag, attr(object, "id")); });
  return ObjectTest(
      [filter, element = *found](Element object) { return object == element || name_of(object) == filter; });
}

bool reads_back(const std::string& text, Element object, const IdSet& needed_ids) {
  const auto statements = read_statements(text);
  if (!statements || statements->size() != 1) return false;
  pugi::xml_document storage;
  const auto parsed = parse_statement(statements->front(), {}, storage);
  return parsed && describes(parsed->front(), object, needed_ids);
}

std::string xml_statement(Element object) {
  const auto text = xml::print(object, xml::Style::compact);
  // Only the section identifies the kind of defaults.
  if (has_tag(object, {"meta_attributes"}))
    return fmt::format("xml <{0}>{1}</{0}>", object.parent().name(), trim(text));
  return fmt::format("xml {}", trim(text));
}

bool is_inside(Element object, const ElementSet& containers) {
  return containers.contains(object.parent()) || containers.contains(object.parent().parent());
}

}  // namespace

Result<Elements> select_objects(const cib::Document& document, const cib::Document& committed, const Words& filters) {
  auto objects = objects_of(document);
  if (filters.empty()) return objects;
  if (is_one_of(filters.back(), {"and", "or"})) return fail(ErrorKind::invalid, msg::crm::statement_incomplete("ID"));
  ElementSet selected;
  for (std::size_t i = 0; i < filters.size(); ++i) {
    if (is_one_of(filters[i], {"and", "or"})) continue;
    const auto test = filter_test(document, committed, filters[i]);
    if (!test) return pass(test.error());
    const bool narrows = i > 0 && filters[i - 1] == "and";
    for (const auto object : objects) {
      if (narrows && !(*test)(object)) selected.erase(object);
      if (!narrows && (*test)(object)) selected.insert(object);
    }
  }
  std::erase_if(objects, [&](Element object) { return !selected.contains(object); });
  return objects;
}

std::string statements_text(const cib::Document& document, Elements objects, const TextStyle& style) {
  if (style.sorted)
    std::stable_sort(objects.begin(), objects.end(), [](Element a, Element b) { return type_of(a) < type_of(b); });
  const auto needed_ids = referenced_ids(document);
  ElementSet as_xml;
  Words statements;
  std::map<std::string, bool> needs_provider;  // by agent type, because each search reads directories
  for (const auto object : objects) {
    const auto type = attr(object, "type");
    if (style.find_provider && !needs_provider.contains(type))
      needs_provider[type] = style.find_provider(type) != "heartbeat";
    statements.push_back(
        join(format_object(object, needed_ids, needs_provider[type]), style.one_line ? " " : " \\\n\t"));
    if (reads_back(statements.back(), object, needed_ids)) continue;
    statements.back() = xml_statement(object);
    as_xml.insert(object);
  }
  std::string text;
  for (std::size_t i = 0; i < objects.size(); ++i)
    if (!is_inside(objects[i], as_xml)) text += statements[i] + "\n";  // an xml statement contains its members
  return text;
}

std::string objects_xml(const cib::Document& document, const Elements& objects) {
  const auto copy = document.clone();
  copy.root().remove_child("status");
  for (auto section : children_of(copy.configuration())) section.remove_children();
  const ElementSet selected(objects.begin(), objects.end());
  for (const auto object : objects) {
    if (is_inside(object, selected)) continue;
    for (const auto element : has_tag(object, {"fencing-topology"}) ? children_of(object) : Elements{object})
      copy.section(type_of(object)->section).append_copy(element);
  }
  for (const auto section : children_of(copy.configuration()))
    if (!section.first_child() && !has_tag(section, {"crm_config", "nodes", "resources", "constraints"}))
      erase_element(section);
  return xml::print(copy.root());
}

}  // namespace relevo::cli::crmsh
