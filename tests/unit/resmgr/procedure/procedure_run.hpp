// A driver for the tests of the procedures. The test decides how each step ends, and writes the operation history.
#pragma once

#include <catch2/catch.hpp>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "common/message/codes/procedure.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/procedure/procedure.hpp"

namespace relevo::test {

/// One run of a procedure in a cluster of two nodes.
///
/// `web`, `other` and the group `stack` (`disk`, `app`) run on n1, and `spare` is stopped. The promotable clone
/// `db-clone` and the cloned group `pair-clone` (`first`, `second`) run on both nodes. `db` is promoted on n1.
class ProcedureRun {
 public:
  using Kind = procedure::Step::Kind;
  using Outcome = procedure::Outcome;

  explicit ProcedureRun(procedure::Procedure steps) : procedure(std::move(steps)) {
    const auto primitive = [](const char* id) {
      return fmt::format(R"(<primitive id="{}" class="ocf" provider="heartbeat" type="Dummy"/>)", id);
    };
    const auto node_state = [](int id) {
      return fmt::format(R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member" )"
                         R"(expected="member"><lrm id="{0}"><lrm_resources/></lrm></node_state>)",
                         id);
    };
    document = cib::Document::parse(
                   R"(<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" )"
                   R"(admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration><crm_config>)"
                   R"(<cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/>)"
                   R"(</cluster_property_set></crm_config>)"
                   R"(<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>)" +
                   primitive("web") + primitive("other") + primitive("spare") + R"(<group id="stack">)" +
                   primitive("disk") + primitive("app") + R"(</group><clone id="db-clone"><meta_attributes id="m">)" +
                   R"(<nvpair id="m-p" name="promotable" value="true"/></meta_attributes>)" + primitive("db") +
                   R"(</clone><clone id="pair-clone"><group id="pair">)" + primitive("first") + primitive("second") +
                   "</group></clone></resources><constraints/></configuration><status>" + node_state(1) +
                   node_state(2) + "</status></cib>")
                   .value();
    for (const auto* id : {"web", "other", "disk", "app", "first", "second"}) record(id, "n1", "start");
    for (const auto* id : {"db", "first", "second"}) record(id, "n2", "start");
    record("db", "n1", "promote");
  }

  /// Records the result of an operation as the resource's last one on the node.
  void record(const std::string& id, const char* node, const char* task, int rc = 0) {
    auto list =
        document.section("status").find_child_by_attribute("node_state", "uname", node).child("lrm").first_child();
    auto history = xml::child(list, "lrm_resource", id);
    if (!history) {
      const auto text = fmt::format(R"(<lrm_resource id="{}" class="ocf" provider="heartbeat" type="Dummy"/>)", id);
      list.append_buffer(text.data(), text.size());
      history = list.last_child();
    }
    ++call_id_;
    for (const std::string suffix : {"_last_0", "_last_failure_0"}) {
      if (rc == 0 && suffix != "_last_0") continue;
      history.remove_child(xml::child(history, "lrm_rsc_op", id + suffix));
      const auto text = fmt::format(
          R"(<lrm_rsc_op id="{0}{1}" operation_key="{0}_{2}_0" operation="{2}" call-id="{3}" rc-code="{4}" )"
          R"(op-status="0" interval="0" transition-key="{3}:1:0:00000000-0000-0000-0000-000000000000"/>)",
          id, suffix, task, call_id_, rc);
      history.append_buffer(text.data(), text.size());
    }
  }
  /// Records a failed start and the stop that follows it.
  void fail_start(const std::string& id, const char* node) {
    record(id, node, "start", 1);
    record(id, node, "stop");
  }

  /// Applies a change to the configuration.
  void change(procedure::Operations operations) {
    auto applied = cib::apply(document, {std::move(operations), "", "", "", now.at});
    INFO((applied ? "" : applied.error().message));
    REQUIRE(applied);
    document = std::move(applied->document);
  }
  void set_meta(const char* id, const char* name, const char* value) {
    change(cib::edit::set_meta_attribute(document, id, name, value));
  }
  /// Creates or replaces a location constraint.
  void set_location(const char* id, const char* resource, const char* node, const char* score) {
    const auto text =
        fmt::format(R"(<rsc_location id="{}" rsc="{}" node="{}" score="{}"/>)", id, resource, node, score);
    const bool exists = !xml::child(document.section("constraints"), "rsc_location", id).empty();
    change({{exists ? cib::Verb::replace : cib::Verb::create, "constraints", text}});
  }

  /// Ends the current step, or begins the run.
  void advance(const Outcome& outcome = {}) {
    step = procedure.next(document, forecast::Conditions::of_file(now), outcome);
  }
  void fail_step(ErrorKind kind) { advance({Outcome::Kind::failed, {verbatim("refused"), kind}}); }
  /// Applies the edit of the current step, which must be a commit.
  void commit() {
    INFO(step.error.message);
    REQUIRE(step.kind == Kind::commit);
    change(step.edit.operations);
    advance();
  }
  /// Begins the run and commits its temporary edit.
  void begin() {
    advance();
    CHECK(step.edit.guard == cib::Guard::configuration);
    commit();
  }
  /// Ends the current step, which must be a wait.
  void become_idle() {
    INFO(step.error.message);
    REQUIRE(step.kind == Kind::wait);
    advance();
  }
  /// Performs all remaining steps without any change of the operation history.
  void run_to_end() {
    while (step.kind == Kind::commit || step.kind == Kind::wait) step.kind == Kind::commit ? commit() : become_idle();
  }

  [[nodiscard]] bool is_done() const { return step.kind == Kind::done; }
  /// Returns whether the run has failed with an error that contains this message.
  [[nodiscard]] bool failed_with(MessageId id) const {
    UNSCOPED_INFO(step.error.message);
    return step.kind == Kind::failed && !step.error.reason.find(id).empty();
  }
  /// Returns the commands that the error names for the settings that remain.
  [[nodiscard]] std::string cleanup_commands() const {
    return step.error.reason.find(msg::procedure::remains).argument("commands").text();
  }
  /// Returns the resource's own target-role, or an empty string.
  [[nodiscard]] std::string role(const char* id) const {
    return cib::edit::pair_value(cib::edit::resource_pairs(document, id, "meta_attributes"), "target-role")
        .value_or("");
  }
  /// Returns the location constraints in the form `ID@NODE ID@NODE `.
  [[nodiscard]] std::string locations() const {
    std::string text;
    for (const auto& one : document.section("constraints").children())
      text += fmt::format("{}@{} ", xml::attribute_or(one, "id"), xml::attribute_or(one, "node"));
    return text;
  }
  [[nodiscard]] bool exists(const char* id) const { return edit::find_resource(document, id).has_value(); }

  const LocalTime now{{1766000100}, std::chrono::seconds(0)};
  cib::Document document;
  procedure::Procedure procedure;
  procedure::Step step;

 private:
  int call_id_ = 0;
};

}  // namespace relevo::test
