// Tests the splitting of command lines, and their translation into built-in checks.
#include <catch2/catch.hpp>

#include "cli/import/keepalived/commands/translation.hpp"
#include "cli/import/keepalived/configuration.hpp"
#include "common/base/text.hpp"

using namespace relevo;
using namespace relevo::cli::keepalived;

namespace {

Configuration configuration_of(const std::string& text) {
  const Include none = [](const std::string&, const std::string&) { return Result<std::vector<SourceFile>>(); };
  return read_configuration("n1", parse_config({"n1", text}, "n1", none));
}

std::string command_of(const std::string& line) {
  const auto checks = configuration_of("vrrp_script c {\nscript " + line + "\n}\n").checks;
  return checks.empty() ? "ignored" : checks.begin()->second.command;
}

ReadScript only_script(const std::string& script) {
  return
      [script](const std::string& path) { return path == "/etc/check_web.sh" ? std::optional(script) : std::nullopt; };
}

std::string builtin_for(const std::string& command, const std::string& script = "") {
  Words texts;
  for (const auto& probe : translate_check(command, {"10.0.0.9"}, only_script(script)).probes)
    texts.push_back(health::check_text(probe.check, health::loopback_address));
  return join(texts, "; ");
}

std::string builtin_for_script(const std::string& script) { return builtin_for("/etc/check_web.sh 8080", script); }

std::string closest_to(const std::string& command, const std::string& script = "") {
  const auto probe = closest_check(command, {"10.0.0.9"}, only_script(script));
  return probe ? health::check_text(probe->check, health::loopback_address) : "";
}

using Examples = std::vector<std::pair<std::string, std::string>>;

}  // namespace

