// Which health checks count as failing on every node, and what the log says about them.
#include <catch2/catch.hpp>

#include "common/base/text.hpp"
#include "resmgr/check_results/changes.hpp"
#include "resmgr/model/check_answers.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

namespace relevo::check_results {
namespace {

using Pairs = std::map<std::string, std::string>;

std::string set_of(const std::string& id, const Pairs& pairs, const char* tag = "instance_attributes") {
  std::string text;
  for (const auto& [name, value] : pairs)
    text += fmt::format(R"(<nvpair id="{}-{}" name="{}" value="{}"/>)", id, text.size(), name, value);
  return fmt::format(R"(<{0} id="{1}">{2}</{0}>)", tag, id, text);
}

std::string agent_of(const std::string& id, const std::string& type) {
  return fmt::format(R"(id="{}" class="ocf" provider="{}" type="{}")", id, type == "ping" ? "pacemaker" : "relevo",
                     type);
}

/// Two nodes with the address `VIP`, and one resource that runs checks.
struct CheckedCluster {
  std::string id = "vip-checks", type = "tracker";
  Pairs parameters{{"check-http", "fall=2"},
                   {"relevo_check-http", "http :81/livez?key=sesame"},
                   {"instance-VIP", "checks=http:-10 addresses=192.0.2.1"}};
  std::array<Pairs, 2> attributes{};
  std::array<std::string, 2> start_failures{};  ///< the exit reason of a failed start on each node
  std::optional<std::size_t> expired_node{};    ///< its fail count has been cleared
  std::string constraints{};

  void publish(const std::string& first, const std::string& second) {
    attributes[0]["#failing-" + id] = first;
    attributes[1]["#failing-" + id] = second;
  }

  [[nodiscard]] std::string node_state(std::size_t index) const {
    const auto& failure = start_failures.at(index);
    auto pairs = attributes.at(index);
    if (!failure.empty() && expired_node != index) pairs["fail-count-" + id + "#start_0"] = "INFINITY";
    return fmt::format(
        R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member" expected="member">
             <transient_attributes id="{0}">{1}</transient_attributes><lrm id="{0}"><lrm_resources><lrm_resource {2}>
             <lrm_rsc_op id="{3}_last_0" operation_key="{3}_start_0" operation="start" call-id="1" rc-code="{4}"
                         op-status="0" interval="0" transition-key="1:1:0:u" exit-reason="{5}"/>
           </lrm_resource></lrm_resources></lrm></node_state>)",
        index + 1, set_of(fmt::format("status-{}", index), pairs), agent_of(id, type), id, failure.empty() ? 0 : 1,
        failure);
  }

  [[nodiscard]] cib::Document document() const {
    auto resource = fmt::format("<primitive {}>{}{}</primitive>", agent_of(id, type), set_of("p", parameters),
                                set_of("m", {{"relevo-service", "web"}}, "meta_attributes"));
    if (type != "healthcheck") resource = R"(<clone id="clone">)" + resource + "</clone>";
    return cib::sample::document(
        cib::sample::wrap(cib::sample::configuration(cib::sample::primitive + resource, constraints),
                          "<status>" + node_state(0) + node_state(1) + "</status>"));
  }

  [[nodiscard]] CheckResults results() const {
    const auto cib = document();
    return read_results(scheduler::read_cluster_state(cib, WallTime{1700000000}));
  }

  /// Returns each warning as `CHECK|SUBJECT|ANSWER`.
  [[nodiscard]] std::string warnings() const {
    const auto all = results();
    std::vector<std::string> texts;
    for (const auto& group : failing_everywhere(all))
      texts.push_back(fmt::format("{}|{}|{}", group.first->check, group.subjects, group.first->last_answer()));
    return join(texts, "\n");
  }
};

}  // namespace

TEST_CASE("A check of a virtual IP is reported with its answer only if it fails on every node") {
  CheckedCluster cluster;
  cluster.publish("http=status 401", GENERATE("none", "pending"));
  CHECK(cluster.warnings().empty());
  cluster.publish("http=status 401", "#1=status 401");
  CHECK(cluster.warnings() == "http :81/livez?(hidden)|192.0.2.1|status 401");
  cluster.publish("http=status 401", "http=no answer from http://a/?key=sesame");
  CHECK(cluster.warnings().ends_with("|status 401 on n1; no answer from http://a/?(hidden) on n2"));
}

TEST_CASE("A node that cannot take the address does not hide a failing check") {
  CheckedCluster cluster;
  cluster.publish("http=status 401", "none");
  SECTION("standby") { cluster.attributes[1]["standby"] = "on"; }
  SECTION("ban") {
    cluster.attributes[1]["vip-VIP"] = "400000";
    cluster.constraints = R"(<rsc_location id="ban" rsc="VIP" node="n2" score="-INFINITY"/>)";
  }
  CHECK(cluster.warnings().ends_with("status 401"));
}

