import { onDemandOf, type StateSpace } from '@synod/state-space/internal';
import { expect, it } from 'vitest';
import { random, runs } from '../../tla/fuzz/random.js';
import { nextEvents, orderEvents } from '../src/order.js';
import { bindHeader } from '../src/run/validate.js';
import { monitoredSpace, safetyEvaluatorOf } from '../src/safety/invariants.js';
import { AccessIndex } from '../src/search/partial/access-index.js';
import { searchInCone } from '../src/search/partial/cone-of-influence.js';
import { searchByLevels } from '../src/search/partial/levels.js';
import { isNeverExtended } from '../src/search/partial/never-enabled.js';
import { maximalCuts } from '../src/search/partial/partial-order.js';
import {
  type PartiallyOrderedEvents,
  PartialOrderSuccessors,
} from '../src/search/partial/partial-order-successors.js';
import { type Dependence, footprintDependence } from '../src/search/partial/stubborn-sets.js';
import type { Cut, SearchNode } from '../src/search/search.js';
import type { Trace } from '../src/trace.js';
import { randomRun, randomSpecification } from './oracle/generated-runs.js';
import { modelOfText, traceOfLines } from './text-model.js';

/** Every (cut, state) pair that some order reaches. */
function everyOrder(
  { matcher, order, kinds }: PartiallyOrderedEvents,
  starts: readonly number[],
): readonly SearchNode[] {
  const nodes = new Map<string, SearchNode>();
  const add = (cut: Cut, state: number) =>
    nodes.set(`${cut.join()} ${state}`, { cut, state, walk: () => undefined });
  for (const state of starts)
    add(
      kinds.map(() => 0),
      state,
    );
  for (const { cut, state } of nodes.values())
    for (const { process, index } of nextEvents(order, cut))
      for (const next of matcher.after(kinds[process]?.[index] as number, state))
        add(cut.with(process, index + 1), next);
  return [...nodes.values()];
}

const tally = { runs: 0, conforming: 0, reduced: 0, proved: 0, isolated: 0, restricted: 0 };

function compare(trace: Trace, original: StateSpace, invariants: boolean, context: string): void {
  const space = monitoredSpace(original, { invariants });
  const evaluator = safetyEvaluatorOf(space, { invariants });
  const {
    binder,
    matcher,
    starts: initial,
  } = bindHeader(
    trace.header,
    evaluator.restrict(space, () => true),
  );
  const starts = initial.filter((state) => evaluator.failuresAtStart(state).length === 0);
  const order = orderEvents(trace);
  const kinds = binder.kindsByProcess(trace, order.logs);
  const events = { matcher, order, kinds };
  const nodes = everyOrder(events, starts);
  const accesses = AccessIndex.of(matcher);
  if (accesses === undefined || starts.length === 0) return;
  for (const [process, lane] of kinds.entries()) for (const kind of lane) accesses.add(process, kind);
  const from = kinds.map(() => 0);
  const pairs = starts.map((state) => Int32Array.from([...from, state]));
  const search = (dependence: Dependence) =>
    searchByLevels(new PartialOrderSuccessors({ events }, [dependence]), pairs, {});
  const { end, deadEnds, visited } = search(footprintDependence(accesses));
  // A reduction may postpone a hidden step, and what a monitor remembers depends on the order.
  const summary = (found: readonly SearchNode[]) =>
    maximalCuts(found).map(({ cut, states }) => [
      cut,
      end || space !== original ? [] : matcher.closures(states, []).toSorted((a, b) => a - b),
    ]);
  expect(summary(end ? [end] : deadEnds), context).toEqual(summary(nodes));
  const cutsOf = (found: readonly SearchNode[]) => maximalCuts(found).map(({ cut }) => cut);
  const inCone = searchInCone(events, accesses, search) ?? { end, deadEnds, visited };
  expect(cutsOf(inCone.end ? [inCone.end] : inCone.deadEnds), context).toEqual(cutsOf(nodes));
  const cuts = [...new Map(nodes.map(({ cut }) => [cut.join(), cut])).values()];
  const proved = cuts.filter((cut) => isNeverExtended({ ...events, accesses, starts, from, cut }));
  for (const cut of proved) expect(cutsOf(nodes), context).toEqual([cut]);
  tally.runs += 1;
  tally.isolated += Number(inCone.visited < visited);
  tally.conforming += Number(end !== undefined);
  tally.reduced += Number(visited < nodes.length);
  tally.proved += end ? 0 : proved.length;
  tally.restricted += Math.sign(evaluator.findings.failedNames.size);
}

