// Parses all statements first, and then inserts their objects by type, so that members precede their containers.
#include "cli/compat/crmsh/language/load.hpp"

#include <algorithm>
#include <map>

#include "cli/compat/crmsh/language/compare.hpp"
#include "cli/compat/crmsh/language/ids.hpp"
#include "cli/compat/crmsh/language/merge.hpp"
#include "cli/compat/crmsh/language/references.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Returns whether a definition adds to an existing object. Fencing levels do so only if they come with IDs, from XML.
bool is_mergeable(Element definition) {
  return has_tag(definition, {"node"}) || is_attribute_set(definition) ||
         definition.child("fencing-level").attribute("id");
}

/// Schema 4.0 has no master element. A clone with promotable=true has the same effect.
void convert_master(Element definition, const cib::Document& document) {
  if (!has_tag(definition, {"master"}) || !attr(document.root(), "validate-with").starts_with("pacemaker-4")) return;
  definition.set_name("clone");
  auto meta = definition.child("meta_attributes");
  if (!meta || meta.attribute("id-ref") || meta.child("rule")) meta = definition.prepend_child("meta_attributes");
  set_nvpair(meta, "promotable", "true");
}

class Loader {
 public:
  Loader(edit::Draft& draft, const LoadRequest& request, edit::EditResult& result)
      : draft_(draft), request_(request), result_(result), ids_(draft.document()) {}

  Status load(const std::vector<Statement>& statements) {
    if (auto parsed = parse(statements); !parsed) return parsed;
    index_objects();
    release_members();
    // An omitted container must give up its members before another one can take them.
    delete_omitted(request_.method == LoadMethod::edit);
    prepare_ids();
    for (const auto definition : definitions_)
      if (auto done = define(definition); !done) return done;
    for (const auto monitor : monitors_)
      if (auto done = add_monitor(monitor); !done) return done;
    if (request_.method == LoadMethod::edit) delete_omitted(false);
    return resolve_references();
  }

 private:
  Status parse(const std::vector<Statement>& statements) {
    ParseContext context{edit::node_names(draft_.document()), request_.find_provider};
    // A fencing topology comes last, because it can apply to nodes that other statements define.
    for (const bool topologies : {false, true})
      for (const auto& statement : statements) {
        if (topologies != (!statement.empty() && statement.front() == "fencing_topology")) continue;
        const auto parsed = parse_statement(statement, context, storage_);
        if (!parsed) return pass(parsed.error());
        for (const auto definition : *parsed) {
          if (has_tag(definition, {"node"}) && !has_word(context.nodes, name_of(definition)))
            context.nodes.push_back(name_of(definition));
          convert_master(definition, draft_.document());
          (is_reference(definition) ? monitors_ : definitions_).push_back(definition);
        }
      }
    for (const auto definition : definitions_)
      if (!defined_.insert(key_of(definition)).second && !is_mergeable(definition))
        return fail(ErrorKind::invalid, msg::crm::defined_twice(name_of(definition)));
    for (const auto element : descendants_of(storage_))
      if (element.attribute("id")) given_ids_.insert(attr(element, "id"));
    std::stable_sort(definitions_.begin(), definitions_.end(),
                     [](Element a, Element b) { return type_of(a) < type_of(b); });
    return {};
  }

  void index_objects() {
    objects_.clear();
    for (const auto object : objects_of(draft_.document())) objects_[key_of(object)] = object;
  }

  [[nodiscard]] Element existing(const std::string& key) const {
    const auto found = objects_.find(key);
    return found == objects_.end() ? Element() : found->second;
  }

  /// Moves the members that a container no longer lists to the top level.
  void release_members() {
    for (const auto definition : definitions_)
      for (const auto member : members_of(existing(key_of(definition))))
        if (!xml::child(definition, "resource_ref", name_of(member))) draft_.section("resources").append_move(member);
  }

  void delete_omitted(bool only_containers) {
    for (const auto& key : request_.scope) {
      const auto object = existing(key);
      if (!object || defined_.contains(key) || (only_containers && !is_container(object))) continue;
      if (request_.keeps_nodes && has_tag(object, {"node"})) continue;
      ids_.release(object);
      if (request_.method == LoadMethod::edit) {
        // A parent that the statements define gets other members, and must not be deleted for being empty.
        if (only_containers && defined_.contains(key_of(object.parent())))
          draft_.section("resources").append_move(object);
        delete_object(draft_, object, result_);
        index_objects();
        continue;
      }
      for (const auto member : members_of(object)) draft_.section("resources").append_move(member);
      erase_element(object);
      objects_.erase(key);
    }
  }

  /// Frees the IDs that `replace` generates again, and reserves the IDs that the statements give.
  void prepare_ids() {
    for (const auto element : descendants_of(storage_))
      if (element.attribute("id-ref") && given_ids_.contains(attr(element, "id-ref")))
        needed_ids_.insert(attr(element, "id-ref"));
    for (const auto definition : request_.method == LoadMethod::replace ? definitions_ : Elements())
      if (const auto old = existing(key_of(definition));
          old && !has_tag(old, {"node"}) && !describes(definition, old, needed_ids_))
        ids_.release(old);
    ids_.reserve(storage_);
  }

