// relevo-witness: serves the one client on its standard input. Each request has its own thread, because it may hang.
#include <fmt/format.h>
#include <sodium.h>
#include <sys/socket.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <thread>

#include "common/args/daemon_options.hpp"
#include "common/config/witness_stores.hpp"
#include "common/message/codes/witness_store.hpp"
#include "common/version/version.hpp"
#include "membership/witnessd/bucket.hpp"
#include "membership/witnessd/directory.hpp"

namespace {

using namespace relevo;

/// The limit on concurrent requests. Above it, the process exits to end its hung threads, and the client restarts it.
constexpr int most_threads = 64;

void answer(const witness::Job& job, witness::Buckets& buckets) {
  const auto& store = job.store.config;
  witness::JobResult reply;
  const auto result = config::store_type(store).has_url ? buckets.perform(job, reply.learned)
                                                        : perform_in_directory(store.location, job.request);
  reply.answer = result ? *result : witness::Answer{.error = result.error().reason};
  reply.answer.id = job.request.id;
  const auto packet = encode(reply);
  ::send(STDIN_FILENO, packet.data(), packet.size(), MSG_NOSIGNAL);
}

[[noreturn]] void serve(const io::Root& root) {
  witness::Buckets buckets(root);
  std::atomic<int> threads = 0;
  Bytes packet(witness::longest_packet);
  while (true) {
    const auto size = ::recv(STDIN_FILENO, packet.data(), packet.size(), 0);
    if (size < 0 && errno == EINTR) continue;
    // The exit must not wait for the threads.
    if (size == 0 || (size < 0 && errno == ECONNRESET)) ::_exit(0);
    auto job = size > 0 ? witness::decode_job(BytesView(packet).first(static_cast<std::size_t>(size))) : std::nullopt;
    if (!job) fmt::print(stderr, "{}\n", msg::witness_store::no_client());
    if (!job || ++threads > most_threads) ::_exit(1);
    std::thread([&buckets, &threads, own = std::move(*job)] {
      answer(own, buckets);
      --threads;
    }).detach();
  }
}

}  // namespace

int main(int argc, char** argv) {
  std::string root;
  args::OptionGroup options;
  options.text("--root", "DIR", "Use DIR as the root directory (default: RELEVO_ROOT, or /)", root);
  options.version(relevo::version_line("relevo-witness"));
  args::DaemonOptions command_line("relevo-witness", "Read and write the store of a quorum witness.",
                                   std::move(options));
  if (const auto ended = command_line.parse(argc, argv)) {
    fmt::print(ended->code == 0 ? stdout : stderr, "{}", ended->text);
    return ended->code;
  }
  if (sodium_init() < 0) return 1;
  std::signal(SIGPIPE, SIG_IGN);
  serve(io::find_root(root));
}
