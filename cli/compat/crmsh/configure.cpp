// Implements the commands of the `configure` level, such as show, edit, load, delete, rename and commit.
#include "cli/compat/crmsh/configure.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>

#include "cli/compat/crmsh/builder.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/general.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/fence_agents.hpp"
#include "resmgr/metadata/services.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/unsupported_agents.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Warns about each new resource that cannot work here, or whose service this node also starts at boot.
void warn_about_new_resources(const cib::Document& before, const cib::Document& after, bool is_live,
                              edit::EditResult& change) {
  for (const auto& found : after.section("resources").select_nodes(".//primitive")) {
    const auto value = [&](const char* name) { return std::string(xml::attribute_or(found.node(), name)); };
    for (const auto& warning :
         {model::why_agent_is_unsupported(value("class"), value("provider"), value("type")),
          is_live ? metadata::enabled_service_warning(value("class"), value("type")) : UserMessage()})
      if (!warning.empty() && !edit::find_resource(before, value("id"))) change.warnings.push_back(warning);
  }
}

/// Refuses each new fence device whose cluster-glue plugin is not installed on this node. Such a device cannot fence.
void refuse_missing_plugins(const cib::Document& before, const cib::Document& after, edit::EditResult& change) {
  for (const auto& found : after.section("resources").select_nodes(".//primitive")) {
    const auto value = [&](const char* name) { return std::string(xml::attribute_or(found.node(), name)); };
    if (value("class") != "stonith" || !model::is_glue_plugin(value("type"))) continue;
    if (edit::find_resource(before, value("id"))) continue;
    const auto metadata = metadata::fence_agent_metadata({"stonith", "", value("type")});
    if (!metadata) change.add_error(msg::general::context(value("id"), metadata.error().reason));
  }
}

/// Returns the full name of an OCF agent. The provider is heartbeat, unless only other providers have the agent.
std::string find_agent(const std::string& type) {
  const auto providers = metadata::providers(type);
  const bool is_heartbeat =
      providers.empty() || std::find(providers.begin(), providers.end(), "heartbeat") != providers.end();
  return fmt::format("ocf:{}:{}", is_heartbeat ? "heartbeat" : providers.front(), type);
}

/// Writes the text to `path`, opens the file in $EDITOR or else in vi, and returns the result.
/// Returns nullopt if the text is unchanged or on an error.
std::optional<std::string> edit_in_editor(const std::string& path, const std::string& text) {
  const char* editor = std::getenv("EDITOR");
  std::optional<std::string> result;
  if (io::write_file_durably(path, text, 0600)) {
    // Use a shell, because $EDITOR may have arguments (`vim -u NONE`). Passing the path as $1 needs no escaping.
    const auto exit_code = io::run_interactive(
        {.path = "sh",
         .search_path = true,
         .arguments = {"-c", "exec ${EDITOR:-vi} \"$1\"", editor == nullptr ? "vi" : editor, path}});
    if (auto now = io::read_file(path); exit_code == 0 && now && *now != text) result = std::move(*now);
  }
  return result;
}

/// Returns the element that defines this ID, or an empty node. A resource takes precedence over a node with its ID.
pugi::xml_node find_definition(const cib::Document& document, const std::string& id) {
  if (const auto resource = edit::find_resource(document, id)) return *resource;
  return document.configuration().find_node(
      [&](const auto& n) { return xml::attribute(n, "id") == id && !is_reference(n); });
}

/// Returns an xml statement for each top-level element in the configuration of a CIB.
/// The CIB is not validated, because its elements may refer to elements of the current configuration.
Result<std::vector<Statement>> xml_statements(const std::string& text) {
  const auto tree = xml::parse(text);
  if (!tree) return pass(tree.error());
  const auto configuration = (*tree)->child("cib").child("configuration");
  if (!configuration) return fail(ErrorKind::invalid, msg::crm::xml_not_a_cib());
  std::vector<Statement> statements;
  for (auto section = xml::first_element(configuration); section; section = xml::next_element(section)) {
    if (std::string_view(section.name()).ends_with("_defaults")) {
      statements.push_back({"xml", xml::print(section)});
      continue;
    }
    for (auto element = xml::first_element(section); element; element = xml::next_element(element))
      statements.push_back({"xml", xml::print(element)});
  }
  return statements;
}

