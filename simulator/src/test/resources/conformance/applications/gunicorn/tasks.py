"""The tasks of the Celery worker. Work is sleep."""
import os

from celery import Celery

import defect

app = Celery(__name__, broker=f"redis://127.0.0.1:{os.environ['REDIS_PORT']}/0")


@app.task
def send_confirmation() -> None:
    defect.work(0.2)
