// Traces, cfg files and modules that were written for the MCObservedPaxos of 1.2.0 or 1.3.0.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { root, synod } from '../synod.js';

const specs = join(root, 'specs');
const bundled = ['--spec', join(specs, 'MCObservedPaxos.tla')];

const cfg = (rest: string): string => `INIT Init NEXT MCNext INVARIANTS TypeOK OneChosen SameChoice
CONSTANTS Node = {p} Acceptor = {a1, a2, a3} Multi = {a1} Quorum1 = {{a1, a2}} Quorum2 = {{a1, a2}}
Slot = {1, 2} Ballot = {0, 1} FirstBallot = 0 Value = {v1, v2} NoOp = {v1} Waived = {"Agreement"} ${rest}`;

const files = {
  'WithS.cfg': cfg('S = 2'),
  'WithoutS.cfg': cfg(''),
  'Mine.cfg': cfg('S <- First VotesIncrease <- Off4 INVARIANT Lemmas'),
  'Mine.tla': String.raw`---- MODULE Mine ----
EXTENDS MCObservedPaxos
Lemmas == /\ OneProposalPerBallot /\ VotesProposed /\ ProposalsSafe /\ ChosenHasQuorum
          /\ \A v \in V!chosen : <<0, v>> \in slots[S].proposed
First == 1
NoneChosen == chosen = {}
====`,
};
const mine = ['--spec', 'Mine.tla', '--library', specs];

function trace(header: object, decided: string, state?: object): string {
  return [
    { trace: 1, spec: 'ObservedPaxos', ...header },
    { action: 'Propose', params: ['p', 1, 0, 'v1'], state },
    { action: 'Accept', params: ['a1', 1, 0, 'v1'] },
    { action: 'Accept', params: ['a2', 1, 0, 'v1'] },
    { action: 'Decide', params: ['p', 1, decided] },
  ]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
}

async function expectStatus(
  status: number,
  args: readonly string[],
  more: Record<string, string>,
): Promise<void> {
  const cwd = writeFiles({ ...files, ...more });
  const run = await synod(['validate', 'run.ndjson', ...args], { cwd });
  expect(run.status, run.stdout + run.stderr).toBe(status);
}

const pairs = { slots: { '#map': [[1, { proposed: { '#set': [[0, 'v1']] } }]] } };

it.each<[string, readonly string[], object, object?]>([
  ['--spec', bundled, {}],
  ['--spec, constants and state', bundled, { constants: { S: 1, Waived: ['Agreement'] } }, pairs],
  ['--spec and the name of the model', bundled, { spec: 'MCObservedPaxos' }],
  ['"model"', [], { model: 'MCObservedPaxos' }],
  ['"model", S and state', [], { model: 'MCObservedPaxos', constants: { S: 1 } }, pairs],
  [
    '"model" for the rules of the kit',
    [],
    { model: 'MCObservedPaxosMembers' },
    { configured: { '#set': [] } },
  ],
  [
    '"model" and the constants of 1.3.0',
    [],
    { model: 'MCObservedPaxos', constants: { Waived: ['Agreement', 'AdoptsHighestVote'] } },
  ],
  ['"model" and a variable of 1.3.0', [], { model: 'MCObservedPaxos' }, { configured: { '#set': [] } }],
  ['--spec and the module of 1.3.0', bundled, { spec: 'ObservedPaxosMembers' }],
  [
    '--spec and a variable of 1.3.0',
    bundled,
    { spec: 'ObservedPaxosMembers' },
    { configured: { '#set': [] } },
  ],
  [
    '--spec, its cfg file and the module of 1.3.0',
    [...bundled, '--cfg', join(specs, 'MCObservedPaxos.cfg')],
    { spec: 'ObservedPaxosMembers' },
  ],
  [
    'a cfg file and the module of 1.3.0',
    [...bundled, '--cfg', 'WithoutS.cfg'],
    { spec: 'ObservedPaxosMembers', constants: { Slot: [1, 2] } },
  ],
  ['a cfg file with S', [...bundled, '--cfg', 'WithS.cfg'], { constants: { S: 2 } }],
  ['a cfg file without S', [...bundled, '--cfg', 'WithoutS.cfg'], { spec: 'MCObservedPaxos' }],
  ['a module that extends the model', mine, {}],
  ['the kit', [], { constants: { Acceptor: ['a1', 'a2', 'a3'], FirstBallot: 0 } }],
])('accepts only the right decision with %s', async (_, args, header, state?) => {
  await expectStatus(0, args, { 'run.ndjson': trace(header, 'v1', state) });
  await expectStatus(1, args, { 'run.ndjson': trace(header, 'v2', state) });
});

it.each([
  ['', 1],
  ['S = 1', 1],
  ['S = 2', 0],
])('checks the slot that "%s" selects', (slot, status) =>
  expectStatus(status, mine, {
    'run.ndjson': trace({}, 'v1'),
    'Mine.cfg': cfg(`${slot} INVARIANT NoneChosen`),
  }),
);

it('keeps the operators of 1.3.0 that no rule uses', () =>
  expectStatus(0, mine, {
    'run.ndjson': trace({ spec: 'Mine' }, 'v1'),
    'Mine.cfg': cfg('INVARIANT Ends'),
    'Mine.tla': String.raw`---- MODULE Mine ----
EXTENDS MCObservedPaxosMembers
Ends == \A n \in Node : AgreesOnEnd(n, 1) /\ ~Disagrees(n, 1, members[1])
====`,
  }));

it("never replaces a user's module of that name", () =>
  expectStatus(2, ['--spec', 'MCObservedPaxos.tla', '--cfg', 'WithoutS.cfg', '--library', specs], {
    'run.ndjson': trace({ spec: 'ObservedPaxosMembers' }, 'v1'),
    'MCObservedPaxos.tla': readFileSync(join(specs, 'MCObservedPaxos.tla'), 'utf8'),
  }));

it('rejects a trace with another S', async () => {
  await expectStatus(2, bundled, { 'run.ndjson': trace({ constants: { S: 2 } }, 'v1') });
  await expectStatus(2, [], { 'run.ndjson': trace({ model: 'MCObservedPaxos', constants: { S: 2 } }, 'v1') });
});

it.each([
  ['s1', 0],
  ['s2', 2],
])('compares S = %s if the slots are model values', (S, status) =>
  expectStatus(status, mine, {
    'run.ndjson': trace({ constants: { S } }, 'v1').replaceAll('",1,', '","s1",'),
    'Mine.cfg': cfg('S = s1').replace('{1, 2}', '{s1, s2}'),
  }),
);
