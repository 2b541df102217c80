import { describe, expect, it } from "vitest";
import type { Machine } from "../../state/cluster-map";
import { endActions, linkActions, nodeActions } from "./actions";
import { captionsOf, divisionOf } from "./division";
import { draw } from "./drawing";
import { type Figure, systemsOf } from "./figures";
import { type Box, contains, distance, overlap, type Size } from "./geometry";
import { remarksOf, userCopyOf } from "./labels";
import { dotsAt, streamsOf } from "./messages";
import { boxesOf } from "./ring";
import { pointAt, routeAt } from "./routes";
import { lineHeightOf, rowsOf } from "./scales";
import type { FaultyLink, Scene } from "./scene";
import type { Seat } from "./seats";
import { node } from "./test-node";
import { hubOf, wiresOf } from "./wires";

const namesOf = (count: number) => Array.from({ length: count }, (_, i) => `etcd-${i}`);

const pairsOf = (names: readonly string[]) =>
  names.flatMap((from) => names.filter((to) => to !== from).map((to) => ({ from, to })));

const cut = (link: { from: string; to: string }): FaultyLink => ({
  ...link,
  cut: true,
  delaySeconds: 0,
  lossRatio: 0,
});

const lossy = (link: { from: string; to: string }): FaultyLink => ({
  ...cut(link),
  cut: false,
  lossRatio: 0.3,
});

const across = (names: readonly string[], minority: readonly string[]) =>
  pairsOf(names).filter(({ from, to }) => minority.includes(from) !== minority.includes(to));

/** A trainer's scene, in which each direction has carried 100 messages or lost its share of them. */
function sceneOf(nodes: Machine[], links: FaultyLink[]): Scene {
  const connections = pairsOf(nodes.map(({ name }) => name)).map((pair) => {
    const fault = links.find(({ from, to }) => from === pair.from && to === pair.to);
    const lostPackets = 100 * (fault?.cut ? 1 : (fault?.lossRatio ?? 0));
    return { ...pair, delivered: 100 - lostPackets, dropped: 0, lostPackets };
  });
  const clients = [{ name: "client-0", region: "eu-west" }];
  const picture = { clients, connections, silentLeaders: [], windowSeconds: 4 };
  return { virtualSeconds: 10, nodes, links, picture };
}

function voters(count: number): Machine[] {
  const names = namesOf(count);
  return names.map((name, i) => {
    const role = i === 0 ? "leader" : "follower";
    return node(name, [], {
      consensus: { role, term: 2, commitIndex: 9, leader: "etcd-0", voters: names },
    });
  });
}

function drawn(scene: Scene, room: Size = { width: 1000, height: 500 }) {
  const drawing = draw(scene, room);
  const figures = drawing.layout.seats.map(({ figure }) => figure);
  return { ...drawing, figures, wires: wiresOf(scene, figures, drawing.division) };
}

const captionTexts = (scene: Scene) =>
  systemsOf(scene.nodes)
    .flatMap((system) => captionsOf(system, divisionOf(scene)))
    .map(({ text }) => text);

const faultsOf = (scene: Scene) =>
  drawn(scene).wires.flatMap(({ id, fault }) => (fault === "" ? [] : `${id}: ${fault}`));

/** The dots of many frames. */
const filmOf = (scene: Scene) => {
  const streams = streamsOf(drawn(scene).routes);
  return Array.from({ length: 200 }, (_, frame) => dotsAt(streams, frame * 0.37)).flat();
};

