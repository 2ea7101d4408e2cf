// Wrong changes of members, each beside the correct run that is closest to it.

import { expect, it } from 'vitest';
import { eventsOf, fileOf, outcomeOf, validateScript, validateTexts } from './validator.js';

const voters = (names: string): string => JSON.stringify(names.split(''));
const adopts = (server: string, index: number, names: string, outgoing = ''): string =>
  `Configure ${server} ${index} ${voters(names)} ${voters(outgoing)}`;

const start = 'Vote a a 1; Vote b a 1; Vote c a 1; Store a 1 1 x; Store b 1 1 x; Store c 1 1 x; Commit a 1';
const proposed = `Store a 2 1 y; ${adopts('a', 2, 'abcd')}`;
const added = `${proposed}; Store b 2 1 y; ${adopts('b', 2, 'abcd')}; Store d 1 1 x; Store d 2 1 y; Commit a 2`;
const compacted = `${added}; Store a 3 1 z; Store b 3 1 z; Store d 3 1 z; Commit a 3; Snapshot a 3 1; Snapshot c 3 1`;
const elected = 'Vote b b 2; Vote c b 2';
const forgotten = `${added}; Restart b 1 a 2; ${adopts('b', 0, 'abc')}`;
const onAppend = { AdoptsOnAppend: true };

it.each<[string, string, string, object?]>([
  ['a change before a commit', `${elected}; Store b 2 2 y; ${adopts('b', 2, 'bc')}`, 'CommitsBeforeChange'],
  [
    'one after it',
    `${elected}; Store b 2 2 x; Store c 2 2 x; Store b 3 2 y; ${adopts('b', 3, 'bc')}`,
    'conforms',
  ],
  ['a joint one before it', `${elected}; Store b 2 2 y; ${adopts('b', 2, 'bc', 'abc')}`, 'conforms'],
  [
    'one that is adopted on apply',
    `${elected}; Store b 2 2 y; Store c 2 2 y; Commit b 2; ${adopts('b', 2, 'bc')}`,
    'conforms',
  ],
  ['other voters for an entry', `${added}; Store c 2 1 y; ${adopts('c', 2, 'abc')}`, 'VotersAgree'],
  ['the same voters', `${added}; Store c 2 1 y; ${adopts('c', 2, 'abcd')}`, 'conforms'],
  [
    'a new server that was started with its voters',
    `${added}; Store e 1 1 x; Store e 2 1 y; ${adopts('e', 2, 'abcde')}`,
    'conforms',
  ],
  [
    'a former voter that counts itself',
    `${added}; Store a 3 1 z; ${adopts('a', 3, 'abc')}; Store d 3 1 z; Store b 3 1 z; Commit a 3; ${adopts('d', 3, 'abcd')}`,
    'VotersAgree',
  ],
  [
    'a line that precedes the write of its entry',
    `${proposed}; ${elected}; Store b 2 2 y; ${adopts('b', 2, 'bc', 'abc')}; ${adopts('a', 2, 'bc', 'abc')}; Store a 2 2 y`,
    'conforms',
  ],
  ['old voters in a snapshot', `${compacted}; ${adopts('c', 3, 'abc')}`, 'VotersAgree'],
  ['the new ones', `${compacted}; ${adopts('c', 3, 'abcd')}; Vote c c 2`, 'conforms'],
  ['the new ones with their entry', `${compacted}; ${adopts('c', 2, 'abcd')}; Vote c c 2`, 'conforms'],
  [
    'a candidate that ignores them',
    `${compacted}; ${adopts('c', 0, 'abc')}; Vote c c 2`,
    'KeepsConfiguration',
  ],
  [
    'voters that outlive a truncation',
    `${proposed}; ${elected}; Truncate a 1; ${adopts('a', 2, 'abcd')}`,
    'RevertsOnTruncation',
  ],
  [
    'or an overwrite',
    `${proposed}; ${elected}; Store a 2 2 x; ${adopts('a', 2, 'abcd')}`,
    'RevertsOnTruncation',
  ],
  [
    'voters that are restored',
    `${proposed}; ${elected}; Store a 2 2 x; ${adopts('a', 0, 'abc')}`,
    'conforms',
  ],
  [
    'a truncated change that is proposed again',
    `${proposed}; ${elected}; Store b 2 2 x; Store a 2 2 x; Store b 3 2 y; Store a 3 2 y; ${adopts('a', 3, 'abcd')}; ${adopts('b', 3, 'abcd')}`,
    'conforms',
  ],
  ['a campaign after a restart that forgets', `${forgotten}; Vote b b 2`, 'KeepsConfiguration', onAppend],
  ['a write after it', `${forgotten}; Store b 3 1 z`, 'KeepsConfiguration', onAppend],
  ['both, if the library may adopt on apply', `${forgotten}; Store b 3 1 z; Vote b b 2`, 'conforms'],
  [
    'a restart that replays the change',
    `${forgotten}; ${adopts('b', 2, 'abcd')}; Vote b b 2`,
    'conforms',
    onAppend,
  ],
])('%s', async (_, lines, outcome, constants = {}) => {
  const script = `${start}; ${lines}`;
  const report = await validateScript(script, constants);
  expect(outcomeOf(report)).toBe(outcome);
  expect(report.divergence?.rule?.evidence).not.toEqual([]);
  const header = { spec: 'ObservedRaft', constants: { Voters: ['a', 'b', 'c'], ...constants } };
  const files = Map.groupBy(eventsOf(script), ({ params }) => params[0]).values();
  const texts = Array.from(files, (events) => fileOf(header, events));
  expect(outcomeOf(await validateTexts(header.spec, texts))).toBe(outcome);
});

it('a new server may not win with the voters that it was started with', async () => {
  const script = `${start}; ${added}; Store e 1 1 x; Store e 2 1 y; ${adopts('e', 2, 'e')}; Vote e e 2`;
  expect(outcomeOf(await validateScript(script))).toBe('VotersAgree');
});

it('counts the situations that the rules need', async () => {
  const { situations = [] } = await validateScript(
    `${start}; ${proposed}; ${elected}; Store b 2 2 x; Store a 2 2 x; ${adopts('a', 0, 'abc')}; Store b 3 2 y; ${adopts('b', 3, 'ab')}; Store a 3 2 y; ${adopts('a', 3, 'ab')}; Snapshot b 3 2; Restart b 2 b 3; ${adopts('b', 3, 'ab')}`,
  );
  expect(situations.filter(({ name }) => /voters|membership/.test(name))).toEqual([
    { name: 'a membership change by a later leader', count: 1 },
    { name: 'voters that two servers report', count: 1 },
    { name: 'changed voters in a snapshot', count: 1 },
    { name: 'a truncated membership change', count: 1 },
    { name: 'voters that are reported after a truncation', count: 1 },
    { name: 'a restart after a membership change', count: 1 },
    { name: 'a membership change', count: 2 },
  ]);
});
