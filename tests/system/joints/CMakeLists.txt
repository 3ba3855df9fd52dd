# Row 1 has every feature. system.joints.rows fails if features.py needs another number of rows.
set(row_count 6)
relevo_system_test(joints.rows joints.py --check-rows ${row_count})
foreach(row RANGE 1 ${row_count})
  relevo_system_test(joints.row${row} joints.py --row ${row} TIMEOUT 1200)
endforeach()
