// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import type { Machine } from "../../state/cluster-map";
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

function voter(
  name: string,
  commitIndex: number,
  copy: NonNullable<Machine["copy"]>,
  last: string,
) {
  return node(name, [], {
    consensus: { role: "follower", term: 2, commitIndex, leader: null },
    voter: {
      granted: [],
      lastIndex: 2,
      terms: [{ term: 2, firstIndex: 1, lastIndex: 2 }],
      writes: [
        { index: 1, value: "green" },
        { index: 2, value: last },
      ],
    },
    copy,
  });
}

it("shows each member's value, and which entries of its log hold the key", () => {
  render(
    <Group
      members={[
        voter("cut", 1, { key: "color", values: ["green"], pending: ["red"] }, "red"),
        voter("main", 2, { key: "color", values: ["blue"] }, "blue"),
      ]}
      links={[]}
      writeRule={undefined}
      step={undefined}
      dateMillis={0}
      selected={undefined}
      select={vi.fn<(name: string | undefined) => void>()}
    />,
  );

  const entries = screen
    .getAllByRole("img")
    .map((log) =>
      [...log.children].map((box) => [box.textContent, box.getAttribute("data-entry")]),
    );
  expect(entries).toEqual([
    [
      ["2 green", "committed"],
      ["2 red", "pending"],
    ],
    [
      ["2 green", "committed"],
      ["2 blue", "committed"],
    ],
  ]);
  expect(screen.getByRole("columnheader", { name: "Value of color" })).toBeDefined();
  expect(screen.getByRole("cell", { name: /^green\s*red not committed$/ })).toBeDefined();
  expect(screen.getByRole("cell", { name: "blue" })).toBeDefined();
});
