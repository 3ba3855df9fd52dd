// The entry points of `pcs tag`, `pcs alert` and `pcs acl`. tag.cpp, alert.cpp and acl.cpp implement them.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments after `tag`: [config [ID...]] | create | delete | update
Status tag_command(Arguments arguments);
/// Arguments after `alert`: [config] | create | update | delete | recipient ... | test
Status alert_command(Arguments arguments);
/// Arguments after `acl`: [config] | enable | disable | role | user | group | permission ...
Status acl_command(Arguments arguments);

}  // namespace relevo::cli::pcs
