"""After a restart of the daemon, a program joins its group on a new handle, without cpg_finalize() on the old one."""
from labkit import BIN, Lab, expect, main

PROGRAM = r"""
import ctypes, subprocess
cpg = ctypes.CDLL("libcpg.so.4")

class Name(ctypes.Structure):
    _fields_ = [("length", ctypes.c_uint32), ("value", ctypes.c_char * 128)]

def join():
    handle = ctypes.c_uint64()
    assert cpg.cpg_initialize(ctypes.byref(handle), (ctypes.c_void_p * 2)()) == 1
    print(cpg.cpg_join(handle, ctypes.byref(Name(4, b"demo"))))

join()
join()
subprocess.run("relevo cluster stop --force && relevo cluster start --wait", shell=True, check=True, stdout=subprocess.DEVNULL)
join()
join()
"""
CS_OK, CS_ERR_EXIST = "1", "14"


def test() -> None:
    with Lab(nodes=1) as lab:
        codes = lab.sh("nodo1", "env", f"LD_LIBRARY_PATH={BIN}/../corosync", "/usr/bin/python3", "-c", PROGRAM).split()
        expect(codes == [CS_OK, CS_ERR_EXIST] * 2, f"only a handle that is still connected keeps another one out of its group: {codes}")


if __name__ == "__main__":
    main(test)
