// The membership rules pass the correct designs of a simulated Raft, and reject its seeded bugs.

import { expect, it } from 'vitest';
import { type Bug, type Design, names, type Run, simulate } from './simulated-raft.js';
import { fileOf, outcomeOf, validateTexts } from './validator.js';

const spec = 'ObservedRaft';
const seedsUpTo = (length: number) => Array.from({ length }, (_, at) => at + 1);

/** The outcomes as one ordered file, and as a file per server. */
async function outcomesOf({ constants, events }: Run): Promise<string[]> {
  const ordered = fileOf({ spec, constants, order: 'total' }, events);
  const eventsBy = (name: string) => events.filter(({ params }) => params[0] === name);
  const separate = names.map((name) => fileOf({ spec, constants }, eventsBy(name)));
  return [await validateTexts(spec, [ordered]), await validateTexts(spec, separate)].map(outcomeOf);
}

it('passes every correct run', async () => {
  for (const seed of seedsUpTo(100)) {
    const run = simulate(seed);
    const context = `seed ${seed}: ${JSON.stringify(run.design)}`;
    expect(await outcomesOf(run), context).toEqual(['conforms', 'conforms']);
  }
});

const onAppend = { adoptsOnAppend: true, declares: true, logsRevert: true };
const bugs: [bug: Bug, rule: string, design: Partial<Design>][] = [
  ['changes before it commits', 'CommitsBeforeChange', { adoptsOnAppend: true, joint: false }],
  ['applies a change to the first voters', 'VotersAgree', {}],
  ['applies a change twice', 'VotersAgree', {}],
  ['skips a change', 'VotersAgree', {}],
  ['counts learners', 'VotersAgree', { learners: true }],
  ['installs a snapshot without its voters', 'VotersAgree', {}],
  ['installs a snapshot without its outgoing voters', 'VotersAgree', { joint: true }],
  ['keeps a truncated change', 'RevertsOnTruncation', onAppend],
  ['reverts too far', 'KeepsConfiguration', onAppend],
  ['restarts without the changes in its log', 'KeepsConfiguration', onAppend],
  ['restarts with the first voters', 'KeepsConfiguration', {}],
];

// Not every run is rejected: a server may correct its voters before it uses them.
it.each(bugs)('rejects most runs of a server that %s, by %s', async (bug, rule, design) => {
  const fired: Run[] = [];
  for (let seed = 1; seed <= 100 && fired.length < 8; seed++) {
    const run = simulate(seed, design, bug);
    if (run.firedAt !== undefined) fired.push(run);
  }
  const outcomes: string[][] = [];
  for (const run of fired) outcomes.push(await outcomesOf(run));
  const rejected = outcomes.filter((both) => both.every((outcome) => outcome === rule));
  expect(rejected.length, JSON.stringify(outcomes)).toBeGreaterThan(4);
});
