// Precompiled for the targets that use JSON. The others do without it, because it adds a second to every object.
#pragma once

#include <nlohmann/json.hpp>

// common/message/json_instances.cpp compiles the members once for all objects.
extern template class nlohmann::basic_json<>;
