// How relevo-witness reaches a store: its addresses, its proxy, and what the packets carry of them.
#include <netinet/in.h>
#include <sys/socket.h>

#include <atomic>
#include <catch2/catch.hpp>
#include <future>

#include "common/message/codes/witness_store.hpp"
#include "membership/witnessd/address_book.hpp"
#include "membership/witnessd/proxy_settings.hpp"
#include "membership/witnessd/reply.hpp"

namespace relevo::witness {
namespace {

AddressBook::Deadline in(std::chrono::milliseconds time) { return std::chrono::steady_clock::now() + time; }

/// Listens on 127.0.0.`host`. It never accepts, so with a backlog of 0 it ignores all connections after the first.
struct Listener {
  io::Fd socket{::socket(AF_INET, SOCK_STREAM, 0)};
  std::uint16_t port = 0;

  explicit Listener(std::uint32_t host, std::uint16_t wanted_port = 0, int backlog = 16) {
    sockaddr_in address{AF_INET, htons(wanted_port), {htonl(0x7f000000 + host)}, {}};
    socklen_t size = sizeof address;
    REQUIRE(::bind(socket.get(), reinterpret_cast<sockaddr*>(&address), size) == 0);
    REQUIRE(::listen(socket.get(), backlog) == 0);
    REQUIRE(::getsockname(socket.get(), reinterpret_cast<sockaddr*>(&address), &size) == 0);
    port = ntohs(address.sin_port);
  }
};

/// A book whose lookups hang until the test gives their result.
struct SlowNames {
  std::promise<Result<Addresses>> result;
  AddressBook book{[future = result.get_future().share()](const std::string&) { return future.get(); }};

  void answer(Result<Addresses> found) {
    if (!has_answered_.exchange(true)) result.set_value(std::move(found));
  }
  ~SlowNames() { answer(Addresses{}); }

