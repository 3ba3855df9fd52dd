// Tests for the pcsd-compatible API. It must be disabled by default, and each route must enforce its minimum role.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <map>
#include <set>

#include "cli/hostd/pcsd/pcsd_handler.hpp"
#include "common/io/file.hpp"

using namespace relevo;
using namespace relevo::cli::hostd;
using nlohmann::json;

namespace {

/// Fake user accounts. Each password is the user name written twice.
class CompatPeople : public Accounts {
 public:
  std::map<std::string, Role> roles{{"hacluster", Role::admin}, {"olga", Role::operating}, {"vera", Role::viewer}};

  void log_in(const std::string& user, const std::string& password, const std::string& /*address*/,
              std::function<void(Result<Role>)> done) override {
    const auto found = roles.find(user);
    if (found == roles.end() || password != user + user) return done(fail(ErrorKind::permission, verbatim("no")));
    done(found->second);
  }
  void role_of(const std::string& user, std::function<void(Result<Role>)> done) override {
    const auto found = roles.find(user);
    done(found == roles.end() ? Role::none : found->second);
  }
};

/// The API of one host. A fake privileged helper records each request in `asked` and replies with `answer`.
class CompatWorld {
 public:
  explicit CompatWorld(const std::string& conf = "# old clients\ncompat-pcsd: yes\n")
      : folder_(std::filesystem::temp_directory_path() /
                ("relevo-compat-" + std::to_string(::getpid()) + "-" + std::to_string(++count_))) {
    std::filesystem::create_directories(folder_ / "etc/relevo");
    REQUIRE(io::write_file_durably((folder_ / "etc/relevo/hostd.conf").string(), conf, 0644));
  }
  ~CompatWorld() {
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }

  io::HttpResponse send(const std::string& method, const std::string& name, const std::string& body = {},
                        const std::string& cookie = {}) {
    io::HttpRequest request;
    request.method = method;
    request.target = "/remote/" + name;
    request.body = body;
    request.peer = *parse_ip("10.0.0.9");
    if (!cookie.empty()) request.headers.emplace_back("cookie", cookie);
    std::optional<io::HttpResponse> got;
    door_.handle(request, [&](io::HttpResponse answer) { got = std::move(answer); });
    REQUIRE(got);
    return *got;
  }
  std::string log_in(const std::string& user, const std::string& typing = "root") {
    return "CIB_user=" + typing + ";CIB_user_groups=cm9vdA==;token=" +
           send("POST", "auth", "username=" + user + "&password=" + user + user).body;
  }

  CompatPeople people;
  LoginLimiter attempts;
  SharedStore book;
  std::vector<std::string> asked;
  std::string missing;  ///< a host that does not run relevo-hostd
  Reply answer{200, {{"running", true}, {"configured", true}, {"outcome", "written"}, {"text", "the text"}}};

 private:
  io::Loop loop_;
  static inline int count_ = 0;
  std::filesystem::path folder_;
  pcsd::PcsdHandler door_{
      {loop_,
       {folder_.string()},
       "nodo1",
       people,
       attempts,
       [this]() -> const SharedStore& { return book; },
       [this](const std::string& name, json value) { book.put(name, std::move(value), "nodo1"); },
       {},
       [this](const std::string& user, const std::string& what, const json& words, const auto& done) {
         asked.push_back(user + " " + what);
         if (what == "look" && words["hosts"].contains("-a"))
           return done(400, error_reply(400, verbatim("invalid host name")).body);
         auto out = json::object();
         if (what == "look")
           for (const auto& [name, host] : words["hosts"].items())
             out[name] = name == missing ? json{{"error", "no relevo-hostd answers there"}} : json{{"state", "new"}};
         done(200, out);
       }},
      [this](const std::string& what, const json& words, const auto& done) {
        asked.push_back(words.empty() ? what : what + " " + words.dump());
        done(answer);
      }};
};

}  // namespace

TEST_CASE("compat: every route returns 404 unless hostd.conf enables the pcsd API", "[hostd_compat]") {
  for (const auto* conf : {"", "compat-pcsd: no\n", "compat-pcsd: perhaps\n", "# compat-pcsd: yes\n"}) {
    CompatWorld world(conf);
    for (const auto& route : pcsd::routes())
      for (const auto* method : {"GET", "POST"})
        CHECK(world.send(method, std::string(route.name), "username=hacluster&password=haclusterhacluster").status ==
              404);
    CHECK(world.asked.empty());
  }
}

