// One node's part of the tests of a store. It can reach only the objects in the folder `setup-test`.
#include <algorithm>

#include "cli/admin/witness/candidate.hpp"
#include "cli/admin/witness/store_test.hpp"
#include "cli/supervisor/preflight.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/loop.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/witness_command.hpp"
#include "common/witness/client/store_client.hpp"

namespace relevo::cli::witness_admin {
namespace {

/// A slow store gets extra time to reach `least_races`.
constexpr Duration race_time = 10s, extra_time = 30s, peer_timeout = 20s;
constexpr std::size_t requests_per_race = 4, least_races = 20;

class TestSteps {
  using Verb = witness::Request::Kind;
  using Outcome = witness::Answer::Kind;

 public:
  TestSteps(const io::Root& root, witness::Store store, const NodeRequest& request)
      : request_(request), store_(std::move(store)), client_(loop_, root, [this](const witness::Answer& answer) {
          answers_.at(answer.id) = answer;
          if (--pending_ == 0) loop_.stop();
        }) {}

  Status run(NodeAnswer& out) {
    const auto own = name("node", request_.index), other = name("node", request_.peer_index);
    // A cache that remembers this answer fails the step `compare`.
    if (request_.step == "read") return expect(Verb::read, other, Outcome::missing, msg::witness_command::wrong_read());
    if (request_.step == "create") return time_claim(own, out);
    if (request_.step == "compare") return compare(other);
    if (request_.step == "race") return race(out.wins);
    return request_.step == "delete" ? delete_objects(own) : fail(msg::hostd::unknown_request());
  }

 private:
  [[nodiscard]] std::string name(std::string_view kind, std::size_t number) const {
    return fmt::format("setup-test/{}-{}-{}", request_.run, kind, number);
  }
  [[nodiscard]] std::string marker(std::size_t node, std::size_t race) const {
    return name(fmt::format("marker-{}", node), race);
  }

  void wait(Duration time) {
    io::Timer timer(loop_);
    timer.after(time, [this] { loop_.stop(); });
    loop_.run();
  }

  /// Sends the requests at once, and waits for `answers_`. Fails if one of them has failed.
  Status perform(std::vector<witness::Request> requests) {
    answers_.assign(requests.size(), {});
    for (auto& request : requests) {
      request.id = pending_++;
      client_.send(store_, request);
    }
    while (pending_ != 0) loop_.run();
    const auto failed = std::ranges::find(answers_, Outcome::failed, &witness::Answer::kind);
    return failed == answers_.end() ? Status() : fail(failed->error);
  }

  /// `body` is the content to create, or the content that a read must return.
  Status expect(Verb verb, const std::string& object, Outcome outcome, const UserMessage& otherwise,
                const std::string& body = {}) {
    if (auto done = perform({{0, verb, object, verb == Verb::create ? body : ""}}); !done) return done;
    const bool has_content = verb == Verb::read && outcome == Outcome::done;
    return answers_[0].kind == outcome && (!has_content || answers_[0].body == body) ? Status() : fail(otherwise);
  }

  /// A request that was repeated after an error is refused if its first attempt has taken effect.
  Status create(const std::string& object, const std::string& body) {
    auto done = perform({{0, Verb::create, object, body}});
    if (!done || answers_[0].kind == Outcome::done) return done;
    return expect(Verb::read, object, Outcome::done, msg::witness_command::creation_refused(), body);
  }

  /// A claim consists of a creation and a read, and usually needs a new connection.
  Status time_claim(const std::string& object, NodeAnswer& out) {
    // The first request starts relevo-witness, which is already running at a real claim.
    if (auto started = perform({{0, Verb::read, object}}); !started) return started;
    const auto start = loop_.now();
    store_.new_connection = true;
    auto done = create(object, object);
    store_.new_connection = false;
    if (done) done = expect(Verb::read, object, Outcome::done, msg::witness_command::wrong_read(), object);
    out.claim_ms = (loop_.now() - start) / 1ms;
    return done;
  }

  Status compare(const std::string& object) {
    const auto overwrites = msg::witness_command::overwrites();
    auto done = expect(Verb::read, object, Outcome::done, msg::witness_command::not_shared(), object);
    if (done) done = expect(Verb::create, object, Outcome::exists, overwrites, "second");
    return done ? expect(Verb::read, object, Outcome::done, overwrites, object) : done;
  }

