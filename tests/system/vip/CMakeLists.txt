add_test(NAME system.vip COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/vip.py)
add_test(NAME system.vip.grow COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/grow.py)
add_test(NAME system.vip.many COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/many.py)
foreach(part any_address probe hook hetzner digitalocean late_request)
  add_test(NAME system.vip.${part} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/routed.py ${part})
endforeach()
get_property(vip_tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${vip_tests} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 240 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
