import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { modelSettings } from '@synod/state-space/node/internal';
import { temporaryDir } from '@synod/testing';
import { type TraceReport, validateTraces } from '@synod/validate';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { LoggedEvent } from '../src/events.js';
import { openValidator } from '../src/specifications.js';
import { type Line, protocols } from './consensus-runs.js';

const members = ['a', 'b', 'c'];
const quorum = fc.shuffledSubarray(members, { minLength: 2 });
const edit = fc.tuple(fc.constantFrom('drop', 'copy', 'move'), fc.nat(), fc.nat());
const cases = await fc.sample(
  fc.tuple(quorum, quorum, fc.constantFrom('x', 'x', 'y'), fc.array(edit, { maxLength: 2 })),
  { seed: 1, numRuns: Math.ceil(150 * Number(process.env['SYNOD_RUNS'] ?? 1)) },
);

const summary = (report: TraceReport | undefined) => [
  report?.verdict ?? 'conforms',
  report?.divergence?.first.index,
  report?.divergence?.rule?.name,
];
const waivers = ({ unchecked = [] }: Pick<TraceReport, 'unchecked'>) =>
  unchecked
    // The search does not evaluate the theorems of Paxos.
    .filter(({ kind }) => kind !== 'invariant' && kind !== 'property')
    .map(({ name, waiver }) => `${name}: ${waiver}`)
    .toSorted();

it.each(protocols)('agrees with validate on edited runs of $name', async ({ name, constant, run }) => {
  const open = () => openValidator(name, { constants: { [constant]: members } }, modelSettings({}));
  // One validator sees all runs, so that its caches are tested too.
  const [validator, dir] = [await open(), temporaryDir()];
  const runs = new Map<string | undefined, readonly LoggedEvent[]>();
  for (const [first, second, value, edits] of cases) {
    const lines = [...run(first), ...run(second, 2, value)];
    for (const [kind, from, to] of edits) {
      const line = lines[from % lines.length] as Line;
      if (kind !== 'copy') lines.splice(from % lines.length, 1);
      if (kind !== 'drop') lines.splice(to % lines.length, 0, line);
    }
    const events = lines.map((line) => validator.table.intern(...line) as LoggedEvent);
    const file = join(dir, `${runs.size}.ndjson`);
    writeFileSync(file, validator.traceText(events));
    runs.set(file, events);
  }
  const { executions } = await validateTraces([dir]);
  const eventsOf = ({ files }: TraceReport) => runs.get(files[0]) as readonly LoggedEvent[];
  expect(executions.map((report) => summary(validator.check(eventsOf(report))))).toEqual(
    executions.map(summary),
  );
  const conforming = executions.filter(({ verdict }) => verdict === 'conforms');
  expect(Math.min(conforming.length, executions.length - conforming.length)).toBeGreaterThan(
    cases.length / 15,
  );
  for (const report of new Map(conforming.map((one) => [waivers(one).join(), one])).values()) {
    const fresh = await open();
    const checklist = fresh.checklist();
    fresh.check(eventsOf(report));
    fresh.conclude(checklist);
    expect(waivers(checklist.conclude())).toEqual(waivers(report));
  }
});
