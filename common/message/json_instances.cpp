// Compiles the members of nlohmann::json once. packaging/cmake/precompiled/json.hpp makes other objects use them.
#include <nlohmann/json.hpp>

template class nlohmann::basic_json<>;
