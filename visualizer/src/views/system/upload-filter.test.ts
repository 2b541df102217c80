import { expect, it } from "vitest";
import { isWanted } from "./upload-filter";

it.for([
  "settings",
  "shop/.env",
  "shop/a/db.env",
  "shop/k8s/web.yaml",
  "shop/metrics",
  "shop/.k8s/web.yaml",
  "shop/.skew/rules.yml",
  "shop/.github/workflows/deploy.yml",
  "shop/prometheus.yml.dist",
  "shop/rules.j2",
  "shop/deploy.sh",
  "shop/Dockerfile.prometheus",
])("uploads %s", (path) => {
  expect(isWanted(path)).toBe(true);
});

it.for([
  "shop/main.go",
  "shop/.ssh/id_rsa",
  "shop/.git/a.json",
  "shop/node_modules/a/b.json",
  "shop/lib/site-packages/a.yml",
  "shop/.terraform/main.tf",
  "shop/.mypy_cache/a.json",
  "shop/rules/..data/a.yml",
])("keeps %s in the browser", (path) => {
  expect(isWanted(path)).toBe(false);
});
