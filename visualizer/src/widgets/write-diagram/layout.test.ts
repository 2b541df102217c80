import { expect, it } from "vitest";
import { type Diagram, fit, labelOf, layOut, type Row, timeOfDay } from "./layout";

const row = (
  virtualSeconds: number,
  kind: Row["kind"],
  node: string,
  more?: Partial<Row>,
): Row => ({
  subject: "write",
  kind,
  node,
  text: kind,
  virtualSeconds,
  date: "2026-01-01T00:00:01Z",
  clock: "2026-01-01T00:00:01Z",
  clockOffsetSeconds: 0,
  ...more,
});

const DIAGRAM: Diagram = {
  write: {
    id: "db:1:k",
    role: "db",
    key: "k",
    client: "client-0",
    server: "db-0",
    virtualSeconds: 1,
    fate: "lost",
  },
  headline: "Lost",
  explanation: [],
  servers: [
    { name: "db-0", title: "primary", holding: "down", values: [] },
    { name: "db-1", title: "replica", holding: "older", values: [] },
  ],
  heldSeconds: 9,
  rows: [
    row(1, "request", "db-0", { from: "client-0", sentSeconds: 0.9, clockOffsetSeconds: -30 }),
    row(3, "down", "db-0", { subject: "cluster" }),
    row(9, "promotion", "db-1", { subject: "cluster", clockOffsetSeconds: 0.001 }),
    row(9.1, "read", "db-1", { subject: "read", from: "client-1", sentSeconds: 9 }),
  ],
};

it("marks pauses, and puts what the replicas have at its time", () => {
  const outline = layOut(DIAGRAM, 600).bands.map((band) =>
    band.type === "heading" ? band.title + band.gap : band.type,
  );

  expect(outline).toEqual([
    ...["This write", "row", "2s later", "row", "6s later", "row"],
    ...["holdings", "A later read", "row"],
  ]);
});

it("gives all clients one lane, and marks only a wrong clock and an outage", () => {
  const { lanes, width, xOf } = layOut(DIAGRAM, 600);

  expect(lanes.map(({ name, clock, outages }) => [name, clock, outages.length])).toEqual([
    ["clients", undefined, 0],
    ["db-0", "30s behind", 1],
    ["db-1", undefined, 0],
  ]);
  expect(xOf("client-0")).toBe(xOf("client-1"));
  expect(width).toBeCloseTo(600);
});

it("gives the clients of two updates a lane each, and shades a pause", () => {
  const other = { subject: "other-update" } as const;
  const rows = [
    row(1, "down", "client-1", other),
    row(12, "request", "db-0", { from: "client-0", sentSeconds: 12 }),
    row(20, "up", "client-1", other),
  ];

  const { lanes, bands } = layOut({ ...DIAGRAM, rows }, 600);

  expect(lanes.map(({ name, outages }) => [name, outages.length])).toEqual([
    ["client-0", 0],
    ["client-1", 1],
    ["db-0", 0],
    ["db-1", 0],
  ]);
  expect(bands.flatMap((band) => (band.type === "heading" ? [band.title] : []))).toEqual([
    "Another update",
    "This write",
    "Another update",
  ]);
});

it("says that a dropped message never arrived", () => {
  expect(labelOf(row(1, "copy", "db-1", { from: "db-0" }))).toBe("copy never arrived");
  expect(labelOf(row(1, "copy", "db-1", { from: "db-0", sentSeconds: 0 }))).toBe("copy");
});

it("shows a time with four decimals, however many it has", () => {
  expect(timeOfDay("2026-01-01T03:05:30Z")).toBe("03:05:30.0000");
  expect(timeOfDay("2026-01-01T03:05:30.415987654Z")).toBe("03:05:30.4159");
});

it("fits a low pane with closer rows, then at a smaller scale, but stays legible", () => {
  const { height } = layOut(DIAGRAM, 600);
  const drawn = (room: number) => {
    const { layout, scale } = fit(DIAGRAM, 600, room);
    return { scale, height: Math.round(layout.height * scale) };
  };

  expect(drawn(height + 100)).toEqual({ scale: 1, height });
  expect(drawn(height - 12)).toEqual({ scale: 1, height: height - 12 });
  expect(drawn(height - 50).height).toBe(height - 50);
  expect(drawn(50).scale).toBe(0.75);
});
