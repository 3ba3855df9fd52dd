relevo_library(cli_hostd_protocol PURE DEPS relevo_common_base nlohmann_json::nlohmann_json PkgConfig::SODIUM)
