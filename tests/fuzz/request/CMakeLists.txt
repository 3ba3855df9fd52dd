# What local programs may say: the decoders alone, and the sessions of a daemon behind a real socket.
relevo_fuzz(local_request SOURCES fuzz_local_request.cpp DEPS relevo_common_ipc)
relevo_fuzz(local_session SOURCES fuzz_local_session.cpp DEPS relevo_membership_daemon)
relevo_fuzz(cib_changes SOURCES fuzz_cib_changes.cpp DEPS relevo_resmgr_client nlohmann_json::nlohmann_json)
relevo_fuzz(cib_patch SOURCES fuzz_cib_patch.cpp DEPS relevo_resmgr_cib_offline)
