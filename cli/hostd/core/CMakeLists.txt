relevo_library(cli_hostd_core SHELL DEPS relevo_cli_hostd_protocol relevo_common_base relevo_common_io
  nlohmann_json::nlohmann_json PkgConfig::SODIUM)