TEST_CASE("compat: a login returns a token, or an empty body if the password is wrong", "[hostd_compat]") {
  CompatWorld world;
  const auto wrong = world.send("POST", "auth", "username=hacluster&password=no");
  CHECK(wrong.status == 200);
  CHECK(wrong.body.empty());
  CHECK(world.send("GET", "auth?username=hacluster&password=haclusterhacluster").status == 405);
  const auto cookie = world.log_in("hacluster");
  CHECK(world.send("GET", "check_auth", "", cookie).body == "{\"success\":true}\n");
  CHECK(world.send("POST", "check_auth", "check_auth_only=1", cookie).status == 200);
}

TEST_CASE("compat: a login gets status 429 after five failed attempts", "[hostd_compat]") {
  CompatWorld world;
  for (int i = 0; i < 5; ++i) CHECK(world.send("POST", "auth", "username=hacluster&password=no").status == 200);
  CHECK(world.send("POST", "auth", "username=hacluster&password=haclusterhacluster").status == 429);
}

TEST_CASE("compat: each request needs exactly one valid token of a user who still has a role", "[hostd_compat]") {
  CompatWorld world;
  const auto mine = world.log_in("hacluster"), other = world.log_in("vera");
  CHECK(world.send("GET", "check_auth", "", mine).status == 200);
  CHECK(world.send("GET", "check_auth").status == 401);
  CHECK(world.send("GET", "check_auth", "", mine + ";" + other).status == 401);
  const auto refused = world.send("GET", "check_auth", "", "token=" + std::string(64, '0'));
  CHECK(refused.status == 401);
  CHECK(json::parse(refused.body) == json{{"notauthorized", "true"}});
  world.people.roles.erase("hacluster");
  CHECK(world.send("GET", "check_auth", "", mine).status == 401);
}

TEST_CASE("compat: each route enforces its minimum role, and only the listed admin routes accept GET",
          "[hostd_compat]") {
  CompatWorld world;
  const std::map<Role, std::string> cookies{{Role::none, ""},
                                            {Role::viewer, world.log_in("vera")},
                                            {Role::operating, world.log_in("olga")},
                                            {Role::admin, world.log_in("hacluster")}};
  const std::set<std::string_view> by_get{"cluster_destroy",      "cluster_enable", "cluster_disable", "cluster_start",
                                          "reload_corosync_conf", "sbd_disable",    "get_configs"};
  for (const auto& route : pcsd::routes()) {
    if (route.operation == pcsd::Operation::login) continue;
    for (const auto& [role, cookie] : cookies) {
      INFO(route.name << " as " << role_name(role));
      const auto status = world.send("POST", std::string(route.name), "", cookie).status;
      CHECK((status == 401) == (role == Role::none));
      CHECK((status == 403) == (role != Role::none && role < route.role));
    }
    const bool may_get = route.role != Role::admin || by_get.contains(route.name);
    CHECK((world.send("GET", std::string(route.name), "", cookies.at(Role::admin)).status != 405) == may_get);
  }
  for (const auto* unknown : {"", "run_pcs", "check_sbd", "get_sbd_config", "qdevice_client_enable", "booth_set_config",
                              "booth_get_config", "put_file/", "../etc/passwd", "%2e%2e/put_file"})
    CHECK(world.send("POST", unknown, "", cookies.at(Role::admin)).status == 404);
}

TEST_CASE("compat: only the login and status routes are available without the admin role", "[hostd_compat]") {
  std::set<std::string_view> open, for_viewers;
  for (const auto& route : pcsd::routes()) {
    if (route.role == Role::none) open.insert(route.name);
    if (route.role == Role::viewer || route.role == Role::operating) for_viewers.insert(route.name);
  }
  CHECK(open == std::set<std::string_view>{"auth"});
  CHECK(for_viewers == std::set<std::string_view>{"check_auth", "check_host", "get_corosync_conf", "get_quorum_info",
                                                  "pacemaker_node_status", "status"});
}

