set(table ${CMAKE_CURRENT_BINARY_DIR}/option_table.cpp)
add_custom_command(
  OUTPUT ${table}
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/generate_options.py ${table}
  DEPENDS options.toml generate_options.py
  COMMENT "Compiling the options of a service" VERBATIM)
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
relevo_library(cli_plans_service PURE SOURCES ${sources} ${table}
  DEPS relevo_cli_hostd_protocol relevo_cli_plans_mirror relevo_common_base relevo_common_xml relevo_resmgr_cib
  relevo_resmgr_edit relevo_resmgr_edit_vip relevo_resmgr_file_sync relevo_resmgr_forecast relevo_resmgr_model relevo_resmgr_procedure
  relevo_resmgr_scheduler relevo_resmgr_takeover relevo_resmgr_doctor relevo_resmgr_temporary relevo_resmgr_unit_guard nlohmann_json::nlohmann_json)
