// Reads the sections of a manifest and the objects that are written as XML.
#include "resmgr/manifest/reader.hpp"

#include <algorithm>

#include "common/message/codes/manifest.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/sections.hpp"
#include "resmgr/manifest/element_reader.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::manifest {
namespace {

class SectionReader {
 public:
  SectionReader(const cib::Document& target, Manifest& manifest, Problems& problems)
      : target_(target), manifest_(manifest), problems_(problems) {}

  /// Reads the top level if `parent` is empty, and otherwise a key that contains sections.
  void read_sections(const Value& map, std::string_view parent) {
    std::vector<std::string> keys;
    if (parent.empty()) keys = {"relevo", "xml"};
    for (const auto& section : sections()) {
      const bool is_direct = section.parent == parent;
      const auto key = is_direct ? section.key : section.parent;
      if ((!is_direct && !parent.empty()) || std::ranges::find(keys, key) != keys.end()) continue;
      keys.emplace_back(key);
      const auto* value = map.find(key);
      if (value == nullptr) continue;
      if (!is_direct)
        read_sections(*value, key);
      else if (is_main_set(section.kind))
        read_one(section, *value);
      else
        for (const auto& entry : entries_of(*value, problems_)) read_one(section, entry);
    }
    check_keys(map, keys, problems_);
  }

  void read_one(const Section& section, const Value& value) {
    Key key{section.kind, is_main_set(section.kind) ? "" : value.key};
    if (key.kind == Kind::node) key.name = full_node_name(target_, key.name);
    const auto errors = problems_.error_count();
    if (value.find("xml") != nullptr)
      read_named_xml(key, value);
    else
      read_keys(section, key, value);
    if (problems_.error_count() != errors) manifest_.invalid.insert(key);
  }

  /// Reads one item of the top-level key `xml`: an object, or a section of the CIB with objects.
  void read_xml_item(const Value& value) {
    const auto parsed = parse_fragment(value);
    if (!parsed) return;
    const auto top = parsed->first_child();
    manifest_.exported.read(top);
    const auto section = cib::home_of(top.name());
    for (auto element = cib::is_configuration_section(top.name()) ? top.first_child() : top; element;
         element = element.next_sibling()) {
      const auto key = key_of(section, element);
      if (key && key->kind != Kind::record && key->name.empty() == is_main_set(key->kind))
        add_xml({*key, element}, value.line);
      else
        problems_.error(value.line, msg::manifest::xml_not_an_object(element.name()));
    }
  }

 private:
  void read_keys(const Section& section, const Key& key, const Value& value) {
    const auto tag = section.kind == Kind::constraint ? constraint_tag(value) : section.tag;
    if (tag.empty()) return;
    const auto& object = manifest_.objects.add(key, tag.c_str());
    if (key.kind == Kind::properties) xml::set_attribute(object.element, "id", "cib-bootstrap-options");
    if (!key.name.empty()) xml::set_attribute(object.element, key.kind == Kind::node ? "uname" : "id", key.name);
    register_object(object, value.line);
    ElementReader reader(object, target_, manifest_, problems_);
    if (is_main_set(key.kind)) return reader.read_field(object.element, {"", Form::values, ""}, value);
    const auto errors = problems_.error_count();
    reader.read_element(object.element, value);
    if (problems_.error_count() != errors || !has_tag(object.element, {"primitive", "template"})) return;
    if (value.find("agent") == nullptr && value.find("template") == nullptr)
      problems_.error(value.line, msg::manifest::key_missing("agent"));
    else if (section.key == "devices" && !model::is_fence_class(xml::attribute_or(object.element, "class", "stonith")))
      problems_.error(value.line, msg::manifest::not_a_fence_agent(key.name));
  }

