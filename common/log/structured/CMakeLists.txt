# Separate from common/log, so that a command can write to the journal without the daemons' log.
relevo_library(common_log_structured SHELL DEPS relevo_common_base nlohmann_json::nlohmann_json)
