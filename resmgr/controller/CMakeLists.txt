relevo_library(resmgr_controller PURE WITH_SUBDIRECTORIES
  DEPS relevo_resmgr_transition relevo_resmgr_fencer relevo_resmgr_scheduler relevo_resmgr_cib_attributes
  relevo_resmgr_executor relevo_resmgr_events_alerts relevo_resmgr_cib relevo_resmgr_history relevo_common_watchdog relevo_common_xml relevo_common_base
  relevo_resmgr_secrets relevo_common_witness relevo_resmgr_takeover)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC takes the inactive alternatives of a moved variant for read ones.
  target_compile_options(relevo_resmgr_controller PRIVATE -Wno-maybe-uninitialized)
endif()
