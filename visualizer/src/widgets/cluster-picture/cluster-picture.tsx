import { Menu } from "@mantine/core";
import { useElementSize } from "@mantine/hooks";
import { memo, useMemo, useState } from "react";
import { usePost } from "../../state/mutations";
import { useClock, useSandbox } from "../../state/sandbox";
import { useSelectedTime } from "../../state/selected-time";
import { CommandResult } from "../command-result";
import { ActionMenu } from "./action-menu";
import { linkActions, nodeActions } from "./actions";
import styles from "./cluster-picture.module.css";
import { FigureText } from "./figure-text";
import { type Figure, formerRoleOf, sideCaptions } from "./figures";
import { type Box, type Card, GAP_WIDTH, type Layout, layOut } from "./layout";
import { MessageLayer } from "./message-layer";
import { hasWrongClock, isHealthy, isLeading } from "./node-text";
import { pointAt, type Route, routesOf } from "./routes";
import type { Scene, Step } from "./scene";
import { WireLayer } from "./wire-layer";
import { troubledWithin, wiresOf } from "./wires";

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
            post={canAct ? command.mutate : undefined}
          />
        )}
      </div>
      <div className={styles.footer}>
        {command.error && <p role="alert">{command.error.message}</p>}
        {command.data && <CommandResult done={command.data} />}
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
          <i data-dot="peer">●</i> message <i data-dot="client">■</i> request or reply{" "}
          <i data-dot="lost">✕</i> lost.{" "}
        </>
      )}
      {canAct && "Click a node or a link to break it."}
    </p>
  );
}

/** Every card is as high as the fullest one. */
function cardHeightOf({ nodes, picture }: Scene): number {
  const hasWarning = nodes.some(hasWrongClock) || (picture?.silentLeaders.length ?? 0) > 0;
  const hasValue = nodes.some(({ copy }) => copy !== undefined && copy.key !== "");
  return 10 + LINE_HEIGHT * (2 + Number(hasWarning) + Number(hasValue));
}

const place = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

const Drawing = memo(function Drawing(
  props: PictureProps & {
    width: number;
    height: number;
    isMoving: boolean;
    /** Undefined if the user cannot inject faults. */
    post: ((body: { command: string }) => void) | undefined;
  },
) {
  const { scene, width, height, post } = props;
  // The ID of the figure or wire whose menu is open.
  const [open, setOpen] = useState<string>();
  const { layout, routes, troubled } = useMemo(() => {
    const laidOut = layOut(scene, { width, height }, cardHeightOf(scene));
    const figures = laidOut.cards.map(({ figure }) => figure);
    return {
      layout: laidOut,
      routes: routesOf(wiresOf(scene, figures), laidOut),
      troubled: troubledWithin(scene, figures),
    };
  }, [scene, width, height]);
  const menus = post && {
    open,
    setOpen,
    run: (command: string) => {
      post({ command });
    },
  };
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
        <div key={`${bay.side} ${bay.zone}`} className={styles.zone} style={place(bay)}>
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

interface Menus {
  readonly open: string | undefined;
  readonly setOpen: (id: string | undefined) => void;
  readonly run: (command: string) => void;
}

const openStateOf = ({ open, setOpen }: Menus, id: string) => ({
  isOpen: open === id,
  setOpen: (isOpen: boolean) => {
    if (isOpen || open === id) {
      setOpen(isOpen ? id : undefined);
    }
  },
});

function conditionOf({ servers: [node] }: Figure) {
  if (!node) {
    return "client";
  }
  if (!isHealthy(node)) {
    return "failed";
  }
  return isLeading(node) ? "leading" : "healthy";
}

function FigureCard(
  props: PictureProps & {
    card: Card;
    routes: readonly Route[];
    menus: Menus | undefined;
    isTroubled: boolean;
  },
) {
  const { card, scene, menus, select } = props;
  const { figure } = card;
  const [node] = figure.servers;
  const isSelected = figure.names.includes(props.selected ?? "");
  const look = {
    className: styles.card,
    style: place(card),
    "data-node": figure.id,
    "data-condition": conditionOf(figure),
    "data-clock": node && hasWrongClock(node) ? "wrong" : undefined,
    "data-marked": isSelected || figure.names.includes(props.step?.node ?? ""),
    children: (
      <FigureText
        figure={figure}
        formerRole={formerRoleOf(scene, figure.id)}
        isTroubled={props.isTroubled}
      />
    ),
  };
  if (node && menus && figure.names.length === 1) {
    return (
      <ActionMenu
        {...openStateOf(menus, figure.id)}
        title={node.name}
        machines={figure.names}
        actions={nodeActions(node)}
        run={menus.run}
        more={<LinkItems figure={figure} routes={props.routes} menus={menus} />}
      >
        <button type="button" {...look} onClick={() => select?.(node.name)} />
      </ActionMenu>
    );
  }
  return node && select ? (
    <button
      type="button"
      {...look}
      aria-pressed={isSelected}
      onClick={() => {
        select(isSelected ? undefined : node.name);
      }}
    />
  ) : (
    <div {...look} title={figure.names.join(", ")} />
  );
}

/** Leads from the menu of a node to those of its links. */
function LinkItems(props: { figure: Figure; routes: readonly Route[]; menus: Menus }) {
  const { figure, menus } = props;
  return props.routes.flatMap(({ wire }) => {
    const peer = wire.a === figure ? wire.b : wire.a;
    return (wire.a === figure || wire.b === figure) && peer.names.length === 1 ? (
      <Menu.Item
        key={wire.id}
        closeMenuOnClick={false}
        onClick={() => {
          menus.setOpen(wire.id);
        }}
      >
        Link to {peer.id}…
      </Menu.Item>
    ) : (
      []
    );
  });
}

/** The fault of a link, and its menu while that is open. */
function WireLabel({ route, menus }: { route: Route; menus: Menus | undefined }) {
  const { wire } = route;
  const { x, y } = pointAt(route, route.faultAt);
  const name = `Link between ${wire.a.id} and ${wire.b.id}`;
  return (
    <>
      {wire.fault !== "" && !wire.isInGap && (
        <span className={styles.fault} style={{ left: x, top: y }} data-state={wire.state}>
          <span className="sr-only">{name}: </span>
          {wire.fault}
        </span>
      )}
      {menus?.open === wire.id && (
        <ActionMenu
          {...openStateOf(menus, wire.id)}
          title={name}
          machines={wire.fault === "" ? [] : [wire.a.id, wire.b.id]}
          actions={linkActions(wire)}
          run={menus.run}
        >
          <button
            type="button"
            className={styles.handle}
            style={{ left: x, top: y }}
            aria-label={name}
          />
        </ActionMenu>
      )}
    </>
  );
}
