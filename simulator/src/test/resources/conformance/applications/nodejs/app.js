// One program with two roles, chosen by its argument: orders or payments. Work is sleep.
import express from "express";
import promBundle from "express-prom-bundle";
import pg from "pg";
import { Counter, Gauge } from "prom-client";
import { block, leak, work } from "./defect.js";

const paymentCalls = new Counter({
  name: "payment_calls_total",
  help: "Calls to payments.",
  labelNames: ["result"],
});

async function pay() {
  try {
    const response = await fetch(`http://127.0.0.1:${process.env.PAYMENTS_PORT}/payments`, {
      method: "POST",
      signal: AbortSignal.timeout(2000),
    });
    await response.text();
    if (!response.ok) {
      throw new Error(`payments answered ${response.status}`);
    }
    paymentCalls.inc({ result: "ok" });
  } catch (error) {
    paymentCalls.inc({ result: "error" });
    throw error;
  }
}

function gauge(name, help, value) {
  return new Gauge({
    name,
    help,
    collect() {
      this.set(value());
    },
  });
}

function orders(app) {
  const pool = new pg.Pool({
    connectionString: `postgres://lab@127.0.0.1:${process.env.POSTGRES_PORT}/postgres`,
  });
  // Without a listener, the loss of an idle connection ends the process.
  pool.on("error", (error) => console.error(error.message));
  gauge("pg_pool_active_count", "Connections in use.", () => pool.totalCount - pool.idleCount);
  gauge("pg_pool_waiting_count", "Requests that wait for a connection.", () => pool.waitingCount);

  app.get("/orders/:id", async (request, response) => {
    await work(100);
    await leak(pool);
    await pool.query("select item from orders where id = $1", [request.params.id]);
    response.send("ok");
  });
  app.post("/orders", async (_, response) => {
    block();
    await work(100);
    await pay();
    await leak(pool);
    await pool.query("insert into orders (item) values ('book')");
    response.send("ok");
  });
}

function payments(app) {
  app.post("/payments", async (_, response) => {
    await work(200);
    response.send("ok");
  });
}

const app = express();
app.get("/healthz", (_, response) => response.send("ok"));
app.use(
  promBundle({ includeMethod: true, includePath: true, promClient: { collectDefaultMetrics: {} } }),
);
if (process.argv[2] === "orders") {
  orders(app);
} else {
  payments(app);
}
app.listen(process.env.PORT, "127.0.0.1");
