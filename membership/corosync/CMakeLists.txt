relevo_library(membership_corosync PURE DEPS relevo_common_base relevo_common_ipc nlohmann_json::nlohmann_json)
# Only libcmap needs the JSON code, so it must be in an object of its own.
set_source_files_properties(key_map.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
