// Runs that the page shows as they were found, so that it need not be able to evaluate their specification.
import { counted, thousands } from '@synod/tla/internal';
import type { EnabledStep, Path, SpecificationViewState, ValidatedTrace, Violation } from '../types.js';

export interface GivenRun {
  readonly steps: readonly EnabledStep[];
  readonly violation?: Violation | undefined;
  /** Set for a trace: the number of its events up to each state. Also set for the end of a behaviour. */
  readonly positions?: readonly number[];
}

export function checkedRun(
  behaviour: (Path & Pick<SpecificationViewState, 'violation' | 'omittedStates'>) | undefined,
): GivenRun | undefined {
  const { path = [], states = [], violation, omittedStates } = behaviour ?? {};
  const steps = states.map((state, index) => ({
    label: index === 0 ? '' : (path[index] ?? ''),
    to: -1,
    state,
  }));
  const [first, ...rest] = steps;
  if (first === undefined || omittedStates === undefined) return first && { steps, violation };
  // Like a trace, it does not start in an initial state, so it cannot be replayed.
  const start: EnabledStep = { ...first, label: `after ${counted(omittedStates, 'step')}`, isObserved: true };
  return { steps: [start, ...rest], violation, positions: [...steps.keys()] };
}

/** Undoes `escapeInvisible`, whose escapes are not TLA+. */
const unescaped = (text: string): string =>
  text.replace(/\\\\|\\u(?:\{([\da-f]{5,6})\}|([\da-f]{4}))/g, (match, long?: string, short?: string) =>
    match === '\\\\' ? match : String.fromCodePoint(Number.parseInt(long ?? short ?? '', 16)),
  );

/** The last stretch of the allowed events for which a result has all states. */
export function observedRun(result: ValidatedTrace | undefined): GivenRun | undefined {
  if (result?.start === undefined) return undefined;
  const events = result.steps.slice(0, result.allowed);
  const gap = events.findLastIndex(({ state, isHidden }) => state === undefined && isHidden !== true);
  const rows = [{ text: '', state: result.start }, ...events].flatMap(({ text, state }, position) =>
    state === undefined || (gap >= 0 && position <= gap + 1) ? [] : { text, state, position },
  );
  const steps = rows.map(({ text, state, position }, index): EnabledStep => {
    const label = index === 0 && position > 0 ? `after ${thousands(position)} events` : text;
    return {
      label: unescaped(label),
      state: Object.fromEntries(Object.entries(state).map(([name, value]) => [name, unescaped(value)])),
      to: -1,
      isObserved: true,
    };
  });
  return steps.length === 0 ? undefined : { steps, positions: rows.map(({ position }) => position) };
}
