relevo_library(cli_hostd_settings SHELL DEPS relevo_cli_hostd_protocol relevo_common_base
  relevo_common_config relevo_common_io relevo_common_log)
# Only this file logs. In one object with the others, it would link the log into every command.
set_source_files_properties(live_settings.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
