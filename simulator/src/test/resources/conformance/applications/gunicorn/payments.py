"""The payments service. Work is sleep."""
import defect
from web import create_app

app = create_app(__name__)


@app.post("/payments")
def pay() -> str:
    defect.work(0.2)
    return "paid"