describe("the picture", () => {
  it("says which side of a partition has a majority", () => {
    const scene = sceneOf(voters(5), across(namesOf(5), ["etcd-0", "etcd-1"]).map(cut));
    expect(captionTexts(scene)).toEqual(["3 of 5, a majority", "2 of 5, no majority"]);
    expect(drawn(scene).wires.filter(({ isPartitioned }) => isPartitioned)).toHaveLength(6);
  });

  it("says what is left after the loss of a server", () => {
    const down = node("etcd-0", [], { status: "down" });
    const textsOf = (nodes: Machine[]) => captionTexts(sceneOf(nodes, []));
    expect(textsOf(voters(3))).toEqual([]);
    expect(textsOf([down, ...voters(3).slice(1)])).toEqual(["2 of 3, a majority"]);
    const mysql = { role: "mysql", roleLabel: "mysql" };
    const replica = node("mysql-1", [], { ...mysql, replicationRole: "replica" });
    expect(textsOf([{ ...down, ...mysql, name: "mysql-0" }, replica])).toEqual([
      "1 of 2, no primary",
    ]);
  });

  it("points out the node at which faulty links meet, but neither end of a single one", () => {
    const hub = (links: FaultyLink[]) => hubOf(drawn(sceneOf(voters(4), links)).wires)?.id;
    expect(hub(across(namesOf(4), ["etcd-2"]).map(lossy))).toBe("etcd-2");
    expect(hub(pairsOf(namesOf(2)).map(lossy))).toBeUndefined();
  });

  it("shows only a key that the user has written or chosen", () => {
    const member = node("etcd-0", [], { copy: { key: "color", values: ["green"] } });
    const group = { role: "etcd", writeRule: "" };
    const copyWith = (groups: NonNullable<Scene["groups"]>) =>
      userCopyOf({ ...sceneOf([member], []), groups }, member);
    expect(copyWith([group])).toBeUndefined();
    expect(copyWith([{ ...group, key: "color" }])?.values).toEqual(["green"]);
  });

  it("takes a click for the nearest link, and one far from all for none", () => {
    const { routes } = drawn(sceneOf(voters(5), []));
    for (const route of routes) {
      expect(routeAt(routes, pointAt(route, 0.25))).toBe(route);
    }
    expect(routeAt(routes, { x: 0, y: 0 })).toBeUndefined();
  });

  it("names the direction of a fault that has only one", () => {
    const there = { from: "etcd-0", to: "etcd-1" };
    const back = { from: "etcd-1", to: "etcd-0" };
    expect(faultsOf(sceneOf(voters(3), [lossy(there), lossy(back)]))).toEqual([
      "etcd-0 etcd-1: 30 % loss",
    ]);
    expect(faultsOf(sceneOf(voters(3), [cut(back)]))).toEqual([
      "etcd-0 etcd-1: Cut only toward etcd-0",
    ]);
    const towardOf = (links: FaultyLink[]) => drawn(sceneOf(voters(3), links)).wires[0]?.toward?.id;
    expect([[there], [back], [there, back]].map((links) => towardOf(links.map(lossy)))).toEqual([
      "etcd-1",
      "etcd-0",
      undefined,
    ]);
  });

  it("labels a fault of many links only where that covers no other label", () => {
    const links = pairsOf(namesOf(5)).map(lossy);
    const { routes } = drawn(sceneOf(voters(5), links), { width: 450, height: 300 });
    const labels = routes
      .filter(({ hasLabel }) => hasLabel)
      .map((route) => ({ ...pointAt(route, route.faultAt), width: 64, height: 18 }));
    expect(labels.length).toBeGreaterThan(0);
    expect(labels.filter((a) => labels.some((b) => a !== b && overlap(a, b)))).toEqual([]);
  });

  it("does not call the links of a machine without power a partition", () => {
    const nodes = [node("etcd-0", [], { status: "off" }), ...voters(3).slice(1)];
    const scene = sceneOf(nodes, across(namesOf(3), ["etcd-0"]).map(cut));
    expect(drawn(scene).areas).toEqual([]);
    expect(drawn(scene).wires.map(({ state }) => state)).toEqual(["dead", "dead", "healthy"]);
  });

  it("shows on-call only the contact that nodes report as lost, and no messages", () => {
    const nodes = [node("etcd-0", ["etcd-1"]), node("etcd-1", []), node("etcd-2", [])];
    const picture = { clients: [], connections: pairsOf(namesOf(3)), silentLeaders: [] };
    const scene = { virtualSeconds: 10, nodes, picture };
    expect(faultsOf(scene)).toEqual(["etcd-0 etcd-1: No contact"]);
    expect(filmOf(scene)).toEqual([]);
  });

  it("loses messages only on a link that loses them, and as often", () => {
    expect(filmOf(sceneOf(voters(3), [])).filter(({ isLost }) => isLost)).toEqual([]);
    const film = filmOf(sceneOf(voters(2), pairsOf(namesOf(2)).map(lossy)));
    // A message that is lost halfway shows as lost for half of its trip.
    expect(film.filter(({ isLost }) => isLost).length / film.length).toBeCloseTo(0.15, 1);
  });

  it("lets neighbors of a large cluster share a figure, and names the nodes that stand out", () => {
    const nodes = voters(50).map((each) =>
      each.name === "etcd-7" ? { ...each, clockOffsetSeconds: -30 } : each,
    );
    const scene = sceneOf(nodes, across(namesOf(50), ["etcd-9"]).map(lossy));
    const { figures, facts, troubled, routes } = drawn(scene);
    expect(figures.length).toBeLessThanOrEqual(25);
    expect(
      remarksOf({ name: "etcd", servers: nodes }, facts).map(({ line, names }) => [
        line.text,
        names,
      ]),
    ).toEqual([
      ["leader", ["etcd-0"]],
      ["30s behind", ["etcd-7"]],
    ]);
    expect([...troubled].map(({ names }) => names.includes("etcd-9"))).toEqual([true]);
    expect(routes.filter(({ hasLabel }) => hasLabel).length).toBeLessThanOrEqual(8);
    expect(dotsAt(streamsOf(routes), 0).length).toBeLessThanOrEqual(80);
  });

  it("gives each system a frame, and each service of a role", () => {
    const named = (role: string, roleLabel: string, names: string[]) =>
      names.map((name) => node(name, [], { role, roleLabel }));
    const nodes = [
      ...named("postgres", "PostgreSQL", ["postgres-0", "postgres-1"]),
      ...named("service", "service", ["web-0", "web-1", "orders-0"]),
    ];
    const { frames } = drawn(sceneOf(nodes, [])).layout;
    expect(frames.map(({ system, seats }) => `${system.name} ${seats.length}`)).toEqual([
      "PostgreSQL 2",
      "web 2",
      "orders 1",
    ]);
  });

  it("moves no node when a clock goes wrong or the leader stops", () => {
    const placesOf = (nodes: Machine[], silentLeaders: { name: string; role: "leader" }[] = []) => {
      const picture = { clients: [], connections: [], silentLeaders };
      return drawn({ ...sceneOf(nodes, []), picture }).layout.seats.map(({ x, y }) => [x, y]);
    };
    const others = voters(5).slice(1);
    const before = placesOf(voters(5));
    expect(placesOf([node("etcd-0", [], { clockOffsetSeconds: -30 }), ...others])).toEqual(before);
    const down = node("etcd-0", [], { status: "off" });
    expect(placesOf([down, ...others], [{ name: "etcd-0", role: "leader" }])).toEqual(before);
  });

  it("moves no member of a cluster that splits, although their labels grow", () => {
    const names = ["pekko-0", "pekko-1", "pekko-2", "pekko-3", "pekko-4"];
    const layoutOf = (clusters: string[][]) => {
      const nodes = clusters.flatMap((members) =>
        members.map((name, i) => {
          const singletons = i === 0 ? ["invoicer", "coordinator"] : [];
          const member = { status: "up", leader: i === 0, members, singletons };
          return node(name, [], { role: "pekko", roleLabel: "Pekko", member });
        }),
      );
      return drawn(sceneOf(nodes, across(names, clusters[1] ?? []).map(cut))).layout;
    };
    const [whole, split] = [layoutOf([names]), layoutOf([names.slice(0, 3), names.slice(3)])];
    expect(split.seats[3]?.lines.map(({ text }) => text)).toContain("2 singletons duplicated");
    expect(split.seats.map(({ x, y }) => [x, y])).toEqual(whole.seats.map(({ x, y }) => [x, y]));
  });

  it("scrolls in a room that is too small, and draws a map without servers", () => {
    const { layout } = drawn(sceneOf(voters(5), []), { width: 40, height: 0 });
    expect(layout.seats).toHaveLength(6);
    expect(layout.width).toBeGreaterThan(40);
    expect(drawn(sceneOf([], [])).figures.map(({ id }) => id)).toEqual(["client-0"]);
  });

  it("offers commands that fit the state, and the end of each active fault", () => {
    const scene = sceneOf(voters(3), pairsOf(namesOf(2)).map(cut));
    const [first, second] = drawn(scene).wires.map(linkActions);
    expect(first).toEqual([]);
    expect(second?.[0]).toEqual([
      "Cut it",
      "chaos network partition --peers etcd-2 --nodes etcd-0",
    ]);
    expect(nodeActions(node("etcd-0", [], { status: "off" }))).toEqual([]);
    const fault = { entry: "", command: "", text: "pause", nodes: ["etcd-0"], from: 1 };
    const faults = [
      { ...fault, id: "over", to: 2 },
      { ...fault, id: "active", to: null },
      { ...fault, id: "elsewhere", to: null, nodes: ["etcd-1"] },
    ];
    expect(endActions(faults, ["etcd-0"])).toEqual([
      ['End the fault "pause"', "chaos end --id active"],
    ]);
  });
});

