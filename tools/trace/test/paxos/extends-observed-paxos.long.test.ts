import { readFileSync } from 'node:fs';
import { checkModel } from '@synod/explorer';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';

const modules = ['ObservedPaxos.tla', 'ObservedPaxosMembers.tla', 'ObservedPaxosRules.tla'].map((name) => [
  name,
  readFileSync(new URL(`../../../../specs/${name}`, import.meta.url), 'utf8'),
]);

const module = String.raw`---- MODULE Mine ----
EXTENDS ObservedPaxos
OneProposal == \A b \in Ballot : {v \in Value : <<b, v>> \in slots[1].proposed} # Value
Mapped(r) == [maxBal |-> r.maxBal, promised |-> r.promised, maxVBal |-> r.maxVBal, voted |-> r.voted,
              proposed |-> {<<p[1], p[2], {}>> : p \in r.proposed}, chosen |-> r.chosen, behind |-> {}]
M == INSTANCE ObservedPaxosMembers WITH slots <- [s \in Slot |-> Mapped(slots[s])], configured <- {},
                                        members <- [s \in Slot |-> {}], Waived <- {"VotesIncrease"}
Refines == M!Spec
NoRequests == requested = {}
====`;

it.each([
  ['INVARIANT OneProposal PROPERTY Refines', '', 'holds'],
  ['INVARIANT OneProposal', '"OneValuePerBallot"', 'violated'],
  ['PROPERTY Refines', '"KeepsPromise"', 'violated'],
])('a module written for 1.2.0 extends ObservedPaxos: %s, waiving {%s}', async (checks, waived, verdict) => {
  const cfg = `CONSTANTS Node = {n} Acceptor = {a, b} Quorum1 = {{a, b}} Quorum2 = {{a, b}} Slot = {1} Ballot = {0, 1}
    FirstBallot = 0 Value = {x, y} NoOp = {x, y} Waived = {${waived}} SPECIFICATION Spec CONSTRAINT NoRequests ${checks}`;
  const dir = writeFiles({ ...Object.fromEntries(modules), 'Mine.tla': module, 'Mine.cfg': cfg });
  expect((await checkModel(`${dir}/Mine.tla`)).verdict).toBe(verdict);
});
