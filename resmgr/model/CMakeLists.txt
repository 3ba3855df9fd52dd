relevo_library(resmgr_model PURE DEPS relevo_common_xml relevo_common_base relevo_common_health)
# The agent healthcheck needs only these files. In one object with the others, they would make it load pugixml.
set_source_files_properties(service_units.cpp unit_name.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
