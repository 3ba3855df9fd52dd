relevo_test(model SOURCES digest.cpp names.cpp pattern.cpp text_validation.cpp DEPS relevo_resmgr_model relevo_common_base)
