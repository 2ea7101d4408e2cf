import { describe, expect, it } from 'vitest';
import { random, runs as runCount } from '../../../tla/fuzz/random.js';
import { bruteForce } from './brute-force.js';
import { type Draft, linesOfDraft, split } from './draft.js';
import { jobs } from './jobs.js';
import { type EventLine, linesOf, type TraceLines, textOf } from './lines.js';
import { applyMutation, mutateTrace, mutations } from './mutate.js';
import { byProcessAndSeq, predecessors } from './predecessors.js';
import { randomTrace } from './random-trace.js';

const spec = jobs();
const runs = Array.from({ length: runCount(60, 60) }, (_, run) => run);

/** The conforming trace of a run, and its mutant. */
function drafts(run: number): { readonly good: Draft; readonly bad: Draft } {
  const rng = random(4, run);
  const good = randomTrace(spec, rng);
  return { good, bad: mutateTrace(good, spec, rng) };
}

/** Checks the trace format's rules for events. Returns the first violation. */
function formatViolation({ header, events }: TraceLines): string | undefined {
  if (events.length === 0) return 'no events';
  for (const { action, params, state, derived } of events) {
    if (action === undefined && state === undefined && derived === undefined) return 'an empty event';
    if (action === undefined && params !== undefined) return 'params without an action';
  }
  for (const name of new Set(events.map(({ process }) => process))) {
    const log = events.filter((event) => event.process === name);
    const sorted = log.toSorted((a, b) => (a.seq ?? 0) - (b.seq ?? 0));
    if (name !== undefined && sorted.some(({ seq }, index) => seq !== index)) return 'a gap in seq';
    const ownEntries = sorted.map(({ clock }) => clock?.[name ?? ''] ?? 0);
    if (
      header.order === 'clock' &&
      ownEntries.some((entry, index) => entry <= (ownEntries[index - 1] ?? 0))
    ) {
      return "a process's own clock entry does not increase";
    }
  }
  if (events.some(({ start, end }) => (start ?? 0) > (end ?? 0))) return 'an end before its start';
  return header.order !== undefined && isCyclic(predecessors([{ header, events }], events))
    ? 'a dependency cycle'
    : undefined;
}

function isCyclic(before: readonly (readonly number[])[]): boolean {
  const taken = new Set<number>();
  for (let size = -1; size < taken.size;) {
    size = taken.size;
    before.forEach((needed, event) => {
      if (needed.every((a) => taken.has(a))) taken.add(event);
    });
  }
  return taken.size < before.length;
}

describe('a random trace', () => {
  it('conforms, whatever it omits and however it is ordered', () => {
    for (const run of runs) {
      const lines = linesOfDraft(drafts(run).good);
      const { conforms } = bruteForce([lines], spec);
      expect(conforms, `run ${run}: ${textOf(lines)}`).toBe(true);
    }
  });

  it('is well formed, with or without mutations', () => {
    for (const run of runs) {
      const { good, bad } = drafts(run);
      expect(formatViolation(linesOfDraft(good)), `run ${run}`).toBeUndefined();
      expect(formatViolation(linesOfDraft(bad)), `run ${run}: ${bad.mutations.join()}`).toBeUndefined();
    }
  });

  it('is deterministic for a seed, and round-trips through text', () => {
    const texts = runs.map((run) => textOf(linesOfDraft(drafts(run).bad)));
    expect(runs.map((run) => textOf(linesOfDraft(drafts(run).bad)))).toEqual(texts);
    expect(new Set(texts).size).toBeGreaterThan(runs.length * 0.9);
    for (const text of texts) expect(textOf(linesOf(text))).toBe(text);
  });

  it('uses every feature of the format in some run', () => {
    const all = runs.map((run) => linesOfDraft(drafts(run).good));
    const text = all.map(textOf).join('');
    for (const word of ['#set', '#contains', '#map', '#tup', 'init', 'hidden', 'derived', 'meta']) {
      expect(text).toContain(`"${word}":`);
    }
    const events = all.flatMap((lines) => lines.events);
    const fractionOf = (is: (event: EventLine) => boolean): number =>
      events.filter(is).length / events.length;
    expect(fractionOf(({ action }) => action === undefined)).toBeGreaterThan(0.1);
    expect(fractionOf(({ params }) => Array.isArray(params))).toBeGreaterThan(0.1);
    expect(fractionOf(({ params }) => params !== undefined && !Array.isArray(params))).toBeGreaterThan(0.2);
    expect(new Set(all.map(({ header }) => header.order ?? 'total'))).toEqual(
      new Set(['total', 'clock', 'interval']),
    );
  });
});

describe('a mutated trace', () => {
  it('diverges in 30% to 80% of runs, at varied positions, sometimes with several maximal cuts', () => {
    const verdicts = runs.map((run) => bruteForce([linesOfDraft(drafts(run).bad)], spec));
    const bad = verdicts.filter(({ conforms }) => !conforms);
    expect(bad.length / runs.length).toBeGreaterThan(0.3);
    expect(bad.length / runs.length).toBeLessThan(0.8);
    expect(new Set(bad.map(({ matched }) => matched)).size).toBeGreaterThan(5);
    expect(bad.filter(({ maximal }) => maximal.length > 1).length).toBeGreaterThan(0);
  });

  it.each(mutations)('is changed by the mutation: %s', (type) => {
    const changed = runs.flatMap((run) => {
      const { good } = drafts(run);
      const bad = applyMutation(type, good, spec, random(5, run));
      return bad === undefined || textOf(linesOfDraft(bad)) === textOf(linesOfDraft(good)) ? [] : [bad];
    });
    expect(changed.length).toBeGreaterThan(runs.length / 20);
  });

  it('gets the same verdict when split into one file per process', () => {
    const partial = runs.map((run) => linesOfDraft(drafts(run).bad)).filter(({ header }) => header.order);
    expect(partial.length).toBeGreaterThan(runs.length / 3);
    for (const joined of partial) {
      const files = split(joined);
      // Event indices follow line order, which splitting changes.
      const events = files.flatMap((file) => file.events);
      const splitResult = bruteForce(files, spec);
      const joinedResult = bruteForce([joined], spec);
      expect({
        ...splitResult,
        first: splitResult.first === undefined ? undefined : events[splitResult.first],
        maximal: 0,
      }).toEqual({
        ...joinedResult,
        first: joinedResult.first === undefined ? undefined : joined.events[joinedResult.first],
        maximal: 0,
      });
      expect(splitResult.maximal.length).toBe(joinedResult.maximal.length);
    }
  });
});

it('process names are compared as strings: -1, then 10, then 9', () => {
  const events = ['9', '10', '-1'].map((process): EventLine => ({ process, seq: 0 }));
  expect([0, 1, 2].toSorted((a, b) => byProcessAndSeq(a, b, events))).toEqual([2, 1, 0]);
});
