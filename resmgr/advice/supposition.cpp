// Applies each kind of simulated event to the CIB, and describes it in a sentence.
#include "resmgr/advice/supposition.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/advice/record.hpp"
#include "resmgr/advice/suppose.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/scheduler/facts.hpp"

namespace relevo::advice {
namespace {

using cib::edit::Operations;

/// In the order of the enum Supposed, because word() uses the enum as an index.
constexpr std::array<SupposedWord, 20> words{{
    {Supposed::fail, "fail", "RESOURCE[@NODE]", "its monitor fails"},
    {Supposed::cleanup, "cleanup", "RESOURCE", "its failures are cleaned up"},
    {Supposed::standby, "standby", "NODE", "the node is put in standby"},
    {Supposed::unstandby, "unstandby", "NODE", "the node is taken out of standby"},
    {Supposed::maintenance, "maintenance", "NODE", "the node is put in maintenance"},
    {Supposed::unmaintenance, "unmaintenance", "NODE", "the node is taken out of maintenance"},
    {Supposed::kill, "kill", "NODE", "the node fails at once"},
    {Supposed::stop, "stop", "NODE", "the cluster is stopped there in an orderly way"},
    {Supposed::start, "start", "NODE", "the node comes up"},
    {Supposed::grant, "grant", "TICKET", "the ticket is granted"},
    {Supposed::revoke, "revoke", "TICKET", "the ticket is revoked"},
    {Supposed::activate, "activate", "TICKET", "the ticket is no longer in standby"},
    {Supposed::remove, "delete", "CONSTRAINT", "the constraint is deleted"},
    {Supposed::location, "location", "RESOURCE=NODE[:SCORE]", "the resource is told to go there"},
    {Supposed::disable, "disable", "RESOURCE", "the resource is disabled"},
    {Supposed::enable, "enable", "RESOURCE", "the resource is enabled"},
    {Supposed::unmanage, "unmanage", "RESOURCE", "the resource is left alone"},
    {Supposed::manage, "manage", "RESOURCE", "the resource is managed again"},
    {Supposed::meta, "meta", "RESOURCE:NAME=VALUE", "the resource has that meta attribute"},
    {Supposed::property, "property", "NAME=VALUE", "the cluster has that property"},
}};

/// Returns an error such as `there is no node 'n4'; did you mean 'n1'?`.
tl::unexpected<Error> unknown(std::string_view kind, std::string_view name, const std::vector<std::string>& known) {
  const auto near = did_you_mean(name, known);
  return fail(ErrorKind::not_found, "there is no {} '{}'{}", kind, name,
              near ? fmt::format("; did you mean '{}'?", *near) : "");
}

pugi::xml_node configured_resource(const cib::Document& document, std::string_view id) {
  for (const auto* tag : {"primitive", "group", "clone", "master", "bundle"})
    if (const auto found = xml::find(document.section("resources"), tag, id)) return found;
  return {};
}

/// Implements suppose().
class Change {
 public:
  Change(cib::Document& document, LocalTime now) : document_(document), now_(now) {}

  Result<std::string> make(Supposed what, const std::string& subject) {
    switch (what) {
      case Supposed::fail:
        return fail_monitor(subject);
      case Supposed::cleanup:
        return clean_up(subject);
      case Supposed::standby:
      case Supposed::unstandby:
      case Supposed::maintenance:
      case Supposed::unmaintenance:
        return set_node(what, subject);
      case Supposed::kill:
      case Supposed::stop:
      case Supposed::start:
        return node_event(what, subject);
      case Supposed::grant:
      case Supposed::revoke:
      case Supposed::activate:
        return ticket(what, subject);
      case Supposed::remove:
        return remove_constraint(subject);
      case Supposed::location:
        return locate(subject);
      case Supposed::disable:
        return set_resource(subject, "target-role", "Stopped", "is disabled");
      case Supposed::enable:
        return set_resource(subject, "target-role", "", "is enabled");
      case Supposed::unmanage:
        return set_resource(subject, "is-managed", "false", "is not managed");
      case Supposed::manage:
        return set_resource(subject, "is-managed", "", "is managed");
      case Supposed::meta:
        return set_meta(subject);
      case Supposed::property:
        break;
    }
    const auto equals = subject.find('=');
    if (equals == std::string::npos || equals == 0)
      return fail(ErrorKind::invalid, "'{}' is no cluster property: write NAME=VALUE", subject);
    const auto name = subject.substr(0, equals), value = subject.substr(equals + 1);
    return done(apply(cib::edit::set_cluster_property(document_, name, value)),
                fmt::format("cluster property {} is {}", name, value));
  }

