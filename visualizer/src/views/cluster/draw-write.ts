import type { Seconds } from "../../base/time";
import { along, curve, way } from "./draw-links";
import { FONT, type Inks } from "./draw-nodes";
import type { Box, Layout } from "./layout";
import { stageOf, type Write } from "./write";

type Canvas = CanvasRenderingContext2D;

/** Nodes that are mere signs have no room for a word. */
const NARROW = 60;

/** A client's request comes down upon the node that is to write. */
export function drawArrival(
  canvas: Canvas,
  write: Write,
  share: number,
  layout: Layout,
  inks: Inks,
): void {
  const box = layout.nodes.get(write.coordinator);
  if (box) {
    const x = box.x + box.width / 2;
    const y = box.y + 4 - 40 * (1 - share);
    canvas.fillStyle = inks.accent;
    canvas.beginPath();
    canvas.moveTo(x, y);
    canvas.lineTo(x - 8, y - 13);
    canvas.lineTo(x + 8, y - 13);
    canvas.fill();
  }
}

/** A write at an instant: copies go out as squares, answers come back as rings. */
export function drawWrite(
  canvas: Canvas,
  write: Write,
  at: Seconds,
  layout: Layout,
  inks: Inks,
): void {
  const isSafe = write.quorum !== null && at >= write.quorum;
  for (const copy of write.copies) {
    const stage = stageOf(copy, write, at);
    const out = way(layout, write.coordinator, copy.to);
    const back = way(layout, copy.to, write.coordinator);
    const box = layout.nodes.get(copy.to);
    if (!out || !back || !box) {
      continue;
    }
    canvas.strokeStyle = inks.accent;
    canvas.lineWidth = 1.5;
    if (stage === "copy") {
      curve(canvas, out);
      const { x, y } = along(out, share(at, copy.sent, copy.arrived));
      canvas.fillStyle = inks.accent;
      canvas.fillRect(x - 6, y - 6, 12, 12);
    } else if (stage === "answer") {
      mark(canvas, box, inks.accent, "received", false, inks);
      curve(canvas, back);
      if (copy.heard !== null) {
        const { x, y } = along(back, share(at, copy.arrived, copy.heard));
        canvas.fillStyle = inks.panel;
        canvas.lineWidth = 3;
        canvas.beginPath();
        canvas.arc(x, y, 6, 0, 2 * Math.PI);
        canvas.fill();
        canvas.stroke();
      }
    } else if (stage === "counted") {
      mark(canvas, box, inks.ok, "✓ acked", isSafe, inks);
    } else {
      mark(canvas, box, inks.warn, "late", false, inks);
    }
  }
  const box = layout.nodes.get(write.coordinator);
  if (box) {
    const text = isSafe ? "✓ quorum" : write.quorum === null ? "no quorum" : "writing";
    const ink = isSafe ? inks.ok : write.quorum === null ? inks.alert : inks.accent;
    mark(canvas, box, ink, text, isSafe, inks);
  }
}

function share(at: Seconds, from: Seconds, to: Seconds): number {
  return Math.min(Math.max((at - from) / Math.max(to - from, 1e-9), 0), 1);
}

/** A frame around a node, whole and heavy once it is part of a quorum, with a word on its edge. */
function mark(
  canvas: Canvas,
  box: Box,
  ink: string,
  text: string,
  isLit: boolean,
  inks: Inks,
): void {
  canvas.strokeStyle = ink;
  canvas.lineWidth = isLit ? 4 : 1.5;
  canvas.setLineDash(isLit ? [] : [5, 4]);
  canvas.beginPath();
  canvas.roundRect(box.x + 1, box.y + 1, box.width - 2, box.height - 2, 6);
  canvas.stroke();
  canvas.setLineDash([]);
  if (box.width < NARROW) {
    return;
  }
  canvas.font = `600 11px ${FONT}`;
  canvas.textBaseline = "middle";
  const width = canvas.measureText(text).width + 10;
  const x = box.x + (box.width - width) / 2;
  const y = box.y + box.height - 8;
  canvas.fillStyle = isLit ? ink : inks.panel;
  canvas.lineWidth = 1;
  canvas.beginPath();
  canvas.roundRect(x, y, width, 16, 3);
  canvas.fill();
  canvas.stroke();
  canvas.fillStyle = isLit ? inks.panel : ink;
  canvas.fillText(text, x + 5, y + 8.5);
}
