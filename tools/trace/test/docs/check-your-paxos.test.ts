import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { validateTraces } from '@synod/validate';
import { expect, it } from 'vitest';
import { root } from '../synod.js';

const mapping =
  /```json paxos.map.json\n(.*?)```/s.exec(readFileSync(join(root, 'docs/check/paxos.md'), 'utf8'))?.[1] ??
  '';

const proposed = 'p prepare 1; node-1 promise 1; node-2 promise 1; p propose 1 red';
const oneVote = `${proposed}; node-1 accepted 1 red`;
const second =
  'node-2 promise 2; node-3 promise 2; q propose 2 blue; node-2 accepted 2 blue; node-3 accepted 2 blue';
const late = `${proposed}; node-3 accepted 1 red; node-3 promise 1`;

it.each([
  ['a decision', `${oneVote}; node-2 accepted 1 red; p decided 1 red`, 'conforms'],
  ['an early decision', `${oneVote}; p decided 1 red`, 'ChosenByQuorum at 6'],
  ['two decisions', `${oneVote}; p decided 1 red; ${second}; q decided 2 blue`, 'ChosenByQuorum at 6'],
  ['a late prepare', late, 'conforms'],
  ['a late prepare after another promise', `node-3 promise 0; ${late}`, 'conforms'],
  ['a lower promise', `${late}; node-3 promise 0`, 'PromisesIncrease at 7'],
  [
    'an ignored vote',
    `${oneVote}; node-1 promise 2; node-3 promise 2; q propose 2 blue`,
    'KeepsEarlierValue at 8',
  ],
  ['too few promises', 'node-1 promise 1; p propose 1 red', 'PromisedByQuorum at 2'],
])("the Paxos guide's mapping judges %s", async (_, run, expected) => {
  const log = run.split('; ').map((line) => {
    const [node, event, round, value = ''] = line.split(' ');
    return `09:14:01,100 INFO ${node} ${event} ballot=(${round}, p) value=${value}\n`;
  });
  const dir = writeFiles({ 'paxos.log': log.join(''), 'map.json': mapping });
  const { verdict, executions } = await validateTraces([dir], {
    map: join(dir, 'map.json'),
    allow: ['nothing-to-check'],
  });
  const divergence = executions[0]?.divergence;
  expect(divergence ? `${divergence.rule?.name} at ${divergence.first.line}` : verdict).toBe(expected);
});