/// Removes the ID from all tags, and deletes empty tags.
void remove_from_tags(edit::Draft& draft, const std::string& id) {
  auto tags = draft.section("tags");
  for (auto tag = xml::first_element(tags); tag;) {
    const auto next = xml::next_element(tag);
    tag.remove_child(xml::child(tag, "obj_ref", id));
    if (!xml::first_element(tag)) tags.remove_child(tag);
    tag = next;
  }
}

/// Replaces the ID `from` by `to` wherever the configuration refers to it.
void rename_references(edit::Draft& draft, const std::string& from, const std::string& to) {
  edit::rename_in_constraints(draft, from, to);
  for (const auto& found : draft.document().configuration().select_nodes(".//*")) {
    const auto element = found.node();
    if (is_reference(element) && xml::attribute_or(element, "id") == from) xml::set_attribute(element, "id", to);
    for (const auto* name : {"id-ref", "template", "reference"})
      if (xml::attribute_or(element, name) == from) xml::set_attribute(element, name, to);
  }
  for (const auto& level : draft.document().section("fencing-topology").children("fencing-level")) {
    auto devices = split(xml::attribute_or(level, "devices"), ',');
    std::replace(devices.begin(), devices.end(), from, to);
    xml::set_attribute(level, "devices", join(devices, ","));
  }
}

/// Deletes a group or clone but keeps its members. Its constraints then refer to the first member.
/// Returns false if the element is not a group or clone.
bool unwrap_members(edit::Draft& draft, pugi::xml_node element) {
  const std::string id(xml::attribute_or(element, "id"));
  const std::string_view kind = element.name();
  if (kind != "group" && kind != "clone" && kind != "master") return false;
  auto parent = element.parent();
  std::string first;
  for (auto child = xml::first_element(element); child;) {
    const auto next = xml::next_element(child);
    const std::string_view name = child.name();
    if (name == "primitive" || name == "group") {
      if (first.empty()) first = xml::attribute_or(child, "id");
      parent.insert_move_before(child, element);
    }
    child = next;
  }
  parent.remove_child(element);
  edit::rename_in_constraints(draft, id, first);
  return true;
}

/// A temporary attribute on the elements that were opened in the editor. A replaced element no longer has it.
constexpr const char* edit_mark = "crm-edit";

/// Sets `edit_mark` on the children of `parent` that have one of the IDs, and on such members of groups and clones.
void mark_for_edit(const pugi::xml_node& parent, const std::vector<std::string>& ids) {
  for (auto element = xml::first_element(parent); element; element = xml::next_element(element)) {
    const std::string_view name = element.name();
    if (edit::parent_resource(element) && name != "primitive" && name != "group") continue;
    if (std::find(ids.begin(), ids.end(), xml::attribute_or(element, "id")) != ids.end())
      xml::set_attribute(element, edit_mark, "true");
    if (name == "group" || name == "clone" || name == "master") mark_for_edit(element, ids);
  }
}

/// Deletes the elements that still have `edit_mark`. The unmarked members of a group or clone are kept.
void delete_marked(edit::Draft& draft) {
  const auto is_marked = [](const pugi::xml_node& node) { return !node.attribute(edit_mark).empty(); };
  while (const auto element = draft.document().configuration().find_node(is_marked))
    if (!unwrap_members(draft, element)) element.parent().remove_child(element);
}

}  // namespace

int report_error(const UserMessage& what) {
  fmt::print(stderr, "ERROR: {}\n", what);
  return 1;
}

int wait_for_idle_cluster() {
  auto session = session::Session::open({});
  const auto idle = session ? session->client().wait_idle(std::chrono::hours(1)) : Status(pass(session.error()));
  if (idle) return 0;
  return report_error(msg::crm::wait_failed(idle.error().reason));
}

std::vector<std::string> Configure::commands() {
  std::vector<std::string> names = statement_names();
  names.insert(names.end(),
               {"show", "edit", "delete", "rename", "load", "save", "verify", "ptest", "commit", "refresh", "erase"});
  return names;
}

bool Configure::open(bool reports_errors) {
  if (changed_) return true;
  document_.reset();  // other clients may have changed the CIB
  auto session = session::Session::open({session::selected_file(), ""});
  if (!session) {
    if (reports_errors) report_error(session.error().reason);
    return false;
  }
  session_.emplace(std::move(*session));
  document_.emplace(session_->document().clone());
  return true;
}

