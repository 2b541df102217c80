import { Menu } from "@mantine/core";
import type { Preset } from "../fault-presets";
import { ActionMenu } from "./action-menu";
import { linkActions, nodeActions } from "./actions";
import styles from "./cluster-picture.module.css";
import type { Drawing } from "./drawing";
import { FigureText } from "./figure-text";
import type { Figure } from "./figures";
import figureStyles from "./figures.module.css";
import { degreesOf, squareAround, styleOf } from "./geometry";
import { hasWrongClock, isHealthy, isLeading } from "./node-text";
import { pointAt, type Route } from "./routes";
import type { Step } from "./scene";
import type { Seat } from "./seats";
import { hasOwnFault } from "./wires";

/** The menus of the picture, of which one is open at a time. */
export interface Menus {
  readonly open: string | undefined;
  readonly setOpen: (id: string | undefined) => void;
  readonly run: (action: Preset) => void;
}

const openStateOf = ({ open, setOpen }: Menus, id: string) => ({
  isOpen: open === id,
  setOpen: (isOpen: boolean) => {
    if (isOpen || open === id) {
      setOpen(isOpen ? id : undefined);
    }
  },
});

function conditionOf({ servers }: Figure) {
  const [node] = servers;
  if (!node) {
    return "client";
  }
  if (!servers.some(isHealthy)) {
    return "failed";
  }
  if (servers.some(isLeading)) {
    return "leading";
  }
  const isElecting = servers.some(({ consensus }) => consensus && consensus.role !== "follower");
  return isElecting ? "electing" : "healthy";
}

/** A figure, with the menu of its server if the user can inject faults. */
export function FigureButton(props: {
  step?: Step | undefined;
  selected?: string | undefined;
  select?: ((node: string | undefined) => void) | undefined;
  seat: Seat;
  drawing: Drawing;
  menus: Menus | undefined;
}) {
  const { seat, drawing, menus, select } = props;
  const { figure } = seat;
  const [node] = figure.servers;
  const isSelected = figure.names.includes(props.selected ?? "");
  const look = {
    className: figureStyles.figure,
    style: styleOf(squareAround(seat, seat.radius)),
    title: seat.label && figure.names.length === 1 ? undefined : titleOf(seat),
    "data-node": figure.id,
    "data-condition": conditionOf(figure),
    "data-labeled": seat.label !== undefined,
    "data-clock": figure.servers.some(hasWrongClock) ? "wrong" : undefined,
    "data-marked": isSelected || figure.names.includes(props.step?.node ?? ""),
    children: <FigureText seat={seat} isTroubled={drawing.troubled.has(figure)} />,
  };
  if (node && menus && figure.names.length === 1) {
    return (
      <ActionMenu
        {...openStateOf(menus, figure.id)}
        title={node.name}
        machines={figure.names}
        actions={nodeActions(node)}
        run={menus.run}
        more={<LinkItems figure={figure} routes={drawing.routes} menus={menus} />}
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
    <div {...look} />
  );
}

function titleOf({ figure, lines }: Seat): string {
  return (figure.names.length > 1 ? figure.names : lines.map(({ text }) => text)).join(", ");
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
export function WireLabel({ route, menus }: { route: Route; menus: Menus | undefined }) {
  const { wire } = route;
  const { x, y } = pointAt(route, route.faultAt);
  const degrees = degreesOf(route.start, route.end) + (wire.toward === wire.a ? 180 : 0);
  const name = `Link between ${wire.a.id} and ${wire.b.id}`;
  return (
    <>
      {hasOwnFault(wire) && (
        <span className="sr-only">
          {name}: {wire.fault}
        </span>
      )}
      {route.hasLabel && (
        <span
          className={styles.fault}
          style={{ left: x, top: y }}
          data-state={wire.state}
          aria-hidden
        >
          {wire.effects}
          {wire.toward && (
            <svg viewBox="0 0 12 12" style={{ rotate: `${degrees}deg` }}>
              <path d="M1 6h10M7 2l4 4-4 4" />
            </svg>
          )}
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
