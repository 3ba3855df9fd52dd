relevo_test(scheduler_cases PATHS SOURCES cases.cpp properties.cpp carry_out.cpp random_cib.cpp support.cpp
  DEPS relevo_resmgr_controller relevo_resmgr_transition relevo_resmgr_scheduler relevo_resmgr_cib relevo_resmgr_model
    relevo_common_base)
