# dlm_stonith loads the soname of the Pacemaker release for which it was built.
foreach(version 26 56)
  relevo_drop_in_library(stonithd_${version} SONAME libstonithd.so.${version} EXPORTS stonith_api_* SOURCES libstonithd.cpp
    DEPS relevo_resmgr_dlm_fencing relevo_resmgr_client relevo_membership_corosync_libraries)
endforeach()
