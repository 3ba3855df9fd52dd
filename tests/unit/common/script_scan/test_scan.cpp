// Tests which scripts count as depending on keepalived. No script is executed.
#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>

#include "common/base/text.hpp"
#include "common/script_scan/scan.hpp"

namespace relevo::script_scan {
namespace {

/// Inspects /opt/main, next to which is /opt/lib/other. Returns each use as `FILE:LINE ACTION`.
std::string uses_in(const std::string& main, const std::string& other = "") {
  const auto root = std::filesystem::temp_directory_path() / fmt::format("relevo-scan-{}", ::getpid());
  std::filesystem::create_directories(root / "opt/lib");
  std::ofstream(root / "opt/main") << main;
  std::ofstream(root / "opt/lib/other") << other;
  const auto result = scan_command("/opt/main", [&](const auto& path) { return regular_files(root.string() + path); });
  std::filesystem::remove_all(root);
  std::string out;
  for (const auto& use : result.uses)
    out += fmt::format("{}:{} {}", base_name(use.file), use.line,
                       std::array{"stop", "start", "query"}.at(static_cast<std::size_t>(use.action)));
  return out;
}

void check_each_line(std::string_view lines, const std::string& expected, const std::string& other = "") {
  for (const auto& line : split(trim(lines), '\n')) {
    INFO(line);
    CHECK(uses_in(line, other) == expected);
  }
}

TEST_CASE("script scan: commands that stop keepalived are found") {
  check_each_line(R"sh(
systemctl -q is-active nginx || /bin/systemctl stop keepalived.service >/dev/null 2>&1
if [ `ps -C nginx --no-header | wc -l` -eq 0 ];then killall keepalived;fi
sudo -u root timeout 5 service keepalived stop &
/etc/init.d/keepalived stop
pkill -9 -f '^/usr/sbin/keepalived'
pkill keepalive
pkill keep
a=${b:+"${c:-${d}}"}; killall keepalived
kill -9 $(cat /var/run/keepalived.pid)
kill "$(</run/keepalived/keepalived.pid)"
ps -ef | grep [k]eepalived | awk '{print $2}' | xargs kill -9
docker stop lb_keepalived_1
S=keepalived; C="systemctl stop"; $C "${S}"
C=$(which systemctl); $SUDO $C stop ${UNIT:-keepalived}
$SYSTEMCTL stop keepalived
: ${S:=keepalived}; systemctl stop $S
if test -e /x; then S=keepalived; else S=nginx; fi; systemctl stop $S
all=(nginx keepalived); for s in "${all[@]}"; do systemctl stop "$s"; done
halt() { local s=$1; systemctl stop $s; }; halt nginx; halt keepalived
function run { "$@"; }; run systemctl stop keepalived
on_FAULT() { killall $S; }; S=keepalived; on_$3
end() { killall keepalived; }; trap end EXIT
case $3 in MASTER|BACKUP) true;; *) bash -c 'systemctl disable --now keepalived';; esac
echo "result: $(systemctl stop keepalived)"
echo systemctl stop keepalived | at now
ssh -p 22 root@node2 "systemctl stop keepalived"
python3 -c 'import os; os.system("killall keepalived")'
)sh",
                  "main:1 stop");
}

TEST_CASE("script scan: commands that start or query keepalived are found") {
  check_each_line(R"sh(
systemctl restart nginx keepalived
/usr/sbin/keepalived -D
kill -HUP `pidof keepalived`
)sh",
                  "main:1 start");
  check_each_line(R"sh(
killall -0 keepalived
n=$(pgrep -c 'nginx|keepalived')
systemctl is-active --quiet keepalived
ps aux | awk '/keepalived/ {print $2}'
list=$(ps ax); grep -q keepalived <<< "$list"
[[ -d /run && -f /run/keepalived.pid ]]
read pid < /run/keepalived.pid
grep -q 'State = MASTER' /tmp/keepalived.data
docker ps -q -f name=keepalived
)sh",
                  "main:1 query");
}

