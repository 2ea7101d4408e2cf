import { deflateRawSync, inflateRawSync } from 'node:zlib';
import {
  createPatternReader,
  type EventArchive,
  keepingAnyJson,
  observationJson,
  type PatternReader,
  parametersJson,
  partitionPoint,
  type TraceEvent,
} from '@synod/trace-validation/internal';

type Values = Parameters<PatternReader['observation']>[0];

/** An event as JSON. Its counters are differences from the previous event of its process, which compress well. */
type Row = readonly [
  process: string | null,
  action: string | null,
  params: Parameters<PatternReader['parameters']>[0] | null,
  state: Values | null,
  line: number,
  seq: number | null,
  clock: readonly number[] | null,
  extras: Extras | null,
];

/** The fields that most rows lack. */
interface Extras
  extends Omit<
    TraceEvent,
    'process' | 'action' | 'parameters' | 'state' | 'derived' | 'seq' | 'clock' | 'place'
  > {
  readonly derived?: Values;
  /** These two are absent if they are those of the previous event. */
  readonly file?: string | undefined;
  readonly names?: readonly string[] | undefined;
}

/** What the writer and the reader of a block both know about the previous event of a process. */
interface Previous {
  file: string | undefined;
  line: number;
  seq: number;
  /** The entries of its clock, by position. A shorter clock leaves the later ones as they are. */
  names: readonly string[];
  readonly counts: number[];
}

type Latest = Map<string | undefined, Previous>;

const noPrevious = (): Previous => ({ file: undefined, line: 0, seq: 0, names: [], counts: [] });

/** The window of deflate, beyond which a longer block gains little. */
const blockLength = 32 * 1024;

/** Archives that are read at the same time share their caches, since each process may have an archive. */
let sharedReader: WeakRef<PatternReader> | undefined;

function lazyReader(): PatternReader {
  const reader = sharedReader?.deref() ?? createPatternReader({ isLazy: true });
  sharedReader = new WeakRef(reader);
  return reader;
}

/** Holds events in a few bytes each. They must have been read from lines, in Synod's format or with a mapping. */
export function createArchive(): EventArchive {
  // Strings, because a deflated buffer keeps its whole output chunk alive.
  const blocks: string[] = [];
  /** The position of each block's first event. The last is that of the pending events. */
  const starts = [0];
  let pending = '';
  let lazyPatterns: PatternReader | undefined;
  const latest: Latest = new Map();
  const processes = new Set<string | undefined>();
  /** The blocks that were decoded last. A search is at one place in the log of each process. */
  const decoded = new Map<number, readonly TraceEvent[]>();
  const decode = (block: number, patterns: PatternReader): readonly TraceEvent[] => {
    const deflated = blocks[block];
    const text =
      deflated === undefined ? pending : inflateRawSync(Buffer.from(deflated, 'latin1')).toString();
    const restored: Latest = new Map();
    const rows = JSON.parse(`[${text.slice(1)}]`) as readonly Row[];
    const reader = keepingAnyJson(patterns);
    return rows.map((row) => fromRow(row, restored, reader));
  };
  const archive = {
    length: 0,
    add(events: readonly TraceEvent[]): void {
      if (events.length === 0) return;
      pending += `,${JSON.stringify(events.map((event) => toRow(event, latest))).slice(1, -1)}`;
      archive.length += events.length;
      decoded.delete(blocks.length);
      if (pending.length < blockLength) return;
      blocks.push(deflateRawSync(pending, { level: 1 }).toString('latin1'));
      starts.push(archive.length);
      pending = '';
      for (const process of latest.keys()) processes.add(process);
      latest.clear();
    },
    at(position: number): TraceEvent | undefined {
      const block = partitionPoint(starts, position) - 1;
      if (!decoded.has(block)) decoded.set(block, decode(block, (lazyPatterns ??= lazyReader())));
      if (decoded.size > processes.size + 2) decoded.delete(decoded.keys().next().value as number);
      return decoded.get(block)?.[position - (starts[block] as number)];
    },
    read(): TraceEvent[] {
      const patterns = createPatternReader();
      return starts.flatMap((_, block) => decode(block, patterns));
    },
  };
  return archive;
}

function toRow(event: TraceEvent, latest: Latest): Row {
  const { process, parameters, state, seq, clock, place } = event;
  const previous = latest.getOrInsertComputed(process, noPrevious);
  const { names } = previous;
  const row: Row = [
    process ?? null,
    event.action ?? null,
    parameters === undefined ? null : (parametersJson(parameters) as Row[2]),
    state.size === 0 ? null : observationJson(state),
    (place.line ?? 0) - previous.line,
    seq === undefined ? null : seq - previous.seq,
    clock === undefined ? null : toDifferences(clock, previous),
    extrasOf(
      event,
      place.file === previous.file ? undefined : place.file,
      names === previous.names ? undefined : previous.names,
    ),
  ];
  previous.file = place.file;
  previous.line = place.line ?? 0;
  previous.seq = seq ?? previous.seq;
  return row;
}

function extrasOf(event: TraceEvent, file: Extras['file'], names: Extras['names']): Extras | null {
  const { step, start, end, exact, laneOf, scope, midRun, key, final, rule } = event;
  const derived = event.derived.size === 0 ? undefined : observationJson(event.derived);
  const mapped = rule ?? laneOf ?? scope ?? key ?? final;
  if ((file ?? names ?? derived ?? step ?? start ?? end ?? exact ?? midRun ?? mapped) === undefined)
    return null;
  const extras = { file, names, derived, step, start, end, exact, laneOf, scope, midRun, key, final, rule };
  return extras satisfies Record<keyof Extras, unknown> as Extras;
}

function fromRow(row: Row, latest: Latest, patterns: PatternReader): TraceEvent {
  const [process, action, params, state, line, seq, clock, extras] = row;
  const previous = latest.getOrInsertComputed(process ?? undefined, noPrevious);
  previous.file = extras?.file ?? previous.file;
  previous.names = extras?.names ?? previous.names;
  previous.line += line;
  previous.seq += seq ?? 0;
  const place = { file: previous.file, line: previous.line };
  const event: TraceEvent = {
    action: action ?? undefined,
    parameters: params === null ? undefined : patterns.parameters(params, place),
    step: undefined,
    state: patterns.observation(state ?? undefined, 'state', place),
    derived: patterns.observation(extras?.derived, 'derived', place),
    process: process ?? undefined,
    seq: seq === null ? undefined : previous.seq,
    clock: clock === null ? undefined : fromDifferences(clock, previous),
    start: undefined,
    end: undefined,
    place,
  };
  if (extras === null) return event;
  const { file: _file, names: _names, derived: _derived, ...fields } = extras;
  return Object.assign(event, fields);
}

function toDifferences(clock: ReadonlyMap<string, number>, previous: Previous): readonly number[] {
  const differences: number[] = [];
  for (const [name, count] of clock) {
    const index = differences.length;
    if (previous.names[index] !== name) previous.names = [...clock.keys()];
    differences.push(count - (previous.counts[index] ?? 0));
    previous.counts[index] = count;
  }
  return differences;
}

function fromDifferences(differences: readonly number[], { names, counts }: Previous): Map<string, number> {
  const clock = new Map<string, number>();
  differences.forEach((difference, index) => {
    counts[index] = (counts[index] ?? 0) + difference;
    clock.set(names[index] as string, counts[index]);
  });
  return clock;
}
