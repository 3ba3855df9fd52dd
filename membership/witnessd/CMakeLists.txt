relevo_library(membership_witnessd SHELL SOURCES address_book.cpp bucket.cpp cached_file.cpp directory.cpp proxy_settings.cpp reply.cpp signature.cpp
  DEPS relevo_common_witness relevo_common_http relevo_common_io PkgConfig::SODIUM)

relevo_program(relevo-witness SOURCES main.cpp DEPS relevo_membership_witnessd relevo_common_args relevo_common_version)
