relevo_library(common_net SHELL DEPS relevo_common_base Threads::Threads)
