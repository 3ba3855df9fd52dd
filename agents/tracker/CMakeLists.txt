relevo_library(agents_tracker PURE DEPS relevo_common_base relevo_common_health relevo_resmgr_model)
# The agent healthcheck needs only this file. In one object with the others, it would make the agent load pugixml.
set_source_files_properties(builtin_check.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
