// Reads the CIB for edit::resolve_resource().
#include "cli/session/resource_operand.hpp"

#include <utility>

#include "cli/session/session.hpp"
#include "resmgr/edit/resource_address.hpp"

namespace relevo::cli::session {

Status resolve_resource_operand(const CibSource& source, std::string& word) {
  if (!edit::is_address(word)) return {};
  const auto session = Session::open(source);
  if (!session) return {};
  auto id = edit::resolve_resource(session->document(), word);
  if (!id) return pass(id.error());
  word = std::move(*id);
  return {};
}

}  // namespace relevo::cli::session
