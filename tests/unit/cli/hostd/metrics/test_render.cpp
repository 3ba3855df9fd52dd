// Tests for the rendering of metrics.
#include <catch2/catch.hpp>

#include "cli/hostd/metrics/render/render.hpp"
#include "cli/hostd/metrics/render/writer.hpp"
#include "cli/hostd/protocol/metrics_address.hpp"
#include "common/message/codes/event.hpp"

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
