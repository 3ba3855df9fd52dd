// The log filter, the redaction, the size limit and the encoding of a report.
#include <catch2/catch.hpp>

#include "cli/diagnosis/report/content/log_filter.hpp"

namespace relevo::cli::cluster_report {

TEST_CASE("report: text logs use the host's time zone, and JSON logs use UTC") {
  LogFilter filter("log", {1000, 3000, 1000}, [](std::int64_t local) { return local - 3600; });
  for (const auto* line : {"1970-01-01 01:00:00.999 early", "1970-01-01 01:00:01.250 text", "2 more",
                           R"({"TIMESTAMP":"1970-01-01T00:00:03.000Z"})", "1970-01-01 01:00:04 late", "more"})
    filter.add(line);
  HostData data;
  filter.move_to(data);
  REQUIRE(data.records.size() == 2);
  CHECK(data.records[0] == LogRecord{1250, "log", "1970-01-01 01:00:01.250 text\n2 more\n"});
  CHECK(data.records[1].time_ms == 3000);
}

TEST_CASE("report: secrets are hidden in text lines and in JSON lines") {
  CHECK(redact("a secret12 b\npassword=x\n", {"secret1", "secret12"}) == "a (hidden) b\npassword=(hidden)\n");
  CHECK(redact(R"({"MESSAGE":"password=\"a b\" c\"d"})", {"c\"d"}) == R"x({"MESSAGE":"password=(hidden) (hidden)"})x");
}

TEST_CASE("report: the size limit counts the timeline, and cuts old records before files") {
  HostData all;
  all.files = {{"cib.xml", std::string(300, 'x')}, {"log", ""}};
  all.records = {{3, "log", "new\n"}, {1, "log", "old\n"}};
  for (std::size_t limit = 100; limit < 400; ++limit) {
    auto data = all;
    limit_size(data, "n1", limit);
    CHECK(data.files["cib.xml"].size() + 4 * data.records.size() + merge_timeline({{"n1", data}}).size() <= limit);
    CHECK(data.omitted_files.empty() == (limit >= 300));
    CHECK(data.logs_cut == (data.records.size() < 2));
    if (!data.records.empty()) CHECK(data.records.back().text == "new\n");
  }
}

TEST_CASE("report: the data of another host cannot name a file outside its directory") {
  HostData data;
  data.files = {{"log", "ñ"}};
  data.records = {{1, "log", "text\n"}};
  CHECK(decode(encode(data)) == data);
  for (const auto* name : {"../x", "/x", "..", ""}) {
    auto bad_file = data, bad_record = data;
    bad_file.files[name] = "";
    bad_record.records[0].file = name;
    CHECK_FALSE(decode(encode(bad_file)));
    CHECK_FALSE(decode(encode(bad_record)));
  }
}

}  // namespace relevo::cli::cluster_report
