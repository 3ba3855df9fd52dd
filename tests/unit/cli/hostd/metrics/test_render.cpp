// Tests for the rendering of metrics.
#include <catch2/catch.hpp>

#include "cli/hostd/metrics/render/render.hpp"
#include "cli/hostd/metrics/render/writer.hpp"
#include "cli/hostd/protocol/metrics_address.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/cib/watchdog.hpp"

using namespace relevo;
using namespace relevo::cli::hostd::metrics;

namespace {

std::string pair_set(const std::string& kind, const std::string& name, const std::string& value) {
  return fmt::format(R"(<{0} id="{1}"><nvpair id="{1}-v" name="{1}" value="{2}"/></{0}>)", kind, name, value);
}

std::string primitive(const std::string& id, const std::string& content = "") {
  return fmt::format(R"(<primitive id="{}" class="ocf" provider="heartbeat" type="Dummy">{}</primitive>)", id, content);
}

/// Returns a scrape of n1 in a cluster of three online nodes. `attributes` belong to n3.
Scrape scrape_of(const std::string& resources, const std::string& attributes = "", const std::string& constraints = "",
                 const std::string& properties = "") {
  std::string states;
  for (const int id : {1, 2, 3})
    states += fmt::format(R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member"
      expected="member"/>)",
                          id);
  Scrape scrape;
  scrape.cib = cib::Document::parse(fmt::format(R"(<cib epoch="7" num_updates="0" admin_epoch="0" have-quorum="1"
    validate-with="pacemaker-3.0"><configuration><crm_config>{}</crm_config><nodes><node id="1" uname="n1"/>
    <node id="2" uname="n2"/><node id="3" uname="n3">{}</node></nodes><resources>{}</resources>
    <constraints>{}</constraints></configuration><status>{}</status></cib>)",
                                                properties, attributes, resources, constraints, states))
                   .value();
  scrape.local_node = "n1";
  scrape.host = {{"cluster", "c"}, {"membership", nlohmann::json::object()}};
  return scrape;
}

/// Returns the value of a native series, or an empty string.
std::string value_of(const Scrape& scrape, const std::string& name, const std::string& resource = "") {
  const auto start = fmt::format("\nrelevo_{}{{cluster=\"c\"{}}} ", name,
                                 resource.empty() ? "" : fmt::format(",resource=\"{}\"", resource));
  const auto text = render(scrape);
  const auto at = text.find(start);
  return at == std::string::npos ? "" : split(text.substr(at + start.size()), '\n').front();
}

std::string standby_attribute() { return pair_set("instance_attributes", "standby", "on"); }

/// Returns constraints that ban the resource from n1 and n2. Their IDs start with `prefix`.
std::string only_on_n3(const std::string& resource, const std::string& prefix) {
  return fmt::format(R"(<rsc_location id="{1}-1" rsc="{0}" node="n1" score="-INFINITY"/>
    <rsc_location id="{1}-2" rsc="{0}" node="n2" score="-INFINITY"/>)",
                     resource, prefix);
}

pugi::xml_node state_of_n3(Scrape& scrape) { return scrape.cib.value().section("status").last_child(); }

void stop_n3(Scrape& scrape) {
  for (const auto& [name, value] : {std::pair{"in_ccm", "false"}, {"crmd", "offline"}, {"expected", "down"}})
    state_of_n3(scrape).attribute(name).set_value(value);
}

}  // namespace

TEST_CASE("Label values are escaped, and an empty family is omitted") {
  std::string text;
  Writer out(text, "p_");
  out.gauge("empty", "Empty.");
  out.gauge("a", "Help.").add({{"l", "\"\\\n"}}, 0.5);
  out.add({}, true);
  CHECK(text == "# HELP p_a Help.\n# TYPE p_a gauge\np_a{l=\"\\\"\\\\\\n\"} 0.5\np_a 1\n");
}

