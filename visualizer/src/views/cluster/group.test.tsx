// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { Group } from "./group";
import { node } from "../../widgets/cluster-picture/test-node";

afterEach(cleanup);

const MEMBERS = [
  node("cut", []),
  node("main", ["cut"], { replicationRole: "primary" }),
  node("late", ["cut"], { clockOffsetSeconds: -300 }),
  node("dead", [], { status: "down" }),
  ...Array.from({ length: 9 }, (_, i) => node(`n${i}`, ["cut"])),
];

function renderTiles() {
  const select = vi.fn<(name: string | undefined) => void>();
  render(
    <Group
      members={MEMBERS}
      links={undefined}
      writeRule={undefined}
      step={undefined}
      dateMillis={0}
      selected="late"
      select={select}
    />,
  );
  return select;
}

function tilesUnder(title: string) {
  const tiles = screen.getByText(title).parentElement?.querySelectorAll("button") ?? [];
  return [...tiles].map((tile) => tile.textContent.replace("eu-west", "").trim().split(/ +/));
}

it("draws 13 nodes as tiles by side, and labels only those that stand out", () => {
  renderTiles();

  expect(screen.queryByRole("table")).toBeNull();
  expect(tilesUnder("Side 1 · 11 of 13 nodes")).toEqual([
    ["main", "primary"],
    ["late", "clock", "−5m"],
    ...MEMBERS.slice(4).map(({ name }) => [name]),
  ]);
  expect(tilesUnder("Side 2 · 1 of 13 nodes")).toEqual([["cut"]]);
  expect(tilesUnder("Not answering")).toEqual([["dead", "down"]]);
});

it("selects a tile, and deselects the selected one", () => {
  const select = renderTiles();

  fireEvent.click(screen.getByText("n3"));
  fireEvent.click(screen.getByRole("button", { pressed: true }));

  expect(select.mock.calls).toEqual([["n3"], [undefined]]);
});
