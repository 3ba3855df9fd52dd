# What browsers and whoever else may send before anybody has logged in.
relevo_fuzz(http_head SOURCES fuzz_http_head.cpp DEPS relevo_common_io_http)
# The pure files alone: the page's whole server needs the scheduler, too.
set(hostd ${CMAKE_SOURCE_DIR}/cli/hostd)
relevo_fuzz(http_request SOURCES fuzz_http_request.cpp ${hostd}/pcsd/routes.cpp ${hostd}/api/routes.cpp ${hostd}/api/session.cpp
  ${hostd}/schema/route_table.cpp
  DEPS relevo_common_base relevo_common_io_http nlohmann_json::nlohmann_json PkgConfig::SODIUM)
# What they may send afterwards.
relevo_fuzz(http_order SOURCES fuzz_http_order.cpp DEPS relevo_cli_hostd_api relevo_cli_hostd_daemon)
