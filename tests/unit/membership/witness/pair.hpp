// Two witness clients and a store, for directed tests. Every request, message and write takes one step of 10 ms.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "membership/witness/client.hpp"

namespace relevo::witness::test {

using Objects = std::map<std::string, std::string>;

struct Host {
  std::optional<Client> client;
  ClientOptions options;  ///< with the two files
  Situation situation;
  ManagerReport manager;
  std::vector<Request> requests;
  std::multimap<Instant, Answer> answers;  ///< by the time of their arrival
  std::optional<Saved> saving;
  bool reaches_store = true, ignores_condition = false, has_stalled_disk = false, can_sync = true;
  std::function<void(const Request&, Answer&)> alter = [](const Request&, Answer&) {};

  [[nodiscard]] bool has_vote() const { return client && client->has_vote(situation.ring); }
  [[nodiscard]] std::string state() const { return std::string(client->summary({}).state); }
};

struct Pair {
  std::array<Host, 2> hosts;
  Host &a = hosts[0], &b = hosts[1];
  Objects objects;
  Instant now{1h};
  Duration write_time{};  ///< of a creation that the store does not refuse at once
  std::uint64_t counter = 0, requests = 0;

  explicit Pair(bool has_fencing = true) {
    a.options = {{NodeId{1}, NodeId{2}, "b"}, 7};
    b.options = {{NodeId{2}, NodeId{1}, "a"}, 7};
    for (auto& host : hosts) {
      host.manager.has_fencing = has_fencing;
      start(host);
    }
    join();
    run(1s);
  }

  void start(Host& host) {
    host.options.seed = Rng(++counter).next();
    host.client.emplace(host.options, now);
    host.saving.reset();
    split();
  }
  void power_off(Host& host) {
    host.client.reset();
    host.options.hold.reset();
    split();
  }
  void split() {
    for (auto& host : hosts) host.situation = {{host.options.settings.self, ++counter}, false, true, false, true};
  }
  void join() { a.situation = b.situation = {{NodeId{1}, ++counter}, true, true, true, true}; }

  void run(Duration time) {
    for (const auto end = now + time; now < end; now += 10ms) {
      if (a.client) step(a, b);
      if (b.client) step(b, a);
    }
  }

  Answer execute(const Request& request, const Host& host) {
    ++requests;
    if (!host.reaches_store) return {request.id, Answer::Kind::failed, {}, verbatim("connection refused")};
    const bool exists = objects.contains(request.name);
    if (request.kind == Request::Kind::read)
      return exists ? Answer{request.id, Answer::Kind::done, objects[request.name]}
                    : Answer{request.id, Answer::Kind::missing};
    if (request.kind == Request::Kind::remove)
      objects.erase(request.name);
    else if (exists && !host.ignores_condition)
      return {request.id, Answer::Kind::exists};
    else
      objects[request.name] = request.body;
    return {request.id, Answer::Kind::done};
  }

  void step(Host& host, Host& peer) {
    auto& client = *host.client;
    for (const auto& request : std::exchange(host.requests, {})) {
      auto answer = execute(request, host);
      host.alter(request, answer);
      const bool has_written = request.kind == Request::Kind::create && answer.kind == Answer::Kind::done;
      host.answers.emplace(has_written ? now + write_time : now, answer);
    }
    while (!host.answers.empty() && host.answers.begin()->first <= now)
      client.on_answer(host.answers.extract(host.answers.begin()).mapped());
    if (host.saving && !host.has_stalled_disk) {
      host.options.saved = std::exchange(host.saving, std::nullopt);
      client.on_saved({}, now);
    }
    host.manager.is_in_sync = host.situation.has_peer && host.can_sync && peer.can_sync;
    if (host.manager.is_in_sync) host.manager.confirmed_sync = client.view().sync_request;
    client.on_manager(host.manager);
    auto output = client.step(host.situation, now);
    if (output.hold) host.options.hold = *output.hold;
    if (output.save) host.saving = output.save;
    host.requests = std::move(output.requests);
    if (output.statement) peer.client->on_statement(host.situation.ring, *output.statement);
  }
};

}  // namespace relevo::witness::test
