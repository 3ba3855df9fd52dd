// Asks DRBD at intervals, on a worker thread, because a query can block while a disk hangs.
#include "resmgr/daemon/mirror_watch.hpp"

#include <memory>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"
#include "resmgr/takeover/mirrors.hpp"

namespace relevo::resmgr {
namespace {

constexpr controller::ConnectionId mirror_watch_connection(UINT64_MAX - 6);
constexpr Duration mirror_round_interval = 1s, drbd_query_timeout = 20s;
/// Each start and each stop passes through states that would otherwise look like a split-brain or a failed disk.
constexpr Duration mirror_settle_time = 15s;

/// Returns the states and the progress in /proc/drbd, without the counters. DRBD 9 lists none there.
std::string state_lines(const std::string& text) {
  std::string lines;
  for (const auto& line : split(text, '\n'))
    if (line.find(" cs:") != std::string::npos)
      lines += line.substr(0, line.rfind(' '));  // The last word has flags that change with each write.
    else if (line.find("sync'ed:") != std::string::npos)
      lines += line.substr(0, line.find(']'));  // The bar has 20 steps.
  return lines;
}

}  // namespace

MirrorWatch::MirrorWatch(io::Loop& loop, const controller::Controller& controller,
                         std::function<void(controller::Input)> feed)
    : loop_(loop),
      controller_(controller),
      feed_(std::move(feed)),
      timer_(loop),
      worker_(loop.context(), io::Worker::AtEnd::leave) {}

void MirrorWatch::observe(std::uint64_t change_number, const std::string& node) {
  node_ = node;
  if (std::exchange(change_number_, change_number) == change_number) return;
  names_.clear();
  for (const auto& top : controller_.document().section("resources").children())
    for (const auto& parent : {top, top.child("group")})
      for (const auto& primitive : parent.children("primitive"))
        if (const cib::ResourceView view(primitive); view.provider() == "linbit" && view.type() == "drbd")
          for (auto& name : scheduler::possible_parameters(primitive, "drbd_resource")) names_.insert(std::move(name));
  if (!names_.empty() && !std::exchange(is_running_, true)) timer_.at(loop_.now(), [this] { run_round(); });
}

MirrorWatch::Reading MirrorWatch::read_drbd(Reading previous) {
  // Without the module, drbdsetup would try to load it.
  const auto kernel = io::read_file("/proc/drbd", 1U << 20);
  if (!kernel) return {};
  Reading reading{state_lines(*kernel)};
  if (!reading.kernel_lines.empty() && reading.kernel_lines == previous.kernel_lines) return previous;
  const auto result = io::run_and_wait({.program = "/usr/bin/env",
                                        .arguments = {"drbdsetup", "events2", "--now", "--statistics", "all"},
                                        .environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C"}},
                                        .timeout = drbd_query_timeout,
                                        .output_limit = 1U << 20});
  if (result.exit_code != 0) return {};
  reading.states = takeover::parse_drbd_events(result.out);
  return reading;
}

void MirrorWatch::run_round() {
  if (!std::exchange(is_reading_, true)) {
    read_at_ = loop_.now();
    const auto reading = std::make_shared<Reading>(reading_);
    worker_.add([reading] { *reading = read_drbd(std::move(*reading)); },
                [this, reading] {
                  is_reading_ = false;
                  reading_ = std::move(*reading);
                });
  }
  // An old state must not pass for the current one.
  if (loop_.now() - read_at_ > drbd_query_timeout) reading_ = {};
  const auto states = states_to_publish();
  if (auto alert = takeover::mirror_alert(states); alert != alert_) {
    alert_ = std::move(alert);
    alert_since_ = loop_.now();
  }
  bool is_published = publish(model::mirror_states_attribute, takeover::encode_drbd_states(states));
  if (alert_.empty() || loop_.now() - alert_since_ >= mirror_settle_time)
    is_published &= publish(model::mirror_alert_attribute, alert_);
  is_running_ = !names_.empty() || !is_published;
  if (is_running_) timer_.at(loop_.now() + mirror_round_interval, [this] { run_round(); });
}

takeover::DrbdStates MirrorWatch::states_to_publish() {
  auto states = reading_.states;
  std::erase_if(states, [&](const auto& one) { return !names_.contains(one.first); });
  auto previous = std::exchange(alone_since_, {});
  for (auto& [name, state] : states) {
    if (!state.is_alone()) continue;
    alone_since_[name] = previous.try_emplace(name, loop_.now()).first->second;
    if (loop_.now() - alone_since_[name] < mirror_settle_time) state.connection = takeover::DrbdState().connection;
  }
  return states;
}

bool MirrorWatch::publish(const char* attribute, const std::string& text) {
  if (!controller_.is_synced()) return false;
  const auto& document = controller_.document();
  const auto state = document.section("status").find_child_by_attribute("node_state", "uname", node_.c_str());
  const auto value = text.empty() ? std::nullopt : std::optional(text);
  if (attributes::transient(document, state.attribute("id").value(), attribute) == value) return true;
  feed_(controller::ClientRequest{mirror_watch_connection, ++last_request_,
                                  controller::AttributeRequest{node_, attribute, value}});
  return false;
}

}  // namespace relevo::resmgr