TEST_CASE("A duration counts in every bucket whose bound it does not exceed") {
  model::DurationHistogram histogram;
  for (const auto milliseconds : {50, 51, 400'000}) histogram.add(milliseconds);
  std::string text;
  Writer(text, "").histogram("h", "Help.").add_histogram({}, histogram);
  for (const auto* part : {"\"0.05\"} 1\n", "\"0.1\"} 2\n", "\"300\"} 2\n", "\"+Inf\"} 3\n", "h_sum 400.101\n"})
    CHECK(text.find(part) != std::string::npos);
}

TEST_CASE("There are no cluster series unless both daemons have answered") {
  auto scrape = scrape_of("");
  CHECK(value_of(scrape, "config_epoch") == "7");
  SECTION("no resource manager") { scrape.cib.reset(); }
  SECTION("no membership daemon") { scrape.host.erase("membership"); }
  CHECK(value_of(scrape, "up") == "0");
  CHECK(value_of(scrape, "config_epoch").empty());
}

TEST_CASE("A clone is wanted only on the nodes that can run it") {
  const auto clone = "<clone id=\"C\">" + primitive("A") + "</clone>";
  const auto standby = pair_set("instance_attributes", "standby", "on");
  CHECK(value_of(scrape_of(clone), "resource_wanted", "A") == "3");
  CHECK(value_of(scrape_of(clone, standby), "resource_wanted", "A") == "2");
  const auto banned = scrape_of(clone, standby, R"(<rsc_location id="l" rsc="C" node="n2" score="-INFINITY"/>)");
  CHECK(value_of(banned, "resource_wanted", "A") == "1");
  CHECK(value_of(banned, "resource_max_active", "A") == "3");
}

TEST_CASE("A resource is not wanted if it is disabled, follows a disabled member or lacks its ticket") {
  const auto disabled = primitive("B", pair_set("meta_attributes", "target-role", "Stopped"));
  const auto scrape =
      scrape_of("<group id=\"G\">" + primitive("A") + disabled + primitive("C") + "</group>" + primitive("D"), "",
                R"(<rsc_ticket id="t" rsc="D" ticket="T"/>)");
  CHECK(value_of(scrape, "resource_wanted", "A") == "1");
  for (const auto* id : {"B", "C", "D"}) CHECK(value_of(scrape, "resource_wanted", id) == "0");
}

TEST_CASE("A fence device is not wanted while no node can run it") {
  const std::string device = R"(<primitive id="F" class="stonith" type="fence_dummy"/>)";
  CHECK(value_of(scrape_of(device, "", only_on_n3("F", "l")), "resource_wanted", "F") == "1");
  auto scrape = scrape_of(device, "", only_on_n3("F", "l"));
  SECTION("in standby") { scrape = scrape_of(device, standby_attribute(), only_on_n3("F", "l")); }
  SECTION("offline") { stop_n3(scrape); }
  CHECK(value_of(scrape, "resource_wanted", "F") == "0");
}

TEST_CASE("A service that belongs to one node is not wanted while that node is in standby, nor are its dependents") {
  const auto resources =
      "<group id=\"G\">" + primitive("A") + primitive("B") + "</group>" + primitive("C") + primitive("D");
  const auto constraints = only_on_n3("A", "l") + R"(<rsc_colocation id="c" rsc="C" with-rsc="G" score="INFINITY"/>)";
  for (const auto* id : {"A", "B", "C"}) {
    CHECK(value_of(scrape_of(resources, "", constraints), "resource_wanted", id) == "1");
    CHECK(value_of(scrape_of(resources, standby_attribute(), constraints), "resource_wanted", id) == "0");
  }
  CHECK(value_of(scrape_of(resources, standby_attribute(), constraints), "resource_wanted", "D") == "1");
}

TEST_CASE("A service is still wanted if a ban or the loss of its node leaves it nowhere to run") {
  CHECK(value_of(scrape_of(primitive("A"), standby_attribute(), only_on_n3("A", "cli-ban-A")), "resource_wanted",
                 "A") == "1");
  auto scrape = scrape_of(primitive("A"), "", only_on_n3("A", "l"));
  stop_n3(scrape);
  CHECK(value_of(scrape, "resource_wanted", "A") == "1");
}

TEST_CASE("A resource is in maintenance if it is unmanaged or runs on a node in maintenance mode") {
  auto scrape =
      scrape_of(primitive("A") + primitive("B") + primitive("C", pair_set("meta_attributes", "is-managed", "false")),
                pair_set("instance_attributes", "maintenance", "true"));
  const std::string_view history = R"(<lrm id="3"><lrm_resources><lrm_resource id="A" class="ocf" provider="heartbeat"
    type="Dummy"><lrm_rsc_op id="A_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"
    transition-key="1:1:0:x"/></lrm_resource></lrm_resources></lrm>)";
  state_of_n3(scrape).append_buffer(history.data(), history.size());
  for (const auto* id : {"A", "C"}) {
    CHECK(value_of(scrape, "resource_maintenance", id) == "1");
    CHECK(value_of(scrape, "resource_wanted", id) == "0");
  }
  CHECK(value_of(scrape, "resource_maintenance", "B") == "0");
}

TEST_CASE("An unchecked takeover counts as ready, and has a series of its own") {
  auto scrape = scrape_of(primitive("A") + primitive("B"));
  scrape.takeover_ready = {{"A", true}, {"B", true}};
  scrape.takeover_unchecked = {"A"};
  CHECK(value_of(scrape, "resource_takeover_ready", "A") == "1");
  CHECK(value_of(scrape, "resource_takeover_unchecked", "A") == "1");
  CHECK(value_of(scrape, "resource_takeover_unchecked", "B") == "0");
}

TEST_CASE("A host exports the expiry of its own certificates") {
  auto scrape = scrape_of(primitive("A"));
  auto pair = state_of_n3(scrape)
                  .append_child("transient_attributes")
                  .append_child("instance_attributes")
                  .append_child("nvpair");
  pair.append_attribute("name") = "#takeover-comparison";
  pair.append_attribute("value") = "c,A,/tls/a%22.pem,aa,1,1800000000 c,removed,/tls/b.pem,bb,1,2";
  CHECK(render(scrape).find("resource_certificate") == std::string::npos);
  scrape.local_node = "n3";
  CHECK_THAT(render(scrape),
             Catch::Contains(R"(resource="A",path="/tls/a\".pem"} 1800000000)") && !Catch::Contains("b.pem"));
}

TEST_CASE("Only a cluster with a witness has witness series") {
  auto scrape = scrape_of("");
  CHECK(render(scrape).find("witness") == std::string::npos);
  scrape.host["membership"]["quorum"]["witness"] = {{"state", "suspended"}, {"trouble", "ignored"}};
  for (const auto* line : {R"(ready{cluster="c"} 0)", R"(problem{cluster="c"} 1)", R"(suspended{cluster="c"} 1)"})
    CHECK(render(scrape).find(std::string("relevo_witness_") + line) != std::string::npos);
}

TEST_CASE("An SBD disk is lost if the membership daemon cannot use it or its header cannot be read") {
  const auto lost = [](const std::string& usable, const nlohmann::json& header) {
    auto scrape = scrape_of("");
    scrape.local_node = "n3";
    scrape.host["sbd"]["/dev/a"] = header;
    const auto attributes = fmt::format(R"(<transient_attributes id="3"><instance_attributes id="s">
      <nvpair id="w" name="{}" value="armed"/><nvpair id="d" name="{}" value="{}"/></instance_attributes></transient_attributes>)",
                                        cib::watchdog_attribute::state, cib::watchdog_attribute::disks, usable);
    state_of_n3(scrape).append_buffer(attributes.data(), attributes.size());
    return render(scrape).find(R"(relevo_sbd_disks_lost{cluster="c",node="n3"} 1)") != std::string::npos;
  };
  CHECK_FALSE(lost("1/1", nlohmann::json::object()));
  CHECK(lost("0/1", nlohmann::json::object()));
  CHECK(lost("", nullptr));
}

