import { useElementSize } from "@mantine/hooks";
import { memo, type ReactNode, useMemo, useState } from "react";
import type { Preset } from "../fault-presets";
import styles from "./cluster-picture.module.css";
import { FigureButton, WireLabel } from "./controls";
import { draw, type Drawing } from "./drawing";
import { FrameText } from "./frames";
import { Ground } from "./ground";
import { Legend, legendHeightOf } from "./legend";
import { MessageLayer } from "./message-layer";
import { lineHeightOf } from "./scales";
import type { Scene, Step } from "./scene";
import { WireLayer } from "./wire-layer";

/** What the picture points out. */
export interface Focus {
  step?: Step | undefined;
  selected?: string | undefined;
  select?: ((node: string | undefined) => void) | undefined;
}

interface SceneProps extends Focus {
  scene: Scene;
  isMoving?: boolean;
  /** Undefined if the user cannot inject faults. */
  run?: ((action: Preset) => void) | undefined;
}

/**
 * The systems of a map, with their links and messages. It fills its parent, which needs a height,
 * and it needs no sandbox. A `notice` replaces most of the legend.
 */
export function ScenePicture({ notice, ...props }: SceneProps & { notice?: ReactNode }) {
  const { scene } = props;
  const { ref, ...size } = useElementSize<HTMLDivElement>();
  const width = Math.floor(size.width);
  const legendHeight = legendHeightOf(scene, width);
  const height = Math.max(Math.floor(size.height) - legendHeight, 0);
  const drawing = useMemo(
    () => (width > 0 ? draw(scene, { width, height }) : undefined),
    [scene, width, height],
  );
  return (
    <div ref={ref} className={styles.picture}>
      <div
        className={styles.room}
        role="group"
        aria-label="Picture"
        tabIndex={0}
        style={{ height }}
      >
        {drawing && <Layers {...props} drawing={drawing} />}
      </div>
      <div className={styles.footer} style={{ minHeight: legendHeight }}>
        {drawing && <Legend {...{ scene, drawing, notice }} canAct={props.run !== undefined} />}
      </div>
    </div>
  );
}

const Layers = memo(function Layers(props: SceneProps & { drawing: Drawing }) {
  const { scene, drawing, step, run } = props;
  const { layout, routes } = drawing;
  const { width, height, scale } = layout;
  // The ID of the figure or wire whose menu is open.
  const [open, setOpen] = useState<string>();
  const menus = run && { open, setOpen, run };
  const type = { fontSize: `var(--text-${scale.text})`, lineHeight: `${lineHeightOf(scale)}px` };
  return (
    <div className={styles.drawing} style={{ width, height, ...type }} data-roomy={scale.isRoomy}>
      <Ground drawing={drawing} />
      <WireLayer layout={layout} routes={routes} step={step} choose={menus?.setOpen} />
      <MessageLayer {...{ layout, routes }} isMoving={props.isMoving === true && !step} />
      {layout.frames.map((frame) => (
        <FrameText
          key={frame.system.servers[0]?.name}
          {...{ frame, drawing }}
          isReport={!scene.links}
        />
      ))}
      {layout.seats.map((seat) => (
        <FigureButton key={seat.figure.id} {...props} {...{ seat, menus }} />
      ))}
      {routes.map((route) => (
        <WireLabel key={route.wire.id} route={route} menus={menus} />
      ))}
    </div>
  );
});
