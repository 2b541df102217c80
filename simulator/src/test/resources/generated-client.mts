// Operates a sandbox through the types in api.d.ts, which GeneratedClientIT generates. Its argument is the server's URL.
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import createClient from "openapi-fetch";
import type { paths } from "./api.js";

const skew = createClient<paths>({ baseUrl: process.argv[2] });

const scenario = {
  name: "own",
  duration: "5m",
  topology: { nodes: [{ role: "kubernetes" }] },
  kubernetes: { objects: [{ kind: "Deployment", metadata: { name: "web" } }] },
};
const created = await skew.POST("/api/sandboxes", { body: { scenario, speed: 0 } });
assert.ok(created.data, JSON.stringify(created.error));
const id = created.data.id;
const params = { path: { id } };

await skew.POST("/api/sandboxes/{id}/clock", { params, body: { action: "run-until", until: "30s" } });
while (((await skew.GET("/api/sandboxes/{id}", { params })).data?.virtualSeconds ?? 30) < 30) {
  await setTimeout(20);
}

const series = await skew.GET("/api/sandboxes/{id}/prometheus-virtual/api/v1/{path}", {
  params: { path: { id, path: "label/deployment/values" }, query: { "match[]": ["kube_deployment_spec_replicas"] } },
});
assert.deepEqual(series.data?.data, ["web"]);

const silenced = await skew.POST("/api/sandboxes/{id}/silences", { params, body: { matchers: [{ name: "job", value: "web" }] } });
assert.ok(silenced.data);
const expired = await skew.DELETE("/api/sandboxes/{id}/alertmanager/api/v2/silence/{silence}", {
  params: { path: { id, silence: silenced.data.silences[0].id } },
});
assert.equal(expired.response.status, 200);

const kubernetes = "/api/sandboxes/{id}/kubernetes/{path}";
const maps = { id, path: "api/v1/namespaces/default/configmaps" };
const map = { id, path: `${maps.path}/a` };
const posted = await skew.POST(kubernetes, {
  params: { path: maps, query: { fieldValidation: "Strict" } },
  body: { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } },
});
assert.equal(posted.response.status, 201);
assert.equal(posted.data?.metadata?.name, "a");
const patched = await skew.PATCH(kubernetes, {
  params: { path: map },
  headers: { "Content-Type": "application/merge-patch+json" },
  body: { data: { mode: "safe" } },
});
assert.deepEqual(patched.data?.data, { mode: "safe" });
await skew.DELETE(kubernetes, { params: { path: map } });
const gone = await skew.GET(kubernetes, { params: { path: map } });
assert.ok(gone.error?.status === "Failure");
assert.equal(gone.error.reason, "NotFound");

// @ts-expect-error The types refuse what the server refuses.
const refused = await skew.POST("/api/sandboxes", { body: { scenario, seed: "one" } });
assert.equal(refused.error?.status, 400);

assert.equal((await skew.DELETE("/api/sandboxes/{id}", { params })).response.status, 204);
