// Plans, authorizes and applies the changes that the web UI requests, and runs its queries on a worker thread.
#include "cli/hostd/page/desk.hpp"

#include <fmt/format.h>

#include "cli/access/surroundings.hpp"
#include "cli/hostd/page/answers.hpp"
#include "cli/hostd/page/preview.hpp"
#include "cli/hostd/talk.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/view/text.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;

constexpr Duration answer_limit = 60s, foretell_limit = 1s;
/// A move or a deletion may take as long as the slowest resource needs to stop and start.
constexpr Duration rest_limit = std::chrono::minutes(30);
constexpr const char* client_name = "web page";
/// Fence devices are slow, and they are tried one after another.
constexpr Duration fence_limit = 140s;
/// Reading agent metadata can be slow, so this work does not share the thread that builds the cluster state.
constexpr auto desk_helper = io::Loop::Helping::names;

/// Returns the target node of each resource that the actions of a preview move.
std::map<std::string, std::string> moved_by(const json& actions) {
  std::map<std::string, std::string> moves;
  for (const auto& action : actions)
    if (action["from"] != "" && action["to"] != "" && action["from"] != action["to"])
      moves.emplace(action["resource"], action["to"]);
  return moves;
}

io::HttpResponse role_refusal(Role role, Role needed) {
  return error_answer(403, "role",
                      fmt::format("Your role is '{}', this needs '{}'", role_name(role), role_name(needed)));
}

io::HttpResponse refusal_answer(const Refusal& refusal) {
  if (refusal.fields.empty()) return error_answer(refusal);
  return error_answer(refusal, {{"fields", refusal.fields}, {"rest", refusal.rest}});
}

/// Logs that the second step of a move or a deletion was not applied. The browser has already received its response.
void log_unfinished(const Order& order, const std::string& reason) {
  const auto resource = order.word("resource");
  if (order.what == "move")
    log::write(Level::error,
               fmt::format("could not complete the move of {0}: {1}. Its temporary location constraint remains. "
                           "Run 'pcs resource clear {0}' after the resource has moved",
                           resource, reason));
  else
    log::write(Level::error,
               fmt::format("could not complete the deletion of {0}: {1}. Check the resource with 'pcs status', "
                           "and run 'pcs resource delete {0}'",
                           resource, reason));
}

}  // namespace

/// A change request with its planned result.
struct Desk::Job {
  Order order;
  Intention intention;
  Preview preview;
};

template <class T>
void Desk::offload(std::function<T()> work, std::function<void(T)> done) {
  const auto result = std::make_shared<std::optional<T>>();
  around_.loop.offload([result, work = std::move(work)] { result->emplace(work()); },
                       [result, done = std::move(done), alive = std::weak_ptr(alive_)] {
                         if (!alive.expired()) done(std::move(**result));
                       },
                       desk_helper);
}

void Desk::look(std::function<void(Result<std::string>)> done) {
  cluster_.request({{"op", "snapshot"}}, answer_limit, [done = std::move(done)](Result<json> answer) {
    if (!answer) return done(pass(answer.error()));
    done(resmgr::write_json(answer->value("snapshot", json::object())));
  });
}

void Desk::prepare(Order order, const std::string& address, Prepared done) {
  look([=, this, order = std::move(order), done = std::move(done)](const Result<std::string>& event) {
    if (!event) return done(pass(event.error()));
    // Only an undo needs the newest history entries. Other changes use the cached history.
    if (order.what != "undo") return plan_with(order, *event, watch_.journal(), address, done);
    around_.history([=, this, alive = std::weak_ptr(alive_)](std::string journal) {
      if (alive.expired()) return;
      plan_with(order, *event, std::make_shared<const std::string>(std::move(journal)), address, done);
    });
  });
}

