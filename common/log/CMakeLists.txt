find_package(spdlog REQUIRED GLOBAL)  # its users link it through this room
relevo_library(common_log SHELL DEPS relevo_common_base relevo_common_log_structured spdlog::spdlog)
