import { GRID_COLUMNS, type GridPosition, MAX_PANELS, type Panel, type Row } from "./dashboard";
import { interpolate, type Scope } from "./interpolate";

export interface PlacedPanel {
  readonly key: string;
  readonly panel: Panel;
  readonly position: GridPosition;
  /** In a repetition, the repeated variable has one value. */
  readonly scope: Scope;
}

export interface Section {
  readonly key: string;
  readonly title: string | undefined;
  readonly isCollapsed: boolean;
  readonly panels: readonly PlacedPanel[];
}

export interface Layout {
  readonly sections: readonly Section[];
  /** Whether repetitions exceeded the limit on panels, so that some are missing. */
  readonly isTruncated: boolean;
}

/** Repeats rows and panels, and moves each panel up until it touches another, as Grafana does. */
export function layOut(rows: readonly Row[], scope: Scope): Layout {
  const sections: Section[] = [];
  let remaining = MAX_PANELS;
  for (const [i, row] of rows.entries()) {
    for (const [value, rowScope] of repetitions(row.repeat, scope)) {
      const panels: PlacedPanel[] = [];
      const title = row.title === undefined ? undefined : interpolate(row.title, rowScope);
      sections.push({ key: `${i} ${value}`, title, isCollapsed: row.isCollapsed, panels });
      remaining -= title === undefined ? 0 : 1;
      for (const placed of placePanels(row.panels, rowScope)) {
        if (--remaining < 0) {
          break;
        }
        panels.push(placed);
      }
      if (remaining < 0) {
        return { sections, isTruncated: true };
      }
    }
  }
  return { sections, isTruncated: false };
}

function* repetitions(name: string | undefined, scope: Scope): Generator<[string, Scope]> {
  const binding = scope.get(name ?? "");
  if (name === undefined || binding === undefined) {
    yield ["", scope];
    return;
  }
  for (const option of binding.selected) {
    const single = { selected: [option], isPattern: binding.isPattern ?? false };
    yield [option.value, new Map(scope).set(name, single)];
  }
}

function* placePanels(panels: readonly Panel[], scope: Scope): Generator<PlacedPanel> {
  const bottoms = new Array<number>(GRID_COLUMNS).fill(0);
  const ordered = panels.toSorted(
    (a, b) => a.position.y - b.position.y || a.position.x - b.position.x,
  );
  for (const [i, panel] of ordered.entries()) {
    const count = scope.get(panel.repeat ?? "")?.selected.length;
    const perRow = count && panel.maxPerRow && Math.min(count, panel.maxPerRow);
    let index = 0;
    for (const [value, panelScope] of repetitions(panel.repeat, scope)) {
      const { x, w } = perRow ? column(index++ % perRow, perRow) : panel.position;
      const { h } = panel.position;
      const y = Math.max(...bottoms.slice(x, x + w));
      bottoms.fill(y + h, x, x + w);
      yield { key: `${i} ${value}`, panel, position: { x, y, w, h }, scope: panelScope };
    }
  }
}

/** Horizontal repetitions share the full width. */
function column(index: number, count: number) {
  const edge = (i: number) => Math.round((i * GRID_COLUMNS) / count);
  return { x: edge(index), w: edge(index + 1) - edge(index) };
}