void Desk::plan_with(const Order& order, const std::string& event, const SharedText& journal,
                     const std::string& address, const Prepared& done) {
  const auto& certificate = around_.book().get("web/certificate");
  const auto certified =
      certificate.is_object() ? texts_of(certificate.value("names", json())) : std::vector<std::string>();
  const auto work = [=, ask = agents_, root = around_.root, now = around_.loop.wall()]() -> Made {
    const auto sight = read_sight(event);
    if (!sight) return pass(sight.error());
    const auto local = io::local_time(now);
    const auto past = journal ? journal::decode(*journal) : std::vector<journal::Entry>();
    auto intention = intend(order, sight->document, {local, ask, access::look_around(root.prefix), past});
    if (!intention) return tl::unexpected(intention.error());
    auto preview = preview_of(order, sight->document, *intention, local, address, certified, past);
    if (!preview) return pass(preview.error());
    return std::make_shared<Job>(Job{order, std::move(*intention), std::move(*preview)});
  };
  offload<Made>(work, done);
}

void Desk::plan(const Asker& asker, const Browser& browser, const json& body, const std::string& address) {
  auto order = read_order(body);
  if (!order) return browser.answer(error_answer(order.error()));
  const auto needed = least_role(*order);
  prepare(std::move(*order), address, [browser, needed, role = asker.role](const Made& job) {
    // A plan shows whether the value differs from the stored one, so it would confirm a guess of a secret.
    if (job && (*job)->intention.writes_secret && role < needed) return browser.answer(role_refusal(role, needed));
    browser.answer(job ? data_answer((*job)->preview.answer) : refusal_answer(job.error()));
  });
}

void Desk::foretell(const json& body, std::function<void()> then) {
  auto order = read_order(body);
  if (!order) return then();
  // The timeout ensures that an unresponsive cluster can still be stopped.
  const auto limit = std::make_shared<io::Timer>(around_.loop);
  const auto once = [then = std::move(then), has_gone = std::make_shared<bool>(false)] {
    if (!std::exchange(*has_gone, true)) then();
  };
  limit->after(foretell_limit, once);
  prepare(std::move(*order), "", [this, limit, once](const Made& job) {
    if (job) watch_.foretell(moved_by((*job)->preview.answer["actions"]));
    once();
  });
}

void Desk::apply(const Asker& asker, const Browser& browser, const json& body, const std::string& address) {
  auto order = read_order(body);
  if (!order) return browser.answer(error_answer(order.error()));
  if (asker.role < least_role(*order)) return browser.answer(role_refusal(asker.role, least_role(*order)));
  const auto ask_password = [browser] {
    browser.answer(error_answer(403, "confirm", "Type your password again to change something"));
  };
  if (!gate_.may_change(asker)) return ask_password();
  const auto digest = body.value("digest", json()).is_string() ? body["digest"].get<std::string>() : std::string();
  prepare(std::move(*order), address, [=, this](const Made& job) {
    if (!job) return browser.answer(refusal_answer(job.error()));
    if ((*job)->intention.writes_secret && !gate_.has_just_typed_password(asker)) return ask_password();
    if ((*job)->preview.digest != digest)
      return browser.answer(
          error_answer(409, "changed", "The cluster has changed meanwhile: look again", (*job)->preview.answer));
    carry_out(asker, browser, **job);
  });
}

void Desk::carry_out(const Asker& asker, const Browser& browser, const Job& job) {
  const auto& order = job.order;
  watch_.foretell(moved_by(job.preview.answer["actions"]));
  const auto tell = [this, browser, version = job.preview.answer["version"]](const Result<json>& answer) {
    if (!answer) {
      // Withdraw the moves that were announced above.
      watch_.look_again();
      return browser.answer(error_answer(answer.error()));
    }
    const auto made = answer->find("version");
    browser.answer(data_answer(
        {{"version", made == answer->end() ? version : json(cib::to_string(resmgr::version_from(*made)))}}));
  };
  if (order.what == "cleanup")
    return cluster_.request({{"op", "cleanup"}, {"resource", order.word("resource")}, {"node", ""}, {"refresh", false}},
                            answer_limit, tell);
  const auto& user = asker.session.user;
  if (is_fence(order)) {
    resmgr::FenceOrder fence;
    fence.node = job.intention.node;
    fence.confirm = order.what == "fence_confirm";
    fence.client = fmt::format("{} (web page)", user);
    return cluster_.request(resmgr::to_json(fence), fence_limit, tell);
  }
  const bool has_more = job.intention.has_second_step;
  if (job.intention.operations.empty()) {
    tell(json::object());
    if (has_more) follow_up(user, order, "");
    return;
  }
  send(user, {client_name, "", job.intention.reverts}, job.intention.operations, [=, this](const Result<json>& answer) {
    tell(answer);
    if (!answer || !has_more) return;
    follow_up(user, order, cib::configuration_version(resmgr::version_from(answer->value("version", json::object()))));
  });
}

