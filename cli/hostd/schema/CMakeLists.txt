# schemas.json is embedded in the library.
file(READ schemas.json schemas)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schemas.json)
file(CONFIGURE OUTPUT schemas.cpp @ONLY CONTENT [[
#include "cli/hostd/schema/openapi.hpp"
std::string_view relevo::cli::hostd::api::schemas_json() { return R"json(@schemas@)json"; }
]])
relevo_library(cli_hostd_schema SHELL SOURCES change_types.cpp openapi.cpp route_table.cpp ${CMAKE_CURRENT_BINARY_DIR}/schemas.cpp
  DEPS relevo_cli_hostd_protocol relevo_cli_plans_service relevo_common_base relevo_resmgr_client nlohmann_json::nlohmann_json)