TEST_CASE("compat: known_hosts_change rejects an invalid host name and a host without relevo-hostd", "[hostd_compat]") {
  CompatWorld world;
  const auto cookie = world.log_in("hacluster");
  const std::string body =
      "data_json=%7B%22known_hosts_add%22%3A+%7B%22a%22%3A+%7B%22token%22%3A+%22x%22%7D%2C+%22b%22%3A+%7B%7D%7D%7D";
  CHECK(world.send("POST", "known_hosts_change", body, cookie).status == 200);
  world.missing = "b";
  const auto refused = world.send("POST", "known_hosts_change", body, cookie);
  CHECK(refused.status == 400);
  CHECK(refused.body.find("no relevo-hostd answers there") != std::string::npos);
  const auto invalid = world.send("POST", "known_hosts_change", R"(data_json={"known_hosts_add":{"-a":{}}})", cookie);
  CHECK(invalid.status == 400);
  CHECK(invalid.body.find("invalid host name") != std::string::npos);
}

TEST_CASE("compat: put_file accepts only known file types, never a path", "[hostd_compat]") {
  CompatWorld world;
  const auto cookie = world.log_in("hacluster");
  const json files{{"one", {{"type", "corosync_conf"}, {"data", "totem {}"}, {"rewrite_existing", true}}},
                   {"two", {{"type", "pcmk_remote_authkey"}, {"data", "eA=="}}},
                   {"three", {{"type", "../../etc/shadow"}, {"data", "x"}}}};
  const auto answer = world.send("POST", "put_file", "data_json=" + files.dump(), cookie);
  const auto codes = json::parse(answer.body)["files"];
  CHECK(codes["one"]["code"] == "written");
  CHECK(codes["two"]["code"] == "written");
  CHECK(codes["three"]["code"] == "unexpected");
  REQUIRE(world.asked.size() == 1);
  auto put = json::parse(world.asked[0].substr(4));
  CHECK(put["cib"].get<std::string>().find("resource-stickiness") != std::string::npos);
  put.erase("cib");
  CHECK(put == json{{"file", "config"}, {"content", "dG90ZW0ge30="}, {"replace", true}});
  CHECK(world.send("POST", "put_file", "data_json=%7B%7D&data_json=%7B%7D", cookie).status == 400);
  CHECK(world.send("POST", "put_file", "data_json=%7", cookie).status == 400);
}

TEST_CASE("compat: set_configs stores only the known-hosts file, and get_configs returns it", "[hostd_compat]") {
  CompatWorld world;
  const auto cookie = world.log_in("hacluster");
  world.answer.body["outcome"] = "accepted";
  const json file{{"type", "file"}, {"text", "{}"}};
  const json configs{{"configs", {{"known-hosts", file}, {"../../etc/shadow", file}}}, {"cluster_name", "c"}};
  const auto kept = world.send("POST", "set_configs", "configs=" + configs.dump(), cookie);
  CHECK(json::parse(kept.body) ==
        json{{"status", "ok"}, {"result", {{"known-hosts", "accepted"}, {"../../etc/shadow", "not_supported"}}}});
  CHECK(world.asked == std::vector<std::string>{R"(client-hosts {"cluster":"c","text":"{}"})"});
  const auto told = json::parse(world.send("GET", "get_configs?cluster_name=c", "", cookie).body);
  CHECK(told["configs"]["known-hosts"]["text"] == "the text");
  CHECK(world.send("POST", "set_configs", "configs=7", cookie).status == 400);
}

TEST_CASE("compat: check_host reports a Relevo version for corosync, pacemaker and pcsd", "[hostd_compat]") {
  CompatWorld world;
  const auto said = json::parse(world.send("GET", "check_host", "", world.log_in("vera")).body);
  CHECK(said["cluster_configuration_exists"] == true);
  for (const auto* service : {"corosync", "pacemaker", "pcsd"})
    CHECK(said["services"][service]["version"].get<std::string>().starts_with("relevo "));
}

TEST_CASE("compat: CIB_user restricts a hacluster token to the role of that user and cannot raise a role",
          "[hostd_compat]") {
  CompatWorld world;
  const auto code = [&](const char* typing, const char* route) {
    return world.send("POST", route, "x=1", world.log_in("hacluster", typing)).status;
  };
  CHECK(code("root", "cluster_stop") == 200);
  CHECK(code("vera", "check_host") == 200);
  CHECK(code("vera", "cluster_stop") == 403);
  CHECK(code("stranger", "check_host") == 403);
  CHECK(world.send("POST", "cluster_stop", "x=1", world.log_in("vera", "root")).status == 403);
}
