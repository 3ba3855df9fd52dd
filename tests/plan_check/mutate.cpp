// See mutate.hpp.
#include "tests/plan_check/mutate.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "common/base/rng.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "tests/plan_check/cluster.hpp"

namespace relevo::plan_check {
namespace {

using Change = std::optional<std::string>;  ///< empty if the document has nothing of that kind to change

struct Setting {
  const char* name;
  const char* value;
};

class Mutator {
 public:
  Mutator(cib::Document& document, std::uint64_t seed) : root_(document.root()), rng_(seed) {}

  std::string run() {
    constexpr std::array kinds{
        &Mutator::fail_operation, &Mutator::fail_operation,  &Mutator::block_operation,      &Mutator::block_operation,
        &Mutator::leave_pending,  &Mutator::leave_pending,   &Mutator::drop_operation,       &Mutator::lose_node,
        &Mutator::change_node,    &Mutator::change_resource, &Mutator::change_cluster_option};
    // The last kind applies to every document, so the loop ends.
    for (;;)
      if (const Change change = (this->*pick(kinds))()) return *change;
  }

 private:
  template <class List>
  typename List::value_type pick(const List& list) {
    return list[rng_.below(list.size())];
  }

  pugi::xml_node pick_element(const char* xpath) {
    const pugi::xpath_node_set found = root_.select_nodes(xpath);
    return found.empty() ? pugi::xml_node() : found[rng_.below(found.size())].node();
  }

  pugi::xml_node append(pugi::xml_node parent, const char* tag) {
    pugi::xml_node child = parent.append_child(tag);
    xml::set_attribute(child, "id", fmt::format("mutation-{:x}", rng_.next()));
    return child;
  }

  void set_pair(pugi::xml_node owner, const char* set_tag, const Setting& setting) {
    for (const pugi::xml_node set : owner.children(set_tag))
      if (const pugi::xml_node pair = set.find_child_by_attribute("nvpair", "name", setting.name)) {
        xml::set_attribute(pair, "value", setting.value);
        return;
      }
    const pugi::xml_node pair = append(append(owner, set_tag), "nvpair");
    xml::set_attribute(pair, "name", setting.name);
    xml::set_attribute(pair, "value", setting.value);
  }

  [[nodiscard]] pugi::xml_node primitive_of(const pugi::xml_node& history) const {
    const std::string id = without_instance(history.attribute("id").value());
    return root_.child("configuration").find_node([&](const pugi::xml_node& e) {
      return std::string_view(e.name()) == "primitive" && id == e.attribute("id").value();
    });
  }

  /// Records a new operation after the history of one resource on one node, as the controller would.
  Change record_operation(bool pending, bool blocks) {
    // Most histories only say that a probe found nothing, so active and promoted resources are preferred.
    pugi::xml_node history;
    if (rng_.chance(1, 3)) history = pick_element("status//lrm_resource[*[@operation='promote' or @rc-code='8']]");
    if (!history && rng_.chance(3, 4)) history = pick_element("status//lrm_resource[*[@operation='start']]");
    if (!history) history = pick_element("status//lrm_resource[*]");
    const pugi::xml_node primitive = primitive_of(history);
    if (!primitive) return std::nullopt;

    std::vector<std::string> tasks{"start", "stop", "monitor"};
    if (primitive.select_node("ancestor::*[self::master or meta_attributes/*[@name='promotable' and @value='true']]"))
      tasks.insert(tasks.end(), {"promote", "demote", "demote"});
    if (primitive.select_node("meta_attributes/*[@name='allow-migrate']")) tasks.insert(tasks.end(), 2, "migrate_to");
    const std::string task = pick(tasks), name = history.attribute("id").value();
    const std::string node = node_name(history.parent().parent().parent());
    const std::string peer = pick_element("configuration/nodes/node").attribute("uname").value();
    if (task == "migrate_to" && peer == node) return std::nullopt;

    std::int64_t call = 0, time = 0;
    for (const pugi::xml_node entry : history.children())
      call = std::max<std::int64_t>(call, entry.attribute("call-id").as_llong());
    for (const pugi::xpath_node& entry : root_.select_nodes("status//lrm_rsc_op"))
      time = std::max<std::int64_t>(time, entry.node().attribute("last-rc-change").as_llong());
    pugi::xml_node entry = history.append_copy(history.first_child());
    // The controller keeps one entry for the last operation and one for the last failure.
    const std::string id = name + (pending ? "_last_0" : "_last_failure_0");
    entry.remove_attribute("id");
    history.remove_child(history.find_child_by_attribute("id", id.c_str()));
    if (!pending && task != "monitor")
      history.remove_child(history.find_child_by_attribute("id", (name + "_last_0").c_str()));
    const bool times_out = rng_.chance(1, 3);
    const int status = pending ? -1 : times_out ? 2 : 0, rc = pending ? 193 : 1;
    const std::string key = fmt::format("1:999999:{}:00000000-0000-0000-0000-000000000000", task == "monitor" ? 7 : 0);
    xml::set_attribute(entry, "id", id);
    xml::set_attribute(entry, "operation", task);
    xml::set_attribute(entry, "operation_key", fmt::format("{}_{}_0", name, task));
    xml::set_attribute(entry, "interval", "0");
    xml::set_attribute(entry, "call-id", std::to_string(pending ? -1 : call + 1));
    xml::set_attribute(entry, "op-status", std::to_string(status));
    xml::set_attribute(entry, "rc-code", std::to_string(rc));
    xml::set_attribute(entry, "last-rc-change", std::to_string(time + 1));
    xml::set_attribute(entry, "transition-key", key);
    xml::set_attribute(entry, "transition-magic", fmt::format("{}:{};{}", status, rc, key));
    if (task == "migrate_to") {
      xml::set_attribute(entry, "migrate_source", node);
      xml::set_attribute(entry, "migrate_target", peer);
    }
    if (blocks) set_on_fail_block(primitive, task);
    return fmt::format("{} {} of {} on {}", pending ? "pending" : blocks ? "blocked" : "failed", task, name, node);
  }

