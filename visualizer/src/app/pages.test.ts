import { expect, it } from "vitest";
import type { Me } from "../state/me";
import { jobsFor } from "./pages";

const titles = (role: Me["role"], via: Me["via"]) =>
  Object.fromEntries(
    jobsFor({ role, via }).map(({ title, pages }) => [title, pages.map((page) => page.title)]),
  );

const USUAL = {
  Training: ["Course", "Team"],
  "Alert validation": ["System", "Rules"],
  "Incident replay": ["Incidents"],
  Scenarios: ["Library", "Editor"],
};

it("offers a trainee only the course", () => {
  expect(titles("trainee", "proxy")).toEqual({ Training: ["Course"] });
});

it("offers a trainer the four jobs", () => {
  expect(titles("trainer", "personal-token")).toEqual(USUAL);
});

it("offers People only to admins of a server with a token", () => {
  expect(titles("admin", "none")).toEqual(USUAL);
  expect(titles("admin", "server-token")).toEqual({
    ...USUAL,
    Training: ["Course", "Team", "People"],
  });
});