int Configure::run(const Statement& words) {
  if (!open()) return 1;
  const auto& verb = words.front();
  if (verb == "show") return show(words);
  if (verb == "save") return save(words);
  if (verb == "load") return load(words);
  if (verb == "edit") return edit(words);
  if (verb == "delete" || verb == "remove") return remove(words);
  if (verb == "rename") return rename(words);
  if (verb == "verify") return verify();
  if (verb == "ptest") return plan();
  if (verb == "commit") return commit();
  if (verb == "erase") return replace_from_text("", {});
  if (verb == "refresh") {
    changed_ = false;
    return open() ? 0 : 1;
  }
  return apply({words}, Existing::refuse);
}

int Configure::apply(const std::vector<Statement>& statements, Existing existing) {
  edit::Draft draft(*document_);
  edit::EditResult change;
  for (const auto& statement : statements) {
    crmsh::apply(draft, statement, existing, find_agent, change);
    if (!change.errors.empty()) return report_error(join_messages(change.errors, "\nERROR: "));
  }
  if (session_->live()) refuse_missing_plugins(*document_, draft.document(), change);
  if (!change.errors.empty()) return report_error(join_messages(change.errors, "\nERROR: "));
  warn_about_new_resources(*document_, draft.document(), session_->live(), change);
  for (const auto& line : change.warnings) fmt::print(stderr, "WARNING: {}\n", line);
  if (const auto valid = cib::validate(draft.document()); !valid) return report_error(valid.error().reason);
  document_.emplace(draft.document().clone());
  changed_ = true;
  return 0;
}

int Configure::commit() {
  if (!changed_) return 0;
  session::CommitOptions options;
  options.client = "crm";
  if (const int code = send(options); code != 0) return code;
  changed_ = false;
  return waits_ && session_->live() ? wait_for_idle_cluster() : 0;
}

int Configure::plan() {
  session::CommitOptions options;
  options.plan = true;
  return send(options);
}

int Configure::send(const session::CommitOptions& options) {
  edit::Draft draft(session_->document());
  auto root = draft.section("resources").parent();
  const auto target = document_->configuration();
  // Replace each section of the draft by its pending version. The draft then computes the difference.
  for (auto section = xml::first_element(target); section; section = xml::next_element(section)) {
    auto old = draft.section(section.name());
    root.insert_copy_after(section, old);
    root.remove_child(old);
  }
  const auto done = session_->commit(draft.operations(), options);
  return done ? 0 : report_error(done.error().reason);
}

int Configure::show(const Statement& words) const {
  std::vector<std::string> only(words.begin() + 1, words.end());
  if (!only.empty() && only.front() == "xml") {
    fmt::print("{}", xml::print(document_->root()));
    return 0;
  }
  const auto text = configuration_text(*document_, only);
  if (text.empty() && !only.empty()) return report_error(msg::crm::object_missing(join(only, ", ")));
  fmt::print("{}", text);
  return 0;
}

int Configure::save(const Statement& words) const {
  const bool as_xml = words.size() > 2 && words[1] == "xml";
  if (words.size() < 2) return report_error(msg::crm::usage("configure save [xml] FILE"));
  const auto text = as_xml ? xml::print(document_->root()) : configuration_text(*document_);
  if (words.back() == "-") {
    fmt::print("{}", text);
    return 0;
  }
  const auto written = io::write_file_durably(words.back(), text, 0600);
  return written ? 0 : report_error(written.error().reason);
}

int Configure::load(const Statement& words) {
  // load [xml] replace|update|push FILE
  if (words.size() < 3) return report_error(msg::crm::usage("configure load [xml] replace|update FILE"));
  const auto& mode = words[words.size() - 2];
  if (mode != "replace" && mode != "update" && mode != "push") return report_error(msg::crm::invalid_load_method(mode));
  const auto text = io::read_file(words.back() == "-" ? "/dev/stdin" : words.back());
  if (!text) return report_error(text.error().reason);
  const bool is_xml = words[1] == "xml";
  if (mode == "update") {
    const auto statements = is_xml ? xml_statements(*text) : read_statements(*text);
    return statements ? apply(*statements, Existing::update) : report_error(statements.error().reason);
  }
  if (is_xml) {
    auto document = cib::Document::parse(*text);
    if (!document) return report_error(document.error().reason);
    document_.emplace(std::move(*document));
    changed_ = true;
    return 0;
  }
  return replace_from_text(*text, {});
}