  void set_on_fail_block(pugi::xml_node primitive, const std::string& task) {
    pugi::xml_node operations = primitive.child("operations");
    if (!operations) operations = primitive.append_child("operations");
    pugi::xml_node op = operations.find_child([&](const pugi::xml_node& e) {
      return task == e.attribute("name").value() &&
             parse_duration(e.attribute("interval").value()) == std::chrono::seconds(0);
    });
    if (!op) op = append(operations, "op");
    xml::set_attribute(op, "name", task);
    xml::set_attribute(op, "interval", "0");
    xml::set_attribute(op, "on-fail", "block");
  }

  Change fail_operation() { return record_operation(false, false); }
  Change block_operation() { return record_operation(false, true); }
  Change leave_pending() { return record_operation(true, false); }

  Change drop_operation() {
    const pugi::xml_node entry = pick_element("status//lrm_rsc_op");
    if (!entry) return std::nullopt;
    pugi::xml_node history = entry.parent();
    std::string change =
        fmt::format("dropped {} on {}", entry.attribute("id").value(), node_name(history.parent().parent().parent()));
    history.remove_child(entry);
    return change;
  }

  Change lose_node() {
    const pugi::xml_node state = pick_element("status/node_state[@join='member']");
    if (!state) return std::nullopt;
    xml::set_attribute(state, "in_ccm", "false");
    xml::set_attribute(state, "crmd", "offline");
    xml::set_attribute(state, "join", "down");
    if (rng_.chance(1, 4)) xml::set_attribute(root_, "have-quorum", "0");
    return "lost " + node_name(state);
  }

  template <std::size_t n>
  Change change_option(const char* xpath, const char* set_tag, const std::array<Setting, n>& settings) {
    const pugi::xml_node owner = pick_element(xpath);
    if (!owner) return std::nullopt;
    const Setting setting = pick(settings);
    set_pair(owner, set_tag, setting);
    return fmt::format("{}={} in {} {}", setting.name, setting.value, owner.name(),
                       owner.attribute("uname").as_string(owner.attribute("id").value()));
  }

  Change change_node() {
    return change_option("configuration/nodes/node", "instance_attributes",
                         std::array<Setting, 2>{{{"standby", "on"}, {"maintenance", "true"}}});
  }

  Change change_resource() {
    if (rng_.chance(1, 3))
      return change_option("configuration/resources/clone", "meta_attributes",
                           std::array<Setting, 5>{{{"clone-max", "1"},
                                                   {"promoted-max", "2"},
                                                   {"interleave", "true"},
                                                   {"notify", "true"},
                                                   {"target-role", "Unpromoted"}}});
    return change_option("configuration/resources//primitive", "meta_attributes",
                         std::array<Setting, 6>{{{"is-managed", "false"},
                                                 {"target-role", "Stopped"},
                                                 {"allow-migrate", "true"},
                                                 {"multiple-active", "stop_unexpected"},
                                                 {"requires", "quorum"},
                                                 {"failure-timeout", "1s"}}});
  }

  Change change_cluster_option() {
    return change_option("configuration/crm_config", "cluster_property_set",
                         std::array<Setting, 7>{{{"stonith-enabled", "true"},
                                                 {"stonith-enabled", "false"},
                                                 {"no-quorum-policy", "freeze"},
                                                 {"no-quorum-policy", "demote"},
                                                 {"placement-strategy", "balanced"},
                                                 {"symmetric-cluster", "false"},
                                                 {"stop-all-resources", "true"}}})
        .value_or("no change");
  }

  pugi::xml_node root_;
  Rng rng_;
};

}  // namespace

std::string mutate(cib::Document& document, std::uint64_t seed) { return Mutator(document, seed).run(); }

}  // namespace relevo::plan_check
