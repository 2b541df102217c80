"""A Flask application with a health check and metrics."""
import resource
import time
from pathlib import Path
from typing import Optional

from flask import Flask, Response, g, request
from prometheus_client import CONTENT_TYPE_LATEST, CollectorRegistry, Counter, Gauge, Histogram, generate_latest
from prometheus_client.multiprocess import MultiProcessCollector

REQUESTS = Counter("flask_http_request", "Answered requests.", ["method", "endpoint", "status"])
DURATION = Histogram("flask_http_request_duration_seconds", "Duration of requests.", ["method", "endpoint"])
IN_PROGRESS = Gauge("flask_http_requests_in_progress", "Requests in progress.", multiprocess_mode="livesum")
# The client's process collector does not work in multiprocess mode.
MEMORY = Gauge("process_resident_memory_bytes", "Memory of all workers.", multiprocess_mode="livesum", registry=None)


def create_app(name: str) -> Flask:
    app = Flask(name)

    @app.before_request
    def begin() -> None:
        if request.path != "/metrics":
            g.began = time.monotonic()
            IN_PROGRESS.inc()

    @app.after_request
    def count(response: Response) -> Response:
        if "began" in g:
            REQUESTS.labels(request.method, request.url_rule, response.status_code).inc()
            DURATION.labels(request.method, request.url_rule).observe(time.monotonic() - g.began)
        return response

    @app.teardown_request
    def end(error: Optional[BaseException]) -> None:
        if "began" in g:
            IN_PROGRESS.dec()
        MEMORY.set(int(Path("/proc/self/statm").read_text().split()[1]) * resource.getpagesize())

    @app.get("/healthz")
    def health() -> str:
        return "ok"

    @app.get("/metrics")
    def metrics() -> Response:
        registry = CollectorRegistry()
        MultiProcessCollector(registry)
        return Response(generate_latest(registry), content_type=CONTENT_TYPE_LATEST)

    return app
