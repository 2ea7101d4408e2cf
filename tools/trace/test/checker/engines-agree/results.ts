import {
  type EventOrder,
  joinTraces,
  type MaximalCut,
  orderEvents,
  readTrace,
  type SearchOptions,
  type StateSpace,
  type TlcTraceOutcome,
  type Trace,
  validateTrace,
} from '@synod/conformance/internal';
import type { StateGraph } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import type { OracleVerdict } from '../../../../../packages/checker/trace-validation/test/oracle/brute-force.js';
import {
  type TraceLines,
  textOf,
} from '../../../../../packages/checker/trace-validation/test/oracle/lines.js';

/** The part of a result on which all engines must agree. Events are numbered from 0 in line order. */
export interface EngineResult {
  readonly conforms: boolean;
  readonly matched: number;
  readonly first: number | undefined;
  /** The events of each maximal cut (a conforming prefix that cannot be extended), sorted. */
  readonly maximal: readonly string[];
  /** For each cut, the graph indexes of the states that are possible after it, before any hidden step. */
  readonly states: readonly string[];
}

export function oracleResult({ conforms, matched, first, maximal }: OracleVerdict): EngineResult {
  const cuts = maximal.map(({ events, states }) => [events.join(' '), states.join(' ')] as const);
  return { conforms, matched, first, ...sorted(cuts) };
}

/** Parses trace lines the same way as the CLI. */
export async function parseTrace(files: readonly TraceLines[], name = 'trace'): Promise<Trace> {
  const [only, ...others] = files;
  if (only !== undefined && others.length === 0) {
    return readTrace({ chunks: [Buffer.from(textOf(only))], file: name });
  }
  const parts = files.map((file, index) =>
    readTrace({ chunks: [Buffer.from(textOf(file))], file: `${name}, part ${index}`, part: true }),
  );
  return joinTraces(await Promise.all(parts));
}

/** Returns the result of an engine that searches a state space. */
export function searchResult(
  trace: Trace,
  space: StateSpace,
  graph: StateGraph,
  options?: SearchOptions,
): EngineResult {
  const { order, outcome } = validateTrace(trace, space, options);
  const { conforms, matched, first, maximal } = outcome;
  const stateNumber = (state: number): number => graph.find(space.values(state));
  return { conforms, matched, ...normalizeCuts(trace, order, first, maximal, stateNumber) };
}

/** Returns TLC's result. */
export function tlcResult(
  trace: Trace,
  { conforms, matched, first, maximal }: TlcTraceOutcome,
  graph: StateGraph,
): EngineResult {
  const stateNumber = (state: readonly TlaValue[]): number => graph.find(state);
  return { conforms, matched, ...normalizeCuts(trace, orderEvents(trace), first, maximal, stateNumber) };
}

/** Replaces events with their line indexes and states with their indexes in the graph. */
function normalizeCuts<S>(
  { events }: Trace,
  { logs }: EventOrder,
  first: Trace['events'][number] | undefined,
  maximal: readonly { readonly cut: MaximalCut['cut']; readonly states: readonly S[] }[],
  stateNumber: (state: S) => number,
): Pick<EngineResult, 'first' | 'maximal' | 'states'> {
  const cuts = maximal.map(({ cut, states }) => {
    const taken = logs.flatMap((log, process) => log.slice(0, cut[process]));
    const indexes = ascending(taken.map((event) => events.indexOf(event)));
    return [indexes.join(' '), ascending(states.map(stateNumber)).join(' ')] as const;
  });
  return { first: first && events.indexOf(first), ...sorted(cuts) };
}

function sorted(cuts: readonly (readonly [string, string])[]): Pick<EngineResult, 'maximal' | 'states'> {
  const inOrder = cuts.toSorted(([a], [b]) => (a < b ? -1 : 1));
  return { maximal: inOrder.map(([events]) => events), states: inOrder.map(([, states]) => states) };
}

function ascending(numbers: readonly number[]): readonly number[] {
  return numbers.toSorted((a, b) => a - b);
}