  /// Waits until the peer has reached the same race. Returns whether both nodes want to run it.
  Result<bool> meet(std::size_t race, bool continues) {
    if (auto done = create(marker(request_.index, race), continues ? "go" : "stop"); !done) return pass(done.error());
    if (!continues) return false;
    for (const auto end = loop_.now() + peer_timeout; loop_.now() < end;) {
      if (auto done = perform({{0, Verb::read, marker(request_.peer_index, race)}}); !done) return pass(done.error());
      if (answers_[0].kind == Outcome::done && !answers_[0].body.empty()) return answers_[0].body == "go";
      wait(1ms);
    }
    return fail(msg::witness_command::peer_left_races());
  }

  Status race_once(std::size_t race, unsigned& wins) {
    std::vector<witness::Request> requests(requests_per_race, {0, Verb::create, name("race", race)});
    for (auto& request : requests) request.body = random_id();
    auto done = perform(requests);
    wins = static_cast<unsigned>(std::ranges::count(answers_, Outcome::done, &witness::Answer::kind));
    if (wins > 1) return fail(msg::witness_command::several_winners());
    if (!done) return done;
    if (wins == 0) {
      // The winner may have been repeated, and refused because of its own object. Its content then identifies it.
      // If the peer has a winner too, the race counts as won twice.
      done = perform({{0, Verb::read, name("race", race)}});
      wins = static_cast<unsigned>(std::ranges::count(requests, answers_[0].body, &witness::Request::body));
      return done;
    }
    const auto& winner = requests.at(std::ranges::find(answers_, Outcome::done, &witness::Answer::kind)->id);
    return expect(Verb::read, winner.name, Outcome::done, msg::witness_command::several_winners(), winner.body);
  }

  /// The nodes meet in the store before each race, so their clocks do not matter. The node that is nearer to the store
  /// would still always be first. A winner therefore starts later the next time, until the requests arrive together.
  Status race(std::vector<unsigned>& wins) {
    const auto end = loop_.now() + race_time;
    Duration delay{};
    for (Status done;;) {
      const auto race = wins.size();
      const auto start = loop_.now();
      const auto continues = meet(race, done && start < (race < least_races ? end + extra_time : end));
      if (!done) return done;
      if (!continues.value_or(false)) return continues ? Status() : pass(continues.error());
      wait(delay);
      done = race_once(race, wins.emplace_back());
      const auto change = std::min<Duration>((loop_.now() - start - delay) / 16, 50ms);
      delay = std::max(Duration{}, wins.back() != 0 ? delay + change : delay - change);
    }
  }

  Status delete_objects(const std::string& own) {
    auto done = perform({{0, Verb::remove, own}});
    for (std::size_t race = 0; done && race <= request_.races; ++race) {
      std::vector<witness::Request> requests{{0, Verb::remove, marker(request_.index, race)}};
      if (race % 2 == request_.index) requests.push_back({0, Verb::remove, name("race", race)});
      done = perform(requests);
    }
    if (done) done = expect(Verb::read, own, Outcome::missing, msg::witness_command::wrong_read());
    return done ? done : fail(msg::witness_command::deletion_failed(done.error().reason));
  }

  const NodeRequest& request_;
  witness::Store store_;
  std::vector<witness::Answer> answers_;
  std::size_t pending_ = 0;
  io::Loop loop_;
  witness::StoreClient client_;
};

}  // namespace

NodeAnswer run_test_step(const io::Root& root, const NodeRequest& request) {
  witness::Store store;
  // The installed credentials are sent only to the configured store.
  if (request.type.empty()) {
    const auto config = supervisor::check_config(root);
    const auto configured = config ? config->quorum.device.witness : std::nullopt;
    if (!configured) return {.problem = msg::witness_command::not_configured()};
    store = {*configured};
  } else if (const auto* type = config::find_store_type(request.type)) {
    store = {{type->id, request.location, request.region, request.run},
             witness::StoreFiles{request.credentials, request.ca},
             true};
  } else {
    return {.problem = unknown_type()};
  }
  NodeAnswer answer;
  if (const auto done = TestSteps(root, std::move(store), request).run(answer); !done)
    answer.problem = done.error().reason;
  return answer;
}

}  // namespace relevo::cli::witness_admin
