// Tests that programs locate each other in the build tree, under any installation prefix, and in a partial
// installation.
#include <catch2/catch.hpp>

#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;

namespace {

void put(const Scratch& dir, const std::string& file) {
  REQUIRE(io::make_directories(dir / file.substr(0, file.rfind('/'))));
  REQUIRE(io::write_file_durably(dir / file, "", 0755));
}

}  // namespace

TEST_CASE("installation: relevo and a test program find the same paths in the build tree", "[io]") {
  const Scratch dir;
  for (const auto* file :
       {"bin/relevo", "bin/relevo-resmgrd", "bin/compat/crm_mon", "ocf/resource.d/heartbeat/IPaddr2", "tests/test_x"})
    put(dir, file);
  for (const auto* program : {"bin/relevo", "tests/test_x"}) {
    const auto found = io::installation_of(dir / program);
    CHECK(found.tool == dir / "bin/relevo");
    CHECK(found.daemons == dir / "bin");
    CHECK(found.links == dir / "bin/compat");
    CHECK(found.agents == dir / "ocf");
  }
}

TEST_CASE("installation: daemons are found in sbin, and links and agents below lib, under a custom prefix", "[io]") {
  const Scratch dir;
  for (const auto* file : {"opt/r/bin/relevo", "opt/r/sbin/relevo-resmgrd", "opt/r/lib/relevo/compat/crm_mon",
                           "opt/r/lib/relevo/ocf/resource.d/heartbeat/IPaddr2"})
    put(dir, file);
  for (const auto* program : {"opt/r/bin/relevo", "opt/r/sbin/relevo-resmgrd"}) {
    const auto found = io::installation_of(dir / program);
    CHECK(found.tool == dir / "opt/r/bin/relevo");
    CHECK(found.daemons == dir / "opt/r/sbin");
    CHECK(found.links == dir / "opt/r/lib/relevo/compat");
    CHECK(found.agents == dir / "opt/r/lib/relevo/ocf");
  }
}

TEST_CASE("installation: missing components resolve to their standard paths", "[io]") {
  const Scratch dir;
  put(dir, "usr/sbin/relevo-resmgrd");
  const auto found = io::installation_of(dir / "usr/sbin/relevo-resmgrd");
  CHECK(found.tool == dir / "usr/bin/relevo");
  CHECK(found.agents == dir / "usr/lib/relevo/ocf");
}
