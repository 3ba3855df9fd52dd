// Resources as text; see resource_config.hpp.
#include "cli/compat/pcs/resource_config.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/output_format.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::cli::pcs {
namespace {

std::string id_of(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// IndentedLines of text, each set in by its depth.
class IndentedLines {
 public:
  explicit IndentedLines(std::size_t indent) : indent_(indent) {}

  template <class... Args>
  void add(std::size_t depth, fmt::format_string<Args...> format, Args&&... args) {
    text_.append(indent_ + 2 * depth, ' ');
    text_ += fmt::format(format, std::forward<Args>(args)...) + "\n";
  }
  void append(const std::string& text) { text_ += text; }
  [[nodiscard]] std::string take() { return std::move(text_); }

 private:
  std::size_t indent_;
  std::string text_;
};

void add_blocks(IndentedLines& lines, const pugi::xml_node& owner, const char* tag, const char* title) {
  for (const auto& block : owner.children(tag)) {
    const auto pairs = sorted_pairs(block);
    if (pairs.empty()) continue;
    lines.add(1, "{}: {}", title, id_of(block));
    for (const auto& [name, value] : pairs) lines.add(2, "{}={}", name, value);
  }
}

void add_description(IndentedLines& lines, const pugi::xml_node& node) {
  if (const auto description = xml::attribute(node, "description")) lines.add(1, "Description: {}", *description);
}

void add_primitive(IndentedLines& lines, const pugi::xml_node& node) {
  const auto provider = xml::attribute(node, "provider");
  lines.add(0, "Resource: {} (class={}{} type={})", id_of(node), xml::attribute_or(node, "class"),
            provider ? fmt::format(" provider={}", *provider) : "", xml::attribute_or(node, "type"));
  add_description(lines, node);
  add_blocks(lines, node, "instance_attributes", "Attributes");
  add_blocks(lines, node, "meta_attributes", "Meta Attributes");
  add_blocks(lines, node, "utilization", "Utilization");
  const auto operations = sorted_operations(node);
  if (!operations.empty()) lines.add(1, "Operations:");
  for (const auto& op : operations) {
    lines.add(2, "{}: {}", xml::attribute_or(op, "name"), id_of(op));
    if (emulates_pcs_0_12())
      lines.add(3, "{}", on_one_line(operation_pairs(op)));
    else
      for (const auto& [name, value] : operation_pairs(op)) lines.add(3, "{}={}", name, value);
  }
}

void add_mappings(IndentedLines& lines, const pugi::xml_node& parent, const char* tag, const char* title) {
  const auto mappings = parent.children(tag);
  if (mappings.begin() != mappings.end()) lines.add(1, "{}:", title);
  for (const auto& mapping : mappings) lines.add(2, "{} ({})", on_one_line(attributes_of(mapping)), id_of(mapping));
}

void add_bundle(IndentedLines& lines, const pugi::xml_node& node) {
  lines.add(0, "Bundle: {}", id_of(node));
  add_description(lines, node);
  const auto container = container_of(node);
  std::string type = container.name();
  if (!type.empty()) type.front() = static_cast<char>(type.front() - 'a' + 'A');
  lines.add(1, "{}: {}", type, on_one_line(attributes_of(container)));
  if (const auto network = attributes_of(node.child("network")); !network.empty())
    lines.add(1, "Network: {}", on_one_line(network));
  add_mappings(lines, node.child("network"), "port-mapping", "Port Mapping");
  add_mappings(lines, node.child("storage"), "storage-mapping", "Storage Mapping");
  add_blocks(lines, node, "meta_attributes", "Meta Attributes");
}

int rank(const pugi::xml_node& node) {
  const std::string_view kind = node.name();
  return kind == "primitive" ? 0 : kind == "group" ? 1 : kind == "bundle" ? 3 : 2;
}

/// The old form of this program's own: scripts may read it.
nlohmann::json plain_json(const pugi::xml_node& node) {
  const auto values = [&](const char* tag) {
    nlohmann::json object = nlohmann::json::object();
    for (const auto& [name, value] : all_pairs(node, tag)) object[name] = value;
    return object;
  };
  nlohmann::json out{{"id", id_of(node)},
                     {"kind", node.name()},
                     {"class", std::string(xml::attribute_or(node, "class"))},
                     {"provider", std::string(xml::attribute_or(node, "provider"))},
                     {"type", std::string(xml::attribute_or(node, "type"))},
                     {"attributes", values("instance_attributes")},
                     {"meta", values("meta_attributes")},
                     {"operations", nlohmann::json::array()}};
  for (const auto& op : node.child("operations").children("op")) {
    nlohmann::json entry = nlohmann::json::object();
    for (const auto& attribute : op.attributes()) entry[attribute.name()] = attribute.value();
    out["operations"].push_back(std::move(entry));
  }
  return out;
}

Result<std::vector<pugi::xml_node>> chosen(const cib::Document& document, const std::vector<std::string>& ids) {
  std::vector<pugi::xml_node> list;
  if (ids.empty()) {
    const auto resources = document.section("resources");
    for (auto r = xml::first_element(resources); r; r = xml::next_element(r))
      if (std::string_view(r.name()) != "template" && !cib::ResourceView(r).is_fence_device()) list.push_back(r);
    return list;
  }
  for (const auto& id : edit::without_duplicates(ids)) {
    const auto found = edit::find_resource(document, id);
    if (found)
      list.push_back(*found);
    else
      print_warning(msg::pcs::config_resource_missing(id));
  }
  if (list.empty()) return fail(ErrorKind::not_found, msg::pcs::no_resource_found());
  return list;
}

}  // namespace

std::string resource_text(const pugi::xml_node& node, std::size_t indent) {
  IndentedLines lines(indent);
  const std::string_view kind = node.name();
  if (kind == "primitive") {
    add_primitive(lines, node);
    return lines.take();
  }
  if (kind == "bundle") {
    add_bundle(lines, node);
  } else {
    lines.add(0, "{}: {}", kind == "group" ? "Group" : "Clone", id_of(node));
    add_description(lines, node);
    add_blocks(lines, node, "instance_attributes", "Attributes");
    add_blocks(lines, node, "meta_attributes", "Meta Attributes");
  }
  for (auto inner = xml::first_element(node); inner; inner = xml::next_element(inner))
    if (const std::string_view name = inner.name(); name == "primitive" || name == "group")
      lines.append(resource_text(inner, indent + 2));
  return lines.take();
}

std::vector<pugi::xml_node> in_order_of_kind(std::vector<pugi::xml_node> resources) {
  std::stable_sort(resources.begin(), resources.end(), [](const auto& a, const auto& b) { return rank(a) < rank(b); });
  return resources;
}

cib::Document with_explicit_promotable(const cib::Document& document) {
  edit::Draft draft(document);
  for (const auto& master : draft.section("resources").children("master"))
    edit::update_block(draft, master, "meta_attributes", {{"promotable", "true"}});
  return draft.document().clone();
}

cib::Document with_displayed_secrets(const cib::Document& document, const Arguments& arguments) {
  edit::Draft draft(document);
  if (arguments.has("--show-secrets"))
    for (const auto& primitive : edit::primitives_in(draft.section("resources")))
      for (const auto& name : secrets::secret_parameters(primitive)) {
        const auto id = xml::attribute_or(primitive, "id");
        if (const auto value = session::read_secret(io::find_root(arguments.root), document, id, name))
          edit::update_block(draft, primitive, "instance_attributes", {{name, model::replace_invalid_bytes(*value)}});
        else
          print_warning(value.error().reason);
      }
  auto shown = draft.document().clone();
  secrets::remove_encrypted_values(shown);
  return shown;
}

Status resource_config(Arguments arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto format = output_format(arguments);
  if (!format) return pass(format.error());
  const auto document = with_explicit_promotable(with_displayed_secrets(session->document(), arguments));
  const auto resources = chosen(document, arguments.words);
  if (!resources) return pass(resources.error());
  if (arguments.option("--output-format") == "json") {
    fmt::print("{}\n", resources_json(*resources).dump());
  } else if (*format == OutputFormat::cmd) {
    fmt::print("{}", resource_commands(*resources));
  } else if (arguments.json) {
    auto list = nlohmann::json::array();
    for (const auto& node : *resources) list.push_back(plain_json(node));
    fmt::print("{}\n", list.dump(2));
  } else {
    for (const auto& node : in_order_of_kind(*resources)) fmt::print("{}", resource_text(node, 0));
  }
  return {};
}

}  // namespace relevo::cli::pcs