 private:
  static Result<std::string> done(const Status& status, std::string sentence) {
    if (!status) return pass(status.error());
    return sentence;
  }

  Status apply(Operations operations) {
    if (operations.empty()) return {};
    auto changed = cib::apply(document_, {std::move(operations), "", "advice", "", now_.at});
    if (!changed) return pass(changed.error());
    document_ = std::move(changed->document);
    return {};
  }

  [[nodiscard]] scheduler::Facts facts() const { return scheduler::read_facts(document_, now_.at, now_.utc_offset); }

  /// Returns the node's name as the CIB spells it.
  [[nodiscard]] Result<std::string> node(std::string_view name) const {
    if (const auto found = configured_node(document_.root(), name))
      return std::string(xml::attribute_or(found, "uname"));
    const auto facts = this->facts();
    if (const auto found = find_node(facts, name)) return std::string(facts.nodes[*found].name);
    std::vector<std::string> known;
    for (const auto& one : facts.nodes) known.emplace_back(one.name);
    // A short name such as `nodo1` matches nodo1.example.com if it is unambiguous.
    const auto is_meant = [&](const std::string& one) { return one.starts_with(std::string(name) + "."); };
    if (std::count_if(known.begin(), known.end(), is_meant) == 1)
      return *std::find_if(known.begin(), known.end(), is_meant);
    return unknown("node", name, known);
  }

  [[nodiscard]] Status resource(std::string_view id) const {
    if (configured_resource(document_, id)) return {};
    std::vector<std::string> known;
    for (const auto& one : facts().resources)
      if (!one.orphan && one.element) known.emplace_back(one.id);
    return unknown("resource", id, known);
  }

  /// Records a failed monitor with exit code 1. The interval is that of a configured monitor, or 10 s if there is none.
  Result<std::string> fail_monitor(const std::string& subject) {
    const auto at = subject.rfind('@');
    const auto id = subject.substr(0, at);
    std::string where, name;
    OperationResult result;
    {
      const auto facts = this->facts();
      const auto found = find_active(facts, id, at == std::string::npos ? "" : subject.substr(at + 1));
      if (!found) return pass(found.error());
      const auto& [instance, on] = *found;
      const auto& resource = facts.resources[facts.instances[instance].resource];
      where = facts.nodes[on].name;
      name = facts.instances[instance].name;
      result = {std::string(facts.instances[instance].history_name),
                std::string(resource.agent_class),
                std::string(resource.provider),
                std::string(resource.type),
                "monitor",
                std::chrono::seconds(10),
                1};
      for (const auto operation : resource.operations)
        if (const auto& row = facts.operations[operation];
            row.task == scheduler::AgentTask::monitor && row.enabled && row.interval.count() > 0)
          result.interval = row.interval;
    }
    result.reason = "supposed";
    StatusRecord record(document_.root(), now_.at);
    record.count_failure(where, result.resource, fmt::format("monitor_{}", result.interval.count()));
    record.write(where, result);
    return fmt::format("the monitor of {} fails on {}", name, where);
  }

