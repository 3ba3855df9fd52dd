relevo_test_library(relevo_sim_rings SOURCES checker.cpp checker_end.cpp plants.cpp world.cpp network.cpp chaos.cpp
  DEPS relevo_membership_totem relevo_membership_wire relevo_common_base)
relevo_program(relevo-sim SOURCES main.cpp DEPS relevo_sim_rings)

# 2,000 seeds in four parts, so that two cores share them.
foreach(part IN ITEMS 1..500 501..1000 1001..1500 1501..2000)
  add_test(NAME sim.rings.${part} COMMAND relevo-sim --seeds ${part})
endforeach()
# A checker that finds nothing proves nothing: each planted bug must be found as broken safety (exit code 5).
foreach(bug IN ITEMS safe-as-agreed skip-recovery early-safe forget-disk lose-delivery repeat-delivery swap-deliveries
    no-transitional corrupt-payload)
  add_test(NAME sim.rings.finds.${bug} COMMAND sh -c "$<TARGET_FILE:relevo-sim> --seeds 1..300 --plant ${bug}; test $? -eq 5")
endforeach()
add_test(NAME sim.rings.replay COMMAND sh -c
  "$<TARGET_FILE:relevo-sim> --seed 30 --trace replay-a.txt && $<TARGET_FILE:relevo-sim> --seed 30 --trace replay-b.txt && test -s replay-a.txt && cmp replay-a.txt replay-b.txt && rm -f replay-a.txt replay-b.txt")
