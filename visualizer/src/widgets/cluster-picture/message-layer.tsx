import { useComputedColorScheme } from "@mantine/core";
import { useReducedMotion } from "@mantine/hooks";
import { useEffect, useMemo, useRef } from "react";
import { readColors } from "../../base/palette";
import { prepareCanvas } from "../canvas";
import styles from "./cluster-picture.module.css";
import type { Layout } from "./layout";
import { type Dot, dotsAt, streamsOf } from "./messages";
import type { Route } from "./routes";

const COLORS = ["accent", "ok", "alert"] as const;

/** The corners of a message between servers: how far each is ahead of its center, and aside. */
const ARROWHEAD = [
  [5, 0],
  [-4, 4],
  [-2, 0],
  [-4, -4],
] as const;

/** Draws the messages. They stand still while time does, and if the user prefers reduced motion. */
export function MessageLayer(props: {
  routes: readonly Route[];
  layout: Layout;
  isMoving: boolean;
}) {
  const { routes, layout } = props;
  const prefersStill = useReducedMotion(false, { getInitialValueInEffect: false });
  const streams = useMemo(() => streamsOf(routes), [routes]);
  const isMoving = props.isMoving && streams.length > 0 && !prefersStill;
  const scheme = useComputedColorScheme();
  const element = useRef<HTMLCanvasElement>(null);
  const seconds = useRef(0);

  useEffect(() => {
    const { width, height, seats } = layout;
    const texts = seats.flatMap(({ text }) => text ?? []);
    const canvas = prepareCanvas(element.current, width, height);
    if (!canvas) {
      return undefined;
    }
    const colors = readColors(canvas.canvas, COLORS);
    const origin = performance.now() - 1000 * seconds.current;
    let frame = 0;
    const draw = () => {
      canvas.clearRect(0, 0, width, height);
      for (const dot of dotsAt(streams, seconds.current)) {
        drawDot(canvas, dot, colors);
      }
      // Messages pass behind the labels.
      for (const text of texts) {
        canvas.clearRect(text.x, text.y, text.width, text.height);
      }
      if (isMoving) {
        seconds.current = (performance.now() - origin) / 1000;
        frame = requestAnimationFrame(draw);
      }
    };
    draw();
    return () => {
      cancelAnimationFrame(frame);
    };
  }, [streams, layout, isMoving, scheme]);

  return <canvas ref={element} className={styles.messages} aria-hidden />;
}

function drawDot(
  canvas: CanvasRenderingContext2D,
  { x, y, heading, isLost, isOfClient, opacity }: Dot,
  colors: Record<(typeof COLORS)[number], string>,
): void {
  canvas.globalAlpha = opacity;
  canvas.beginPath();
  if (isLost) {
    canvas.strokeStyle = colors.alert;
    canvas.lineWidth = 2.5;
    canvas.moveTo(x - 5, y - 5);
    canvas.lineTo(x + 5, y + 5);
    canvas.moveTo(x + 5, y - 5);
    canvas.lineTo(x - 5, y + 5);
    canvas.stroke();
  } else if (isOfClient) {
    canvas.strokeStyle = colors.ok;
    canvas.lineWidth = 1.5;
    canvas.arc(x, y, 3, 0, 2 * Math.PI);
    canvas.stroke();
  } else {
    canvas.fillStyle = colors.accent;
    for (const [ahead, aside] of ARROWHEAD) {
      canvas.lineTo(
        x + ahead * heading.x - aside * heading.y,
        y + ahead * heading.y + aside * heading.x,
      );
    }
    canvas.fill();
  }
}
