// The program relevo-metrics, which serves the metrics and health checks of `relevo run`. It is a separate process
// because it parses input from the network, and a failover must not depend on it.
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>

#include "cli/hostd/core/host_metrics.hpp"
#include "cli/hostd/metrics/endpoints/listener.hpp"
#include "cli/hostd/metrics/endpoints/routes.hpp"
#include "cli/hostd/metrics/render/writer.hpp"
#include "cli/hostd/protocol/metrics_address.hpp"
#include "common/args/daemon_options.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/metrics.hpp"
#include "common/message/codes/run.hpp"
#include "common/version/version.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/model/run_standing.hpp"

namespace {

using namespace relevo;
using namespace relevo::cli::hostd;

int log_failure(const UserMessage& reason) {
  log::write(Level::error, reason);
  return 1;
}

bool drop_capabilities() {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> none{};
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && ::syscall(SYS_capset, &header, none.data()) == 0;
}

std::string recent_history(const io::Root& root) {
  constexpr std::size_t size = 512U << 10;
  const auto range = events::read_range(root.state_dir() + "/" + std::string(events::file_name), size);
  return range ? range->text : std::string();
}

/// The run directory is in memory, so this does not wait for a disk.
model::RunStanding read_standing(const io::Root& root) {
  const auto path = model::run_attribute_path(root.run_dir(), model::run_standing_attribute);
  const auto text = io::read_file(path);
  return text ? model::decode_run_standing(*text) : model::RunStanding{model::RunStanding::State::applying};
}

std::string standing_metrics(const model::RunStanding& standing) {
  std::string text;
  metrics::Writer out(text, "relevo_");
  out.gauge("run_file_in_effect", "Whether the file of this node is in effect.");
  out.add({}, standing.state == model::RunStanding::State::in_effect);
  out.gauge("run_file_differs", "A node whose file differs from that of this node.");
  for (const auto& node : standing.differing) out.add({{"node", node}}, 1);
  out.gauge("run_host_missing", "A host of the file that is down, unreachable, or has another key.");
  for (const auto& node : standing.missing) out.add({{"node", node}}, 1);
  return text;
}

int serve(const io::Root& root, const std::string& listen) {
  (void)log::init({.name = "relevo-metrics", .logfile = {}});
  if (!drop_capabilities()) return log_failure(msg::run::capabilities_not_dropped(io::errno_text(errno)));
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  std::signal(SIGPIPE, SIG_IGN);
  const auto address = protocol::parse_metrics_address(listen);
  if (!address) return log_failure(msg::metrics::address_invalid(listen));
  io::Loop loop;
  HostMetrics host(loop, root);
  metrics::HealthChecker checker(loop, root.resmgr_socket());
  metrics::Collector collector(
      loop, root,
      {[&](const auto& done) { host.collect({{}, [done](Reply reply) { done(std::move(reply.body)); }}); },
       [&](const auto& done) {
         const auto text = std::make_shared<std::string>();
         loop.offload([text, root] { *text = recent_history(root); }, [text, done] { done(std::move(*text)); });
       }});
  const auto answer = [&](const io::HttpRequest& request, const io::HttpExchange& exchange) {
    const auto standing = read_standing(root);
    if (!metrics::answer_unless_scrape(request, exchange, checker, model::run_warning("this node", standing).text()))
      metrics::answer_scrape(exchange, collector, standing_metrics(standing));
  };
  const auto listener = metrics::Listener::open(loop, *address, false, answer);
  if (!listener) return log_failure(msg::metrics::address_unusable(listen, listener.error().reason));
  log::write(Level::notice, msg::metrics::listening(listen));
  loop.run();
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  std::string root, listen = "127.0.0.1";
  args::OptionGroup options;
  options.text("--root", "DIR", "Use DIR as the root directory (default: RELEVO_ROOT, or /)", root);
  options.text("--listen", "ADDRESS", "Listen on IP, IP:PORT or :PORT (default: 127.0.0.1:9664)", listen);
  options.version(version_line("relevo-metrics"));
  args::DaemonOptions command_line("relevo-metrics", "Serve the metrics and health checks of 'relevo run'.",
                                   std::move(options));
  if (const auto ended = command_line.parse(argc, argv)) {
    fmt::print(ended->code == 0 ? stdout : stderr, "{}", ended->text);
    return ended->code;
  }
  return serve(io::find_root(root), listen);
}
