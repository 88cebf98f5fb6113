"""Prints random-walk.trace: 20 s of a capacity that takes a random walk between 0.5 and 12 Mbit/s, as a radio link's does."""

import random

FRAME_BITS = 8 * 1514
PERIOD_MS, STEP_MS = 20_000, 500

generator = random.Random(1)
mbit, frames = 6.0, 0.0
for ms in range(1, PERIOD_MS):
    if ms % STEP_MS == 0:
        mbit = min(12.0, max(0.5, mbit * 3 ** (2 * generator.random() - 1)))
    frames += 1000 * mbit / FRAME_BITS
    while frames >= 1:
        frames -= 1
        print(ms)
print(PERIOD_MS)
