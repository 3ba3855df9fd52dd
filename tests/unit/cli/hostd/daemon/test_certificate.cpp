// Tests for the web certificate that all hosts share: which names it contains, and when it is replaced.
#include "common/io/certificate.hpp"
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

std::string shown(const Neighbour& host) {
  return resmgr::text_of(host.host->shared_data().store().get("web/certificate"), "certificate");
}

/// Returns a self-signed certificate that expires in `days` days, as an entry for the shared data.
json old_one(int days) {
  const auto made = io::make_certificate({"nodo1"}, days);
  REQUIRE(made);
  return {{"certificate", made->certificate}, {"key", made->key}};
}

/// A certificate that Relevo did not generate, as an administrator would install it.
constexpr const char* site_certificate = R"(-----BEGIN CERTIFICATE-----
MIIBjDCCATGgAwIBAgIULqB2csu3MkDkL+D1IKnbE+uFpc4wCgYIKoZIzj0EAwIw
GjEYMBYGA1UEAwwPd3d3LmV4YW1wbGUuY29tMCAXDTI2MTIyMjA1MTc0NloYDzIx
MjYxMTI4MDUxNzQ2WjAaMRgwFgYDVQQDDA93d3cuZXhhbXBsZS5jb20wWTATBgcq
hkjOPQIBBggqhkjOPQMBBwNCAARd4pqy24mcV5tVgh4wST1Th04Sm+lYnWwOKfCA
sZN2i6pie+urgIs+OQEWSgFmufbzMdBgIN+czBl61i6rxORLo1MwUTAdBgNVHQ4E
FgQUXMfXbdHNx+THg+LrkrlPxRZy1g4wHwYDVR0jBBgwFoAUXMfXbdHNx+THg+Lr
krlPxRZy1g4wDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNJADBGAiEA5Zkx
LMjZfKqESGLHzFuci3Kpz0XVmRkdjYJqUJi4rsMCIQDzVYaUOL3T6iSRjMZcD0ET
TYAPYbHpvelL6ePFXclY4g==
-----END CERTIFICATE-----
)";

}  // namespace

TEST_CASE("certificate: parsing returns the expiry time and whether Relevo generated it, and rejects invalid PEM",
          "[hostd]") {
  io::Loop loop;
  const auto facts = io::read_certificate(resmgr::text_of(old_one(10), "certificate"));
  REQUIRE(facts);
  CHECK(facts->is_generated);
  CHECK(std::abs(facts->expires_at.seconds - loop.wall().seconds - 10 * 86400) < 60);
  CHECK_FALSE(io::read_certificate("-----BEGIN CERTIFICATE-----\nxyz\n"));
}

TEST_CASE("certificate: is renewed with the current names if it expires in 20 days, but not if it expires in 40",
          "[hostd]") {
  io::Loop loop;
  for (const int days : {20, 40}) {
    Neighbour host(loop, "nodo1");
    host.answers["names"] = {{"names", {"172.31.0.100"}}};
    const auto old = old_one(days);
    const auto before = old["certificate"].get<std::string>();
    host.book.put("web/certificate", old, "nodo1");
    host.start();
    if (days == 20) {
      run_until(loop, [&] { return shown(host) != before; });
      CHECK(io::read_certificate(shown(host))->expires_at.seconds > loop.wall().seconds + 365 * 86400);
      CHECK(std::count(host.asked.begin(), host.asked.end(), "names") == 1);
    } else {
      bool is_in = false;
      host.host->replicator().after_initial_sync([&] { loop.post([&] { is_in = true; }); });
      run_until(loop, [&] { return is_in; });
      CHECK(shown(host) == before);
      CHECK(std::count(host.asked.begin(), host.asked.end(), "names") == 0);
    }
  }
}

