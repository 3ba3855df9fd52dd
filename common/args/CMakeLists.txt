relevo_library(common_args PURE DEPS relevo_common_base)