  Status define(Element definition) {
    const auto key = key_of(definition);
    const auto old = existing(key);
    const bool is_first = applied_.insert(key).second;
    // Selecting a container for editing also selects the members that its xml statement contains.
    const bool is_selected = request_.scope.contains(key) || request_.scope.contains(key_of(old.parent())) ||
                             request_.scope.contains(key_of(old.parent().parent()));
    const bool overwrites =
        is_first && (request_.method == LoadMethod::replace || (request_.method == LoadMethod::edit && is_selected));
    const bool pushes_levels = is_first && is_selected && has_tag(definition, {"fencing-topology"});
    // As in crmsh, an update replaces a node only if the statement has its ID, which defaults to the name.
    const bool updates_node = is_first && request_.method == LoadMethod::update && has_tag(old, {"node"}) &&
                              attr(definition, definition.attribute("id") ? "id" : "uname") == attr(old, "id");
    const bool merges = old && !overwrites && !pushes_levels && !updates_node && is_mergeable(definition) &&
                        type_of(old) == type_of(definition);
    const bool updates = request_.method == LoadMethod::update && old &&
                         std::string_view(type_of(old)->section) == type_of(definition)->section;
    if (old && !merges && !overwrites && !updates)
      return fail(ErrorKind::exists,
                  msg::crm::statement_id_in_use(type_of(definition)->keyword, name_of(definition), old.name()));
    // A node is identified by its name, and keeps the ID that the cluster has assigned.
    if (has_tag(definition, {"node"}) && (old || !definition.attribute("id")))
      xml::set_attribute(definition, "id", old ? attr(old, "id") : name_of(definition));
    if (old && type_of(old) == type_of(definition) && describes(definition, old, needed_ids_)) return {};
    if (old && !merges && (request_.method != LoadMethod::replace || has_tag(old, {"node"})))
      inherit_ids(definition, old, given_ids_);
    ids_.assign(definition);
    if (!merges) return insert(definition, old);
    merge_object(old, definition);
    return {};
  }

  /// Copies the definition to the position of `old`, or to the end of its section, and moves its members into it.
  Status insert(Element definition, Element old) {
    auto section = draft_.section(type_of(definition)->section);
    if (has_tag(definition, {"fencing-topology"})) old = section;
    const bool keeps_position = type_of(old) == type_of(definition) &&
                                (request_.method != LoadMethod::replace || !has_tag(old.parent(), {"resources"}));
    auto object = keeps_position ? old.parent().insert_copy_after(definition, old) : section.append_copy(definition);
    const bool is_new = !old;
    for (const auto member : members_of(old)) draft_.section("resources").append_move(member);
    erase_element(old);
    objects_[key_of(object)] = object;
    if (!is_container(object)) return {};
    for (const auto reference : children_of(object, "resource_ref")) {
      const auto member = existing(name_of(reference));
      if (!member) return in_context(Error(msg::crm::object_missing(name_of(reference))), name_of(object));
      if (auto allowed = check_new_member(object, member); !allowed) return allowed;
      object.insert_move_before(member, reference);
      erase_element(reference);
    }
    // With `replace`, the statements define every constraint that remains.
    if (is_new && request_.method != LoadMethod::replace &&
        xml::first_element(draft_.document().section("constraints"))) {
      const auto notices = result_.info.size();
      move_constraints_to(draft_, object, result_);
      if (result_.info.size() != notices) index_objects();  // a constraint was deleted
    }
    return {};
  }

  Status add_monitor(Element monitor) {
    auto resource = existing(name_of(monitor));
    if (!has_tag(resource, {"primitive"})) return fail(ErrorKind::invalid, msg::crm::not_a_primitive(name_of(monitor)));
    auto operations = resource.child("operations") ? resource.child("operations") : resource.append_child("operations");
    if (operations.attribute("id-ref")) return fail(ErrorKind::invalid, msg::crm::operations_with_reference());
    const auto interval = attr(monitor.child("op"), "interval");
    for (const auto op : children_of(operations))
      if (attr(op, "name") == "monitor" && parse_duration(attr(op, "interval")) == parse_duration(interval))
        return fail(ErrorKind::exists, msg::crm::monitor_exists(name_of(monitor), interval));
    // crmsh derives this ID from the resource, even if the list of operations has an ID.
    ids_.assign(monitor);
    operations.append_copy(monitor.child("op"));
    return {};
  }

  /// An id-ref may name an object. It then stands for the first element of the same type inside that object.
  Status resolve_references() {
    for (const auto& key : defined_)
      for (const auto element : descendants_of(existing(key))) {
        const auto object = existing(attr(element, "id-ref"));
        if (!object || has_tag(object, {element.name()})) continue;
        auto target = object.child(element.name());
        if (!target) target = xml::find(object, element.name());
        if (!target.attribute("id"))
          return fail(ErrorKind::invalid, msg::crm::reference_target_missing(name_of(object), element.name()));
        xml::set_attribute(element, "id-ref", attr(target, "id"));
      }
    return {};
  }

  edit::Draft& draft_;
  const LoadRequest& request_;
  edit::EditResult& result_;
  IdGenerator ids_;
  pugi::xml_document storage_;
  Elements definitions_, monitors_;
  std::map<std::string, Element> objects_;  ///< the objects of the draft, by key
  IdSet defined_, applied_;                 ///< the keys of all definitions, and of those that define() has handled
  IdSet given_ids_, needed_ids_;            ///< the IDs in the statements, and those of them that an id-ref names
};

}  // namespace

Status check_new_member(Element container, Element member) {
  if (!has_tag(member, {"primitive"}) && !(has_tag(member, {"group"}) && has_tag(container, {"clone", "master"})))
    return fail(ErrorKind::invalid,
                msg::crm::invalid_member(name_of(container), name_of(member), type_of(member)->keyword));
  if (is_container(member.parent()))
    return fail(ErrorKind::invalid, msg::crm::already_member(name_of(member), name_of(member.parent())));
  return {};
}

Status load_statements(edit::Draft& draft, const std::vector<Statement>& statements, const LoadRequest& request,
                       edit::EditResult& result) {
  return Loader(draft, request, result).load(statements);
}

}  // namespace relevo::cli::crmsh
