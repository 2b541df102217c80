import { describe, expect, it } from "vitest";
import type { Machine } from "../../state/cluster-map";
import { endActions, linkActions, nodeActions } from "./actions";
import { figuresOf, sideCaptions, userCopyOf } from "./figures";
import { type Box, layOut } from "./layout";
import { dotsAt } from "./messages";
import { pointAt, routeAt, routesOf } from "./routes";
import type { FaultyLink, Scene } from "./scene";
import { node } from "./test-node";
import { hubOf, troubledWithin, wiresOf } from "./wires";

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

function drawn(scene: Scene, width = 1000) {
  const layout = layOut(scene, { width, height: 280 }, 60);
  const figures = layout.cards.map(({ figure }) => figure);
  const wires = wiresOf(scene, figures);
  return { layout, figures, wires, routes: routesOf(wires, layout) };
}

const faultsOf = (scene: Scene) =>
  drawn(scene).wires.flatMap(({ id, fault }) => (fault === "" ? [] : `${id}: ${fault}`));

/** The dots of many frames. */
const filmOf = (scene: Scene) => {
  const { routes } = drawn(scene);
  return Array.from({ length: 200 }, (_, frame) => dotsAt(routes, frame * 0.37)).flat();
};

describe("the picture", () => {
  it("says which side of a partition has a majority", () => {
    const scene = sceneOf(voters(5), across(namesOf(5), ["etcd-0", "etcd-1"]).map(cut));
    expect([...sideCaptions(scene).values()]).toEqual([
      ["etcd: 3 of 5, a majority"],
      ["etcd: 2 of 5, no majority"],
    ]);
    expect(drawn(scene).wires.filter(({ isInGap }) => isInGap)).toHaveLength(6);
  });

  it("says what is left after the loss of a server", () => {
    const down = node("etcd-0", [], { status: "down" });
    const captionsOf = (nodes: Machine[]) => [...sideCaptions(sceneOf(nodes, [])).values()].flat();
    expect(captionsOf(voters(3))).toEqual([]);
    expect(captionsOf([down, ...voters(3).slice(1)])).toEqual(["etcd: 2 of 3, a majority"]);
    const mysql = { role: "mysql", roleLabel: "mysql" };
    const replica = node("mysql-1", [], { ...mysql, replicationRole: "replica" });
    expect(captionsOf([{ ...down, ...mysql }, replica])).toEqual(["mysql: 1 of 2, no primary"]);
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
  });

  it("does not call the links of a machine without power a partition", () => {
    const nodes = [node("etcd-0", [], { status: "off" }), ...voters(3).slice(1)];
    const scene = sceneOf(nodes, across(namesOf(3), ["etcd-0"]).map(cut));
    expect(drawn(scene).layout.gaps).toEqual([]);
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

  it("groups a large cluster, except the nodes that stand out", () => {
    const nodes = voters(50).map((each) =>
      each.name === "etcd-7" ? { ...each, clockOffsetSeconds: -30 } : each,
    );
    const { figures } = drawn(sceneOf(nodes, across(namesOf(50), ["etcd-9"]).map(lossy)));
    expect(figures.map(({ id, names }) => `${id} ×${names.length}`).sort()).toEqual([
      "client-0 ×1",
      "etcd-0 ×1",
      "etcd-1 ×47",
      "etcd-7 ×1",
      "etcd-9 ×1",
    ]);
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

/** A cluster with random zones, states, clocks, a partition and lossy links. */
function randomScene(seed: number) {
  let state = seed * 7919;
  const below = (limit: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const count = 2 + below(seed % 4 === 0 ? 30 : 8);
  const nodes = voters(count).map((each): Machine => ({
    ...each,
    region: `zone-${below(3)}`,
    status: below(8) === 0 ? "down" : "running",
    clockOffsetSeconds: below(6) === 0 ? below(20) - 10 : 0,
  }));
  const minority = namesOf(count).filter(() => seed % 2 === 0 && below(3) === 0);
  const sameSide = pairsOf(namesOf(count).filter((name) => !minority.includes(name)));
  const links = [
    ...across(namesOf(count), minority).map(cut),
    ...sameSide.filter(() => below(20) === 0).map(lossy),
  ];
  return { scene: sceneOf(nodes, links), minority, width: 480 + below(900) };
}

const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe("the picture of a random cluster", () => {
  const cases = Array.from({ length: 60 }, (_, i) => randomScene(i + 1)).map((each) => ({
    ...each,
    ...drawn(each.scene, each.width),
  }));

  it("has each machine on one card, whose text is true of it", () => {
    for (const { scene, figures } of cases) {
      expect(figures.flatMap(({ names }) => names).sort()).toEqual(
        figuresOf(scene, "none")
          .map(({ id }) => id)
          .sort(),
      );
      for (const { servers, zone } of figures) {
        const facts = servers.map((each) =>
          [each.status, each.consensus?.role, Math.sign(each.clockOffsetSeconds ?? 0)].join(),
        );
        expect(new Set(facts).size).toBeLessThanOrEqual(1);
        expect(servers.filter(({ region }) => zone !== "" && region !== zone)).toEqual([]);
      }
    }
  });

  it("keeps cards apart, inside the picture and clear of links", () => {
    for (const { layout, routes } of cases) {
      const points = routes.flatMap((route) => [0.1, 0.5, 0.9].map((t) => pointAt(route, t)));
      for (const card of layout.cards) {
        expect(layout.cards.filter((other) => overlap(card, other))).toEqual([card]);
        expect(card.x >= 0 && card.x + card.width <= layout.width).toBe(true);
        expect(points.filter((at) => overlap(card, { ...at, width: 0, height: 0 }))).toEqual([]);
      }
    }
  });

  it("has a gap between running servers exactly if the partition separates them", () => {
    for (const { layout, minority } of cases) {
      const placed = layout.cards.flatMap(({ figure, x }) =>
        figure.servers
          .filter(({ status }) => status === "running")
          .map(({ name }) => ({
            isInMinority: minority.includes(name),
            gapsBefore: layout.gaps.filter((gap) => gap.x < x).length,
          })),
      );
      for (const { isInMinority, gapsBefore } of placed) {
        expect(placed.map((other) => other.gapsBefore === gapsBefore)).toEqual(
          placed.map((other) => other.isInMinority === isInMinority),
        );
      }
    }
    expect(cases.filter(({ layout }) => layout.gaps.length > 0).length).toBeGreaterThan(10);
  });

  it("shows every fault between running servers, and no other", () => {
    for (const { scene, figures, wires } of cases) {
      const idOf = (name: string) => figures.find(({ names }) => names.includes(name))?.id ?? "";
      const isUp = (name: string) =>
        scene.nodes.some((each) => each.name === name && each.status === "running");
      const expected = (scene.links ?? [])
        .filter(({ from, to }) => isUp(from) && isUp(to))
        .map(({ from, to }) => [idOf(from), idOf(to)].sort().join());
      const shown = [
        ...wires.filter(({ fault }) => fault !== "").map(({ a, b }) => [a.id, b.id].sort().join()),
        ...[...troubledWithin(scene, figures)].map(({ id }) => [id, id].join()),
      ];
      expect(new Set(shown)).toEqual(new Set(expected));
    }
  });
});
