relevo_library(resmgr_lease PURE DEPS relevo_common_base)