/** A cluster with random zones, states, clocks, a partition and lossy links, in a random room. */
function randomScene(seed: number) {
  let state = seed * 7919;
  const below = (limit: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const count = 2 + below(seed % 5 === 0 ? 30 : 8);
  const stores = Array.from({ length: below(5) }, (_, i) =>
    node(`store-${i}`, [], { role: "store", roleLabel: "store" }),
  );
  const nodes = [...voters(count), ...stores].map((each): Machine => ({
    ...each,
    region: `zone-${below(3)}`,
    status: below(8) === 0 ? "down" : "running",
    clockOffsetSeconds: below(6) === 0 ? below(20) - 10 : 0,
  }));
  const minority = namesOf(count).filter(() => seed % 3 !== 0 && below(3) === 0);
  const sameSide = pairsOf(namesOf(count).filter((name) => !minority.includes(name)));
  const links = [
    ...across(namesOf(count), minority).map(cut),
    ...sameSide.filter(() => below(20) === 0).map(lossy),
  ];
  const room = { width: 450 + below(650), height: 262 + below(420) };
  return { scene: sceneOf(nodes, links), minority, room };
}

const isInside = (inner: Box, outer: Box) =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width &&
  inner.y + inner.height <= outer.y + outer.height;

describe("the picture of a random cluster", () => {
  const cases = Array.from({ length: 60 }, (_, i) => randomScene(i + 1)).map((each) => ({
    ...each,
    ...drawn(each.scene, each.room),
  }));

  it("has each machine in one figure of its system and zone, and the zones in one piece", () => {
    for (const { scene, figures, layout } of cases) {
      expect(figures.flatMap(({ names }) => names).sort()).toEqual(
        ["client-0", ...scene.nodes.map(({ name }) => name)].sort(),
      );
      for (const { system, seats } of layout.frames) {
        for (const { servers, zone } of seats.map(({ figure }) => figure)) {
          expect(servers.filter((s) => s.region !== zone || s.role !== system.name)).toEqual([]);
        }
        const zones = seats.map(({ figure }) => figure.zone);
        expect(zones.filter((zone, i) => zone !== zones[i - 1])).toEqual([...new Set(zones)]);
      }
    }
  });

  it("fills its room, and keeps circles and labels apart and inside their frames", () => {
    for (const { layout, room } of cases) {
      expect({ width: layout.width, height: layout.height }).toEqual(room);
      const boxes = layout.seats.flatMap(boxesOf);
      expect(boxes.filter((box) => boxes.some((b) => b !== box && overlap(box, b)))).toEqual([]);
      const outside = [...boxes, ...layout.frames].filter(
        (b) => !isInside(b, { x: 0, y: 0, ...room }),
      );
      expect(outside).toEqual([]);
      for (const frame of layout.frames) {
        expect(frame.seats.flatMap(boxesOf).filter((box) => !isInside(box, frame))).toEqual([]);
      }
    }
  });

  it("has room for the whole text of each label", () => {
    for (const { seats, scale } of cases.map(({ layout }) => layout)) {
      const overfull = seats.filter(
        ({ label, lines }) =>
          label && rowsOf(lines, label.width, scale) * lineHeightOf(scale) > label.height,
      );
      expect(overfull).toEqual([]);
    }
  });

  it("keeps the links of a ring with labels clear of its other circles", () => {
    for (const { layout, routes } of cases) {
      const circles = layout.seats.filter(({ label }) => label);
      const points = routes
        .filter(({ isInner }) => isInner)
        .flatMap((route) => [0.1, 0.3, 0.5, 0.7, 0.9].map((t) => pointAt(route, t)));
      const crossed = circles.filter((seat) =>
        points.some((at) => distance(at, seat) < seat.radius),
      );
      expect(crossed).toEqual([]);
    }
  });

  it("keeps every node in its place when it is cut off", () => {
    const placesOf = ({ seats }: { seats: readonly Seat[] }) =>
      seats.map(({ figure, x, y }) => ({ names: figure.names, x, y }));
    for (const { scene, layout, room } of cases) {
      expect(placesOf(layout)).toEqual(placesOf(draw(sceneOf(scene.nodes, []), room).layout));
    }
  });

  it("draws a border around exactly the servers that are cut off from a majority", () => {
    for (const { scene, layout, areas, minority } of cases) {
      const members = scene.nodes.filter(({ role }) => role === "etcd");
      const running = members.filter(({ status }) => status === "running").map(({ name }) => name);
      const sideOf = (name: string) =>
        running.filter((other) => minority.includes(other) === minority.includes(name));
      const isDivided = running.some((name) => sideOf(name).length < running.length);
      const isLost = (name: string) =>
        isDivided && running.includes(name) && 2 * sideOf(name).length <= members.length;
      for (const seat of layout.seats) {
        const borders = areas.filter(
          ({ isCutOff, shapes }) => isCutOff && shapes.some((shape) => contains(shape, seat)),
        );
        expect(borders).toHaveLength(Number(seat.figure.names.some(isLost)));
      }
      const hasMajority = running.some((name) => 2 * sideOf(name).length > members.length);
      if (isDivided) {
        expect(captionTexts(scene).some((text) => text.endsWith(", a majority"))).toBe(hasMajority);
      }
    }
    expect(cases.filter(({ areas }) => areas.length > 0).length).toBeGreaterThan(20);
  });

  it("shows every lossy link between running servers, and no fault on another", () => {
    for (const { scene, figures, routes, troubled } of cases) {
      const figureOf = (name: string) => figures.find(({ names }) => names.includes(name));
      const isUp = (name: string) =>
        scene.nodes.some((each) => each.name === name && each.status === "running");
      const links = (scene.links ?? []).filter(({ from, to }) => isUp(from) && isUp(to));
      const keyOf = (...ends: (Figure | undefined)[]) =>
        ends
          .map((end) => end?.id ?? "")
          .sort()
          .join();
      const faulty = new Set(links.map(({ from, to }) => keyOf(figureOf(from), figureOf(to))));
      const shown = routes
        .filter(({ wire }) => wire.fault !== "")
        .map(({ wire }) => keyOf(wire.a, wire.b));
      expect(shown.filter((key) => !faulty.has(key))).toEqual([]);
      const unseen = links
        .filter((link) => !link.cut)
        .map(({ from, to }) => [figureOf(from), figureOf(to)])
        .filter((ends) => !shown.includes(keyOf(...ends)))
        .filter((ends) => !ends.every((end) => end && troubled.has(end)));
      expect(unseen).toEqual([]);
    }
  });
});
