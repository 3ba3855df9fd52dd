// The encodings of a structured entry, and a journal that does not read.
#include <sys/socket.h>
#include <sys/un.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "common/io/fd.hpp"
#include "common/log/structured/journal_sender.hpp"

namespace relevo::log {

TEST_CASE("a line break in a value does not begin a journal field") {
  CHECK(to_journal_datagram({"p", 5, "a\nPRIORITY=0", {{"RELEVO_NODE", "n1"}}}) ==
        "SYSLOG_FACILITY=3\nMESSAGE=a PRIORITY=0\nPRIORITY=5\nSYSLOG_IDENTIFIER=p\nRELEVO_NODE=n1\n");
}

TEST_CASE("a long message with invalid UTF-8 gives valid JSON within the limit") {
  const auto line = to_json_line({"p", 5, "\xff" + std::string(9000, '"'), {{"RELEVO_NODE", "n1"}}}, 4095);
  CHECK(line.size() <= 4095);
  CHECK(nlohmann::json::parse(line).at("RELEVO_NODE") == "n1");
}

TEST_CASE("a blocked journal later receives the queued records in order, and the number of dropped ones") {
  struct SocketFile {
    std::string path = std::filesystem::temp_directory_path() / ("relevo-journal-" + std::to_string(::getpid()));
    ~SocketFile() { ::unlink(path.c_str()); }
  } const file;
  JournalSender sender(file.path);
  CHECK_FALSE(sender.send({"p", 5, "no receiver", {}}));
  const io::Fd journal(::socket(AF_UNIX, SOCK_DGRAM, 0));
  sockaddr_un address{AF_UNIX, {}};
  file.path.copy(address.sun_path, sizeof address.sun_path - 1);
  REQUIRE(::bind(journal.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  constexpr int count = 5000;
  for (int i = 0; i < count; ++i) REQUIRE(sender.send({"p", 5, std::string(4000, 'x'), {{"N", std::to_string(i)}}}));
  CHECK_FALSE(sender.flush({}));
  for (int received = 0, last = -1;; ++received) {
    std::string datagram(8192, '\0');
    REQUIRE(::recv(journal.get(), datagram.data(), datagram.size(), 0) > 0);
    const auto number = datagram.find("\nN=");
    if (number == std::string::npos) {
      CHECK(received > 1000);
      CHECK(datagram.find(std::to_string(count - received)) != std::string::npos);
      break;
    }
    const int current = std::stoi(datagram.substr(number + 3));
    REQUIRE(std::exchange(last, current) < current);
  }
  CHECK(sender.flush(std::chrono::seconds(30)));
}

}  // namespace relevo::log
