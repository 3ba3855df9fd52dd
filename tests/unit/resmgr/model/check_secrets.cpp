// Tests for the removal of secrets from the texts and the names of health checks.
#include "resmgr/model/check_secrets.hpp"

#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"

namespace relevo::model {

TEST_CASE("each parameter that holds a check loses the arguments of a command and the query of a URL") {
  for (const auto& [name, value] : std::initializer_list<std::pair<const char*, const char*>>{
           {"url_path", "/health?key=sesame"},
           {"relevo_check", "https /health?a=1&sig=sesame"},
           {"relevo_check", "command curl -H 'Authorization: Bearer sesame' localhost"},
           {"relevo_check-command", "command PGPASSWORD=sesame psql"},
           {"script-http", "false # http /?key=sesame"},
           {"script-chk_db", "/usr/bin/mysqladmin -psesame ping"},
           {"relevo-check-command", "redis-cli -a sesame ping"},
           {"relevo-run-file", "checks: \"command curl https://sesame@localhost/\"\nchecks: http /?k=sesame\n"}}) {
    CAPTURE(name, value);
    CHECK(without_check_secrets(name, value).find("sesame") == std::string::npos);
  }
  CHECK(without_check_secrets("script-process-nginx", "pidof nginx") == "pidof nginx");
  CHECK(without_check_secrets("relevo_check", "command /bin/check") == "command /bin/check");
  CHECK(without_check_secrets("options", "-a b?c") == "-a b?c");
}

TEST_CASE("the name that an earlier release has derived from a check is hidden, and a harmless name is not") {
  CHECK(replace_check_names("address-10.0.0.1=100 db--psesame:-10:17 process-nginx:-10:17 http-2:-10:17") ==
        "address-10.0.0.1=100 (hidden):-10:17 process-nginx:-10:17 http-2:-10:17");
  CHECK(replace_check_names("instance-my-check-ip-a") == "instance-my-check-ip-a");
  for (const auto* line : {"vip-checks: script-db--psesame set to db -psesame", "vip-checks: check-db--psesame removed",
                           "app-check: http://10.0.0.1:80/?key=sesame returned 500"})
    CHECK(line_without_check_secrets(line).find("sesame") == std::string::npos);
}

TEST_CASE("a CIB without the secrets of its checks has unique names that still refer to each other") {
  pugi::xml_document document;
  document.load_string(
      R"(<set><nvpair id="vip-checks-script-db--psesame" name="script-db--psesame" value="db -psesame"/>
    <nvpair id="vip-checks-script-db--pother" name="script-db--pother" value="db -pother"/>
    <nvpair id="vip-checks-instance-a" name="instance-a" value="checks=db--psesame:-10,db--pother:-10"/></set>)");
  hide_check_secrets(document.first_child());
  CHECK(xml::print(document.first_child()).find("sesame") == std::string::npos);
  CHECK(xml::attribute_or(document.first_child().first_child(), "name") == "script-hidden_1");
  CHECK(xml::attribute_or(document.first_child().last_child(), "value") == "checks=hidden_1:-10,hidden_2:-10");
}

}  // namespace relevo::model