it('footprints give the maximal cuts of a search of every order', async () => {
  for (let seed = 0; seed < runs(150, 50); seed++) {
    const rng = random(103, seed);
    const { text, config } = randomSpecification(rng);
    const model = await modelOfText(text, config);
    const { space } = onDemandOf(model) ?? model;
    for (let run = 0; run < 30; run++) {
      const { header, events } = randomRun(space, rng);
      const context = [seed, text, config, ...[header, ...events].map((line) => JSON.stringify(line))].join(
        '\n',
      );
      compare(traceOfLines(header, events), space, run % 2 === 0, context);
    }
  }
  expect(tally.runs).toBeGreaterThan(runs(3000));
  for (const count of Object.values(tally)) expect(count).toBeGreaterThan(tally.runs / 20);
});

it.each([
  {
    name: 'an update that undoes a part of another',
    a: String.raw`x' = [x EXCEPT ![1] = <<1, 1>>, ![1][1] = x[1][1]] /\ y' = y`,
    b: String.raw`x[1] = <<0, 1>> /\ UNCHANGED <<x, y>>`,
    heard: { p: 1 },
  },
  {
    name: 'an extension that keeps the old entry',
    a: String.raw`x' = x @@ (2 :> 5) /\ y' = y`,
    b: String.raw`x[2] = 0 /\ UNCHANGED <<x, y>>`,
    heard: { p: 1 },
  },
  {
    name: 'a logged state that selects a choice',
    a: String.raw`\E d \in 0..1 : y' = y + d /\ x' = x`,
    b: String.raw`y' = y + 1 /\ x' = x`,
    state: { y: 1 },
  },
  {
    name: 'a hidden step that needs another',
    a: String.raw`y' = 1 /\ x' = x`,
    b: String.raw`x[3] = 1 /\ UNCHANGED <<x, y>>`,
    hidden: ['G', 'H', 'I'],
  },
])('so they do with $name', async ({ a, b, heard = {}, state = {}, hidden = [] }) => {
  expect.hasAssertions();
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, TLC
VARIABLES x, y
Init == x = <<<<0, 0>>, 0, 0, 0>> /\ y = 0
A == ${a}
B == ${b}
G == y = 1 /\ x' = [x EXCEPT ![2] = 1] /\ y' = y
H == x' = [x EXCEPT ![4] = x[2]] /\ y' = y
I == x' = [x EXCEPT ![3] = 1, ![1][1] = x[4]] /\ x[3] = 0 /\ y' = y
Next == A \/ B \/ G \/ H \/ I
====`;
  const model = await modelOfText(text, 'INIT Init NEXT Next');
  const events = [
    { action: 'A', state, process: 'p', seq: 0, clock: { p: 1 } },
    { action: 'B', process: 'q', seq: 0, clock: { ...heard, q: 1 } },
    // A conforming run would not have its states compared.
    { step: false, state: { y: -1 }, process: 'q', seq: 1, clock: { p: 1, q: 2 } },
  ];
  for (const lines of [events, events.toReversed()])
    compare(
      traceOfLines({ trace: 1, spec: 'M', order: 'clock', hidden }, lines),
      (onDemandOf(model) ?? model).space,
      false,
      text,
    );
});