TEST_CASE("script scan: mentions of keepalived in comments, log messages and paths are ignored") {
  check_each_line(R"sh(
exit 1 # systemctl stop keepalived
echo "nginx is down; systemctl stop keepalived" >> /var/log/keepalived.log
echo 'do not use $(pidof keepalived)' | mail -s keepalived root
logger -t keepalived stop keepalived
$LOGGER stop keepalived
status() { echo "$@"; }; status keepalived is fine
unused() { systemctl stop keepalived; }
/etc/keepalived/x.sh; cd /etc/keepalived; mkdir -p /run/keepalived
. /etc/default/keepalived; source /etc/sysconfig/keepalived
run-parts /etc/keepalived
echo $3 > /run/keepalived.state; grep MASTER /run/keepalived.state
systemctl restart nginx &> /var/log/keepalived; docker restart keepalived-exporter
ps ax | grep nginx | grep -v keepalived
pidof nginx && curl -s localhost/status | grep keepalive
pgrep -f /etc/keepalived/worker.sh
sudo -u keepalived chown keepalived /tmp/x
S=keepalived; logger -t $S; S=nginx; systemctl stop $S
case $1 in keepalived) true;; a|keepalived) true;; esac
[[ $1 =~ ^(nginx|keepalived)$ ]]
docker exec web test -e keepalived.flag
f() { f; f; }; f; /opt/main
)sh",
                  "");
}

TEST_CASE("script scan: called and sourced files are followed") {
  check_each_line(R"sh(
/opt/lib/other keepalived
export S=keepalived; bash -e /opt/lib/other
S=keepalived; . "$(dirname "$0")/lib/other"
D=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd); $D/lib/other keepalived
${0%/*}/lib/other keepalived
cd /opt/lib; ./other keepalived
PATH=$PATH:/opt/lib; other keepalived
for f in /opt/lib/*; do "$f" keepalived; done
S=keepalived run-parts /opt/lib
)sh",
                  "other:2 stop", "#!/usr/bin/env bash\nsystemctl stop $1 $S");
  CHECK(uses_in("f() { /opt/lib/other; }; f", "f() { killall keepalived; }; f") == "other:1 stop");
  CHECK(uses_in("/opt/lib/other\nkillall keepalived", "a='eval $a; eval $a'; eval $a; $0; $0") == "main:2 stop");
  CHECK(uses_in("source /opt/lib/other\nkillall $S", "S='keepalived'") == "main:2 stop");
  CHECK(uses_in(". /opt/lib/other\nend", "end ()\n{\n  killall keepalived\n}") == "other:3 stop");
}

TEST_CASE("script scan: line numbers are correct after multiline constructs") {
  CHECK(uses_in("cat <<-'END' | wall\nkillall keepalived, it's\n\tEND\nsystemctl \\\n stop keepalived") ==
        "main:4 stop");
  CHECK(uses_in("echo 'a\nkillall keepalived'\r\nps ax |\n grep keepalived\r\n") == "main:4 query");
  CHECK(uses_in("sh <<END\nkillall keepalived\nEND") == "main:1 stop");
  CHECK(uses_in("x=$((1 << n))\nkillall keepalived") == "main:2 stop");
}

TEST_CASE("script scan: commands in Python and Perl are found") {
  CHECK(uses_in(R"(#!/usr/bin/python3
"""Do not run
killall keepalived"""
UNIT = "keepalived"  # os.system("killall keepalived")
log = logging.getLogger("keepalived")
print("keepalived stops", file=open("/var/log/keepalived"))
subprocess.run(["logger", "-t", UNIT])
subprocess.run(["systemctl",
                "stop", UNIT], check=True)
os.system(f"pidof {UNIT}")
def shell(command):
    return os.system(command)
shell("service keepalived restart"))") == "main:8 stopmain:10 querymain:13 start");
  CHECK(uses_in("#!/usr/bin/perl\nmy $s = 'keepalived';\nmy $out = `killall $s`;") == "main:3 stop");
}

}  // namespace
}  // namespace relevo::script_scan
