import type { Seconds } from "../../base/time";
import { pointOnCurve, strokeCurve, linkCurve } from "./draw-links";
import { FONT, type Colors } from "./draw-nodes";
import type { Box, Layout } from "./layout";
import { stageOf, type Write } from "./write";

type Canvas = CanvasRenderingContext2D;

/** Narrower nodes have no space for a label. */
const MIN_LABEL_WIDTH = 60;

/** Draws a client request arriving at the coordinator. */
export function drawArrival(
  canvas: Canvas,
  write: Write,
  progress: number,
  layout: Layout,
  colors: Colors,
): void {
  const box = layout.nodes.get(write.coordinator);
  if (box) {
    const x = box.x + box.width / 2;
    const y = box.y + 4 - 40 * (1 - progress);
    canvas.fillStyle = colors.accent;
    canvas.beginPath();
    canvas.moveTo(x, y);
    canvas.lineTo(x - 8, y - 13);
    canvas.lineTo(x + 8, y - 13);
    canvas.fill();
  }
}

/** Draws a write at a time: replication requests as squares, acknowledgments as rings. */
export function drawWrite(
  canvas: Canvas,
  write: Write,
  at: Seconds,
  layout: Layout,
  colors: Colors,
): void {
  const hasQuorum = write.quorum !== null && at >= write.quorum;
  for (const copy of write.copies) {
    const stage = stageOf(copy, write, at);
    const out = linkCurve(layout, write.coordinator, copy.to);
    const back = linkCurve(layout, copy.to, write.coordinator);
    const box = layout.nodes.get(copy.to);
    if (!out || !back || !box) {
      continue;
    }
    canvas.strokeStyle = colors.accent;
    canvas.lineWidth = 1.5;
    if (stage === "copy") {
      strokeCurve(canvas, out);
      const { x, y } = pointOnCurve(out, fraction(at, copy.sent, copy.arrived));
      canvas.fillStyle = colors.accent;
      canvas.fillRect(x - 6, y - 6, 12, 12);
    } else if (stage === "answer") {
      drawFrame(canvas, box, colors.accent, "received", false, colors);
      strokeCurve(canvas, back);
      if (copy.heard !== null) {
        const { x, y } = pointOnCurve(back, fraction(at, copy.arrived, copy.heard));
        canvas.fillStyle = colors.panel;
        canvas.lineWidth = 3;
        canvas.beginPath();
        canvas.arc(x, y, 6, 0, 2 * Math.PI);
        canvas.fill();
        canvas.stroke();
      }
    } else if (stage === "counted") {
      drawFrame(canvas, box, colors.ok, "✓ acked", hasQuorum, colors);
    } else {
      drawFrame(canvas, box, colors.warn, "late", false, colors);
    }
  }
  const box = layout.nodes.get(write.coordinator);
  if (box) {
    const text = hasQuorum ? "✓ quorum" : write.quorum === null ? "no quorum" : "writing";
    const color = hasQuorum ? colors.ok : write.quorum === null ? colors.alert : colors.accent;
    drawFrame(canvas, box, color, text, hasQuorum, colors);
  }
}

function fraction(at: Seconds, from: Seconds, to: Seconds): number {
  return Math.min(Math.max((at - from) / Math.max(to - from, 1e-9), 0), 1);
}

/** Draws a labeled frame around a node, solid once the node is part of a quorum. */
function drawFrame(
  canvas: Canvas,
  box: Box,
  color: string,
  text: string,
  isSolid: boolean,
  colors: Colors,
): void {
  canvas.strokeStyle = color;
  canvas.lineWidth = isSolid ? 4 : 1.5;
  canvas.setLineDash(isSolid ? [] : [5, 4]);
  canvas.beginPath();
  canvas.roundRect(box.x + 1, box.y + 1, box.width - 2, box.height - 2, 6);
  canvas.stroke();
  canvas.setLineDash([]);
  if (box.width < MIN_LABEL_WIDTH) {
    return;
  }
  canvas.font = `600 11px ${FONT}`;
  canvas.textBaseline = "middle";
  const width = canvas.measureText(text).width + 10;
  const x = box.x + (box.width - width) / 2;
  const y = box.y + box.height - 8;
  canvas.fillStyle = isSolid ? color : colors.panel;
  canvas.lineWidth = 1;
  canvas.beginPath();
  canvas.roundRect(x, y, width, 16, 3);
  canvas.fill();
  canvas.stroke();
  canvas.fillStyle = isSolid ? colors.panel : color;
  canvas.fillText(text, x + 5, y + 8.5);
}
