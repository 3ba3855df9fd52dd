// The CIB of the cluster or of a file; see source.hpp.
#include "cli/compat/pacemaker/source.hpp"

#include <pwd.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <ctime>

#include <nlohmann/json.hpp>

#include "cli/compat/pacemaker/transient.hpp"
#include "cli/session/cib_input.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/session.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::pacemaker {
namespace {

std::string user_name() {
  if (auto name = environment("CIB_user"); !name.empty()) return name;
  const auto* entry = getpwuid(geteuid());
  return entry == nullptr ? std::to_string(geteuid()) : entry->pw_name;
}

}  // namespace

Result<Source> Source::open(const std::string& root) {
  Source source;
  source.file_ = environment("CIB_file");
  if (!source.is_file()) {
    auto client = resmgr::Client::connect(io::find_root(root).resmgr_socket());
    if (!client) return pass(client.error());
    source.client_.emplace(std::move(*client));
  }
  if (auto ok = source.refresh(); !ok) return pass(ok.error());
  return source;
}

Status Source::load_file() {
  auto text = io::read_file(file_);
  if (!text) return pass(text.error());
  auto document = cib::Document::parse(*text);
  if (!document) return in_context(document.error(), file_);
  document_ = std::move(*document);
  return {};
}

Status Source::refresh() {
  if (is_file()) return load_file();
  auto answer = client_->request({{"op", "snapshot"}});
  if (!answer) return pass(answer.error());
  const auto& snapshot = (*answer)["snapshot"];
  snapshot_ = resmgr::snapshot_from(snapshot);
  private_.clear();
  if (const auto listed = snapshot.find("private_attributes"); listed != snapshot.end())
    for (const auto& one : *listed)
      private_.push_back({resmgr::text_of(one, "node"), resmgr::text_of(one, "name"), resmgr::text_of(one, "value")});
  auto document = cib::Document::parse(snapshot_.cib);
  if (!document) return in_context(document.error(), msg::session::live_cib());
  document_ = std::move(*document);
  return {};
}

Status Source::set_transient_in_file(const std::string& node, const std::string& name,
                                     const std::optional<std::string>& value) {
  const auto state = document_.section("status").find_child_by_attribute("node_state", "uname", node.c_str());
  if (!state) return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cluster(node));
  const std::string id(xml::attribute_or(state, "id"));
  auto changed = document_.clone();
  if (!(value ? attributes::set_transient(changed, id, name, *value) : attributes::remove_transient(changed, id, name)))
    return {};
  const auto text = xml::print(attributes::node_state(changed, id), xml::Style::compact);
  return apply({{cib::Verb::replace, "status", text}}, "crm_attribute");
}

Status Source::set_transient(const std::string& node, const std::string& name, const std::optional<std::string>& value,
                             std::chrono::milliseconds delay, bool is_private) {
  if (!client_ && is_private) return fail(ErrorKind::unsupported, msg::pacemaker_tool::private_attribute_in_file());
  if (!client_) return set_transient_in_file(node, name, value);
  nlohmann::json request{{"op", "attribute"}, {"node", node}, {"name", name}};
  if (value) request["value"] = *value;
  if (is_private) request["private"] = true;
  if (delay.count() > 0) request["delay_ms"] = static_cast<std::uint64_t>(delay.count());
  auto answer = client_->request(request);
  return answer ? Status{} : pass(answer.error());
}

Status Source::apply(std::vector<cib::Operation> operations, const std::string& program) {
  const cib::Change change{std::move(operations), snapshot_.local_node, steps_.client_name(program), user_name(),
                           WallTime{std::time(nullptr)}};
  if (client_) {
    const auto version = client_->apply(change);
    if (!version) return pass(version.error());
    steps_.record(document_.version(), *version);
    return {};
  }
  auto applied = cib::apply_within_limits(document_, change);
  if (!applied) return pass(applied.error());
  document_ = std::move(applied->document);
  // In its place: who has the file open reads the change.
  return applied->changed ? session::write_output(file_, document_.text()) : Status{};
}

Result<std::string> read_input() {
  constexpr std::size_t limit = 64U << 20;
  std::string text;
  std::array<char, 1U << 16> buffer;
  for (;;) {
    const auto n = ::read(STDIN_FILENO, buffer.data(), buffer.size());
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return fail(msg::pacemaker_tool::stdin_unreadable());
    if (n == 0) break;
    text.append(buffer.data(), static_cast<std::size_t>(n));
    if (text.size() > limit) return fail(ErrorKind::invalid, msg::pacemaker_tool::stdin_too_large(limit));
  }
  return text;
}

}  // namespace relevo::cli::pacemaker