TEST_CASE("certificate: a joining host adopts the existing certificate and session key, even if its name sorts last",
          "[hostd]") {
  io::Loop loop;
  Neighbour old(loop, "nodo1"), guest(loop, "nodo9");
  old.book.put("host/nodo9", {{"key", guest.key}, {"address", ""}}, "nodo1");
  old.book.put("web/certificate", old_one(1000), "nodo1");
  old.book.put("session/key", "old", "nodo1");
  old.start();
  guest.start();
  guest.host->shared_data().write("session/key", "new");
  run_until(loop, [&] { return !shown(guest).empty(); });
  CHECK(shown(guest) != shown(old));
  guest.host->shared_data().write("host/nodo1", old.entry(old.port()));
  run_until(loop, [&] { return shown(guest) == shown(old); });
  CHECK(guest.host->shared_data().store().get("session/key") == "old");
  CHECK(old.host->shared_data().store().get("session/key") == "old");
}

TEST_CASE("certificate: is regenerated to include joining hosts, unless it has their names or is a custom one",
          "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.answers["names"] = {{"names", {"172.31.0.100"}}};
  host.book.put("host/nodo2", {{"key", "another"}, {"address", ""}}, "nodo1");
  host.start();
  const auto after_joining = [&](const std::vector<std::string>& nodes) {
    bool is_over = false;
    host.host->certificate().extend(nodes, [&] { is_over = true; });
    run_until(loop, [&] { return is_over; });
    return shown(host);
  };
  const auto first = after_joining({"nodo2", "172.31.0.12"});
  const auto names = host.host->shared_data().store().get("web/certificate")["names"];
  for (const auto* name : {"172.31.0.100", "172.31.0.12", "localhost", "nodo1", "nodo2"})
    CHECK(std::find(names.begin(), names.end(), name) != names.end());
  CHECK(after_joining({"nodo2"}) == first);
  CHECK(after_joining({"nodo3"}) != first);
  host.host->shared_data().write("web/certificate", {{"certificate", site_certificate}});
  CHECK(after_joining({"nodo4"}) == site_certificate);
}

TEST_CASE("certificate: removing a host keeps a custom certificate and advises the user to replace it", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.book.put("host/nodo2", {{"key", "another"}, {"address", ""}}, "nodo1");
  host.book.put("web/certificate", {{"certificate", site_certificate}}, "nodo1");
  host.start();
  std::string said;
  bool is_over = false;
  host.host->execute("part", {{"hosts", {"nodo2"}}},
                     {[&](const std::string& line) { said += line; }, [&](const hostd::Reply&) { is_over = true; }});
  run_until(loop, [&] { return is_over; });
  CHECK(shown(host) == site_certificate);
  CHECK(said.find("relevo pcsd certkey") != std::string::npos);
}

TEST_CASE("certificate: a requested name is kept on regeneration until a different name is requested", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.start();
  const auto names_after = [&](const std::vector<std::string>& wanted) {
    std::optional<json> names;
    host.host->execute("new-certificate", {{"names", wanted}},
                       {{}, [&](const hostd::Reply& reply) { names = reply.body["names"]; }});
    run_until(loop, [&] { return names.has_value(); });
    return *names;
  };
  CHECK(names_after({"www.example.com"}) == json{"localhost", "nodo1", "www.example.com"});
  CHECK(names_after({}) == json{"localhost", "nodo1", "www.example.com"});
  CHECK(names_after({"web.example.com"}) == json{"localhost", "nodo1", "web.example.com"});
}

TEST_CASE("certificate: an address added later is reported as missing until the certificate is regenerated",
          "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.start();
  run_until(loop, [&] { return !shown(host).empty(); });
  const auto before = shown(host);
  host.answers["names"] = {{"names", {"172.31.0.100"}}};
  const auto missing_after = [&](const char* what) {
    std::optional<json> missing;
    host.host->execute(what, json::object(),
                       {{}, [&](const hostd::Reply& reply) { missing = reply.body.value("missing", json()); }});
    run_until(loop, [&] { return missing.has_value(); });
    return *missing;
  };
  CHECK(missing_after("shown-certificate") == json{"172.31.0.100"});
  CHECK(shown(host) == before);
  CHECK(missing_after("new-certificate").empty());
  CHECK(missing_after("shown-certificate").empty());
}
