"""What no program should do: mad.py HOW FILE SCOPE RID PAYLOAD."""
import os
import signal
import socket
import sys
import time

how, path = sys.argv[1:3]
if how == "hangs":
    time.sleep(1000)
elif how == "spins":
    while True:
        pass
elif how == "floods-errors":
    while True:
        print("error" * 1000, file=sys.stderr)
elif how == "crashes":
    os.kill(os.getpid(), signal.SIGSEGV)
elif how == "fails":
    sys.exit("no such luck")
elif how == "fails-like-node":
    sys.exit("node:internal/load:7\n    throw err;\n\nError: no SQLite here\n    at load\n\nNode.js v20.0.0")
elif how == "is-unfinished":
    compile("def", "mine.py", "exec")
elif how == "babbles":
    print("NEW ideas")
elif how == "prints-for-ever":
    while True:
        print("NEW 1" * 1000)
elif how == "forks":
    while True:
        try:
            os.fork()
        except OSError:
            pass
elif how == "never-writes":
    print("NEW 1")
elif how == "writes-a-gigabyte":
    with open(path + "-more", "wb") as file:
        for _ in range(1024):
            file.write(bytes(1 << 20))
    print("NEW 1")
elif how == "writes-elsewhere":
    with open(os.environ["ELSEWHERE"], "w") as file:
        file.write("seen")
    print("NEW 1")
elif how == "serves":
    server = socket.socket(socket.AF_UNIX)
    server.bind(path + ".socket")
    server.listen()
    server.accept()
elif how == "leaves-children":
    for _ in range(3):
        if os.fork() == 0:
            os.setsid()
            if os.fork() == 0:
                signal.signal(signal.SIGTERM, signal.SIG_IGN)
                time.sleep(1000)
            os._exit(0)
    print("babble")
