# esbuild bundles the web UI, and pack.py converts the bundle to one source file. Generated files are not committed.
find_program(ESBUILD esbuild REQUIRED)
set(bundle ${CMAKE_CURRENT_BINARY_DIR}/bundle)
file(GLOB_RECURSE page_sources CONFIGURE_DEPENDS *.ts *.tsx *.js *.json *.css)
file(GLOB catalogue CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/common/message/catalogue/*.toml)
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/files.cpp
  COMMAND ${ESBUILD} main.tsx --bundle --minify --target=es2022 --format=iife --charset=utf8 --log-level=warning --outfile=${bundle}/app.js
  COMMAND ${ESBUILD} style/app.css --bundle --minify --target=chrome109,firefox115,safari16 --log-level=warning --outfile=${bundle}/app.css
  COMMAND ${CMAKE_COMMAND} -E copy index.html icon.svg ${bundle}
  COMMAND python3 -B pack.py ${CMAKE_CURRENT_BINARY_DIR}/files.cpp vendor/preact/LICENSE ${bundle}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  DEPENDS ${page_sources} index.html icon.svg pack.py translations.py ${catalogue} ${PROJECT_SOURCE_DIR}/common/message/generate.py
          ${PROJECT_SOURCE_DIR}/cli/plans/service/options.toml ${PROJECT_SOURCE_DIR}/cli/plans/service/generate_options.py
  COMMENT "Bundling the web UI" VERBATIM)
relevo_library(cli_hostd_web PURE SOURCES ${CMAKE_CURRENT_BINARY_DIR}/files.cpp)
