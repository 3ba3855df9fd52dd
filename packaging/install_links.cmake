# Runs during `cmake --install`, and creates the links and the generated files. Each file is added to the manifest, so that
# `make uninstall` removes it.
cmake_path(ABSOLUTE_PATH CMAKE_INSTALL_PREFIX NORMALIZE)  # the units require absolute paths
set(root "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}")

# Links with the names of the compatible tools. Their directory is not in the default PATH.
file(MAKE_DIRECTORY "${root}/lib/relevo/compat")
foreach(name IN LISTS names)
  file(CREATE_LINK ../../../${bindir}/relevo "${root}/lib/relevo/compat/${name}" SYMBOLIC)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_PREFIX}/lib/relevo/compat/${name}")
endforeach()

set(BINDIR "${CMAKE_INSTALL_PREFIX}/${bindir}")
set(SBINDIR "${CMAKE_INSTALL_PREFIX}/${sbindir}")
set(DOCDIR "${CMAKE_INSTALL_PREFIX}/${docdir}")
set(services relevo-membershipd relevo-resmgrd relevo-stop-propagation relevo-hostd relevo-hostd-helper relevo-arbiter relevo-witness@
  relevo-files@)
list(TRANSFORM services APPEND .service)
foreach(unit IN LISTS services ITEMS relevo-witness.socket)
  configure_file("${units}/${unit}.in" "${root}/lib/systemd/system/${unit}" @ONLY)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_PREFIX}/lib/systemd/system/${unit}")
endforeach()

foreach(shell IN ITEMS bash:bash-completion/completions/relevo fish:fish/vendor_completions.d/relevo.fish)
  string(REPLACE ":" ";" parts ${shell})
  list(GET parts 0 name)
  list(GET parts 1 file)
  set(completion "${CMAKE_INSTALL_PREFIX}/share/${file}")
  execute_process(COMMAND ${emulator} "${root}/${bindir}/relevo" completion ${name} OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  file(WRITE "$ENV{DESTDIR}${completion}" "${text}")
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${completion}")
endforeach()

# Generate the manual pages from the --help output of the programs.
set(daemons relevo-membershipd relevo-resmgrd relevo-hostd relevo-arbiter relevo-witness relevo-metrics)
list(TRANSFORM daemons PREPEND "${root}/${sbindir}/" OUTPUT_VARIABLE programs)
set(write_page python3 "${units}/../manual_page.py" "${root}/share/man")
execute_process(COMMAND ${write_page} 1 "${root}/${bindir}/relevo" COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND ${write_page} 8 ${programs} COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND ${write_page} 5 "${units}/../../docs/guide/cluster-conf.md" cluster.conf "Relevo cluster configuration file"
  COMMAND_ERROR_IS_FATAL ANY)
foreach(page man1/relevo.1 man5/cluster.conf.5)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_PREFIX}/share/man/${page}")
endforeach()
foreach(daemon IN LISTS daemons)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_PREFIX}/share/man/man8/${daemon}.8")
endforeach()
