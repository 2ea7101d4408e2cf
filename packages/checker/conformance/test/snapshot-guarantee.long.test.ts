// A mutable service with a snapshot has the same guarantee as a reducer.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it, vi } from 'vitest';
import { type AssertionFailure, assertConforms, assertEquivalent, openSpecification } from '../src/public.js';

const module = String.raw`---- MODULE Lock ----
CONSTANT Client
VARIABLES owner, waiting
Init == owner = {} /\ waiting = {}
Ask(c) == c \notin owner \cup waiting /\ waiting' = waiting \cup {c} /\ UNCHANGED owner
Grant(c) == owner = {} /\ c \in waiting /\ owner' = {c} /\ waiting' = waiting \ {c}
Release(c) == c \in owner /\ owner' = {} /\ UNCHANGED waiting
GiveUp(c) == c \in waiting /\ waiting' = waiting \ {c} /\ UNCHANGED owner
Next == \E c \in Client : Ask(c) \/ Grant(c) \/ Release(c) \/ GiveUp(c)
====`;

interface State {
  readonly owner: readonly string[];
  readonly waiting: readonly string[];
  /** How often alice has taken the faulty action. */
  readonly count: number;
}
type Event = { readonly type: string; readonly c: string };

function correct(state: State, { type, c }: Event): State {
  const { owner, waiting } = state;
  const others = waiting.filter((other) => other !== c);
  if (type === 'Ask')
    return [...owner, ...waiting].includes(c) ? state : { ...state, waiting: [...waiting, c] };
  if (type === 'Release') return owner.includes(c) ? { ...state, owner: [] } : state;
  if (!waiting.includes(c) || (type === 'Grant' && owner.length > 0)) return state;
  return { ...state, waiting: others, owner: type === 'Grant' ? [c] : owner };
}

const faults: Record<string, (before: State, after: State) => State> = {
  'is rejected': (before) => before,
  'does nothing': (before) => ({ ...before, count: 0 }),
  'also toggles bob': (_, after) => ({ ...after, waiting: after.waiting.includes('bob') ? [] : ['bob'] }),
};

/** The twin keeps the same count, without the fault. */
function reducer(action: string, time: number, fault?: string): (state: State, event: Event) => State {
  return (state, event) => {
    const next = correct(state, event);
    if (next === state || event.type !== action || event.c !== 'alice') return next;
    const counted = { ...next, count: Math.min(state.count + 1, time) };
    return counted.count === time ? (faults[fault ?? '']?.(state, counted) ?? counted) : counted;
  };
}

const initial: State = { owner: [], waiting: [], count: 0 };
const view = ({ owner, waiting }: State) => ({ owner: new Set(owner), waiting: new Set(waiting) });
const lengthOfFailure = (running: Promise<unknown>): Promise<number | undefined> =>
  running.then(
    () => undefined,
    (error: unknown) => {
      expect(error).toMatchObject({ code: 'diverges' });
      const { message } = error as AssertionFailure;
      return message.match(/^ +\d+\. \{ type/gm)?.length ?? (error as AssertionFailure).events.length;
    },
  );

it('finds every bug that needs an action taken up to three times, as assertEquivalent does', async () => {
  const spec = join(temporaryDir(), 'Lock.tla');
  writeFileSync(spec, module);
  writeFileSync(
    spec.replace(/tla$/, 'cfg'),
    'CONSTANT Client = {alice, bob} INIT Init NEXT Next CHECK_DEADLOCK FALSE',
  );
  const model = await openSpecification({ spec });
  const check = async (reduce: ReturnType<typeof reducer>, snapshot: boolean) => {
    let state = initial;
    const step = vi.fn<(type: string, params: { readonly [name: string]: unknown }) => boolean>(
      (type, { c }) => state !== (state = reduce(state, { type, c: c as string })),
    );
    const adapter = {
      reset: () => void (state = initial),
      step,
      observe: () => view(state),
      snapshot: () => state,
    };
    const length = await lengthOfFailure(assertConforms(model, adapter, { snapshot }));
    return { length, requests: step.mock.calls.length };
  };
  const totals = { bugs: 0, foundWithout: 0, requestsWith: 0, requestsWithout: 0 };
  for (const action of ['Ask', 'Grant', 'Release', 'GiveUp']) {
    for (const time of [1, 2, 3]) {
      for (const fault of [...Object.keys(faults), undefined]) {
        const reduce = reducer(action, time, fault);
        const shortest = await lengthOfFailure(assertEquivalent(spec, { initial, reduce, view }));
        const [searched, covered] = [await check(reduce, true), await check(reduce, false)];
        expect(shortest === undefined, `${action} ${fault} at ${time}`).toBe(fault === undefined);
        expect(searched.length, `${action} ${fault} at ${time}`).toBe(shortest);
        if (fault !== undefined) totals.bugs++;
        if (covered.length !== undefined) totals.foundWithout++;
        if (fault === undefined) totals.requestsWith += searched.requests;
        if (fault === undefined) totals.requestsWithout += covered.requests;
      }
    }
  }
  expect(totals.bugs).toBe(36);
  expect(totals.foundWithout).toBeLessThan(36);
  expect(totals.requestsWith / totals.requestsWithout).toBeLessThan(15);
});