  /// Returns the first active instance of the resource and its node. If `on` is set, only that node is considered.
  [[nodiscard]] Result<std::pair<scheduler::InstanceIndex, scheduler::NodeIndex>> find_active(
      const scheduler::Facts& facts, const std::string& id, const std::string& on) const {
    std::vector<scheduler::InstanceIndex> copies;
    if (const auto resource = find_resource(facts, id)) {
      for (const auto part : primitives_of(facts, *resource))
        for (const auto instance : facts.resources[part].instances) copies.push_back(instance);
    } else {
      for (std::uint32_t i = 0; i < facts.instances.size(); ++i)
        if (facts.instances[scheduler::InstanceIndex(i)].name == id) copies.emplace_back(i);
    }
    if (copies.empty()) {
      const auto known = resource(id);
      return known ? fail(ErrorKind::not_found, "{} has nothing that could fail", id) : pass(known.error());
    }
    const auto wanted = on.empty() ? Result<std::string>(on) : node(on);
    if (!wanted) return pass(wanted.error());
    for (const auto copy : copies)
      for (const auto record : facts.instances[copy].active)
        if (const auto where = facts.records[record].node; on.empty() || facts.nodes[where].name == *wanted)
          return std::pair(copy, where);
    return fail(ErrorKind::invalid, "{} is not active{}: it cannot fail", id, on.empty() ? "" : " on " + *wanted);
  }

  Result<std::string> clean_up(const std::string& subject) {
    if (const auto known = resource(subject); !known) return pass(known.error());
    std::vector<std::string> names, nodes;
    {
      const auto facts = this->facts();
      for (const auto part : primitives_of(facts, *find_resource(facts, subject)))
        for (const auto instance : facts.resources[part].instances)
          names.emplace_back(facts.instances[instance].history_name);
      for (const auto& one : facts.nodes) nodes.emplace_back(one.name);
    }
    names.erase(std::unique(names.begin(), names.end()), names.end());
    StatusRecord record(document_.root(), now_.at);
    for (const auto& node : nodes)
      for (const auto& name : names) {
        record.clear_failures(node, name);
        record.forget_failures(node, name);
      }
    return fmt::format("the failures of {} are cleaned up", subject);
  }

  Result<std::string> set_node(Supposed what, const std::string& subject) {
    const auto name = node(subject);
    if (!name) return pass(name.error());
    const bool is_standby = what == Supposed::standby || what == Supposed::unstandby;
    const bool on = what == Supposed::standby || what == Supposed::maintenance;
    const auto* attribute = is_standby ? "standby" : "maintenance";
    const std::string id(xml::attribute_or(configured_node(document_.root(), *name), "id"));
    StatusRecord record(document_.root(), now_.at);
    // A remote node may have no `node` element, so it gets a transient attribute. An existing transient attribute is
    // updated too.
    if (!record.transient(*name, attribute).empty() || (on && id.empty()))
      record.set_transient(*name, attribute, on ? "on" : "off");
    Status status;
    if (!id.empty())
      status = apply(on ? cib::edit::set_node_attribute(document_, id, attribute, "on")
                        : cib::edit::unset_node_attribute(document_, id, attribute));
    return done(status, fmt::format("node {} is {} {}", *name, on ? "put in" : "taken out of", attribute));
  }

  Result<std::string> node_event(Supposed what, const std::string& subject) {
    const auto name = node(subject);
    if (!name) return pass(name.error());
    if (what == Supposed::stop) {
      // The attribute `shutdown` makes the scheduler move the resources away before the node leaves.
      StatusRecord(document_.root(), now_.at).set_transient(*name, "shutdown", std::to_string(now_.at.seconds));
      return fmt::format("node {} is stopped in an orderly way", *name);
    }
    const bool comes = what == Supposed::start;
    return done(suppose_node(document_, *name, comes ? NodeEvent::up : NodeEvent::fail, now_.at),
                fmt::format("node {} {}", *name, comes ? "comes up" : "fails at once"));
  }

  Result<std::string> ticket(Supposed what, const std::string& subject) {
    std::vector<std::string> known;
    for (const auto& constraint : document_.section("constraints").children("rsc_ticket"))
      known.emplace_back(xml::attribute_or(constraint, "ticket"));
    for (const auto& state : document_.section("status").child("tickets").children("ticket_state"))
      known.emplace_back(xml::attribute_or(state, "id"));
    if (std::find(known.begin(), known.end(), subject) == known.end()) return unknown("ticket", subject, known);
    suppose_ticket(document_, subject,
                   what == Supposed::grant    ? TicketEvent::grant
                   : what == Supposed::revoke ? TicketEvent::revoke
                                              : TicketEvent::activate);
    return fmt::format("ticket {} is {}", subject,
                       what == Supposed::grant    ? "granted"
                       : what == Supposed::revoke ? "revoked"
                                                  : "taken out of standby");
  }

