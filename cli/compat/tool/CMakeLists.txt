relevo_library(cli_compat_tool SHELL DEPS relevo_cli_session relevo_common_base)
target_compile_definitions(relevo_cli_compat_tool PRIVATE RELEVO_VERSION="${PROJECT_VERSION}")
