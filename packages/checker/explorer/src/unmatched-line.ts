import {
  type Conjunct,
  type EngineExploration,
  type Evaluator,
  evaluator,
  type PathState,
} from '@synod/compiler';
import { isTuple, key, SynodError, type TlaValue } from '@synod/tla';
import type { Job } from './job.js';
import { toState } from './state.js';
import type { State, UnmatchedLine } from './trace.js';

/** The point at which a trace specification, which reads a log of events, gets stuck. */
export interface LogMismatch {
  readonly unmatched: UnmatchedLine;
  /** A behaviour that matches the log up to the unmatched line. */
  readonly path: readonly PathState[];
  /** The conjuncts that are false in the last state of `path`, for the step that best fits the unmatched event. */
  readonly conjuncts: readonly Conjunct[];
}

/** How a specification reads its log: `Log[l]`, or `Log[TLCGet("level")]` if there is no position variable. */
interface LogAccess {
  readonly name: string;
  readonly events: readonly TlaValue[];
  readonly position: string | undefined;
}

/**
 * If a log records only part of the state, many states can match it. At most this many are searched for the step that best fits the
 * unmatched event.
 */
const maxCandidates = 100;

/** Finds the first log line that no step matches. Undefined if the specification reads no log, or if the whole log is matched. */
export function findUnmatchedLine(
  { source: { modules, root, config }, model }: Job,
  search: EngineExploration,
): LogMismatch | undefined {
  const text = [...modules.values()]
    .filter(({ isBuiltIn }) => isBuiltIn !== true)
    .map(({ lines }) => lines.join('\n'))
    .join('\n');
  const path = search.furthest?.() ?? [];
  const last = path.at(-1);
  if (last === undefined || !text.includes('Deserialize(')) return undefined;
  // Suppress `Print` output: the search has already printed it.
  const run = { ...search, seconds: 0, print: (): void => {} };
  const spec = orUndefined(() => evaluator(modules, root, config.constants, config, run));
  const access = spec && logAccess(spec, text, toState(model, last), path.length);
  if (spec === undefined || access === undefined) return undefined;
  const { name, events, position } = access;
  // Steps that consume no event can come last in the search, so the last state need not be the furthest in the log.
  const variable = position === undefined ? -1 : model.engine.variables.indexOf(position);
  const lineOf = (state: PathState, level: number): number =>
    variable < 0 ? level : Number(state[variable]);
  const candidates = search.highest?.(lineOf, maxCandidates) ?? [];
  const [first] = candidates;
  const line = first === undefined ? 0 : lineOf(first.state, first.level);
  const event = events[line - 1];
  if (event === undefined) return undefined;
  const traceSpec = { ...config, next: config.next ?? config.specification ?? '', position };
  const states = candidates.map(({ state, level }) => ({ state: toState(model, state), level }));
  const { index = 0, conjuncts = [] } = orUndefined(() => spec.explainUnmatched(traceSpec, states)) ?? {};
  const matched = candidates[index]?.path() ?? path;
  return {
    unmatched: { log: name, line, lines: events.length, event: key(event) },
    path: matched,
    conjuncts,
  };
}

/** Identifies the log: a sequence of records that the specification indexes by an integer variable, or else by `TLCGet("level")`. */
function logAccess(spec: Evaluator, text: string, state: State, level: number): LogAccess | undefined {
  const uses = [...text.matchAll(/\b([A-Za-z_]\w*)\[([A-Za-z_]\w*|TLCGet\("level"\))\]/g)].toReversed();
  const byVariable = uses.flatMap(([, name = '', position = '']) => {
    const index = state[position];
    return typeof index === 'number' ? [{ name, position, index }] : [];
  });
  const byLevel = uses.map(([, name = '']) => ({ name, position: undefined, index: level }));
  for (const { name, position, index } of [
    ...byVariable,
    ...(text.includes('TLCGet("level")') ? byLevel : []),
  ]) {
    const events = orUndefined(() => spec.evaluate(name, undefined));
    if (events === undefined || !isTuple(events)) continue;
    const event = events[index - 1];
    if (typeof event === 'object' && !isTuple(event)) return { name, events, position };
  }
  return undefined;
}

/** An explanation is optional: an error in it must not hide the verdict. */
function orUndefined<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}
