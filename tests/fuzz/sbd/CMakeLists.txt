relevo_fuzz(sbd_config SOURCES fuzz_sbd_config.cpp DEPS relevo_common_sbd)
relevo_fuzz(sbd_sector SOURCES fuzz_sbd_sector.cpp DEPS relevo_common_sbd)
