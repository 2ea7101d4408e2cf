import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Observation } from '@synod/state-space/internal';
import type { Json } from '@synod/tla';
import {
  createPatternReader,
  type EventArchive,
  keepingAnyJson,
  type PatternReader,
  partitionPoint,
  type TraceEvent,
} from '@synod/trace-validation/internal';

type Entries<Value> = readonly (readonly [name: string, value: Value])[];

/** An event as JSON. Its counters are differences from the previous event of its process, which compress well. */
interface Row extends Omit<TraceEvent, 'parameters' | 'state' | 'derived' | 'clock' | 'place'> {
  readonly named: Entries<Json> | undefined;
  readonly positional: readonly Json[] | undefined;
  readonly state: Entries<Json> | undefined;
  readonly derived: Entries<Json> | undefined;
  readonly clock: Entries<number> | undefined;
  /** Absent if it is that of the previous event. */
  readonly file: string | undefined;
  readonly line: number;
}

/** The latest event of each process. */
type Latest = Map<string | undefined, TraceEvent>;

/** Twice the window of deflate, beyond which a longer block gains little. */
const blockLength = 64 * 1024;

/** Holds events in a few bytes each. They must have been read from lines, in Synod's format or with a mapping. */
export function createArchive(): EventArchive {
  // Strings, because a deflated buffer keeps its whole output chunk alive.
  const blocks: string[] = [];
  /** The position of each block's first event. The last is that of the pending events. */
  const starts = [0];
  let pending = '';
  const latest: Latest = new Map();
  const processes = new Set<string | undefined>();
  /** The blocks that were decoded last. A search is at one place in the log of each process. */
  const decoded = new Map<number, readonly TraceEvent[]>();
  const decode = (block: number, patterns: PatternReader): readonly TraceEvent[] => {
    const deflated = blocks[block];
    const text =
      deflated === undefined ? pending : inflateRawSync(Buffer.from(deflated, 'latin1')).toString();
    const restored: Latest = new Map();
    const rows = text
      .split('\n')
      .slice(0, -1)
      .flatMap((line) => JSON.parse(line) as readonly Row[]);
    const reader = keepingAnyJson(patterns);
    return rows.map((row) => fromRow(row, restored, reader));
  };
  const archive = {
    length: 0,
    add(events: readonly TraceEvent[]): void {
      pending += `${JSON.stringify(events.map((event) => toRow(event, latest)))}\n`;
      archive.length += events.length;
      decoded.delete(blocks.length);
      if (pending.length < blockLength) return;
      blocks.push(deflateRawSync(pending, { level: 3 }).toString('latin1'));
      starts.push(archive.length);
      pending = '';
      for (const process of latest.keys()) processes.add(process);
      latest.clear();
    },
    at(position: number): TraceEvent | undefined {
      const block = partitionPoint(starts, position) - 1;
      if (!decoded.has(block)) decoded.set(block, decode(block, createPatternReader({ isLazy: true })));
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

function toRow(event: TraceEvent, latest: Latest): { readonly [Field in keyof Row]-?: unknown } {
  const { process, parameters, seq, clock, place } = event;
  const previous = latest.get(process);
  latest.set(process, event);
  return {
    process,
    action: event.action,
    named: parameters?.by === 'name' ? jsonEntries(parameters.values) : undefined,
    positional: parameters?.by === 'position' ? parameters.values.map(({ json }) => json) : undefined,
    step: event.step,
    state: event.state.size === 0 ? undefined : jsonEntries(event.state),
    derived: event.derived.size === 0 ? undefined : jsonEntries(event.derived),
    seq: seq === undefined ? undefined : seq - (previous?.seq ?? 0),
    clock: clock && shifted(clock, previous, -1),
    start: event.start,
    end: event.end,
    file: place.file === previous?.place.file ? undefined : place.file,
    line: (place.line ?? 0) - (previous?.place.line ?? 0),
    exact: event.exact,
    laneOf: event.laneOf,
    scope: event.scope,
    midRun: event.midRun,
    key: event.key,
    final: event.final,
    rule: event.rule,
  };
}

function fromRow(row: Row, latest: Latest, patterns: PatternReader): TraceEvent {
  const {
    process,
    action,
    named,
    positional,
    step,
    state,
    derived,
    seq,
    clock,
    start,
    end,
    file,
    line,
    ...rest
  } = row;
  const previous = latest.get(process);
  const place = { file: file ?? previous?.place.file, line: line + (previous?.place.line ?? 0) };
  const params = named === undefined ? positional : Object.fromEntries(named);
  const event: TraceEvent = {
    action,
    parameters: params && patterns.parameters(params, place),
    step,
    state: patterns.observation(state && Object.fromEntries(state), 'state', place),
    derived: patterns.observation(derived && Object.fromEntries(derived), 'derived', place),
    process,
    seq: seq === undefined ? undefined : seq + (previous?.seq ?? 0),
    clock: clock && new Map(shifted(clock, previous, 1)),
    start,
    end,
    place,
    ...rest,
  };
  latest.set(process, event);
  return event;
}

function jsonEntries(patterns: Observation): Entries<Json> {
  const entries: [string, Json][] = [];
  for (const [name, { json }] of patterns) entries.push([name, json]);
  return entries;
}

/** Adds or subtracts the clock of an event. */
function shifted(
  clock: Iterable<readonly [string, number]>,
  by: TraceEvent | undefined,
  sign: 1 | -1,
): Entries<number> {
  const entries: [string, number][] = [];
  for (const [name, count] of clock) entries.push([name, count + sign * (by?.clock?.get(name) ?? 0)]);
  return entries;
}