void Desk::follow_up(const std::string& user, const Order& order, const std::string& first_step) {
  cluster_.request({{"op", "wait_idle"}}, rest_limit, [=, this](const Result<json>& idle) {
    // Removing the constraint too early would cancel the move. For a deletion, second_step() checks the resource state.
    if (!idle && order.what == "move")
      return log_unfinished(order,
                            fmt::format("could not wait for the cluster to become idle ({})", idle.error().message));
    look([=, this](const Result<std::string>& event) {
      const auto sight = event ? read_sight(*event) : Result<Sight>(pass(event.error()));
      if (!sight) return log_unfinished(order, sight.error().message);
      const auto operations = second_step(order, sight->document, io::local_time(around_.loop.wall()));
      if (!operations.empty())
        return send(user, {client_name, first_step}, operations, [order](const Result<json>& applied) {
          if (!applied) log_unfinished(order, applied.error().message);
        });
      if (order.what == "delete" && verbs::find_resource(sight->document, order.word("resource")))
        log_unfinished(order, "the resource has not stopped");
    });
  });
}

void Desk::send(const std::string& user, const cib::ClientName& client, const std::vector<cib::Operation>& operations,
                ClusterLink::Done done) {
  const cib::Change change{operations, around_.host, to_string(client), user, around_.loop.wall()};
  cluster_.request({{"op", "apply"}, {"change", resmgr::to_json(change)}}, answer_limit, std::move(done));
}

void Desk::answer(const Browser& browser, Question question) {
  look([=, this, question = std::move(question)](const Result<std::string>& event) {
    if (!event) return browser.answer(error_answer(event.error()));
    answer_alone(browser, [event = *event, question]() -> Result<json> {
      const auto sight = read_sight(event);
      return sight ? question(*sight) : pass(sight.error());
    });
  });
}

void Desk::answer_alone(const Browser& browser, std::function<Result<json>()> question) {
  offload<Result<json>>(std::move(question), [browser](const Result<json>& answer) {
    browser.answer(answer ? data_answer(*answer) : error_answer(answer.error()));
  });
}

void Desk::tell_past(std::shared_ptr<const std::string> journal, const EventsWanted& wanted,
                     std::function<void(const json&)> done) {
  const auto work = [journal = std::move(journal), wanted, ask = agents_, event = cluster_.latest(),
                     root = around_.root] {
    const auto sight = event ? read_sight(*event) : Result<Sight>(fail("the cluster does not run here"));
    const auto past = journal::decode(*journal);
    return events_of(past, wanted, notice_time(root),
                     access::secrets_in(ask, sight ? &sight->document : nullptr, past));
  };
  offload<json>(work, [done = std::move(done)](const json& events) { done(events); });
}

void Desk::answer_text(const Browser& browser) {
  look([=, this](const Result<std::string>& event) {
    if (!event) return browser.answer(error_answer(event.error()));
    const auto work = [event = *event, now = around_.loop.wall()]() -> Result<std::string> {
      const auto sight = read_sight(event);
      if (!sight) return pass(sight.error());
      const auto cluster = view::build(sight->document, sight->snapshot, io::local_time(now));
      return cluster ? Result<std::string>(view::render(*cluster, {})) : pass(cluster.error());
    };
    offload<Result<std::string>>(work, [browser](const Result<std::string>& text) {
      browser.answer(text ? text_answer(*text) : error_answer(text.error()));
    });
  });
}

}  // namespace relevo::cli::hostd::page