  Result<std::string> remove_constraint(const std::string& id) {
    auto constraints = document_.section("constraints");
    std::vector<std::string> known;
    for (auto one = xml::first_element(constraints); one; one = xml::next_element(one)) {
      known.emplace_back(xml::attribute_or(one, "id"));
      if (known.back() != id) continue;
      constraints.remove_child(one);
      return fmt::format("constraint {} is deleted", id);
    }
    return unknown("constraint", id, known);
  }

  Result<std::string> locate(const std::string& subject) {
    const auto equals = subject.find('=');
    if (equals == std::string::npos || equals == 0)
      return fail(ErrorKind::invalid, "'{}' is no location: write RESOURCE=NODE or RESOURCE=NODE:SCORE", subject);
    const auto id = subject.substr(0, equals), place = subject.substr(equals + 1);
    if (const auto known = resource(id); !known) return pass(known.error());
    const auto colon = place.rfind(':');
    const auto name = node(place.substr(0, colon));
    if (!name) return pass(name.error());
    const auto score = colon == std::string::npos ? std::optional(model::Score(model::Score::infinity))
                                                  : model::parse_score(place.substr(colon + 1));
    if (!score)
      return fail(ErrorKind::invalid, "'{}' is no score: a number, INFINITY or -INFINITY", place.substr(colon + 1));
    for (const auto& old : same_pair(document_, id, *name)) (void)remove_constraint(old);
    // The search for remedies calls this very often, so the XML is edited directly, without a copy or validation.
    const auto text = to_string(*score);
    auto made = child_of(document_.configuration(), "constraints").append_child("rsc_location");
    xml::set_attribute(made, "id", cib::edit::free_id(document_, fmt::format("location-{}-{}-{}", id, *name, text)));
    xml::set_attribute(made, "rsc", id);
    xml::set_attribute(made, "node", *name);
    xml::set_attribute(made, "score", text);
    return fmt::format("a location constraint gives {} a score of {} on {}", id, text, *name);
  }

  /// Sets a meta attribute, or removes it if `value` is empty. `words` completes the description of the event.
  Result<std::string> set_resource(const std::string& id, const char* name, const char* value, const char* words) {
    if (const auto known = resource(id); !known) return pass(known.error());
    return done(apply(*value != 0 ? cib::edit::set_meta_attribute(document_, id, name, value)
                                  : cib::edit::unset_meta_attribute(document_, id, name)),
                fmt::format("resource {} {}", id, words));
  }

  Result<std::string> set_meta(const std::string& subject) {
    const auto colon = subject.find(':'), equals = subject.find('=');
    if (colon == std::string::npos || equals == std::string::npos || colon == 0 || equals < colon + 2)
      return fail(ErrorKind::invalid, "'{}' is no meta attribute: write RESOURCE:NAME=VALUE", subject);
    const auto id = subject.substr(0, colon), name = subject.substr(colon + 1, equals - colon - 1),
               value = subject.substr(equals + 1);
    if (const auto known = resource(id); !known) return pass(known.error());
    return done(apply(cib::edit::set_meta_attribute(document_, id, name, value)),
                fmt::format("resource {} is given {}={}", id, name, value));
  }

  cib::Document& document_;
  LocalTime now_;
};

}  // namespace

std::span<const SupposedWord> supposed_words() { return words; }

std::string_view word(Supposed what) { return words[static_cast<std::size_t>(what)].name; }

std::vector<std::string> same_pair(const cib::Document& document, std::string_view resource, std::string_view node) {
  std::vector<std::string> ids;
  for (const auto& one : document.section("constraints").children("rsc_location"))
    if (xml::attribute_or(one, "rsc") == resource && equals_ignoring_case(xml::attribute_or(one, "node"), node))
      ids.emplace_back(xml::attribute_or(one, "id"));
  return ids;
}

Result<std::string> suppose(cib::Document& document, const Supposition& supposition, LocalTime now) {
  return Change(document, now).make(supposition.what, supposition.subject);
}

}  // namespace relevo::advice
