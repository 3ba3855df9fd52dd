relevo_library(cli_compat_corosync SHELL ALONE cfgtool.cpp cmapctl.cpp cpgtool.cpp quorumtool.cpp DEPS
  relevo_cli_cluster_admin relevo_cli_compat_tool relevo_cli_reports relevo_common_base relevo_common_io
  relevo_membership_client nlohmann_json::nlohmann_json)
target_compile_definitions(relevo_cli_compat_corosync PRIVATE RELEVO_VERSION="${PROJECT_VERSION}")
