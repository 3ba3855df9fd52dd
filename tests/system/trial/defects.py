#!/usr/bin/env python3
"""Plants defects on a standby, one at a time. The trial or the doctor must find each. Usage: defects.py field|independent

It needs the packages of `make deps-services`.
"""
import sys

from independent import INDEPENDENT_DEFECTS
from labkit import Lab, expect, main
from planted import FIELD_DEFECTS, PREPARATION, SERVICES, Defect
from skips import need_program
from systemd_lab import shell
from trial_lab import ACTIVE, STANDBY, findings, on_both, pair, readiness, trial


def is_found(lab: Lab, defect: Defect) -> bool:
    print(f"{defect.service}: {defect.what}")
    if not defect.repair:
        shell(lab, STANDBY, f"cp -a {defect.path} /var/tmp/saved")
    shell(lab, STANDBY, f"{defect.plant}\nsystemctl daemon-reload")
    result = trial(lab, defect.service)["result"]
    is_reported = result == "failed" or any(line.startswith("FAIL") and defect.service in line for line in findings(lab))
    is_blocked = any(readiness(lab, name).startswith("blocked") for name in (defect.service, f"{defect.service}-check"))
    shell(lab, STANDBY, (defect.repair or f"rm -rf {defect.path}; mv /var/tmp/saved {defect.path}") + "\nsystemctl daemon-reload")
    expect(trial(lab, defect.service)["result"] == "passed", "the trial passes after the repair")
    return is_reported and is_blocked


def test() -> None:
    for program, package in (("nginx", "nginx"), ("haproxy", "haproxy"), ("redis-server", "redis-server"), ("pg_ctlcluster", "postgresql")):
        need_program(program, package)
    defects = {"field": FIELD_DEFECTS, "independent": INDEPENDENT_DEFECTS}[sys.argv[1]]
    with pair() as lab:
        on_both(lab, PREPARATION)
        shell(lab, ACTIVE, f"relevo node standby {STANDBY} --wait")
        for number, (unit, options) in enumerate(SERVICES.items(), 101):
            said = shell(lab, ACTIVE, f"relevo service add {unit} --vip 172.31.0.{number} {options}")
            expect("trial start passed" in said, f"the trial of {unit} passes: {said.splitlines()[-1]}")
        shell(lab, ACTIVE, f"relevo resource meta nginx relevo-local-files=/etc/nginx/tls; relevo node unstandby {STANDBY} --wait")
        expect(not findings(lab), "healthy services raise no alarm")
        missed = [defect.what for defect in defects if not is_found(lab, defect)]
        expect(not missed, f"{len(defects) - len(missed)} of {len(defects)} defects were found; missed: {missed}")
        expect(not findings(lab), "no alarm remains")


main(test)
