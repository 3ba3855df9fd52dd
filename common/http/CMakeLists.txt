# libcurl is loaded at run time, so the build needs only its headers.
find_path(RELEVO_CURL_INCLUDE_DIR curl/curl.h)
if(NOT RELEVO_CURL_INCLUDE_DIR)
  message(FATAL_ERROR "Relevo needs the header curl/curl.h, but it is not installed. Run 'make deps' as root.")
endif()
relevo_library(common_http SHELL DEPS relevo_common_base ${CMAKE_DL_LIBS})
target_include_directories(relevo_common_http SYSTEM PRIVATE ${RELEVO_CURL_INCLUDE_DIR})