 private:
  std::atomic<bool> has_answered_ = false;
};

}  // namespace

TEST_CASE_METHOD(SlowNames, "A connection waits for no name server and for no dead address") {
  const Listener alive(1), silent(2, alive.port, 0);
  book.restore("filler", {"127.0.0.2"});
  const auto fills_backlog = book.connect("filler", alive.port, in(5s));
  REQUIRE(fills_backlog);
  book.restore("store", {"127.0.0.2", "127.0.0.3", "127.0.0.1"});
  CHECK(book.connect("store", alive.port, in(5s)).value().address == "127.0.0.1");
}

TEST_CASE_METHOD(SlowNames, "A wrong answer of a name server does not replace the address that has worked") {
  const Listener alive(1);
  book.restore("store", {"127.0.0.1"});
  answer(Addresses{"127.0.0.9"});
  for (const auto end = in(5s); book.resolve("store", end).value().size() == 1;) REQUIRE(in(0s) < end);
  CHECK(book.connect("store", alive.port, in(5s)).value().address == "127.0.0.1");
}

TEST_CASE_METHOD(SlowNames, "A listed address comes before an old one that still works") {
  book.restore("store", {"127.0.0.1"});
  answer(Addresses{"127.0.0.9"});
  for (const auto end = in(5s); book.resolve("store", end).value().size() == 1;) REQUIRE(in(0s) < end);
  book.on_success("store", "127.0.0.1");
  CHECK(book.known("store") == Addresses{"127.0.0.9", "127.0.0.1"});
}

TEST_CASE_METHOD(SlowNames, "Without a known address, the error names the name server") {
  CHECK(book.connect("store", 1, in(20ms)).error().reason == msg::witness_store::lookup_unanswered("store"));
  answer(Addresses{"127.0.0.1"});
  CHECK(book.resolve("store", in(5s)).value() == Addresses{"127.0.0.1"});
}

TEST_CASE_METHOD(SlowNames, "A failed lookup keeps the addresses, and a failed connection then names it") {
  const auto closed_port = Listener(1).port;
  book.restore("store", {"127.0.0.1"});
  answer(fail(verbatim("no server")));
  const auto names_lookup = [&] {
    return book.connect("store", closed_port, in(5s)).error().reason.is(msg::witness_store::last_addresses_failed);
  };
  for (const auto end = in(5s); !names_lookup();) REQUIRE(in(0s) < end);
  CHECK(book.known("store") == Addresses{"127.0.0.1"});
}

TEST_CASE_METHOD(SlowNames, "A connection in progress follows a store that has moved") {
  const Listener moved(1), silent(2, moved.port, 0);
  book.restore("store", {"127.0.0.2"});
  const auto fills_backlog = book.connect("store", moved.port, in(5s));
  auto connecting = std::async(std::launch::async, [&] { return book.connect("store", moved.port, in(5s)); });
  REQUIRE(connecting.wait_for(100ms) == std::future_status::timeout);
  answer(Addresses{"127.0.0.1"});
  CHECK(connecting.get().value().address == "127.0.0.1");
  book.on_success("store", "127.0.0.1");
  book.restore("store", {"127.0.0.2"});
  for (const auto end = in(5s); book.resolve("store", end).value() != Addresses{"127.0.0.1"};) REQUIRE(in(0s) < end);
}

TEST_CASE_METHOD(SlowNames, "A repeated request prefers another address, until one has answered") {
  const Listener first(1), second(2, first.port);
  book.restore("store", {"127.0.0.1", "127.0.0.2"});
  book.on_request("store", "127.0.0.1");
  CHECK(book.connect("store", first.port, in(5s)).value().address == "127.0.0.2");
  book.on_success("store", "127.0.0.1");
  CHECK(book.connect("store", first.port, in(5s)).value().address == "127.0.0.1");
}

TEST_CASE("A change of witness.env replaces what the process has inherited") {
  const ProxySettings settings(
      "https_proxy=old\n", [](const char* name) { return std::string_view(name) == "https_proxy" ? "old" : nullptr; });
  CHECK(settings.select("https://store", "https_proxy=old\n").url == "old");
  CHECK(settings.select("https://store", " https_proxy = \"http://u:p@new:3128\"\r\n").host() == "new");
  CHECK(settings.select("https://store", "#https_proxy=old\n").url.empty());
  CHECK(settings.select("http://store", "https_proxy=old\nALL_PROXY=all").url == "all");
  CHECK(settings.select("https://store", "NO_PROXY='a,b'").exceptions == "a,b");
}

TEST_CASE("A 404 without a code is a failure once the store has sent one with a code") {
  Job job{{{config::StoreId::s3, "https://host/bucket", "here"}}, {}};
  const http::Reply bare{404, {}, "404 page not found"};
  CHECK(interpret(job, bare).kind == Answer::Kind::missing);
  CHECK_FALSE(names_missing_object(bare));
  CHECK(names_missing_object({404, {{"x-ms-error-code", "BlobNotFound"}}, ""}));
  job.learned.names_missing_objects = true;
  job.request.kind = GENERATE(Request::Kind::read, Request::Kind::create, Request::Kind::remove);
  CHECK(interpret(job, bare).error.is(msg::witness_store::foreign_404));
}

TEST_CASE("Overload and server errors are temporary, and refusals are not") {
  for (const int status : {408, 429, 500, 502, 503, 504}) CHECK(is_temporary({}, {status, {}, ""}));
  for (const int status : {301, 400, 403, 404, 412, 501}) CHECK_FALSE(is_temporary({}, {status, {}, ""}));
  CHECK(is_temporary({}, {400, {}, "<Code>RequestTimeout</Code>"}));
}

TEST_CASE("The packets carry what was learned, and those of release 0.4.0 are still read") {
  const Learned learned{{{"proxy", {"::1"}}, {"store", {"127.0.0.1", "127.0.0.2"}}}, true};
  CHECK(decode_job(encode(Job{{}, {.name = "a/b"}, learned})).value().learned == learned);
  CHECK(decode_result(encode(JobResult{{}, learned})).value().learned == learned);
  const KnownStore known{"https://store", "id", learned};
  CHECK(decode_known_store(encode(known)) == known);
  const auto without_new_fields = [](Bytes packet) {
    packet.resize(packet.size() - 5);
    return packet;
  };
  CHECK(decode_job(without_new_fields(encode(Job{{}, {.name = "a/b"}}))));
  CHECK(decode_result(without_new_fields(encode(JobResult{}))));
}

}  // namespace relevo::witness
