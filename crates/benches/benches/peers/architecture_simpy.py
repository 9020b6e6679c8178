"""The test system in SimPy, as in benches/architecture.rs: 800 reads a second for 250 s, in nanoseconds.

It has no time-outs, laws or readings, so it does less for each request than the lab."""

import json
import random
import sys
import time
from collections.abc import Generator

import simpy

SECONDS = 250
RATE = 800
HIT_RATIO = 0.8

Process = Generator[simpy.Event, None, None]


def run(seed: int) -> list[float]:
    """The latencies of all answered requests."""
    random.seed(seed)
    env = simpy.Environment()
    server, cache, database = (simpy.Resource(env, cores) for cores in (4, 1, 1))
    latencies: list[float] = []

    def visit(part: simpy.Resource, work: float) -> Process:
        with part.request() as turn:
            yield turn
            yield env.timeout(random.expovariate(1 / work))

    def request() -> Process:
        born = env.now
        yield from visit(server, 0.004)
        yield from visit(cache, 0.0005)
        if random.random() >= HIT_RATIO:
            yield from visit(database, 0.005)
        latencies.append(env.now - born)

    def users() -> Process:
        while True:
            env.process(request())
            yield env.timeout(random.expovariate(RATE))

    env.process(users())
    env.run(until=SECONDS)
    return latencies


def took(seed: int) -> int:
    start = time.perf_counter_ns()
    latencies = run(seed)
    nanoseconds = time.perf_counter_ns() - start
    print(f"SimPy, seed {seed}: mean {1e3 * sum(latencies) / len(latencies):.2f} ms", file=sys.stderr)
    return nanoseconds


median = sorted(took(seed) for seed in range(3))[1]
print(json.dumps({"group": "architecture/test-system-250-s", "function": "SimPy", "nanoseconds": median}))
