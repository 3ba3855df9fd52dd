// Asks the resource manager whether the caller may read the whole CIB.
#include "cli/session/partial_view.hpp"

#include "cli/support/output.hpp"
#include "common/message/codes/acl.hpp"

namespace relevo::cli::session {

void warn_about_partial_view(resmgr::Client& client) {
  const auto answer = client.check_access(resmgr::Right::read_all);
  if (!answer && answer.error().kind == ErrorKind::permission) print_warning(msg::acl::partial_view());
}

}  // namespace relevo::cli::session
