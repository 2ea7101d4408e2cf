import { thousands } from '@synod/tla/internal';
import type { JSX, RefObject } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Marker } from '../describe/step.js';
import { colourClass } from './ballot-diagram.js';
import { type Fold, isOpen, layOutRun } from './run-folds.js';

export interface RunRow {
  /** The line number in the trace, or the step number. */
  readonly number: number;
  /** The name of the row's file, if the trace has several. */
  readonly file?: string | undefined;
  readonly description: string;
  readonly label: string;
  /** The process that took the step. */
  readonly lane: string;
  readonly marker: Marker | 'stuttering' | 'crash' | 'rejected' | 'unchecked';
  readonly value?: string | undefined;
  /** The indexes of the rows whose messages this step read. */
  readonly reads: readonly number[];
  /** If this step breaks a Paxos promise, the index of the row in which that promise was made. */
  readonly brokenPromiseRow?: number | undefined;
  /** `heard`: in the causal past of the failing step. `not heard`: concurrent, and would have allowed it. */
  readonly causality?: 'heard' | 'not heard';
  /** Further lines, such as the value of an expression. */
  readonly notes?: readonly { readonly text: string; readonly isError: boolean }[];
}

interface RunProps {
  readonly rows: readonly RunRow[];
  /** The number of steps taken at the current position. */
  readonly position: number;
  /** The proposed values, which determine the colours of the markers. */
  readonly values: readonly string[];
  /** The processes, in lane order. By default they are sorted by name. */
  readonly laneOrder?: readonly string[] | undefined;
  /** Collapsible ranges of rows. */
  readonly folds?: readonly Fold[];
  /** For a lasso-shaped behaviour, the index of the row at which the loop starts. */
  readonly loopStart?: number | undefined;
  /** The height of each item until it is measured, which it never is in a picture. */
  readonly itemHeight?: number;
  readonly goTo: (position: number) => void;
}

/** The height of a row with one line. A row grows with its text. */
const rowHeight = 31;
const laneWidth = 22;
/** Extra rows rendered above and below the viewport, so that scrolling shows no gap. */
const overscanRows = 12;
/** A shorter list is rendered whole, because the rows that are left out are taken to have one line. */
const maxWholeItems = 200;
/** A list with more rows than this gets its own scroll bar. */
export const maxUnscrolledRows = 40;
const noFolds: readonly Fold[] = [];

/** Formats a row's location as `7` or `a1.log:7`. */
function placeOf({ file, number }: RunRow): string {
  return file === undefined ? String(number) : `${file}:${number}`;
}

/** Formats a row's location for a sentence, as `line 7` or `a1.log:7`. */
export function lineText(row: RunRow | undefined, word = 'line'): string {
  return row?.file === undefined ? `${word} ${row?.number}` : placeOf(row);
}

function longest(rows: readonly RunRow[], textOf: (row: RunRow) => string): number {
  return rows.reduce((most, row) => Math.max(most, textOf(row).length), 3);
}

/** Estimates the width at which no row wraps, in rem. */
export function runWidth(rows: readonly RunRow[]): number {
  const characters =
    longest(rows, placeOf) + longest(rows, ({ description, causality = '' }) => causality + description);
  return characters / 2 + (defaultLanes(rows).length * laneWidth) / 16 + 3;
}

