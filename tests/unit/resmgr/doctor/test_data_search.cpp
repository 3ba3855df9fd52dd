// Tests for the rules that find the data of a unit, on a host in memory.
#include <catch2/catch.hpp>

#include "common/base/text.hpp"
#include "resmgr/doctor/data_search.hpp"

namespace relevo::doctor {
namespace {

using FoundPaths = std::vector<std::string>;
constexpr std::int64_t unit_started_at = 1000;
constexpr const char* running_unit = "ActiveState=active\nActiveEnterTimestampMonotonic=1000000000\n";
const std::string sqlite_file("SQLite format 3\0rows", 20);

class DataHostInMemory {
 public:
  void write(const std::string& path, const std::string& text = "", std::int64_t modified = 0) {
    put(path, {PathStatus::Kind::file, {modified}});
    texts_[path] = text;
  }
  void link(const std::string& path, const std::string& target) { put(path, {PathStatus::Kind::link, {}, target}); }
  void remove(const std::string& path) { entries_.erase(path); }
  void unit(const std::string& name, const std::string& properties = "") {
    units_[name] = fmt::format("Id={}\nLoadState=loaded\n{}", name, properties);
  }
  /// Lets process 7 of a unit open the file with these octal flags.
  void open(const std::string& unit, const std::string& path, const char* flags = "0100002") {
    const auto number = std::to_string(entries_.size());
    write(path);
    write("/proc/7/cgroup", "0::/system.slice/" + unit + "\n");
    link("/proc/7/fd/" + number, path);
    write("/proc/7/fdinfo/" + number, fmt::format("pos:\t0\nflags:\t{}\nmnt_id:\t1\n", flags));
  }

  /// Searches as node n1. The result is the earlier one of the next search.
  std::optional<FoundData> search(const std::string& name) {
    DataHost host{{}, {}, {}, {{}, excluded}, {5000}, {0}};
    host.examine = [&](const std::string& path) {
      CHECK_FALSE(host.mounts.is_excluded(path));
      return entries_.contains(path) ? entries_.at(path) : PathStatus();
    };
    host.list = [&](const std::string& directory, std::size_t limit) {
      CHECK_FALSE(host.mounts.is_excluded(directory));
      FoundPaths names;
      for (const auto& [path, status] : entries_)
        if (path.substr(0, path.rfind('/')) == directory && names.size() < limit)
          names.push_back(path.substr(directory.size() + 1));
      return names;
    };
    host.service.read = [&](const std::string& path, std::size_t limit) -> std::optional<std::string> {
      return entries_.contains(path) ? std::optional(texts_[path].substr(0, limit)) : std::nullopt;
    };
    host.service.run = [&](const FoundPaths& command, const std::string&) -> std::optional<ProgramResult> {
      if (!units_.contains(command.back())) return std::nullopt;
      return ProgramResult{0, units_.at(command.back())};
    };
    auto found = search_data(host, {"service", "resource", name, {name}, patterns}, "n1", earlier_);
    if (found) earlier_ = found->paths;
    return found;
  }
  FoundPaths paths(const std::string& name) {
    const auto found = search(name).value();
    FoundPaths all;
    for (const auto& one : found.paths) all.push_back(one.path);
    return all;
  }

  FoundPaths excluded, patterns;

 private:
  void put(std::string path, PathStatus status) {
    entries_[path] = std::move(status);
    while (!path.erase(path.rfind('/')).empty()) entries_[path] = {PathStatus::Kind::directory};
  }

