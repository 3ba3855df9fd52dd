// Tests for the sectors of an SBD device. tests/system/sbd/disk_format.py compares them with those of the sbd program.
#include <catch2/catch.hpp>
#include <random>

#include "common/sbd/format.hpp"

using namespace relevo;

TEST_CASE("a header is accepted only as a whole sector of its own size") {
  const sbd::Header header{.sector_size = 4096, .uuid = {1, 2, 3}};
  const auto sector = sbd::encode_header(header);
  CHECK(sbd::decode_header(sector).value() == header);
  for (std::size_t size = 0; size < sector.size(); ++size)
    REQUIRE_FALSE(sbd::decode_header(BytesView(sector).first(size)));
}

TEST_CASE("random data is neither a header nor a fence request") {
  std::mt19937 random(1);  // NOLINT(bugprone-random-generator-seed): the test must be repeatable
  for (int round = 0; round < 200; ++round) {
    Bytes sector(512);
    for (auto& byte : sector) byte = static_cast<std::uint8_t>(random());
    sector[0] = static_cast<std::uint8_t>(sbd::MessageType::reset);
    REQUIRE_FALSE(sbd::decode_mailbox(sector));
    std::ranges::copy(as_bytes("SBD_SBD_\2"), sector.begin());
    REQUIRE_FALSE(sbd::decode_header(sector));
  }
}

TEST_CASE("slots match without regard to case, and a gap is the first free slot") {
  Writer sectors;
  for (const std::string name : {"Node1", "", "node3"}) {
    sectors.raw(name.empty() ? Bytes(512) : sbd::encode_slot_name(name, 512));
    sectors.raw(sbd::encode_mailbox({sbd::MessageType::off, "peer"}, 512));
  }
  const auto slots = sbd::decode_slots(sectors.view(), 512);
  CHECK(sbd::list_text(slots) == "0\tNode1\toff\tpeer\n2\tnode3\toff\tpeer\n");
  CHECK(sbd::find_slot(slots, "NODE1") == slots.data());
  CHECK(sbd::find_slot(slots, "node") == nullptr);
  CHECK(sbd::first_free_slot(slots) == 1);
}
