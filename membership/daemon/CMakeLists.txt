file(GLOB daemon_sources CONFIGURE_DEPENDS *.cpp)
list(FILTER daemon_sources EXCLUDE REGEX "/main\\.cpp$")
relevo_library(membership_daemon SHELL SOURCES ${daemon_sources}
  DEPS relevo_common_base relevo_common_config relevo_common_ipc relevo_common_log relevo_common_io relevo_common_io_tls
    relevo_common_net relevo_common_config_edit relevo_membership_seal relevo_membership_groups relevo_membership_stack
    relevo_membership_client relevo_membership_watchdog_host relevo_common_witness_client
    nlohmann_json::nlohmann_json PkgConfig::SODIUM)

relevo_program(relevo-membershipd SOURCES main.cpp DEPS relevo_membership_daemon relevo_common_args relevo_common_version)
