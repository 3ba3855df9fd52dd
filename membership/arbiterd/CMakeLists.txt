file(GLOB arbiterd_sources CONFIGURE_DEPENDS *.cpp)
list(FILTER arbiterd_sources EXCLUDE REGEX "/main\\.cpp$")
relevo_library(membership_arbiterd SHELL SOURCES ${arbiterd_sources}
  DEPS relevo_common_base relevo_common_log relevo_common_io relevo_common_io_tls relevo_membership_arbiter
    nlohmann_json::nlohmann_json PkgConfig::SODIUM)

relevo_program(relevo-arbiter SOURCES main.cpp DEPS relevo_membership_arbiterd relevo_common_args relevo_common_version)
