// Tests for the publication of the data that does not move, and for its effect on readiness and on the doctor.
#include <catch2/catch.hpp>

#include "common/base/text.hpp"
#include "common/message/codes/local_data.hpp"
#include "resmgr/doctor/judge.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/takeover/local_data.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::takeover {
namespace {

using PathList = std::vector<std::string>;

/// Two nodes, and the service `shop` with the unit db.service, which runs on n1.
struct ClusterWithData {
  std::string service = "shop", patterns{};
  std::map<std::string, DataPaths> published{};  ///< a node without an entry has published nothing

  [[nodiscard]] cib::Document document() const {
    std::string status;
    for (const std::string node : {"n1", "n2"}) {
      const auto record = published.contains(node) ? encode_record({}, Listeners(),
                                                                   {.starts = {},
                                                                    .failed_queries = {},
                                                                    .storage_failures = {},
                                                                    .closed_ports = {},
                                                                    .data = published.at(node)})
                                                   : "";
      status += fmt::format(
          R"(<node_state id="{0}" uname="{0}" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="{0}"><instance_attributes id="s-{0}"><nvpair id="t-{0}" name="{1}" value="{2}"/>
</instance_attributes></transient_attributes><lrm id="{0}"><lrm_resources>
<lrm_resource id="db" class="systemd" type="db"><lrm_rsc_op id="db_last_0" operation="monitor" call-id="1"
rc-code="{3}" op-status="0" interval="0" transition-key="1:1:7:x" transition-magic="0:{3};1:1:7:x"/></lrm_resource>
</lrm_resources></lrm></node_state>)",
          node, record_attribute, record, node == "n1" ? 0 : 7);
    }
    return cib::Document::parse(fmt::format(R"(<cib epoch="1" num_updates="0" admin_epoch="0" have-quorum="1"
validate-with="pacemaker-3.9" dc-uuid="n1"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="o1" name="stonith-enabled" value="false"/><nvpair id="o2" name="no-quorum-policy" value="ignore"/>
</cluster_property_set></crm_config><nodes><node id="n1" uname="n1"/><node id="n2" uname="n2"/></nodes><resources>
<primitive id="db" class="systemd" type="db"><meta_attributes id="m"><nvpair id="m1" name="relevo-service" value="{}"/>
<nvpair id="m2" name="relevo-local-files" value="{}"/></meta_attributes></primitive></resources><constraints/>
</configuration><status>{}</status></cib>)",
                                            service, patterns, status))
        .value();
  }

  [[nodiscard]] PathList shown() const {
    const auto cib = document();
    const auto all = local_data(scheduler::read_cluster_state(cib, {}, {}));
    return all.empty() ? PathList() : all.front().paths;
  }
  [[nodiscard]] DataPaths next(const std::string& node, const DataPaths& stored) const {
    const auto cib = document();
    return data_to_publish(scheduler::read_cluster_state(cib, {}, {}), node, stored);
  }
};

const DataPaths data_on_n1{{"db.service", "n1", "/srv/db/file"}};

TEST_CASE("any path survives its publication, and is taken for no other result") {
  std::string path = "/";
  for (int byte = 1; byte < 256; ++byte) path += static_cast<char>(byte);
  Observations observations;
  observations.data = {{"postgresql@15-main.service", "n1.example.com", path, true},
                       {"a:b.service", "n2", "/1/2/3/4/5"}};
  const auto text = encode_record({}, {}, observations);
  CHECK(decode_observations(text) == observations);
  // Release 0.4.0 searches the whole attribute for these two characters.
  CHECK(text.find_first_of(":@") == std::string::npos);
  CHECK(decode_record(text).empty());
  CHECK(decode_data_paths("l,a,n,f,/%4 l,a,n,f,/%zz l,a,n,f,relative l,a,n,f").empty());
}

TEST_CASE("local data never displaces the evidence of starts") {
  Observations observations;
  observations.starts[1] = {StartState::started, 9};
  for (int i = 0; i < 100; ++i) observations.data.insert({"a.service", "n1", fmt::format("/srv/{}", i)});
  const auto read = decode_observations(encode_observations(observations, 100));
  CHECK(read.starts == observations.starts);
  CHECK(read.data.size() == 3);
}

