import { useElementSize } from "@mantine/hooks";
import { memo, useCallback, useMemo, useState } from "react";
import { usePost } from "../../state/mutations";
import { useClock, useSandbox } from "../../state/sandbox";
import { useSelectedTime } from "../../state/selected-time";
import { CommandResult } from "../command-result";
import type { Preset } from "../fault-presets";
import styles from "./cluster-picture.module.css";
import { FigureCard, WireLabel } from "./controls";
import { hasFaultyLinks, reachesBothSides, sideCaptions, userCopyOf } from "./figures";
import { GAP_WIDTH, type Layout, layOut, styleOf } from "./layout";
import { type MemberNote, memberNotes } from "./membership";
import { MessageLayer } from "./message-layer";
import { hasWrongClock } from "./node-text";
import { routesOf } from "./routes";
import type { Scene, Step } from "./scene";
import { WireLayer } from "./wire-layer";
import { hubOf, troubledWithin, wiresOf } from "./wires";

const LINE_HEIGHT = 17;

interface PictureProps {
  scene: Scene;
  /** The message to point out. */
  step?: Step | undefined;
  selected?: string | undefined;
  select?: ((node: string | undefined) => void) | undefined;
}

/** The machines in their zones, with their links and messages. Outside drills, it injects faults. */
export function ClusterPicture(props: PictureProps) {
  const { isTrainer, isDrill, isOver } = useSandbox();
  const { state } = useClock();
  const [selectedTime] = useSelectedTime();
  const { ref, width, height } = useElementSize<HTMLDivElement>();
  const command = usePost("/api/sandboxes/{id}/commands");
  const { mutate } = command;
  const [chosen, setChosen] = useState("");
  const run = useCallback(
    ([name, line]: Preset) => {
      setChosen(name);
      mutate({ command: line });
    },
    [mutate],
  );
  const canAct = isTrainer && !isDrill && !isOver && selectedTime === undefined;
  return (
    <div className={styles.picture}>
      <div ref={ref} className={styles.room} role="group" aria-label="Picture" tabIndex={0}>
        {width > 0 && (
          <Drawing
            {...props}
            width={Math.floor(width)}
            height={Math.floor(height)}
            isMoving={state === "running" || state === "rushing"}
            run={canAct ? run : undefined}
          />
        )}
      </div>
      <div className={styles.footer}>
        {command.error && <p role="alert">{command.error.message}</p>}
        {command.data && <CommandResult title={chosen} done={command.data} />}
        {!command.data && !command.error && <Legend scene={props.scene} canAct={canAct} />}
      </div>
    </div>
  );
}

function Legend({ scene, canAct }: { scene: Scene; canAct: boolean }) {
  if (scene.links === undefined) {
    return <p className="dim">This is what the nodes report about themselves and their peers.</p>;
  }
  return (
    <p className="dim">
      {scene.picture?.windowSeconds !== undefined && (
        <>
          <i data-dot="peer">●</i> message <i data-dot="client">○</i> client request or reply{" "}
          <i data-dot="lost">✕</i> lost.{" "}
        </>
      )}
      {reachesBothSides(scene) && "Clients are not cut off. "}
      {canAct && "Click a node or a link to break it."}
    </p>
  );
}

/** Every card is as high as the fullest one. */
function cardHeightOf(scene: Scene, notes: ReadonlyMap<string, MemberNote[]>): number {
  const { nodes, picture } = scene;
  const hasWarning =
    nodes.some(hasWrongClock) || (picture?.silentLeaders.length ?? 0) > 0 || hasFaultyLinks(scene);
  const hasValue = nodes.some((node) => userCopyOf(scene, node));
  const noteLines = Math.max(0, ...[...notes.values()].map((each) => each.length));
  return 10 + LINE_HEIGHT * (2 + noteLines + Number(hasWarning) + Number(hasValue));
}

const Drawing = memo(function Drawing(
  props: PictureProps & {
    width: number;
    height: number;
    isMoving: boolean;
    /** Undefined if the user cannot inject faults. */
    run: ((action: Preset) => void) | undefined;
  },
) {
  const { scene, width, height, run } = props;
  // The ID of the figure or wire whose menu is open.
  const [open, setOpen] = useState<string>();
  const notes = useMemo(() => memberNotes(scene.nodes), [scene]);
  const { layout, routes, troubled } = useMemo(() => {
    const laidOut = layOut(scene, { width, height }, cardHeightOf(scene, notes));
    const figures = laidOut.cards.map(({ figure }) => figure);
    const wires = wiresOf(scene, figures);
    return {
      layout: laidOut,
      routes: routesOf(wires, laidOut),
      troubled: new Set([...troubledWithin(scene, figures), hubOf(wires)]),
    };
  }, [scene, notes, width, height]);
  const menus = run && { open, setOpen, run };
  return (
    <div className={styles.drawing} style={{ width: layout.width, height: layout.height }}>
      <Zones layout={layout} scene={scene} />
      <WireLayer layout={layout} routes={routes} step={props.step} choose={menus?.setOpen} />
      <MessageLayer {...layout} routes={routes} isMoving={props.isMoving && !props.step} />
      {layout.cards.map((card) => (
        <FigureCard
          key={card.figure.id}
          {...props}
          {...{ card, routes, menus }}
          isTroubled={troubled.has(card.figure)}
          notes={notes.get(card.figure.id) ?? []}
        />
      ))}
      {routes.map((route) => (
        <WireLabel key={route.wire.id} route={route} menus={menus} />
      ))}
    </div>
  );
});

function Zones({ layout, scene }: { layout: Layout; scene: Scene }) {
  const captions = useMemo(() => sideCaptions(scene), [scene]);
  return (
    <>
      {layout.bays.map((bay) => (
        <div key={`${bay.side} ${bay.zone}`} className={styles.zone} style={styleOf(bay)}>
          {bay.zone === "" ? "All zones" : `Zone ${bay.zone}`}
        </div>
      ))}
      {layout.gaps.map(({ side, x }) => (
        <b key={side} className={styles.gap} style={{ left: x }}>
          {scene.links ? "Partition" : "No contact"}
        </b>
      ))}
      {[...captions].map(([side, lines]) => {
        const bays = layout.bays.filter((bay) => bay.side === side);
        // The caption can also use the gap before its side.
        const left = Math.max(Math.min(...bays.map(({ x }) => x)) - GAP_WIDTH, 0);
        const right = Math.max(...bays.map(({ x, width }) => x + width));
        const text = lines.join(" · ");
        return (
          <p key={side} className={styles.side} style={{ left, width: right - left }} title={text}>
            {text}
          </p>
        );
      })}
    </>
  );
}