  std::map<std::string, PathStatus> entries_;
  std::map<std::string, std::string> texts_, units_;
  takeover::DataPaths earlier_;
};

std::string start_command(const std::string& line) {
  return fmt::format("ExecStartEx={{ path=/bin/x ; argv[]=/bin/x {} ; flags= ; pid=0 }}\n", line);
}

TEST_CASE("a known program has data before it has ever started") {
  const auto [unit, directory] = GENERATE(table<std::string, std::string>({{"postgresql", "/var/lib/postgresql"},
                                                                           {"postgresql-16", "/var/lib/postgresql"},
                                                                           {"mariadb", "/var/lib/mysql"},
                                                                           {"mysql", "/var/lib/mysql"},
                                                                           {"postfix@-", "/var/spool/postfix"},
                                                                           {"smbd", "/var/lib/samba"},
                                                                           {"redis-server@a", "/var/lib/redis"}}));
  DataHostInMemory host;
  host.unit(unit + ".service");
  CHECK(host.paths(unit + ".service") == FoundPaths{directory});
  host.excluded = {directory};
  CHECK_FALSE(host.search(unit + ".service").value().exists);
}

TEST_CASE("a unit whose name only resembles that of a known program has no data") {
  const std::string unit = GENERATE("postgresql-exporter.service", "redis-sentinel.service", "mariadb.socket");
  DataHostInMemory host;
  host.unit(unit);
  CHECK(host.paths(unit).empty());
}

TEST_CASE("the instances of PostgreSQL have the data, and their wrapper has none") {
  DataHostInMemory host;
  host.unit("postgresql.service",
            "Type=oneshot\nWants=postgresql@15-main-a.service\n"
            "ConsistsOf=postgresql@15-main-a.service postgresql@13-old.service\n");
  host.unit("postgresql@15-main-a.service");
  host.write("/etc/postgresql/15/main-a/postgresql.conf", "data_directory = '/old'\ninclude_dir = 'conf.d' # more\n");
  host.write("/etc/postgresql/15/main-a/conf.d/a.conf", "#data_directory = '/no'\ndata_directory='/srv/a #1'\t# x\n");
  host.write("/etc/postgresql/15/main-a/conf.d/b.off", "data_directory = '/off'\n");
  CHECK(host.paths("postgresql.service") == FoundPaths{"/srv/a #1"});
  CHECK(host.paths("postgresql@15-main-a.service") == FoundPaths{"/srv/a #1"});
  host.excluded = {"/srv"};
  CHECK(host.paths("postgresql.service").empty());
  // A tablespace can be on a local disk although the data directory is shared.
  host.open("postgresql@15-main-a.service", "/data/space/1");
  CHECK(host.paths("postgresql.service") == FoundPaths{"/data/space/1"});
}

TEST_CASE("the working directory of a running database replaces its settings, and includes its open files") {
  DataHostInMemory host;
  host.unit("mariadb.service", "MainPID=7\n");
  host.link("/etc/mysql/my.cnf", "mariadb.cnf");
  host.write("/etc/mysql/mariadb.cnf", "!includedir /etc/mysql/conf.d/\n!include /etc/mysql/my.cnf\n");
  host.write("/etc/mysql/conf.d/50.cnf", "[mysqld]\ndatadir   = /srv/mysql/\n");
  CHECK(host.paths("mariadb.service") == FoundPaths{"/srv/mysql"});
  host.link("/proc/7/cwd", "/data/mysql");
  host.open("mariadb.service", "/data/mysql/ibdata1");
  CHECK(host.paths("mariadb.service") == FoundPaths{"/data/mysql"});
}

TEST_CASE("links are followed to storage that is not local, which the search never accesses") {
  DataHostInMemory host;
  host.excluded = {"/mnt/shared"};
  host.unit("mariadb.service");
  host.link("/var/lib/mysql", "../../mnt/shared/mysql");
  CHECK(host.paths("mariadb.service").empty());
  host.link("/var/lib/mysql", "/var/lib/mysql");
  CHECK(host.paths("mariadb.service").empty());
  host.unit("redis.service", start_command("/mnt/shared/redis.conf"));
  CHECK(host.paths("redis.service").empty());
}

TEST_CASE("Redis has data unless both kinds of persistence are off") {
  const auto [settings, arguments, has_data] =
      GENERATE(table<std::string, std::string, bool>({{"# save \"\"\nappendonly no", "", true},
                                                      {"save \"\"\nappendonly no", "", false},
                                                      {"save 900 1\nSAVE ''", "", false},
                                                      {"save \"\"\nsave 900 1", "", true},
                                                      {"save \"\"\nappendonly yes", "", true},
                                                      {"save 900 1\ninclude /etc/redis/d/*.inc", "", false},
                                                      {"appendonly yes", "--save --appendonly no", false},
                                                      {"save \"\"", "--save 60 1", true}}));
  DataHostInMemory host;
  host.unit("redis-server.service", start_command("/etc/redis/redis.conf " + arguments));
  host.write("/etc/redis/redis.conf", "dir /srv/redis\n" + settings);
  host.write("/etc/redis/d/off.inc", "save \"\"");
  CHECK(host.paths("redis-server.service") == (has_data ? FoundPaths{"/srv/redis"} : FoundPaths{}));
}

TEST_CASE("Mosquitto has data only with persistence") {
  DataHostInMemory host;
  host.unit("mosquitto.service", start_command("-c /etc/m.conf"));
  CHECK(host.paths("mosquitto.service").empty());
  host.write("/etc/m.conf", "persistence true\npersistence_location /var/lib/m/\ninclude_dir /etc/m.d\n");
  CHECK(host.paths("mosquitto.service") == FoundPaths{"/var/lib/m"});
  host.write("/etc/m.d/off.conf", "persistence false\n");
  CHECK(host.paths("mosquitto.service").empty());
}

TEST_CASE("a file that is open or mapped for writing is data, unless it is a log or temporary") {
  const std::string unit = GENERATE("app.service", "squid.service");
  DataHostInMemory host;
  host.unit(unit);
  host.open(unit, "/srv/read", "0100000");
  host.open(unit, "/srv/appended", "0102001");
  for (const auto& path : words("/etc/a /run/a /dev/shm/a /var/log/a /srv/logs/a /var/cache/a/b /var/tmp/a /srv/a.log "
                                "/srv/a.pid /srv/a.lock /srv/deleted"))
    host.open(unit, path);
  host.remove("/srv/deleted");
  host.write("/srv/private");
  host.write("/proc/7/maps", "1-2 rw-p 0 08:01 5  /srv/private\n3-4 r--s 0 08:01 5  /srv/read\n5-6 rw-s 0 0:1 0\n");
  CHECK(host.paths(unit).empty());
  host.open(unit, "/srv/log", "0100001");
  host.write("/srv/with space");
  host.write("/proc/7/maps", "1-2 rw-s 0 08:01 5    /srv/with space\n");
  CHECK(host.paths(unit) == (unit == "app.service" ? FoundPaths{"/srv/log", "/srv/with space"} : FoundPaths{}));
}

TEST_CASE("the open files of another unit and of a trial start do not count") {
  DataHostInMemory host;
  host.unit("app.service");
  host.open(GENERATE("other-app.service", "relevo-trial.service/app.service"), "/srv/a");
  CHECK(host.paths("app.service").empty());
}

TEST_CASE("the directories of a unit have data if they contain an SQLite file, or a file written after the start") {
  const std::string setting = GENERATE("StateDirectory=other app\n", "WorkingDirectory=!/var/lib/app\n");
  DataHostInMemory host;
  host.unit("app.service", running_unit + setting);
  host.excluded = {"/var/lib/app/nfs"};
  host.write("/var/lib/app/at-start", "", unit_started_at + 10);
  host.write("/var/lib/app/future", "", 9000);
  host.write("/var/lib/app/cache/a", sqlite_file);
  host.write("/var/lib/app/nfs/a", sqlite_file);
  host.write("/srv/elsewhere/a", sqlite_file);
  host.link("/var/lib/app/link", "/srv/elsewhere");
  CHECK(host.paths("app.service").empty());
  host.write("/var/lib/app/a/db", sqlite_file);
  host.write("/var/lib/app/a/db-wal", "", unit_started_at + 20);
  host.write("/var/lib/app/upload", "", unit_started_at + 11);
  CHECK(host.paths("app.service") == FoundPaths{"/var/lib/app/a/db", "/var/lib/app/upload"});
}

TEST_CASE("the search of a directory skips the root directory, and ends after 5000 entries") {
  DataHostInMemory host;
  host.write("/srv/app/z/db", sqlite_file);
  host.unit("app.service", "WorkingDirectory=/\n");
  CHECK(host.paths("app.service").empty());
  host.unit("app.service", "WorkingDirectory=/srv/app\n");
  for (int i = 0; i < 5000; ++i) host.write(fmt::format("/srv/app/{}", i));
  CHECK(host.paths("app.service").empty());
}

TEST_CASE("the data of a dynamic user has its public path") {
  DataHostInMemory host;
  host.unit("app.service", "StateDirectory=app\n");
  host.link("/var/lib/app", "private/app");
  host.write("/var/lib/private/app/db", sqlite_file);
  CHECK(host.paths("app.service") == FoundPaths{"/var/lib/app/db"});
  host.patterns = {GENERATE("/var/lib/app", "/var/lib/private/app")};
  CHECK(host.paths("app.service").empty());
}

TEST_CASE("data that relevo-local-files covers exists, but is not reported") {
  DataHostInMemory host;
  host.unit("mariadb.service");
  host.patterns = {"/etc/x", GENERATE("/var/lib/mysql", "/var/lib/mysql/", " /var/lib/mysql/*", "/var/*/my*", "/var")};
  const auto found = host.search("mariadb.service").value();
  CHECK(found.exists);
  CHECK(found.paths.empty());
  host.patterns = {"", "/var/lib/my", "/var/lib/mysql/part"};
  CHECK(host.paths("mariadb.service") == FoundPaths{"/var/lib/mysql"});
}

TEST_CASE("a found file remains after the unit has stopped, until it is deleted or on cluster storage") {
  DataHostInMemory host;
  host.unit("app.service");
  host.open("app.service", "/srv/app/segment1");
  const FoundPaths first{"/srv/app/segment1"};
  REQUIRE(host.paths("app.service") == first);
  host.remove("/proc/7");
  CHECK(host.paths("app.service") == first);
  SECTION("a stopped unit may have replaced it") {
    host.remove("/srv/app/segment1");
    host.write("/srv/app/segment2");
    CHECK(host.paths("app.service") == first);
    host.open("app.service", "/srv/app/segment2");
    CHECK(host.paths("app.service") == FoundPaths{"/srv/app/segment2"});
  }
  SECTION("its directory is empty") {
    host.remove("/srv/app/segment1");
    CHECK(host.paths("app.service").empty());
  }
  SECTION("a device holds it") {
    host.excluded = {"/srv/app"};
    CHECK(host.paths("app.service").empty());
  }
}

TEST_CASE("many files in one directory neither hide another directory nor change the result") {
  DataHostInMemory host;
  host.unit("app.service");
  for (int i = 10; i < 50; ++i) host.open("app.service", fmt::format("/srv/a/{}", i));
  host.open("app.service", "/srv/b/db");
  const auto first = host.paths("app.service");
  CHECK(takeover::displayed_paths(first) == FoundPaths{"/srv/a", "/srv/b/db"});
  host.open("app.service", "/srv/a/0");
  CHECK(host.paths("app.service") == first);
}

TEST_CASE("a search without an answer from systemd has no result") {
  CHECK_FALSE(DataHostInMemory().search("app.service").has_value());
}

}  // namespace
}  // namespace relevo::doctor
