relevo_library(common_base PURE DEPS relevo_common_message fmt::fmt)