/** Lists the steps of a run, with one lane per process. Only the rows near the viewport are rendered. */
export function RunList(props: RunProps): JSX.Element {
  const {
    rows,
    position,
    values,
    laneOrder,
    folds = noFolds,
    loopStart,
    itemHeight = rowHeight,
    goTo,
  } = props;
  const lanes = useMemo(() => laneOrder ?? defaultLanes(rows), [laneOrder, rows]);
  const [top, setTop] = useState(0);
  const [openFolds, setOpenFolds] = useState(noFolds);
  const { items, itemIndexByRow } = useMemo(
    () => layOutRun(rows.length, folds, openFolds, position - 1),
    [rows, folds, openFolds, position],
  );
  const container = useRef<HTMLDivElement>(null);
  const isLong = rows.length > maxUnscrolledRows;
  const count = items.length > maxWholeItems ? maxUnscrolledRows + 2 * overscanRows : items.length;
  const first = Math.max(0, Math.min(Math.floor(top / rowHeight) - overscanRows, items.length - count));
  const renderedItems = items.slice(first, first + count);
  const tops = useItemTops(container);
  const itemY = (index: number): number => (tops[index - first] ?? index * itemHeight) + rowHeight / 2;
  const noteCount = useMemo(() => rows.reduce((sum, { notes }) => sum + (notes?.length ?? 0), 0), [rows]);
  useCurrentInView(container, `${position} ${noteCount}`, (itemIndexByRow[position - 1] ?? 0) * rowHeight);
  const toggle = (fold: Fold): void =>
    setOpenFolds(
      isOpen(openFolds, fold)
        ? openFolds.filter(({ first: start }) => start !== fold.first)
        : [...openFolds, fold],
    );
  const digits = useMemo(() => longest(rows, placeOf), [rows]);
  return (
    <div
      class={isLong ? 'run long' : 'run'}
      ref={container}
      style={`--lanes: ${(loopStart === undefined ? lanes.length : 1) * laneWidth}px; --row: ${rowHeight}px; --number: ${digits / 2}rem`}
      onScroll={(event) => setTop(event.currentTarget.scrollTop)}
    >
      <div class={lanes.some((lane) => lane.length > 2) ? 'lanes vertical' : 'lanes'} aria-hidden="true">
        {lanes.map((lane) => (
          <span key={lane} style={`width: ${laneWidth}px`}>
            {lane}
          </span>
        ))}
      </div>
      <div class="rows">
        <RunLanes {...{ rows, itemIndexByRow, lanes, values, renderedItems, first, position, itemY }} />
        {loopStart !== undefined && <LoopArrow bottom={itemY(rows.length - 1)} top={itemY(loopStart)} />}
        <ol style={`padding: ${first * rowHeight}px 0 ${(items.length - first - count) * rowHeight}px`}>
          {renderedItems.map((item) =>
            typeof item === 'number' ? (
              <RunItem key={item} {...{ position, goTo }} row={rows[item] as RunRow} rowIndex={item} />
            ) : (
              <FoldItem
                key={`fold ${item.first}`}
                {...{ rows, toggle }}
                fold={item}
                isExpanded={isOpen(openFolds, item)}
              />
            ),
          )}
        </ol>
      </div>
    </div>
  );
}

/** Measures where the rendered items begin. That depends on how their text wraps. */
function useItemTops(container: RefObject<HTMLElement | null>): readonly number[] {
  const [tops, setTops] = useState<readonly number[]>([]);
  const measure = (): void => {
    const measured = Array.from(
      container.current?.querySelectorAll('li') ?? [],
      ({ offsetTop }) => offsetTop,
    );
    setTops((known) => (known.join() === measured.join() ? known : measured));
  };
  useLayoutEffect(measure);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    if (container.current !== null) observer.observe(container.current);
    return () => observer.disconnect();
  }, []);
  return tops;
}

/**
 * Scrolls to the current row: first to its estimated top, if it is not rendered.
 *
 * @param version changes when the row does, or moves for another reason than the user's scrolling or folding
 */
function useCurrentInView(container: RefObject<HTMLElement | null>, version: string, estimate: number): void {
  const shown = useRef('');
  useLayoutEffect(() => {
    const list = container.current;
    if (!list || shown.current === version) return;
    const row = list.querySelector<HTMLElement>('[aria-current]');
    if (row || estimate === 0) shown.current = version;
    const y = row?.offsetTop ?? estimate;
    const height = row?.offsetHeight ?? rowHeight;
    const visibleHeight = list.clientHeight - (list.firstElementChild?.clientHeight ?? 0) - height;
    if (y < list.scrollTop || y > list.scrollTop + visibleHeight) list.scrollTop = y - visibleHeight / 2;
  });
}

/** An arrow from one row back to an earlier one. */
function LoopArrow({ top, bottom }: { top: number; bottom: number }): JSX.Element {
  return (
    <svg class="loop" role="img" aria-label="loop" width={laneWidth + 4} height={bottom + rowHeight / 2}>
      <path d={`M22 ${bottom}H12q-8 0 -8 -8V${top + 8}q0 -8 8 -8H22m-6 -5l6 5l-6 5`} />
    </svg>
  );
}

interface ItemProps extends Pick<RunProps, 'position' | 'goTo'> {
  readonly row: RunRow;
  readonly rowIndex: number;
}

