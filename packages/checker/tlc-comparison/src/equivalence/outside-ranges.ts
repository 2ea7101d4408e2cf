// In `\E u \in Admin : Approve(u)`, the range is the guard, and no event tests it. But a range may also be just the type
// of a parameter, which a program need not check. A step outside it is therefore a doubt, and not a difference.
import { type NativeEvent } from '@synod/state-space/internal';
import { isObject, type StateInterner } from '@synod/state-space/node/internal';
import type { Explored } from './explain.js';
import { type Observed, ProgramError, type ProgramRunner } from './runner.js';

const maxCandidates = 20_000;
const maxCalls = 50_000;

/** Tries the values that a parameter of the same name has in other events. Returns one accepted event per action. */
export function acceptedOutsideRanges({ reference, runner, search }: Explored): readonly NativeEvent[] {
  const candidates = neighboursOf(reference.events, runner.interner);
  if (candidates.length === 0) return [];
  const accepted = new Map<string, NativeEvent>();
  for (const state of search.states.slice(0, Math.ceil(maxCalls / candidates.length))) {
    const current = runner.observe(state);
    runner.enter(current);
    for (const event of candidates)
      if (!accepted.has(event.type) && changesView(runner, current, event)) accepted.set(event.type, event);
  }
  return [...accepted.values()];
}

function changesView(runner: ProgramRunner, current: Observed, event: NativeEvent): boolean {
  const viewId = ({ view }: Observed): number => runner.interner.identify(view).content;
  try {
    return runner.step(event).some((next) => next !== current && viewId(next) !== viewId(current));
  } catch (error) {
    // Throwing is a fair response to an event that the specification does not have.
    if (error instanceof ProgramError) return false;
    throw error;
  }
}

function neighboursOf(events: readonly NativeEvent[], interner: StateInterner): readonly NativeEvent[] {
  const valuesByName = new Map<string, Set<unknown>>();
  for (const [name, value] of events.flatMap((event) => Object.entries(event)))
    if (name !== 'type' && !isObject(value))
      valuesByName.getOrInsertComputed(name, () => new Set()).add(value);
  const seen = new Set(events.map((event) => interner.identify(event).content));
  const neighbours: NativeEvent[] = [];
  let tried = 0;
  for (const event of events) {
    for (const [name, own] of Object.entries(event)) {
      for (const value of valuesByName.get(name) ?? []) {
        if (tried++ > maxCandidates) return neighbours;
        const neighbour = { ...event, [name]: value };
        const { content } = interner.identify(neighbour);
        if (typeof value === typeof own && !seen.has(content)) neighbours.push(neighbour);
        seen.add(content);
      }
    }
  }
  return neighbours;
}