TEST_CASE("The failures of a resource are counted once each, and the counter starts at 0") {
  const auto failure = [](std::int64_t at, const char* instance) {
    return events::event_entry({at},
                               {msg::event::operation_failed("monitor", instance, "n1", msg::event::result_code(7))});
  };
  EventCounters counters({100});
  counters.update({failure(99, "A"), failure(101, "A")}, {});
  counters.update({failure(101, "A"), failure(102, "A:1")}, {});
  auto scrape = scrape_of(primitive("A") + primitive("B"));
  scrape.events = counters.counts();
  CHECK(value_of(scrape, "resource_failures_total", "A") == "2");
  CHECK(value_of(scrape, "resource_failures_total", "B") == "0");
}

TEST_CASE("The tolerated failures assume that the node with the most votes fails first") {
  const auto tolerated = [](const std::vector<int>& votes, int total, int needed) {
    auto scrape = scrape_of("");
    auto& quorum = scrape.host["membership"]["quorum"];
    quorum = {{"quorate", total >= needed}, {"total_votes", total}, {"quorum", needed}};
    for (const int count : votes) quorum["members"].push_back({{"votes", count}});
    return value_of(scrape, "tolerated_failures");
  };
  CHECK(tolerated({1, 1, 1, 1, 1}, 5, 3) == "2");
  CHECK(tolerated({1, 1, 3}, 5, 3) == "0");
  CHECK(tolerated({1}, 2, 1) == "0");
}

TEST_CASE("Secret node attributes are hidden, and all node attributes are omitted with ACLs") {
  const auto attributes =
      pair_set("instance_attributes", "site", "madrid") + pair_set("instance_attributes", "password", "s3cret");
  const auto text = render(scrape_of("", attributes));
  CHECK(text.find("madrid") != std::string::npos);
  CHECK(text.find("s3cret") == std::string::npos);
  const auto with_acls = scrape_of("", attributes, "", pair_set("cluster_property_set", "enable-acl", "true"));
  CHECK(render(with_acls).find("madrid") == std::string::npos);
}

TEST_CASE("An event counts once, and only if it happened after counting began") {
  const auto failure = [](std::int64_t at, const char* id) {
    auto entry = events::event_entry({at}, {msg::event::fence_failed("n2", "off", "timeout")});
    entry.event_id = id;
    return entry;
  };
  EventCounters counters({100});
  counters.update({failure(99, "a"), failure(101, "b"), failure(102, "c")}, {});
  counters.update({}, {});
  counters.update({failure(103, "c"), failure(104, "d")}, {});
  CHECK(counters.counts().fence_attempts.at("n2").failed == 3);
}

TEST_CASE("A listen address has an IP address, a port or both") {
  using cli::hostd::protocol::parse_metrics_address;
  CHECK(parse_metrics_address("192.0.2.1") == parse_ip("192.0.2.1", 9664));
  CHECK(parse_metrics_address("[::1]:80") == parse_ip("::1", 80));
  CHECK(parse_metrics_address(":80").value().family == Address::Family::none);
  for (const auto* text : {"", "80", ":0", ":65536", "host:80", "[:80", "[]:80"}) CHECK(!parse_metrics_address(text));
}
