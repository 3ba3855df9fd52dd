// Tests that the Pacemaker tools keep a change that another client makes between their read and their write.
#include <sys/socket.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <deque>
#include <filesystem>
#include <mutex>
#include <thread>

#include <nlohmann/json.hpp>

#include "cli/compat/pacemaker/programs.hpp"
#include "common/base/bytes.hpp"
#include "common/io/root.hpp"
#include "common/io/unix_path.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/client/protocol.hpp"

using namespace relevo;
using namespace relevo::cli::pacemaker;

namespace {

constexpr const char* initial_cib = R"(<cib admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config><cluster_property_set id="options"><nvpair id="count" name="count" value="1"/></cluster_property_set></crm_config>
  <nodes><node id="1" uname="n1"/></nodes><resources><primitive id="VIP" class="lsb" type="x"/>
  <primitive id="WEB" class="lsb" type="x"/></resources><constraints/></configuration><status>
  <node_state id="1" uname="n1"/><tickets><ticket_state id="T" granted="true" owner="1"/></tickets></status></cib>)";

/// A resource manager that serves one CIB on a socket in a temporary directory. It applies changes with cib::apply().
class FakeResourceManager {
 public:
  FakeResourceManager() : listener_(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    auto parsed = cib::Document::parse(initial_cib);
    REQUIRE(parsed);
    document_ = std::move(*parsed);
    std::filesystem::create_directories(root_.run_dir());
    const auto address = io::unix_path(root_.resmgr_socket());
    REQUIRE(address);
    REQUIRE(::bind(listener_.get(), address->get(), sizeof address->address) == 0);
    REQUIRE(::listen(listener_.get(), 1) == 0);
    thread_ = std::thread([this] { serve(); });
  }
  ~FakeResourceManager() {
    ::shutdown(listener_.get(), SHUT_RDWR);  // ends accept()
    thread_.join();
    std::error_code ignored;
    std::filesystem::remove_all(root_.prefix, ignored);
  }

  [[nodiscard]] std::string root_option() const { return "--root=" + root_.prefix; }
  /// Queues another client's change. One queued change is applied just before each change that a tool sends.
  void add_concurrent_change(cib::Operation operation) {
    const std::lock_guard lock(mutex_);
    concurrent_.push_back(std::move(operation));
  }
  /// Makes every refusal a no_quorum error, as in a partition that accepts only attribute writes.
  void lose_quorum() {
    const std::lock_guard lock(mutex_);
    has_quorum_ = false;
  }
  /// Returns the string value of an XPath expression in the current CIB.
  [[nodiscard]] std::string value(const char* xpath) const {
    const std::lock_guard lock(mutex_);
    return pugi::xpath_query(xpath).evaluate_string(document_.root());
  }
  /// Returns how many changes the tools have sent, including refused ones.
  [[nodiscard]] int attempts() const {
    const std::lock_guard lock(mutex_);
    return attempts_;
  }

 private:
  void serve() {
    for (;;) {
      const io::Fd client(::accept(listener_.get(), nullptr, nullptr));
      if (!client.valid()) return;
      while (serve_request(client.get())) {
      }
    }
  }

  bool serve_request(int client) {
    const auto receive = [client](std::string& text) {
      return ::recv(client, text.data(), text.size(), MSG_WAITALL) == static_cast<ssize_t>(text.size());
    };
    std::string header(sizeof(std::uint32_t) + sizeof(std::uint16_t), '\0');
    if (!receive(header)) return false;
    std::string payload(Reader(as_bytes(header)).u32(), '\0');
    if (!receive(payload)) return false;
    const auto reply = resmgr::write_json(answer(nlohmann::json::parse(payload)));
    Writer frame;
    frame.u32(static_cast<std::uint32_t>(reply.size()));
    frame.u16(resmgr::frame_reply);
    frame.raw(as_bytes(reply));
    const auto bytes = frame.take();
    return ::send(client, bytes.data(), bytes.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(bytes.size());
  }

  nlohmann::json answer(const nlohmann::json& request) {
    const std::lock_guard lock(mutex_);
    nlohmann::json reply{{"id", resmgr::number_of(request, "id")}};
    const auto op = resmgr::text_of(request, "op");
    if (op == "snapshot") {
      resmgr::Snapshot snapshot;
      snapshot.cib = document_.text();
      snapshot.local_node = "n1";
      snapshot.synced = true;
      reply["snapshot"] = resmgr::to_json(snapshot);
    }
    if (op != "apply") return reply;
    ++attempts_;
    if (!concurrent_.empty()) {
      (void)store({{concurrent_.front()}, "n2", "other", "root", {}});
      concurrent_.pop_front();
    }
    const auto change = resmgr::change_from(request.at("change"));
    auto done = change ? store(*change) : Status(pass(change.error()));
    if (!done && !has_quorum_) done.error().kind = ErrorKind::no_quorum;
    if (done)
      reply["version"] = resmgr::to_json(document_.version());
    else
      reply["error"] = resmgr::to_json(done.error());
    return reply;
  }

  Status store(const cib::Change& change) {
    auto applied = cib::apply(document_, change);
    if (!applied) return pass(applied.error());
    document_ = std::move(applied->document);
    return {};
  }

  const io::Root root_{
      (std::filesystem::temp_directory_path() / ("relevo-concurrent-" + std::to_string(::getpid()))).string()};
  io::Fd listener_;
  std::thread thread_;
  mutable std::mutex mutex_;  ///< protects the members below
  cib::Document document_;
  std::deque<cib::Operation> concurrent_;
  bool has_quorum_ = true;
  int attempts_ = 0;
};

cib::Operation set_count(int value) {
  return {cib::Verb::modify, "crm_config", fmt::format(R"(<nvpair id="count" value="{}"/>)", value)};
}
cib::Operation set_granted(bool granted) {
  return {cib::Verb::modify, "status", fmt::format(R"(<ticket_state id="T" granted="{}"/>)", granted)};
}
cib::Operation bump_epoch() { return {cib::Verb::bump, "", ""}; }

}  // namespace

