"""Makes a program's random numbers repeatable, so that testing it again cannot change the verdict."""
from __future__ import annotations

import os
import random

from .patching import replace


def seed_randomness(seed: str) -> None:
    """Covers the module-level functions of random, and os.urandom(), which uuid4() and secrets use."""
    random.seed(seed)
    source = random.Random("urandom " + seed)
    replace(os, "urandom", lambda size, /: source.getrandbits(8 * size).to_bytes(size, "big") if size else b"")
    vars(random)["_urandom"] = os.urandom
