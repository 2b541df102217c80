"""The hook that prometheus_client asks for. All else is gunicorn's default."""
from typing import Any

from prometheus_client import multiprocess


def child_exit(server: Any, worker: Any) -> None:
    multiprocess.mark_process_dead(worker.pid)