function RunItem({ row, rowIndex, position, goTo }: ItemProps): JSX.Element {
  const { marker, description, label, causality, notes = [] } = row;
  const kind =
    marker === 'rejected' ? 'failing' : rowIndex >= position || marker === 'unchecked' ? 'future' : '';
  return (
    <li class={kind} aria-current={rowIndex === position - 1 ? 'step' : undefined}>
      <button type="button" onClick={() => goTo(rowIndex + 1)}>
        <span class="number">{placeOf(row)}</span>
        <span class="description">
          {causality !== undefined && (
            <span class={causality === 'heard' ? 'heard' : 'unheard'}>{causality}</span>
          )}
          {description}
        </span>
        {label !== description && !description.includes(label) && <code>{label.replace(/\(.*/, '')}</code>}
        {notes.map(({ text, isError }) => (
          <small key={text} class={isError ? 'violation' : ''}>
            {text}
          </small>
        ))}
      </button>
    </li>
  );
}

interface FoldProps extends Pick<RunProps, 'rows'> {
  readonly fold: Fold;
  readonly isExpanded: boolean;
  readonly toggle: (fold: Fold) => void;
}

function FoldItem({ rows, fold, isExpanded, toggle }: FoldProps): JSX.Element {
  const { first, last } = fold;
  return (
    <li class="fold future">
      <button type="button" aria-expanded={isExpanded} onClick={() => toggle(fold)}>
        <span class="number" aria-hidden="true">
          {isExpanded ? '–' : '+'}
        </span>
        <span class="description">
          {isExpanded ? 'hide' : 'show'} {thousands(last - first + 1)}{' '}
          {rows[first]?.marker === 'unchecked' && 'later '}steps
        </span>
      </button>
    </li>
  );
}

/** The processes of a run, or none if there are too many to draw. */
function defaultLanes(rows: readonly RunRow[]): readonly string[] {
  const lanes = [...new Set(rows.map(({ lane }) => lane))].filter((lane) => lane !== '');
  return lanes.length > 9 ? [] : lanes.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

const laneX = (lane: number): number => (lane + 0.5) * laneWidth;

interface LanesProps extends Pick<RunProps, 'rows' | 'position' | 'values'> {
  readonly itemIndexByRow: Int32Array;
  readonly lanes: readonly string[];
  /** The rendered items. `first` is the index of the first one. */
  readonly renderedItems: readonly (number | Fold)[];
  readonly first: number;
  /** The middle of the first line of an item. */
  readonly itemY: (index: number) => number;
}

function RunLanes(props: LanesProps): JSX.Element {
  const { lanes, renderedItems, first, itemY } = props;
  const width = lanes.length * laneWidth;
  const y = first * rowHeight;
  const height = Math.max(0, itemY(first + renderedItems.length - 1) + rowHeight / 2 - y);
  return (
    <svg
      aria-hidden="true"
      {...{ width, height }}
      style={`top: ${y}px`}
      viewBox={`0 ${y} ${width} ${height}`}
    >
      {lanes.map((lane, index) => (
        <path key={lane} class="lane" d={`M${laneX(index)} ${y}v${height}`} />
      ))}
      {renderedItems.map(
        (rowIndex) =>
          typeof rowIndex === 'number' && <RowMarker key={rowIndex} {...props} rowIndex={rowIndex} />,
      )}
    </svg>
  );
}

/** Draws a step's marker, and lines from the steps whose messages it read. */
function RowMarker({
  rows,
  itemIndexByRow,
  rowIndex,
  lanes,
  values,
  position,
  itemY,
}: LanesProps & { rowIndex: number }): JSX.Element | null {
  const row = rows[rowIndex] as RunRow;
  const lane = lanes.indexOf(row.lane);
  if (lane < 0) return null;
  const rowY = (index: number): number => itemY(itemIndexByRow[index] as number);
  const [x, y] = [laneX(lane), rowY(rowIndex)];
  const from = (other: number): string => {
    const start = lanes.indexOf((rows[other] as RunRow).lane);
    return `M${laneX(start)} ${rowY(other)}L${x} ${y}`;
  };
  const colour = row.value === undefined ? '' : ` ${colourClass(row.value, values)}`;
  return (
    <g class={`marker ${row.marker}${colour}`}>
      {row.reads.map((other) => (
        <path key={other} class={rowIndex === position - 1 ? 'read current' : 'read'} d={from(other)} />
      ))}
      {row.brokenPromiseRow !== undefined && <path class="broken-promise" d={from(row.brokenPromiseRow)} />}
      <path class="shape" d={markerPaths[row.marker](x, y)} />
    </g>
  );
}

const circle =
  (radius: number) =>
  (x: number, y: number): string =>
    `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;

const markerPaths: { readonly [marker in RunRow['marker']]: (x: number, y: number) => string } = {
  prepare: circle(4),
  proposal: circle(5),
  vote: circle(5.5),
  other: circle(3.5),
  stuttering: circle(1.5),
  unchecked: circle(1.5),
  promise: (x, y) => `M${x} ${y - 7}v14`,
  crash: (x, y) => `M${x - 6} ${y}h12`,
  rejected: (x, y) => `M${x - 4} ${y - 4}l8 8m0 -8l-8 8`,
};
