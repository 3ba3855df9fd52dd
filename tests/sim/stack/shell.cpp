// What a daemon does beside packets and ring numbers: key files, configuration files, the line to the arbiter.
#include <algorithm>
#include <utility>

#include "tests/sim/stack/world.hpp"

namespace relevo::sim {

namespace {
std::map<NodeId, std::vector<Address>> addresses_of(const config::ClusterConfig& config) {
  std::map<NodeId, std::vector<Address>> out;
  for (const auto& node : config.nodes)
    for (std::size_t link = 0; link < node.addresses.size(); ++link)
      out[node.id].push_back(*parse_ip(node.addresses[link], config::port_of_link(config, link)));
  return out;
}
/// Reading and looking takes the daemon a moment.
constexpr std::int64_t look_min_ns = 200'000, look_max_ns = 15'000'000;
/// So does the disk; a crash in that time leaves the old file.
constexpr std::int64_t write_min_ns = 100'000, write_max_ns = 8'000'000;
}  // namespace

/// As long as the same start runs, in the time that is true.
void World::in_this_start(std::uint32_t node, Duration after, std::function<void()> task) {
  at(now_ + after, [this, node, boot = hosts_.at(node).boot, task = std::move(task)]() mutable {
    auto& host = hosts_.at(node);
    if (host.stack == nullptr || host.boot != boot) return;
    if (is_asleep(host)) return in_this_start(node, 20ms, std::move(task));
    task();
  });
}

/// A host's kernel answers while the host is on and its machine runs, whatever its daemon does.
void World::ask_host(std::uint32_t node, const links::AskHost& ask) {
  constexpr std::size_t echo_size = 28;
  const auto place = places_.find(ask.to);
  if (place == places_.end()) return;
  const auto [peer, link] = place->second;
  const auto there = net_.carry({node, peer, link}, echo_size, false);
  if (there.empty()) return;
  at(now_ + there.front(), [this, node, ask, asked = hosts_.at(node).clock.at(now_), who = peer, on = link] {
    const auto& host = hosts_.at(who);
    if (host.stack == nullptr || now_ < host.frozen_until) return;
    const auto back = net_.carry({who, node, on}, echo_size, false);
    if (!back.empty()) in_this_start(node, back.front(), [this, node, ask, asked] { input(node, stack::HostAnswered{ask.link, ask.to, asked}); });
  });
}

void World::perform_shell(std::uint32_t node, const stack::Output& output) {
  for (const auto& ask : output.hosts) ask_host(node, ask);
  for (const auto& write : output.store_keyring) write_keys(node, write);
  for (const auto& answer : output.key_answers) {
    tell("n{} answers: {}", node, answer.result ? *answer.result : answer.result.error().reason);
    if (observer_ != nullptr) observer_->on_key_answer(node, answer.result.has_value());
  }
  for (const auto& event : output.reload)
    std::visit([&](const auto& e) { on_reload(node, e); }, event);
  for (const auto& action : output.arbiter) {
    if (!arbiter_) continue;
    if (std::holds_alternative<arbiter::Connect>(action)) arbiter_->connect(node);
    if (const auto* frame = std::get_if<arbiter::SendFrame>(&action)) arbiter_->frame(node, frame->bytes);
    if (std::holds_alternative<arbiter::Disconnect>(action)) arbiter_->disconnect(node);
  }
}

/// Whole or not at all: a crash before the end leaves the old file.
void World::write_keys(std::uint32_t node, const stack::StoreKeyring& write) {
  const auto view = write.content.view();
  Bytes content(view.begin(), view.end());
  const auto takes = std::min<Duration>(hosts_.at(node).write_time, 900ms) + Duration{rng_.between(100'000, 10'000'000)};
  in_this_start(node, takes, [this, node, ticket = write.ticket, content = std::move(content)] {
    auto& host = hosts_.at(node);
    stack::KeyringStored done{ticket, std::nullopt};
    if (host.disk_full)
      done.failure = Error{verbatim("no space left on device"), ErrorKind::failed};
    else host.key_file = content;
    input(node, done);
  });
}

std::pair<UserMessage, stack::SettingsPtr> World::look_at(std::uint32_t node, const std::string& text) {
  auto config = config::parse_cluster_config(text, "sim.conf");
  if (!config) return {config.error().reason, nullptr};
  if (hosts_.at(node).refuses) return {verbatim("this host does not want to"), nullptr};
  auto addresses = addresses_of(*config);
  return {UserMessage(),
          std::make_shared<const stack::Settings>(stack::Settings{std::move(*config), std::move(addresses)})};
}

void World::look(std::uint32_t node, const std::string& text,
                 std::function<stack::Input(UserMessage, stack::SettingsPtr)> make) {
  auto answer = [this, node, text, make = std::move(make)] {
    auto [words, settings] = look_at(node, text);
    input(node, make(std::move(words), std::move(settings)));
  };
  const Duration takes{rng_.between(look_min_ns, look_max_ns)};
  if (hosts_.at(node).keeps_looking) hosts_.at(node).answer = std::move(answer);
  else in_this_start(node, takes, std::move(answer));
}

void World::answer_now(std::uint32_t node) {
  auto& host = hosts_.at(node);
  host.keeps_looking = false;
  if (const auto answer = std::exchange(host.answer, nullptr)) answer();
}

void World::on_reload(std::uint32_t node, const reload::Check& check) {
  look(node, check.text, [this, node, id = check.id](UserMessage words, stack::SettingsPtr settings) {
    if (words.empty() && hosts_.at(node).disk_full) words = verbatim("no space left on device");
    return stack::ProposalChecked{id, std::move(words), std::move(settings)};
  });
}

void World::on_reload(std::uint32_t node, const reload::TakeOver& take) {
  look(node, take.text, [this, node, target = take.target](UserMessage words, stack::SettingsPtr settings) {
    const bool may_pass = !words.empty() && !hosts_.at(node).refuses_for_good;
    return stack::TakenOver{target, std::move(words), std::move(settings), may_pass};
  });
}

void World::on_reload(std::uint32_t node, const reload::Aborted& aborted) {
  tell("n{}: the change ends: {}", node, aborted.words);
  if (observer_ != nullptr) observer_->on_reload(node, aborted.words.empty() ? "ended" : "aborted");
}

void World::on_reload(std::uint32_t node, const stack::Applied& applied) {
  tell("n{} runs by version {}", node, applied.settings->config.totem.config_version);
  in_this_start(node, Duration{rng_.between(write_min_ns, write_max_ns)}, [this, node, applied] {
    auto& host = hosts_.at(node);
    host.config = applied.settings->config;
    if (!applied.text.empty()) host.file = applied.text;
    follow_device(node, host.config.quorum.device);
  });
  if (observer_ != nullptr) observer_->on_reload(node, applied.id ? "applied" : "taken over");
}

void World::on_reload(std::uint32_t node, const stack::MustLeave& leave) {
  tell("n{} must leave: {}", node, leave.words);
  hosts_.at(node).must_leave = true;
  if (observer_ != nullptr) observer_->on_reload(node, "must leave");
}

bool World::propose(std::uint32_t node, const std::string& text) {
  const auto config = config::parse_cluster_config(text, "sim.conf");
  if (!config) {
    broken_ = config.error().message;
    return false;
  }
  const auto output = ask(node, stack::Propose{reload::in_force_of(*config), text});
  if (output.refused) tell("n{} refuses the change: {}", node, output.refused->message);
  return !output.refused;
}

void World::follow_device(std::uint32_t node, const config::DeviceConfig& device) {
  const bool uses_arbiter = arbiter_ && device.configured && !device.witness;
  if (!std::exchange(hosts_.at(node).uses_arbiter, uses_arbiter) && uses_arbiter)
    input(node, stack::ArbiterToken{ArbiterHost::token()});
}

void World::use_arbiter() {
  ArbiterPort port;
  port.later = [this](Duration after, std::function<void()> task) { at(now_ + after, std::move(task)); };
  const auto to_node = [this](std::uint32_t node, const stack::Input& in) {
    if (is_running(node) && !is_asleep(node)) input(node, in);
  };
  port.connected = [to_node](std::uint32_t node, arbiter::Binding binding) { to_node(node, stack::ArbiterConnected{binding}); };
  port.frame = [this](std::uint32_t node, const Bytes& bytes) {
    in_this_start(node, 0ms, [this, node, bytes] { input(node, stack::ArbiterFrame{bytes}); });
  };
  port.lost = [to_node](std::uint32_t node, const std::string& why) {
    to_node(node, stack::ArbiterLost{verbatim(why)});
  };
  port.now = [this] { return now_; };
  port.tell = [this](const std::string& text) {
    tell("{}", text);
    if (observer_ != nullptr) observer_->on_note(0, Note{Level::info, verbatim(text)});
  };
  arbiter_ = std::make_unique<ArbiterHost>(std::move(port), options_.seed + 77);
  arbiter_->start();
}

}  // namespace relevo::sim
