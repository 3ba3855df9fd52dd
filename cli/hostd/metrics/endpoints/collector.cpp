// Sends the requests of a collection in parallel. Parsing and rendering must not delay the health checks, so they
// do not run on the event loop.
#include "cli/hostd/metrics/endpoints/collector.hpp"

#include <algorithm>
#include <ctime>

#include <nlohmann/json.hpp>

#include "cli/hostd/core/detection_time.hpp"
#include "cli/hostd/metrics/render/render.hpp"
#include "cli/hostd/protocol/reply.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/quorum.hpp"
#include "common/message/codes/witness.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/membership_settings.hpp"
#include "resmgr/status/takeover.hpp"

namespace relevo::cli::hostd::metrics {
namespace {

constexpr Duration snapshot_timeout = 3s;
/// After a collection, the next one waits this many times as long. Anonymous clients thus cannot keep the daemons busy.
constexpr int collection_rest_factor = 4;
constexpr Duration shortest_collection_rest = 100ms, longest_collection_rest = 2s;
/// Date rules and expiring failures can change the forecast although the CIB stays the same.
constexpr Duration forecast_lifetime = 2min;

std::optional<WallTime> last_change_of(const cib::Document& cib) {
  std::tm time{};
  if (::strptime(cib.root().attribute("cib-last-written").value(), "%a %b %e %H:%M:%S %Y", &time) == nullptr)
    return std::nullopt;
  return WallTime{::timegm(&time)};
}

/// Replaces the votes of the cached snapshot, because the loss of the quorum device does not change the CIB.
void update_votes(forecast::Conditions& conditions, const Scrape& scrape) {
  const auto quorum = object_of(object_of(scrape.host, "membership"), "quorum");
  conditions.is_arbiter_missing = !resmgr::flag_of(quorum, "device_vote");
  conditions.quorum_reason =
      msg::quorum::votes(resmgr::number_of(quorum, "total_votes"), resmgr::number_of(quorum, "expected_votes"),
                         resmgr::number_of(quorum, "quorum"));
  if (!conditions.config) return;
  for (const auto& node : conditions.config->nodes)
    if (node.id.value == resmgr::number_of(object_of(quorum, "witness"), "holder"))
      conditions.quorum_reason = join_messages({conditions.quorum_reason, msg::witness::held_by(node.name)}, "; ");
}

}  // namespace

struct Collector::History {
  EventCounters counters;
  std::string counted_text;
};

/// The failover forecast takes more than half of a scrape, so it is kept while its inputs stay the same.
struct Collector::Forecast {
  std::size_t inputs = 0;  ///< a hash of the CIB, cluster.conf and the votes
  std::optional<Instant> made_at;
  std::vector<forecast::Readiness> readiness;
};

struct Collector::Collection {
  Instant began;
  int missing_parts = 3;
  Scrape scrape;
  std::optional<forecast::Conditions> conditions;  ///< set with `cib_text`
  std::string cib_text, history_text, rendered;
};

Collector::Collector(io::Loop& loop, io::Root root, Sources sources)
    : loop_(loop),
      root_(std::move(root)),
      sources_(std::move(sources)),
      resmgr_(loop, root_.resmgr_socket()),
      start_timer_(loop),
      forecast_(std::make_shared<Forecast>()) {
  reset_counters();
}

void Collector::reset_counters() { history_ = std::make_shared<History>(History{EventCounters(loop_.wall()), {}}); }

void Collector::scrape(Done done) {
  waiting_.push_back(std::move(done));
  if (waiting_.size() == 1) schedule();
}

void Collector::schedule() {
  if (collecting_.empty() && !waiting_.empty()) start_timer_.at(next_start_, [this] { collect(); });
}

void Collector::collect() {
  collecting_ = std::exchange(waiting_, {});
  const auto collection = std::make_shared<Collection>();
  collection->began = loop_.now();
  collection->scrape.version = RELEVO_VERSION;
  collection->scrape.now = io::local_now();
  if (sources_.certificate_expiry) collection->scrape.certificate_expiry = sources_.certificate_expiry();
  resmgr_.request({{"op", "statistics"}}, snapshot_timeout, [this, collection](Result<nlohmann::json> reply) {
    // After any other error, the resource manager may be of an earlier release, which can still send the CIB.
    if (!reply && reply.error().kind == ErrorKind::timeout) return on_part(collection);
    collection->scrape.statistics = reply ? std::move(*reply) : nlohmann::json::object();
    collect_cib(collection);
  });
  sources_.host_metrics([this, collection](nlohmann::json reply) {
    collection->scrape.host = std::move(reply);
    collection->scrape.host_time = loop_.now() - collection->began;
    on_part(collection);
  });
  sources_.history([this, collection](std::string text) {
    collection->history_text = std::move(text);
    on_part(collection);
  });
}

void Collector::collect_cib(const std::shared_ptr<Collection>& collection) {
  const auto use_snapshot = [this, collection] {
    collection->cib_text = snapshot_.cib;
    collection->conditions = status::conditions_of(snapshot_, root_, collection->scrape.now);
    collection->scrape.local_node = snapshot_.local_node;
    collection->scrape.cib_time = loop_.now() - collection->began;
    on_part(collection);
  };
  // Transferring a large CIB takes as long as the rest of the scrape.
  const auto hash = resmgr::number_of(collection->scrape.statistics, "cib_hash");
  if (!snapshot_.local_node.empty() && hash == std::hash<std::string>{}(snapshot_.cib)) return use_snapshot();
  resmgr_.snapshot(snapshot_timeout, [this, use_snapshot](Result<resmgr::Snapshot> snapshot) {
    snapshot_ = std::move(snapshot).value_or(resmgr::Snapshot{});
    use_snapshot();
  });
}

void Collector::on_part(const std::shared_ptr<Collection>& collection) {
  if (--collection->missing_parts > 0) return;
  const auto work = [collection, history = history_, last = forecast_, root = root_] {
    auto& scrape = collection->scrape;
    if (collection->history_text != history->counted_text) {
      history->counted_text = std::move(collection->history_text);
      history->counters.update(events::decode(history->counted_text), detection_time(root));
    }
    scrape.events = history->counters.counts();
    const auto cib_hash = std::hash<std::string>{}(collection->cib_text);
    if (auto cib = cib::Document::take(std::move(collection->cib_text)); cib && collection->conditions) {
      scrape.last_change = last_change_of(*cib);
      auto& conditions = *collection->conditions;
      update_votes(conditions, scrape);
      const auto inputs = std::hash<std::string>{}(
          fmt::format("{} {} {} {}", cib_hash, conditions.is_arbiter_missing, conditions.quorum_reason,
                      io::read_file(status::cluster_config_path(root)).value_or("")));
      if (inputs != last->inputs || !last->made_at || collection->began > *last->made_at + forecast_lifetime)
        *last = {inputs, collection->began, status::read_takeover_readiness(*cib, conditions)};
      for (const auto& one : last->readiness) {
        if (one.verdict != takeover::Verdict::unknown)
          scrape.takeover_ready[one.resource] = one.verdict != takeover::Verdict::blocked;
        if (one.verdict == takeover::Verdict::unchecked) scrape.takeover_unchecked.insert(one.resource);
      }
      scrape.cib = std::move(*cib);
    }
    collection->rendered = render(scrape);
  };
  loop_.offload(work, [this, collection] { finish(*collection); }, io::Loop::Helping::configuration);
}

void Collector::finish(const Collection& collection) {
  const auto now = loop_.now();
  next_start_ = now + std::clamp(collection_rest_factor * (now - collection.began), shortest_collection_rest,
                                 longest_collection_rest);
  for (const auto& done : std::exchange(collecting_, {})) done(collection.rendered);
  schedule();
}

}  // namespace relevo::cli::hostd::metrics
