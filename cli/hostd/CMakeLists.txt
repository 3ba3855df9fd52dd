add_executable(relevo-hostd main.cpp)
target_compile_definitions(relevo-hostd PRIVATE RELEVO_VERSION="${PROJECT_VERSION}")
target_link_libraries(relevo-hostd PRIVATE relevo_cli_hostd_api relevo_cli_hostd_daemon relevo_cli_hostd_helper
  relevo_cli_hostd_metrics relevo_cli_hostd_pcsd relevo_common_args)