TEST_CASE("keepalived: a command gets the arguments that keepalived 2.2.7 passes", "[keepalived]") {
  for (const auto& [line, command] : Examples{
           {R"('killall -0 haproxy' # faster)", "killall -0 haproxy"},
           {R"("pgrep -f 'caddy run'")", "pgrep -f 'caddy run'"},
           {R"('pgrep -f "caddy run"')", R"(pgrep -f "caddy run")"},
           {R"('/p \'a b\' c')", "/p 'a b' c"},
           {R"("/p a\ b c")", "/p a b c"},
           {R"("/p a\\ b c")", "/p 'a b' c"},
           {R"("/p \x41 \101 \x20z a\tb")", "/p A A  z a\tb"},
           {R"("/p 'a\.b' 'a\\.b' 'a\\\\.b'")", R"(/p a.b a.b 'a\.b')"},
           {R"("/p $HOME * ~ a;b")", "/p '$HOME' '*' '~' 'a;b'"},
           {R"("/p a#b {x} ''")", "/p 'a#b' '{x}' ''"},
           {R"("curl http://h/?a=1&b=2")", "curl 'http://h/?a=1&b=2'"},
           {R"("pgrep nginx|httpd")", "pgrep 'nginx|httpd'"},
           {R"("/p \\'a b\\'")", R"(/p ''\''a' 'b'\''')"},
           {R"('sh -c "test $X"')", "sh -c 'test $X'"},
           {R"(/p' a 'b)", "/p a b"},
           {R"("/p it's x")", "ignored"},
           {R"('/p a#b c')", "ignored"},
       })
    CHECK(command_of(line) == command);
}

TEST_CASE("keepalived: a command with an operator of the shell is not split", "[keepalived]") {
  for (const std::string command :
       {R"(ss -ltn | grep '0\.0:80 ')", "ps ax|grep nginx", "pidof x>/dev/null", "/a; /b $X"})
    CHECK(command_of('"' + command + '"') == command);
  CHECK_FALSE(has_shell_operator("bash -c 'netstat -nlp | grep 9443'"));
}

TEST_CASE("keepalived: a notify script in single quotes keeps its arguments and its user", "[keepalived]") {
  const auto read = configuration_of("vrrp_instance V {\nnotify_master '/n a \"b c\"' nobody\n}\n");
  CHECK(read.instances.at(0).scripts.at(0).command == "/n a \"b c\"");
  CHECK(read.instances.at(0).scripts.at(0).user == "nobody");
}

TEST_CASE("keepalived: the usual commands become built-in checks", "[keepalived]") {
  for (const auto& [command, check] : Examples{
           {"/usr/bin/curl -s -k https://localhost:6443/healthz -o /dev/null", "status=any https :6443/healthz"},
           {"curl -sfm2 127.0.0.1:8080", "timeout=2s status=100-399 http :8080/"},
           {"timeout 1.5 curl --fail --max-time 4 'http://localhost/?a=1&b=2'",
            "timeout=1500ms status=100-399 http /?a=1&b=2"},
           {"curl -f -H 'Host: example.com' http://127.0.0.1/", "status=100-399 http http://example.com/"},
           {"wget -q --spider -T 2 http://localhost:81/ping", "timeout=2s http :81/ping"},
           {"wget -qO- --no-check-certificate --max-redirect=0 https://127.0.0.1/", "status=200-299 https /"},
           {"nc -zvw1 localhost 53", "timeout=1s tcp 53"},
           {"nc -z ::1 53", "tcp [::1]:53"},
           {"nc -z db.example.com 5432", "command nc -z db.example.com 5432"},
           {"bash -c '</dev/tcp/127.0.0.1/80'", "tcp 80"},
           {"/usr/bin/killall -q -0 haproxy", "command killall -0 haproxy"},
           {"pkill -0 -x nginx", "command pgrep -x nginx"},
           {"pgrep -f \"caddy run\"", "command pgrep -f 'caddy run'"},
           {"pidof nginx >/dev/null 2>&1 && nc -z localhost 80", "process nginx; tcp 80"},
           {"/bin/sh -c 'curl -sf http://localhost/ || exit 1'", "status=100-399 http /"},
       })
    CHECK(builtin_for(command) == check);
}

TEST_CASE("keepalived: a command with another meaning is not translated, and has a closest check", "[keepalived]") {
  for (const auto& [command, closest] : Examples{
           {"curl -f https://localhost/", "status=100-399 https /"},
           {"curl -fL http://localhost/", "status=100-399 http /"},
           {"curl -fI http://localhost/", "status=100-399 http /"},
           {"curl -f -u a:b http://localhost/", "status=100-399 http /"},
           {"curl -f -X POST http://localhost/", "status=100-399 http /"},
           {"curl -f -o /tmp/page http://localhost/", "status=100-399 http /"},
           {"curl -f http://web/", "status=100-399 http http://web/"},
           {"curl -f http://10.0.0.9/", "status=100-399 http /"},
           {"curl -s http://localhost/ | grep -q ok", "status=any http /"},
           {"wget -q https://localhost/", "https /"},
           {"nc localhost 80", "tcp 80"},
           {"nc -zu localhost 53", ""},
           {"killall haproxy", ""},
           {"killall -0 /usr/sbin/haproxy", "process haproxy"},
           {"pgrep -u www nginx", "process nginx"},
           {"pgrep '^nginx$'", "process nginx"},
           {"! pidof nginx", "process nginx"},
           {"pidof nginx || pidof httpd", "process nginx"},
           {"pidof nginx || true", "process nginx"},
           {"sudo killall -0 haproxy", "command killall -0 haproxy"},
           {"/opt/curl -f http://localhost/", ""},
           {"systemctl is-active --quiet nginx.service", "process nginx"},
           {"ps aux | grep -v grep | grep haproxy", "process haproxy"},
           {"ss -ltn | grep ':::80 '", "tcp 80"},
           {"/bin/bash -c 'if [[ $(netstat -nlp | grep 9443) ]]; then exit 0; else exit 1; fi'", "tcp 9443"},
           {"test -e /run/ready", "file /run/ready"},
       }) {
    INFO(command);
    CHECK(builtin_for(command).empty());
    CHECK(closest_to(command) == closest);
  }
}

TEST_CASE("keepalived: a script that only passes on the result of its probes is translated", "[keepalived]") {
  for (const auto& [script, check] : Examples{
           {"#!/bin/sh\n# comment\nexec nc -z localhost \"$1\"\n", "tcp 8080"},
           {"#!/bin/sh\nif ! killall -0 haproxy 2>/dev/null; then\n  echo down >&2\n  exit 1\nfi\n",
            "command killall -0 haproxy"},
           {"#!/bin/bash\npgrep nginx &>/dev/null\nif [ $? -ne 0 ]; then exit 1; else exit 0; fi",
            "command pgrep nginx"},
           {"#!/usr/bin/env bash\nset -euo pipefail\npidof a\nnc -z localhost 80\nexit 0", "process a; tcp 80"},
           {"#!/bin/sh\nif [ -z \"$(pidof nginx)\" ]; then exit 1; fi", "process nginx"},
           {"#!/bin/sh\nn=`pgrep nginx | wc -l`\n[ $n -eq 0 ] && exit 1\nexit 0", "command pgrep nginx"},
           {"#!/bin/sh\nOPTIONS='-s -f'\nURL=\"http://localhost:${1}/up\"\ncurl $OPTIONS \"$URL\"\nexit $?",
            "status=100-399 http :8080/up"},
           {"#!/bin/sh\ncode=$(curl -s -o /dev/null -w '%{http_code}' http://localhost/)\n[ \"$code\" = 204 ]",
            "status=204 http /"},
       })
    CHECK(builtin_for_script(script) == check);
}

TEST_CASE("keepalived: a script that does more than its probes, or ignores one, is not translated", "[keepalived]") {
  for (const std::string script : {
           "#!/bin/sh\npidof nginx || systemctl restart nginx",
           "#!/bin/sh\npidof nginx || { logger down; exit 1; }",
           "#!/bin/sh\npidof nginx || { echo down >> /var/log/check; exit 1; }",
           "#!/bin/sh\npidof nginx\nexit 0",
           "#!/bin/sh\npidof nginx\npidof php",
           "#!/bin/sh\npidof nginx || pidof nginx",
           "#!/bin/sh\npidof nginx &>/dev/null",
           "#!/bin/sh\nfor i in 1 2; do pidof nginx && exit 0; sleep 1; done; exit 1",
           "#!/bin/sh\n[ -e /run/maintenance ] && exit 1\npidof nginx",
           "#!/bin/sh\n[ $(pgrep -c nginx) -ge 2 ]",
           "#!/bin/sh\ncurl -f http://localhost/\n[ $? -ne 7 ]",
           "#!/bin/sh\ncurl -f http://localhost:$PORT/",
           "#!/bin/sh\nc=$(curl -so /dev/null -w %{http_code} localhost)\n[ $c = 200 ] || [ $c = 301 ]",
           "#!/bin/sh\nc=$(curl -so /dev/null -w %{http_code} localhost)\n[ $c != 500 ]",
           "#!/bin/sh\nf() { f; }\nf",
           "#!/bin/sh\n/etc/check_web.sh",
           "#!/bin/sh\r\npidof nginx\r\n",
           "#!/usr/bin/python3\npidof nginx",
       }) {
    INFO(script);
    CHECK(builtin_for_script(script).empty());
  }
}

TEST_CASE("keepalived: a pattern that finds the check's own process is not translated", "[keepalived]") {
  const auto translation = translate_check("/etc/check_web.sh", {}, only_script("#!/bin/sh\npgrep web"));
  CHECK((translation.finds_itself && translation.probes.empty()));
  CHECK(builtin_for_script("#!/bin/sh\npgrep -x web") == "command pgrep -x web");
  CHECK(builtin_for("sh -c 'pgrep -f caddy || exit 1'").empty());
}

TEST_CASE("keepalived: the script of kubeadm's guide becomes one HTTPS check", "[keepalived]") {
  const std::string start = "#!/bin/sh\nVIP=10.0.0.9\nerrorExit() {\n  echo \"*** $*\" 1>&2\n  exit 1\n}\n";
  CHECK(builtin_for_script(start +
                           "curl -sfk --max-time 2 https://localhost:6443/healthz -o /dev/null || errorExit 'x'") ==
        "timeout=2s status=100-399 https :6443/healthz");
  const auto with_second_request = [&](int port) {
    const auto script = fmt::format(
        "{0}{1} https://localhost:6443/ -o /dev/null || errorExit \"Error GET\"\n"
        "if ip addr | grep -q ${{VIP}}; then\n  {1} https://${{VIP}}:{2}/ -o /dev/null || errorExit \"Error\"\nfi\n",
        start, "curl --silent --max-time 2 --insecure", port);
    return translate_check("/etc/check_web.sh", {"10.0.0.9"}, only_script(script));
  };
  const auto same_port = with_second_request(6443);
  REQUIRE(same_port.probes.size() == 1);
  CHECK(health::check_text(same_port.probes[0].check, health::loopback_address) ==
        "timeout=2s status=any https :6443/");
  CHECK(same_port.omits_virtual_ip_request);
  // Another port is another service, such as a load balancer.
  CHECK(with_second_request(8443).probes.empty());
}
