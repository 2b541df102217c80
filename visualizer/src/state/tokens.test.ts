// @vitest-environment jsdom
import { beforeEach, expect, it } from "vitest";
import { takeTokenFromUrl, tokenFor, tokenOfSandbox } from "./tokens";

beforeEach(() => {
  sessionStorage.clear();
});

it("moves a sandbox token out of the URL and keeps the rest", () => {
  history.replaceState(null, "", "/sandboxes/k3v9m2x7qa/cluster?at=12#token=a%2Bb");

  takeTokenFromUrl();

  expect(tokenOfSandbox("k3v9m2x7qa")).toBe("a+b");
  expect(tokenFor("server")).toBeUndefined();
  expect(location.href).toMatch(/\/sandboxes\/k3v9m2x7qa\/cluster\?at=12$/);
});

it("falls back to the server token", () => {
  history.replaceState(null, "", "/#token=all");

  takeTokenFromUrl();

  expect(tokenOfSandbox("k3v9m2x7qa")).toBe("all");
});