int Configure::edit(const Statement& words) {
  const std::vector<std::string> only(words.begin() + 1, words.end());
  std::string path = "/tmp/relevo-crm-XXXXXX";
  const int file = ::mkstemp(path.data());
  if (file < 0) return report_error(msg::crm::temporary_file_failed());
  ::close(file);
  const auto text = edit_in_editor(path, configuration_text(*document_, only));
  if (text && replace_from_text(*text, only) != 0)
    return report_error(msg::crm::edit_not_applied(only.empty() ? "replace" : "update", path));
  ::unlink(path.c_str());
  return 0;
}

int Configure::replace_from_text(const std::string& text, const std::vector<std::string>& only) {
  const auto statements = read_statements(text);
  if (!statements) return report_error(statements.error().reason);
  edit::Draft draft(*document_);
  // Elements that are missing from the text are deleted. The cluster manages the nodes.
  // Selected elements stay until the text is applied, because the text may omit their members.
  for (const auto* section : {"resources", "constraints", "tags", "crm_config", "rsc_defaults", "op_defaults"}) {
    if (only.empty())
      draft.section(section).remove_children();
    else
      mark_for_edit(draft.section(section), only);
  }
  edit::EditResult change;
  for (const auto& statement : *statements) {
    crmsh::apply(draft, statement, Existing::replace, find_agent, change);
    if (!change.errors.empty()) return report_error(join_messages(change.errors, "\nERROR: "));
  }
  delete_marked(draft);
  if (session_->live()) refuse_missing_plugins(*document_, draft.document(), change);
  if (!change.errors.empty()) return report_error(join_messages(change.errors, "\nERROR: "));
  if (const auto valid = cib::validate(draft.document()); !valid) return report_error(valid.error().reason);
  document_.emplace(draft.document().clone());
  changed_ = true;
  return 0;
}

int Configure::remove(const Statement& words) {
  edit::Draft draft(*document_);
  std::vector<std::string> resources;
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i] == "--force") continue;
    if (const auto resource = edit::find_resource(draft.document(), words[i])) {
      remove_from_tags(draft, words[i]);
      if (!unwrap_members(draft, *resource)) resources.push_back(words[i]);
      continue;
    }
    if (!edit::id_exists(*document_, words[i])) return report_error(msg::crm::object_missing(words[i]));
    // An earlier argument may have deleted the element already.
    if (const auto element = find_definition(draft.document(), words[i])) element.parent().remove_child(element);
  }
  auto document = draft.document().clone();
  if (!resources.empty()) {
    const auto change = edit::remove({document, true, false}, resources);
    if (!change.errors.empty()) return report_error(join_messages(change.errors, "\nERROR: "));
    for (const auto& line : change.info) fmt::print(stderr, "INFO: {}\n", line);
    auto applied = cib::apply(document, {change.operations, "", "crm", "root", {std::time(nullptr)}});
    if (!applied) return report_error(applied.error().reason);
    document = std::move(applied->document);
  }
  document_.emplace(std::move(document));
  changed_ = true;
  return 0;
}

int Configure::rename(const Statement& words) {
  if (words.size() != 3) return report_error(msg::crm::usage("configure rename OLD NEW"));
  if (edit::id_exists(*document_, words[2])) return report_error(msg::crm::id_exists(words[2]));
  edit::Draft draft(*document_);
  const auto element = find_definition(draft.document(), words[1]);
  if (!element) return report_error(msg::crm::object_missing(words[1]));
  xml::set_attribute(element, "id", words[2]);
  rename_references(draft, words[1], words[2]);
  if (const auto valid = cib::validate(draft.document()); !valid) return report_error(valid.error().reason);
  document_.emplace(draft.document().clone());
  changed_ = true;
  return 0;
}

int Configure::verify() const {
  const auto findings = relevo::explain::verify(document_->text(), io::local_now());
  for (const auto& finding : findings)
    fmt::print(stderr, "{}: {}\n", finding.level >= Level::error ? "ERROR" : "WARNING", finding.message);
  return relevo::explain::exit_code(findings) == 0 ? 0 : 1;
}

}  // namespace relevo::cli::crmsh
