relevo_library(common_sbd PURE DEPS relevo_common_base)
