// Tests for the shared data of relevo-hostd. All copies must converge, regardless of the order of the merges.
#include <catch2/catch.hpp>

#include "cli/hostd/daemon/shared_store.hpp"
#include "cli/hostd/protocol/reply.hpp"
#include "common/base/rng.hpp"
#include "resmgr/client/protocol.hpp"

using namespace relevo;
using cli::hostd::object_of;
using cli::hostd::SharedStore;
using cli::hostd::unique_host_names;

TEST_CASE("shared store: entries survive serialization, and a merge does not restore a removed entry", "[hosts]") {
  SharedStore book;
  book.put("host/a", {{"address", "172.31.0.11"}}, "a");
  book.put("host/b", "x", "a");
  book.put("host/b", nullptr, "a");
  const auto again = SharedStore::parse(book.text());
  REQUIRE(again);
  CHECK(*again == book);
  CHECK(again->names("host/") == std::vector<std::string>{"a"});
  SharedStore old;
  old.put("host/b", "x", "b");
  CHECK_FALSE(book.merge(old));
  CHECK(book.get("host/b").is_null());
}

TEST_CASE("shared store: a provisional entry loses against a permanent one, and becomes permanent when confirmed",
          "[hosts]") {
  SharedStore old, guest;
  old.put("web/certificate", "old", "a");
  guest.put_provisional("web/certificate", "new", "z");
  CHECK_FALSE(old.merge(guest));
  CHECK(guest.merge(old));
  CHECK(guest.get("web/certificate") == "old");
  SharedStore first, second, third;
  first.put_provisional("k", 1, "a");
  second.put_provisional("k", 2, "b");
  third.put_provisional("k", 3, "c");
  CHECK(first.merge(second));
  CHECK_FALSE(second.merge(first));
  CHECK_FALSE(first.confirm_provisional("a"));
  CHECK(second.confirm_provisional("b"));
  CHECK(third.merge(second));
  CHECK(third.get("k") == 2);
}

TEST_CASE("shared store: malformed or too deeply nested input is rejected", "[hosts]") {
  for (const auto* text : {"", "{", "[]", R"({"entries": []})", R"({"entries": {"a": 1}})",
                           R"({"entries": {"a": {"count": -1, "by": "x"}}})"})
    CHECK_FALSE(SharedStore::parse(text));
  const std::string deep(100'000, '[');
  CHECK_FALSE(SharedStore::parse(R"({"entries": {"a": {"count": 1, "by": "x", "value": )" + deep +
                                 std::string(deep.size(), ']') + "}}}"));
}

TEST_CASE("shared store: all copies converge after random changes and merges", "[hosts]") {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    Rng rng(seed);
    std::vector<SharedStore> books(4);
    for (int step = 0; step < 200; ++step) {
      const auto one = rng.below(books.size()), other = rng.below(books.size());
      if (rng.chance(1, 3))
        books[one].put("e" + std::to_string(rng.below(5)), step, "host" + std::to_string(one));
      else
        books[one].merge(books[other]);
    }
    const auto before = books;
    for (int round = 0; round < 2; ++round)
      for (auto& book : books)
        for (const auto& other : books) book.merge(SharedStore(other));
    for (const auto& book : books) CHECK(book == books[0]);
    // Each final value must have existed on some host before the final merges.
    for (const auto& name : books[0].names("")) {
      bool found = false;
      for (const auto& book : before) found = found || book.get(name) == books[0].get(name);
      CHECK(found);
    }
  }
}

TEST_CASE("a JSON message that exceeds the nesting limit is rejected", "[hosts]") {
  const auto nested = [](std::size_t levels) {
    return "{\"words\":" + std::string(levels, '[') + std::string(levels, ']') + "}";
  };
  const auto plain = resmgr::read_json(nested(60));
  REQUIRE(plain);
  CHECK(resmgr::write_json(*plain) == nested(60));
  CHECK_FALSE(resmgr::read_json(nested(65)));
  CHECK_FALSE(resmgr::read_json(nested(1'000'000)));
}

TEST_CASE("shared store: a host with several names is listed once, by its node name or its longest name", "[hosts]") {
  SharedStore book;
  for (const auto* name : {"nodo1", "nodo1.example.com", "web"})
    book.put(fmt::format("host/{}", name), {{"key", "a"}}, "");
  book.put("host/nodo2", {{"key", "b"}}, "");
  CHECK(unique_host_names(book, {}) == std::set<std::string>{"nodo1.example.com", "nodo2"});
  CHECK(unique_host_names(book, {"nodo1", "nodo2"}) == std::set<std::string>{"nodo1", "nodo2"});
}

TEST_CASE("object_of returns an empty object if the JSON member is missing or is not an object", "[hosts]") {
  const auto message = nlohmann::json::parse(R"({"words": 5, "answer": {"a": 1}})");
  CHECK(object_of(message, "words").empty());
  CHECK(object_of(message, "missing").empty());
  CHECK(object_of(nlohmann::json::array(), "words").is_object());
  CHECK(object_of(message, "answer") == nlohmann::json{{"a", 1}});
}