TEST_CASE("a finding remains while its node is down, and ends when that node withdraws it") {
  ClusterWithData cluster{.published = {{"n1", data_on_n1}, {"n2", {}}}};
  const auto copy = cluster.next("n2", {});
  CHECK(copy == data_on_n1);
  cluster.published = {{"n2", copy}};
  CHECK(cluster.shown() == PathList{"/srv/db/file"});
  cluster.published.clear();
  CHECK(cluster.next("n2", copy) == copy);
  CHECK(cluster.next("n1", data_on_n1) == data_on_n1);
  cluster.published = {{"n1", {}}, {"n2", copy}};
  CHECK(cluster.shown().empty());
  CHECK(cluster.next("n1", {}).empty());
  CHECK(cluster.next("n2", copy).empty());
}

TEST_CASE("a finding survives a rename, and ends with a pattern, or with its service or node") {
  ClusterWithData cluster{.service = "renamed", .published = {{"n1", data_on_n1}}};
  CHECK(cluster.shown() == PathList{"/srv/db/file"});
  CHECK(cluster.next("n2", {{"db.service", "removed", "/srv/x"}, {"removed.service", "n2", "/srv/y"}}) == data_on_n1);
  SECTION("a pattern") { cluster.patterns = "/etc/a,/srv/*/file"; }
  SECTION("the service") { cluster.service = ""; }
  CHECK(cluster.shown().empty());
  CHECK(cluster.next("n1", data_on_n1).empty());
}

TEST_CASE("messages name the directory of several files, unless many programs share it") {
  CHECK(displayed_paths({"/srv/a/1", "/srv/a/2", "/srv/a/b/3", "/srv/a b", "/srv/c/1", "/srv/c/1"}) ==
        PathList{"/srv/a", "/srv/a b", "/srv/c/1"});
  CHECK(displayed_paths({"/var/lib/a", "/var/lib/b", "/x", "/y"}) == PathList{"/var/lib/a", "/var/lib/b", "/x", "/y"});
}

TEST_CASE("the suggested option covers a path with any character, and is safe in a shell") {
  for (int byte = 1; byte < 256; ++byte) {
    if (byte == '/') continue;
    const auto path = fmt::format("/srv/a{0}b{0}", static_cast<char>(byte));
    auto pattern = local_files_options(displayed_paths({path})).substr(std::string_view("--local-files ").size());
    INFO(byte << " " << pattern);
    const bool is_quoted = pattern.starts_with('\'');
    if (is_quoted) pattern = pattern.substr(1, pattern.size() - 2);
    CHECK(matches_local_files(path, split(pattern, ',')));
    CHECK(std::ranges::all_of(pattern, [&](char c) {
      const bool is_plain = std::isalnum(static_cast<unsigned char>(c)) != 0 ||
                            std::string_view("/%+-.:=@_").find(c) != std::string_view::npos;
      return is_plain || (is_quoted && c >= ' ' && c <= '~' && c != '\'');
    }));
  }
  CHECK(local_files_options({"/srv/año"}, {"/etc/*"}) == "--local-files '/etc/*' --local-files /srv/año");
}

TEST_CASE("local data adds a note to the readiness, and changes neither its verdict nor the warnings") {
  const auto assess = [](const DataPaths& data) {
    return forecast::assess(ClusterWithData{.published = {{"n1", data}}}.document(),
                            forecast::Conditions::of_file({{}, {}}));
  };
  const auto without = assess({}), with = assess(data_on_n1);
  REQUIRE(with.size() == 1);
  CHECK(with[0].verdict == without.at(0).verdict);
  CHECK(with[0].reason == without[0].reason);
  CHECK(with[0].local_data == PathList{"/srv/db/file"});
  CHECK(with[0].noted_reason().is(msg::local_data::readiness));
  CHECK(without[0].noted_reason() == without[0].reason);
  CHECK(forecast::check_warnings(with).empty());
}

TEST_CASE("the doctor reports local data as a note, and prefers the facts of a host to its published results") {
  doctor::Input input;
  input.cib = ClusterWithData{.published = {{"n1", data_on_n1}}}.document();
  input.hosts["n1"];
  input.hosts["n2"].data.emplace();
  const auto finding = [&] {
    const auto findings = doctor::judge(input, "takeover.data");
    REQUIRE(findings.size() == 1);
    CHECK(doctor::overall_grade(findings) == doctor::Grade::pass);
    return findings[0];
  };
  CHECK(finding().is_note);
  CHECK(finding().evidence.is(msg::local_data::found));
  input.hosts["n1"].data.emplace();
  CHECK(finding().evidence.is(msg::local_data::pass));
  input.hosts["n2"].data.reset();
  CHECK(finding().evidence.is(msg::local_data::not_searched));
}

}  // namespace
}  // namespace relevo::takeover
