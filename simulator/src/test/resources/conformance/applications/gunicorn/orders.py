"""The orders service. Work is sleep."""
import os

import requests
from prometheus_client import Counter, Gauge
from sqlalchemy import create_engine, event, text

import defect
from tasks import send_confirmation
from web import create_app

PAYMENT_CALLS = Counter("payment_calls", "Calls to the payments service.", ["result"])
CHECKED_OUT = Gauge("sqlalchemy_pool_checked_out", "Connections in use.", multiprocess_mode="livesum")

app = create_app(__name__)
engine = create_engine(f"postgresql://lab@127.0.0.1:{os.environ['POSTGRES_PORT']}/postgres")
event.listen(engine, "checkout", lambda *_: CHECKED_OUT.inc())
event.listen(engine, "checkin", lambda *_: CHECKED_OUT.dec())


@app.get("/orders/<int:number>")
def read(number: int) -> str:
    defect.work(0.1)
    defect.leak(engine.connect)
    with engine.connect() as connection:
        return str(connection.scalar(text("select item from orders where id = :id"), {"id": number}))


@app.post("/orders")
def write() -> str:
    defect.work(0.1)
    pay()
    defect.leak(engine.connect)
    with engine.begin() as connection:
        connection.execute(text("insert into orders (item) values ('book')"))
    send_confirmation.delay()
    return "ok"


def pay() -> None:
    try:
        requests.post(f"http://127.0.0.1:{os.environ['PAYMENTS_PORT']}/payments", timeout=2).raise_for_status()
    except requests.RequestException:
        PAYMENT_CALLS.labels("error").inc()
        raise
    PAYMENT_CALLS.labels("ok").inc()