  std::string constraint_tag(const Value& value) {
    for (const auto type : constraint_types)
      if (value.find(type) != nullptr) return fmt::format("rsc_{}", type);
    const std::vector<std::string> types(std::begin(constraint_types), std::end(constraint_types));
    problems_.error(
        value.line,
        msg::manifest::constraint_type_missing(
            value.key, value.items.empty() ? UserMessage() : problems_.suggestion(value.items.front().key, types)));
    return {};
  }

  /// Reads `NAME: {xml: TEXT, members: [...]}`.
  void read_named_xml(const Key& key, const Value& value) {
    check_keys(value, {"xml", "members"}, problems_);
    const auto parsed = parse_fragment(*value.find("xml"));
    if (!parsed) return;
    auto actual = key_of(section_of(key.kind), parsed->first_child());
    // key_of() takes a single plain set for the main set.
    if (actual && is_extra_set(key.kind) && is_main_set(actual->kind))
      actual = Key{key.kind, parsed->first_child().attribute("id").value()};
    if (actual != key) return problems_.error(value.line, msg::manifest::xml_mismatch(value.key));
    const auto& object = add_xml({key, parsed->first_child()}, value.line);
    if (const auto* members = value.find("members"))
      ElementReader(object, target_, manifest_, problems_)
          .read_field(object.element, {"", Form::references, member_tag}, *members);
  }

  std::unique_ptr<pugi::xml_document> parse_fragment(const Value& value) {
    if (!expect_text(value, problems_)) return nullptr;
    auto parsed = xml::parse(value.text);
    if (parsed) return std::move(*parsed);
    problems_.error(value.line, msg::manifest::invalid_xml(parsed.error().reason));
    return nullptr;
  }

  const Object& add_xml(const Object& source, std::size_t line) {
    auto& objects = manifest_.objects;
    const auto first = static_cast<std::ptrdiff_t>(objects.size());
    const auto& added = objects.add_with_members(source);
    std::for_each(objects.begin() + first, objects.end(), [&](const Object& object) { register_object(object, line); });
    return added;
  }

  void register_object(const Object& object, std::size_t line) {
    const auto& [kind, name, occurrence] = object.key;
    manifest_.lines[{object.element, ""}] = line;
    if (kind == Kind::property_set && key_of("crm_config", object.element)->kind != kind)
      problems_.error(line, msg::manifest::reserved_name(name));
    if (occurrence == 0 || kind == Kind::node || kind == Kind::acl_user || kind == Kind::acl_group) return;
    problems_.error(line,
                    msg::manifest::duplicate_object(name.empty() ? section_of(kind) : name,
                                                    manifest_.line_of(manifest_.objects.find({kind, name})->element)));
    manifest_.invalid.insert(object.key);
  }

  const cib::Document& target_;
  Manifest& manifest_;
  Problems& problems_;
};

}  // namespace

std::size_t Manifest::line_of(pugi::xml_node element, const std::string& attribute) const {
  if (const auto found = lines.find({element, attribute}); found != lines.end()) return found->second;
  for (; element; element = element.parent())
    if (const auto found = lines.find({element, ""}); found != lines.end()) return found->second;
  return 0;
}

Manifest read_manifest(const Value& root, const cib::Document& target, Problems& problems) {
  Manifest manifest;
  const auto* version = root.find("relevo");
  if (version == nullptr)
    problems.error(1,
                   root.type == Value::Type::nothing ? msg::manifest::empty_file() : msg::manifest::version_missing());
  else if (version->text != format_version)
    problems.error(version->line, msg::manifest::unknown_version(version->text));
  if (!root.is_map()) return manifest;
  SectionReader reader(target, manifest, problems);
  reader.read_sections(root, "");
  if (const auto* fragments = root.find("xml"))
    for (const auto& item : items_of(*fragments)) reader.read_xml_item(item);
  return manifest;
}

void read_object(const Section& section, const Value& value, const cib::Document& target, Manifest& manifest,
                 Problems& problems) {
  SectionReader(target, manifest, problems).read_one(section, value);
}

}  // namespace relevo::manifest
