// A result must not depend on what else the process has evaluated.
import { describe, expect, it } from 'vitest';
import { withTimeLimit } from '../src/explore.js';
import { type Engine, exploreEngine, simulateEngine } from '../src/index.js';
import { queryOperations, queryOperatorName, withSuccessorQuery } from '../src/plan/query/operators.js';
import { evaluationContext, withContext } from '../src/values/context.js';
import { enterTable, InternTable, internTable } from '../src/values/intern-table.js';
import { compiledUnits } from './support.js';

const dice = `Init == x = RandomElement(1..1000000) /\\ y = 0
Next == x' = RandomElement(1..1000000) /\\ y' = y + 1
Inv == y < 3`;

async function engineOf(units: string, cfg = 'INIT Init NEXT Next INVARIANT Inv'): Promise<Engine> {
  return (await compiledUnits(units, cfg)).engine;
}

/** The successors of a state, or the initial states, evaluated outside a run as trace validation does. */
function successors(engine: Engine, from?: readonly number[]): readonly unknown[] {
  const states: unknown[] = [];
  const emit = (): void => void states.push(engine.decode(engine.successor, 0));
  if (from === undefined) engine.init(emit);
  else if (engine.encode(from)) engine.next(engine.successor.slice(), 0, emit);
  return states;
}

describe('RandomElement', () => {
  it('gives the same counterexample in every search', async () => {
    const { ending } = await exploreEngine(await engineOf(dice));
    expect(ending.type).toBe('invariant');
    expect((await exploreEngine(await engineOf(dice))).ending).toEqual(ending);
  });

  it('is not disturbed by a concurrent search', async () => {
    const long = `Init == x = 0 /\\ y = 0
Next == x' = (x + RandomElement(1..1000)) % 99991 /\\ y' = y + 1
Inv == y < 30000`;
    const [alone, first, second] = [await engineOf(long), await engineOf(long), await engineOf(long)];
    const { ending } = await exploreEngine(alone);
    for (const run of await Promise.all([exploreEngine(first), exploreEngine(second)]))
      expect(JSON.stringify(run.ending) === JSON.stringify(ending)).toBe(true);
  });

  it('depends on the seed of a simulation, and on nothing else', async () => {
    const engine = await engineOf(dice);
    const walk = async (seed: number): Promise<unknown> => (await simulateEngine(engine, { seed })).ending;
    const first = await walk(1);
    expect(await walk(2)).not.toEqual(first);
    expect(await walk(1)).toEqual(first);
  });

  it('depends only on the state outside a run', async () => {
    const engine = await engineOf(dice);
    const [initial, next] = [successors(engine), successors(engine, [1, 0])];
    expect(successors(engine, [2, 0])).not.toEqual(next);
    expect([successors(engine), successors(engine, [1, 0])]).toEqual([initial, next]);
  });
});

describe('TLCSet registers', () => {
  const counter = `LOCAL INSTANCE TLCExt
Init == x = TLCGetOrDefault(1, 0) /\\ y = 0 /\\ TLCSet(1, x + 1)
Inv == x = 0`;

  it.each([exploreEngine, simulateEngine])('start empty in $name', async (run) => {
    const engine = await engineOf(counter, 'INIT Init NEXT Next INVARIANT Inv');
    for (let i = 0; i < 2; i++) expect((await run(engine)).ending.type).not.toBe('invariant');
  });

  it('belong to the engine outside a run', async () => {
    for (let i = 0; i < 2; i++) expect(successors(await engineOf(counter))).toEqual([[0, 0]]);
  });
});

it('an interrupted evaluation leaves no context, intern table or successor query behind', () => {
  const isQueried = new Map(queryOperations).get(queryOperatorName('isQueriedAction')) as (
    action: number,
  ) => boolean;
  const [context, table] = [evaluationContext, internTable];
  const hang = (): never => {
    enterTable(new InternTable());
    for (;;);
  };
  const result = withTimeLimit({ deadline: performance.now() + 200 })(() =>
    withContext({ isPrimed: true }, () => withSuccessorQuery({ action: 7, parameters: [], after: [] }, hang)),
  );
  expect([result, evaluationContext === context, internTable === table, isQueried(7)]).toEqual([
    undefined,
    true,
    true,
    false,
  ]);
});
