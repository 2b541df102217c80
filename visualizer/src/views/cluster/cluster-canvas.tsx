import { useComputedColorScheme } from "@mantine/core";
import { useElementSize } from "@mantine/hooks";
import { type KeyboardEvent, useEffect, useMemo, useRef } from "react";
import { inks as readInks } from "../../base/palette";
import { virtualTime } from "../../state/clock";
import { useClock } from "../../state/sandbox";
import { prepareCanvas } from "../../widgets/canvas";
import type { Machine } from "./cluster-map";
import styles from "./cluster.module.css";
import { drawBadLinks, drawMessages, drawMisses, markBadLinks } from "./draw-links";
import { drawNode, drawRegions, INKS } from "./draw-nodes";
import { drawArrival, drawWrite } from "./draw-write";
import type { Followed } from "./followed";
import { layOut, nodeAt } from "./layout";
import { LAG_SECONDS, type Network, SLOW } from "./network";
import { neighbour } from "./neighbour";
import { cutOff, worthDrawing } from "./sides";
import { summary } from "./summary";
import { ARRIVAL_MILLIS, MOVING_MILLIS, shownInstant } from "./write";

/** The cluster on two canvases: what changes with the news, and above it what moves all the time. */
export function ClusterCanvas(props: {
  nodes: readonly Machine[];
  network: Network;
  followed: Followed | undefined;
  chosen: string | undefined;
  choose: (node: string | undefined) => void;
}) {
  const { nodes, network, followed, chosen, choose } = props;
  const { ref, width, height } = useElementSize<HTMLDivElement>();
  const still = useRef<HTMLCanvasElement>(null);
  const moving = useRef<HTMLCanvasElement>(null);
  const scheme = useComputedColorScheme();
  const clock = useClock();

  // Where nodes stand depends on who they are, not on how they are.
  const who = nodes.map((node) => `${node.name} ${node.role} ${node.region}`).join("\n");
  const layout = useMemo(() => {
    const placeable = who.split("\n").map((line) => {
      const [name = "", role = "", region = ""] = line.split(" ");
      return { name, role, region };
    });
    return layOut(placeable, width, height);
  }, [who, width, height]);

  useEffect(() => {
    const canvas = prepareCanvas(still.current, width, height);
    if (!canvas) {
      return;
    }
    const inks = readInks(canvas.canvas, INKS);
    drawRegions(canvas, layout, inks);
    const apart = cutOff(nodes);
    const misses = nodes.flatMap(({ name, misses }) => misses.map((to) => ({ from: name, to })));
    const links = worthDrawing(network.links, apart, chosen);
    drawMisses(canvas, worthDrawing(misses, apart, chosen), layout, inks);
    drawBadLinks(canvas, links, layout, inks);
    for (const node of nodes) {
      const box = layout.nodes.get(node.name);
      if (box) {
        const look = { isChosen: node.name === chosen, isCutOff: apart.has(node.name) };
        drawNode(canvas, node, box, layout.detail, look, inks);
      }
    }
    markBadLinks(canvas, links, layout, inks);
  }, [nodes, network.links, layout, chosen, width, height, scheme]);

  useEffect(() => {
    const canvas = prepareCanvas(moving.current, width, height);
    if (!canvas || (network.messages.length === 0 && !followed)) {
      return undefined;
    }
    const inks = readInks(canvas.canvas, INKS);
    let frame = 0;
    const draw = () => {
      const now = performance.now();
      const at = virtualTime(clock, now) - LAG_SECONDS * Math.min(clock.speed, SLOW);
      canvas.clearRect(0, 0, width, height);
      drawMessages(canvas, network.messages, at, layout, network.channels, inks);
      const elapsed = now - (followed?.sinceMillis ?? -Infinity);
      if (followed && elapsed < ARRIVAL_MILLIS) {
        drawArrival(canvas, followed.write, elapsed / ARRIVAL_MILLIS, layout, inks);
      } else if (followed) {
        drawWrite(canvas, followed.write, shownInstant(followed.write, elapsed), layout, inks);
      }
      const hasMessages = clock.state === "running" && network.messages.length > 0;
      if (hasMessages || elapsed < MOVING_MILLIS) {
        frame = requestAnimationFrame(draw);
      }
    };
    draw();
    return () => {
      cancelAnimationFrame(frame);
    };
  }, [network, followed, layout, clock, width, height, scheme]);

  const onKeyDown = (event: KeyboardEvent) => {
    const next = neighbour(layout.nodes, chosen, event.key);
    if (next !== undefined) {
      event.preventDefault();
      choose(next);
    }
  };
  return (
    <div ref={ref} className={styles.canvas}>
      <canvas
        ref={still}
        tabIndex={0}
        role="img"
        aria-label={`Cluster map: ${summary(nodes)}. Use the arrow keys to select a node.`}
        onKeyDown={onKeyDown}
        onClick={(event) => {
          const { offsetX, offsetY } = event.nativeEvent;
          choose(nodeAt(layout, offsetX, offsetY));
        }}
      />
      <canvas ref={moving} className={styles.moving} aria-hidden />
    </div>
  );
}
