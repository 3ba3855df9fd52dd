// Extracts the load balancing blocks from a keepalived.conf and configures the clone that runs keepalived with them.
// The agent's part is in agents/ocf/resource.d/relevo/tracker/balancer.cpp.
#include "cli/keepalived/balancing.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "cli/keepalived/routes.hpp"
#include "cli/keepalived/takeover.hpp"
#include "cli/pcs/where.hpp"
#include "cli/vip/quorum_settings.hpp"
#include "common/base/text.hpp"
#include "common/base/worth.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::keepalived {
namespace {

/// The size limit for the extracted configuration, in bytes. The agent receives the text in one environment variable,
/// which the kernel limits to 128 KiB.
constexpr std::size_t longest = 120'000;

template <std::size_t size>
bool is_one_of(const std::array<const char*, size>& words, const std::string& word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// Quotes a word if keepalived would otherwise split it or interpret one of its characters.
std::string quoted(const std::string& word) {
  return word.empty() || word.find_first_of(" \t{}#!$@~") != std::string::npos ? "\"" + word + "\"" : word;
}

/// Appends a statement and its block to `out` in keepalived.conf syntax.
void print(std::string& out, const Statement& statement) {
  std::vector<std::string> words;
  words.reserve(statement.words.size());
  for (const auto& word : statement.words) words.push_back(quoted(word));
  out += join(words, " ");
  if (statement.has_block) {
    out += " {\n";
    for (const auto& line : statement.block) print(out, line);
    out += "}";
  }
  out += "\n";
}

}  // namespace

std::string balancing_part(const std::vector<Statement>& statements) {
  constexpr std::array balancing = {"virtual_server", "virtual_server_group"};
  // Virtual servers also depend on the global settings, the SSL block and tracked files.
  constexpr std::array needed = {"virtual_server", "virtual_server_group", "global_defs", "SSL", "track_file"};
  if (std::none_of(statements.begin(), statements.end(),
                   [&](const Statement& one) { return is_one_of(balancing, one.word(0)); }))
    return {};
  std::string out;
  for (const auto& statement : statements)
    if (is_one_of(needed, statement.word(0))) print(out, statement);
  return out.size() > longest ? "" : out;
}

void set_balancing(verbs::Draft& draft, const Plan& plan) {
  std::map<std::string, verbs::Pairs> by_server;
  for (const auto& server : plan.servers)
    if (const auto& text = server.configuration.balancing; !text.empty())
      by_server[node_of(plan, server.name)] = {{"balancing", text}};
  const auto clone = vip::clone_of(worth::balancer);
  set_servers(draft, clone, by_server);
  if (by_server.empty()) return vip::remove_by_id(draft.section("resources"), clone);
  auto primitive = vip::element(vip::element(draft.section("resources"), "clone", clone), "primitive", worth::balancer);
  vip::set_primitive(primitive, "relevo", "tracker");
  vip::set_parameters(draft, primitive, by_server);
  verbs::update_block(draft, primitive, "meta_attributes", {{"failure-timeout", vip::start_retry_timeout}});
  vip::set_quorum_need(draft, primitive, vip::QuorumNeed::never);
}

std::vector<std::string> without_balancing(const access::Session& session, const Plan& plan) {
  const auto nodes = pcs::nodes_of(session, vip::clone_of(worth::balancer));
  std::vector<std::string> out;
  for (const auto& server : plan.servers)
    if (!server.configuration.balancing.empty() &&
        std::find(nodes.begin(), nodes.end(), node_of(plan, server.name)) == nodes.end())
      out.push_back(server.name);
  return out;
}

}  // namespace relevo::cli::keepalived
