// Verdicts that depend on a branch which ordinary inputs do not reach, each beside its twin.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from './synod.js';

const { raw } = String;
const tla = (name: string, body: string): string => `---- MODULE ${name} ----\n${body}\n====\n`;

function directoryWith(files: Record<string, string>) {
  const dir = temporaryDir();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
  return (command: string) =>
    synod(command.split(' ').map((word) => (word in files ? join(dir, word) : word)));
}

const counter = raw`EXTENDS Naturals
VARIABLE n
Init == n = 0
Next == n < 3 /\ n' = n + 1
Spec == Init /\ [][Next]_n`;

it.each([
  ['n', 0],
  ['0', 2],
])('a refinement with the mapping %s exits with %i', async (mapping, status) => {
  const run = directoryWith({
    'High.tla': tla('High', counter),
    'Low.tla': tla('Low', `${counter}\nH == INSTANCE High WITH n <- ${mapping}\nRefines == H!Spec`),
    'Low.cfg': 'SPECIFICATION Spec PROPERTY Refines CHECK_DEADLOCK FALSE',
  });
  const result = await run('explore Low.tla');
  expect(result.status, result.stdout).toBe(status);
});

it('liveness is not decided by a search that has stopped at its limit', async () => {
  const run = directoryWith({
    'M.tla': tla('M', raw`${counter.replace('n < 3', 'n < 5000')} /\ WF_n(Next)` + '\nEnds == <>(n = 5000)'),
    'M.cfg': 'SPECIFICATION Spec PROPERTY Ends CHECK_DEADLOCK FALSE',
  });
  expect((await run('explore M.tla')).status).toBe(0);
  expect((await run('explore M.tla --max-states 10')).status).toBe(2);
});

it('a trace with a property that cannot be compiled is inconclusive, and names the property', async () => {
  const property = (formula: string) =>
    directoryWith({
      'M.tla': tla('M', `${counter}\nBounded == ${formula}`),
      'M.cfg': 'SPECIFICATION Spec PROPERTY Bounded',
      'run.ndjson': '{"trace":1,"spec":"M"}\n{"action":"Next"}\n',
    })('check run.ndjson --spec M.tla');
  expect((await property(raw`\A k \in 4..5 : [](n < k)`)).status).toBe(0);
  const { status, stderr } = await property(raw`\A k \in 4..(5 \div 0) : [](n < k)`);
  expect(status).toBe(2);
  expect(stderr).toMatch(/Bounded could not be checked/);
});

it('only a pipe may not be named twice', async () => {
  const run = directoryWith({
    'M.tla': tla('M', counter),
    'M.cfg': 'SPECIFICATION Spec',
    'run.ndjson': '{"trace":1,"spec":"M"}\n{"action":"Next"}\n',
  });
  expect((await run('validate run.ndjson run.ndjson --spec M.tla')).status).toBe(0);
  const { status, stderr } = await run('validate - - --spec M.tla');
  expect([status, stderr]).toEqual([2, expect.stringContaining('only once')]);
});

it('a theorem is refuted even if its smallest counterexample has three elements', async () => {
  const prove = (formula: string) =>
    directoryWith({ 'M.tla': tla('M', raw`CONSTANT S THEOREM T == \A a, b, c \in S : ${formula}`) })(
      'prove M.tla',
    );
  expect((await prove(raw`a = b /\ b = c => a = c`)).status).toBe(0);
  expect((await prove(raw`a = b \/ b = c \/ a = c`)).status).toBe(1);
});
