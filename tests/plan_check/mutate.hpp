// Makes one seeded change to a CIB, of the kind that real clusters show and tidy test cases lack.
#pragma once

#include <cstdint>
#include <string>

#include "resmgr/cib/document.hpp"

namespace relevo::plan_check {

/// Fails, blocks, drops or leaves pending one operation, loses one node, or changes one option. The same document and
/// seed give the same change. Returns a description of the change.
std::string mutate(cib::Document& document, std::uint64_t seed);

}  // namespace relevo::plan_check
