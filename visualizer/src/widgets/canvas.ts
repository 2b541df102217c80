/** Clears a canvas and sizes it in CSS pixels, at the device's resolution. */
export function prepareCanvas(
  element: HTMLCanvasElement | null,
  width: number,
  height: number,
): CanvasRenderingContext2D | undefined {
  const canvas = element?.getContext("2d");
  if (!element || !canvas) {
    return undefined;
  }
  const ratio = devicePixelRatio;
  element.width = Math.round(width * ratio);
  element.height = Math.round(height * ratio);
  element.style.width = `${width}px`;
  element.style.height = `${height}px`;
  canvas.setTransform(ratio, 0, 0, ratio, 0, 0);
  return canvas;
}
