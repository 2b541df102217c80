"""The defects of a bad release, switched in place by a file that all workers read."""
import json
import os
import random
import time
from pathlib import Path
from typing import Any, Callable

FILE = Path(os.environ["WORK"], "defect.json")
leaked: list[Any] = []
retained: list[bytes] = []


def setting(name: str) -> float:
    return float(json.loads(FILE.read_text())[name])


def work(seconds: float) -> None:
    if size := int(setting("retain")):
        retained.append(b"x" * size)
    else:
        retained.clear()
    time.sleep(seconds * setting("slow"))
    if random.random() < setting("fail"):
        raise RuntimeError("bad release")


def leak(connect: Callable[[], Any]) -> None:
    share = setting("leak")
    if random.random() < share:
        leaked.append(connect())
    while share == 0 and leaked:
        leaked.pop().close()
