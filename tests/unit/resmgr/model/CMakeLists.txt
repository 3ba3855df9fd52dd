relevo_test(model SOURCES check_secrets.cpp digest.cpp names.cpp pattern.cpp text_validation.cpp DEPS relevo_resmgr_model relevo_common_base)
