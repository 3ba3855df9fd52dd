relevo_library(common_io_http SHELL DEPS relevo_common_base relevo_common_io relevo_common_io_tls relevo_asio OpenSSL::SSL OpenSSL::Crypto)
