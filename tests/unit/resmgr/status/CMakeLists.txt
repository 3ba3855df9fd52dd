relevo_test(unit_view SOURCES test_fences.cpp test_output_formats.cpp test_probe_reasons.cpp test_status_lines.cpp
  DEPS relevo_resmgr_status nlohmann_json::nlohmann_json)
