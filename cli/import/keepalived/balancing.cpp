// Extracts the load balancing blocks from a keepalived.conf and configures the clone that runs keepalived with them.
// The agent's part is in agents/ocf/resource.d/relevo/tracker/balancer.cpp.
#include "cli/import/keepalived/balancing.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "cli/import/keepalived/import_change.hpp"
#include "cli/import/keepalived/routes.hpp"
#include "cli/session/resource_location.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/vip/quorum_settings.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::cli::keepalived {
namespace {

/// The size limit for the extracted configuration, in bytes. The agent receives the text in one environment variable,
/// which the kernel limits to 128 KiB.
constexpr std::size_t max_balancing_size = 120'000;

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

std::string load_balancing_config(const std::vector<Statement>& statements) {
  constexpr std::array balancing = {"virtual_server", "virtual_server_group"};
  // Virtual servers also depend on the global settings, the SSL block and tracked files.
  constexpr std::array needed = {"virtual_server", "virtual_server_group", "global_defs", "SSL", "track_file"};
  if (std::none_of(statements.begin(), statements.end(),
                   [&](const Statement& one) { return is_one_of(balancing, one.word(0)); }))
    return {};
  std::string out;
  for (const auto& statement : statements)
    if (is_one_of(needed, statement.word(0))) print(out, statement);
  return out.size() > max_balancing_size ? "" : out;
}

void set_balancing(edit::Draft& draft, const ImportPlan& plan) {
  std::map<std::string, edit::Pairs> by_node;
  for (const auto& node_file : plan.node_files)
    if (const auto& text = node_file.configuration.balancing_config; !text.empty())
      by_node[node_of(plan, node_file.name)] = {{"balancing", text}};
  const auto clone = edit::vip::clone_of(vip_score::balancer);
  edit::vip::restrict_clone_to_nodes(draft, clone, by_node);
  if (by_node.empty()) return edit::vip::remove_by_id(draft.section("resources"), clone);
  auto primitive = edit::vip::element(edit::vip::element(draft.section("resources"), "clone", clone), "primitive",
                                      vip_score::balancer);
  edit::vip::set_primitive(primitive, "relevo", "tracker");
  edit::vip::set_parameters(draft, primitive, by_node);
  edit::update_block(draft, primitive, "meta_attributes", {{"failure-timeout", edit::vip::start_retry_timeout}});
  edit::vip::set_quorum_need(draft, primitive, edit::vip::QuorumNeed::never);
}

std::vector<std::string> nodes_missing_load_balancer(const session::Session& session, const ImportPlan& plan) {
  const auto nodes = session::nodes_of(session, edit::vip::clone_of(vip_score::balancer));
  std::vector<std::string> out;
  for (const auto& node_file : plan.node_files)
    if (!node_file.configuration.balancing_config.empty() &&
        std::find(nodes.begin(), nodes.end(), node_of(plan, node_file.name)) == nodes.end())
      out.push_back(node_file.name);
  return out;
}

}  // namespace relevo::cli::keepalived