TEST_CASE("A failing check of a node of release 0.4.0 is recognized by its reasons") {
  CheckedCluster cluster;
  cluster.attributes[0]["#failing-vip-checks"] = "http=status 401";
  cluster.attributes[1]["vip-checks-reasons"] = "VIP=100 http:-10:1690000000";
  CHECK(cluster.warnings().ends_with("status 401 on n1; unknown on n2"));
}

TEST_CASE("An imported check is reported even if it bans the address, but a reversed check and a number are not") {
  CheckedCluster cluster{.id = "vip-tracker",
                         .parameters = {{"check-chk", ""},
                                        {"check-drain", ""},
                                        {"check-file-a", "number"},
                                        {"instance-VIP", "checks=chk:0,drain:0r,file-a:1"}}};
  cluster.constraints = R"(<rsc_location id="l" rsc="VIP"><rule id="r" score="-INFINITY">
    <expression id="e" attribute="vip-VIP" operation="not_defined"/></rule></rsc_location>)";
  cluster.publish("chk=exit 1|drain=exit 1|file-a=5", "chk=exit 1|drain=exit 1|file-a=5");
  CHECK(cluster.warnings() == "chk|VIP|exit 1");
}

TEST_CASE("The check of a service is reported when it has failed on every node") {
  CheckedCluster cluster{
      .id = "web-check", .type = "healthcheck", .parameters = {{"relevo_check", "command db -psesame"}}};
  cluster.start_failures = {"status 2", ""};
  CHECK(cluster.warnings().empty());
  cluster.start_failures = {"status 2", "status 2"};
  CHECK(cluster.warnings() == "command db (hidden)|web|status 2");

  ChangeReporter reporter;
  CHECK(reporter.update(cluster.results(), "n1").size() == 1);
  cluster.attributes[0][kept_answers_attribute] = reporter.kept_answers(cluster.results(), "n1").value();
  cluster.expired_node = 0;
  SECTION("the report outlasts the expiry of a failure") { CHECK(cluster.warnings().ends_with("|status 2")); }
  SECTION("it ends when the check passes") {
    cluster.start_failures[1].clear();
    CHECK(reporter.update(cluster.results(), "n1").size() == 1);
    CHECK_FALSE(reporter.kept_answers(cluster.results(), "n1"));
  }
  SECTION("it does not apply to another check") {
    cluster.parameters["relevo_check"] = "process db";
    CHECK(cluster.warnings().empty());
  }
}

TEST_CASE("A gateway that no node reaches is reported") {
  CheckedCluster cluster{.id = "gw", .type = "ping", .parameters = {{"host_list", "192.0.2.9"}, {"name", "gw"}}};
  cluster.attributes = {Pairs{{"gw", "0"}}, Pairs{{"gw", "1"}}};
  CHECK(cluster.warnings().empty());
  cluster.attributes[1]["gw"] = "0";
  CHECK(cluster.warnings().starts_with("gateway 192.0.2.9|web|"));
}

TEST_CASE("The log has one note for each change of a result") {
  CheckedCluster cluster;
  ChangeReporter reporter;
  const auto notes_after = [&](const char* first, const char* second) {
    cluster.publish(first, second);
    std::vector<std::string> codes;
    const auto notes = reporter.needs_update(cluster.document()) ? reporter.update(cluster.results(), "n1") : Notes();
    for (const auto& note : notes) codes.emplace_back(note.message.code());
    return join(codes, " ");
  };
  CHECK(notes_after("none", "none").empty());
  CHECK(notes_after("http=a", "none") == "failing_check.on_node");
  CHECK(notes_after("http=a", "http=a") == "failing_check.everywhere");
  CHECK(notes_after("pending", "pending").empty());
  CHECK(notes_after("http=b", "http=b").empty());
  CHECK(notes_after("none", "http=b") == "failing_check.passes_again failing_check.ended_everywhere");
}

TEST_CASE("Any answer fits into the node attribute, and no failing check is lost") {
  model::CheckAnswers answers{{"a", "x=1|y\n"}};
  CHECK(model::read_check_answers(model::check_answers_text(answers)) == model::CheckAnswers{{"a", "x=1 y "}});
  for (int i = 0; i < 500; ++i) answers[std::to_string(i)] = std::string(199, 'x') + "\xc3\xa9";
  const auto text = model::check_answers_text(answers);
  CHECK(text.size() < 40'000);
  CHECK(text.find('\xc3') == std::string::npos);
  CHECK(model::read_check_answers(text).size() == answers.size());
}

}  // namespace relevo::check_results