TEST_CASE("crm_attribute increments the value that a concurrent change has written", "[cli]") {
  FakeResourceManager cluster;
  SECTION("with quorum") {}
  SECTION("in a partition that reports the conflict as missing quorum") { cluster.lose_quorum(); }
  cluster.add_concurrent_change(set_count(5));
  cluster.add_concurrent_change(set_count(10));
  CHECK(crm_attribute({"-n", "count", "-v", "value++", cluster.root_option()}) == 0);
  CHECK(cluster.value("//nvpair[@id='count']/@value") == "11");
  CHECK(cluster.attempts() == 3);
}

TEST_CASE("a status update does not make a configuration change retry", "[cli]") {
  FakeResourceManager cluster;
  cluster.add_concurrent_change(set_granted(false));
  CHECK(crm_attribute({"-n", "count", "-v", "value++", cluster.root_option()}) == 0);
  CHECK(cluster.attempts() == 1);
}

TEST_CASE("a configuration change does not make the usual writes of agents retry", "[cli]") {
  FakeResourceManager cluster;
  cluster.add_concurrent_change(bump_epoch());
  SECTION("an existing attribute") { CHECK(crm_attribute({"-n", "count", "-v", "7", cluster.root_option()}) == 0); }
  SECTION("a new attribute") { CHECK(crm_attribute({"-n", "other", "-v", "7", cluster.root_option()}) == 0); }
  SECTION("a deleted attribute") { CHECK(crm_attribute({"-n", "count", "-D", cluster.root_option()}) == 0); }
  SECTION("a ticket") { CHECK(crm_ticket({"-t", "T", "-D", "owner", cluster.root_option()}) == 0); }
  SECTION("cibadmin") { CHECK(cibadmin({"-D", "--xpath", "//primitive[@id='WEB']", cluster.root_option()}) == 0); }
  CHECK(cluster.attempts() == 1);
}

TEST_CASE("crm_ticket does not undo a concurrent revocation", "[cli]") {
  FakeResourceManager cluster;
  cluster.add_concurrent_change(set_granted(false));
  SECTION("when it sets an attribute") {
    CHECK(crm_ticket({"-t", "T", "-S", "owner", "-v", "2", cluster.root_option()}) == 0);
    CHECK(cluster.value("//ticket_state/@owner") == "2");
    CHECK(cluster.attempts() == 1);
  }
  SECTION("when it deletes an attribute") {
    CHECK(crm_ticket({"-t", "T", "-D", "owner", cluster.root_option()}) == 0);
    CHECK(cluster.value("count(//ticket_state/@owner)") == "0");
  }
  CHECK(cluster.value("//ticket_state/@granted") == "false");
}

TEST_CASE("crm_resource does not duplicate a parameter that a concurrent change has added", "[cli]") {
  FakeResourceManager cluster;
  cluster.add_concurrent_change({cib::Verb::modify, "resources",
                                 R"(<primitive id="VIP"><instance_attributes id="other">)"
                                 R"(<nvpair id="other-ip" name="ip" value="old"/></instance_attributes></primitive>)"});
  CHECK(crm_resource({"-Q", "-r", "VIP", "-p", "ip", "-v", "new", cluster.root_option()}) == 0);
  CHECK(cluster.value("count(//nvpair[@name='ip'])") == "1");
  CHECK(cluster.value("//nvpair[@name='ip']/@value") == "new");
}

TEST_CASE("crm_resource fails if a concurrent change has deleted the resource", "[cli]") {
  FakeResourceManager cluster;
  cluster.add_concurrent_change({cib::Verb::remove, "resources", R"(<primitive id="VIP"/>)"});
  CHECK(crm_resource({"-Q", "-r", "VIP", "-m", "-p", "priority", "-v", "1", cluster.root_option()}) == 105);
  CHECK(cluster.value("count(//meta_attributes)") == "0");
}

TEST_CASE("cibadmin --patch keeps a concurrent change to the element that it rewrites", "[cli]") {
  FakeResourceManager cluster;
  REQUIRE(cibadmin({"-M", "-X", R"(<primitive id="VIP" description="old"/>)", cluster.root_option()}) == 0);
  cluster.add_concurrent_change({cib::Verb::modify, "resources", R"(<primitive id="VIP" type="y"/>)"});
  const std::string patch =
      R"(<diff format="2"><change operation="modify" path="/cib/configuration/resources/primitive[@id='VIP']">)"
      R"(<change-list><change-attr name="description" operation="unset"/></change-list>)"
      R"(<change-result><primitive id="VIP" class="lsb" type="x"/></change-result></change></diff>)";
  CHECK(cibadmin({"--patch", "-X", patch, cluster.root_option()}) == 0);
  CHECK(cluster.value("count(//primitive/@description)") == "0");
  CHECK(cluster.value("//primitive[@id='VIP']/@type") == "y");
}
