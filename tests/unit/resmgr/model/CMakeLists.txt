relevo_test(model SOURCES digest.cpp pattern.cpp text_validation.cpp DEPS relevo_resmgr_model relevo_common_base)
