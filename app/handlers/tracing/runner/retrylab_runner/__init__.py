"""Runs an unmodified Python program, and asks Retry Lab before each file operation, lock, sleep and reply.

It needs Python 3.8 and only the standard library. Every test starts a new process, so it imports as little as possible.
The other side of the protocol is pythontracer.cpp.
"""
