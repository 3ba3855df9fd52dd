relevo_library(cli_terminal SHELL DEPS relevo_common_base PkgConfig::NCURSESW)
