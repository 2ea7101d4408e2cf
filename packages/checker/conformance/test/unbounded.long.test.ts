import {
  coverageSuiteFor,
  driveBehaviours,
  missedThresholds,
  type NativeAdapter,
  randomBehaviour,
} from '@synod/model-testing/internal';
import type { ExtendedSpace, Model } from '@synod/state-space/internal';
import { checkTrace, divergenceText, reportTrace } from '@synod/trace-validation/internal';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { modelOfText, traceOfLines } from '../../trace-validation/test/text-model.js';
import { assertDriven } from '../src/fast-check/assert-driven.js';
import { toCover } from '../src/vitest/to-cover.js';

function open(definitions: string, cfg = ''): Promise<Model> {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences\nVARIABLE x\n${definitions}\n====`;
  return modelOfText(text, `INIT Init NEXT Next ${cfg}`);
}

const header = { trace: 1, spec: 'M' };
const reasonOf = ({ space }: { readonly space: ExtendedSpace }): string | undefined =>
  space.unbounded?.reason;

const tickets = await open(String.raw`
Init == x = 0
Take(n) == n = x + 1 /\ x' = n
Return == x > 0 /\ x' = x - 1
Next == Take(x + 1) \/ Return`);

const bank = await open(
  String.raw`
CONSTANT Amount
Init == x = 10
Withdraw(n) == n <= x /\ x' = x - n
Pay(n) == n > 0 /\ Withdraw(n)
Close == x = 0 /\ x' = -1
Next == Close \/ \E n \in Amount : Pay(n)
AnyAmount == Nat`,
  'CONSTANT Amount <- AnyAmount',
);

function counter(accepts: (n: number, x: number) => boolean): NativeAdapter {
  let x = 0;
  return {
    reset() {
      x = 0;
    },
    step(action, params) {
      const { n = 0 } = params as { readonly n?: number };
      if (action === 'Take' ? !accepts(n, x) : x === 0) return false;
      x = action === 'Take' ? n : x - 1;
      return true;
    },
    observe: () => ({ x }),
  };
}

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

describe('the choice between a graph and exploration on demand', () => {
  it.each([
    ["Init == x = <<>>\nNext == x' = Append(x, 0)", 'x keeps growing'],
    ["Init == x = 1\nNext == x' = 2 * x", 'does not fit in 32 bits'],
    ['Init == x = ""\nNext == x\' \\in STRING', 'STRING'],
  ])('finds that %j is unbounded', async (definitions, reason) => {
    expect(reasonOf(await open(definitions))).toContain(reason);
  });

  it.each([
    ['a bound that is a number', "Next == x < 60000 /\\ x' = x + 1", 60_001],
    ['a computed bound', "N == 70\nNext == x < N * N /\\ x' = x + 1", 4901],
  ])('keeps the graph of a counter with %s', async (_, next, size) => {
    const model = await open(`Init == x = 0\n${next}`);
    expect(reasonOf(model)).toBeUndefined();
    expect(model.graph().size).toBe(size);
  });

  it('gives no graph whose state IDs differ from those already in use', () => {
    randomBehaviour(tickets.space, 1, () => 0);
    expect(() => tickets.graph()).toThrow('has no complete state graph: x keeps growing');
  });
});

describe('checkTrace', () => {
  it('decides traces of an infinite model', () => {
    const verdict = (n: number): string =>
      checkTrace(traceOfLines(header, [{ action: 'Take', params: [n] }]), tickets, ['run']).report.verdict;
    expect([verdict(1), verdict(2)]).toEqual(['conforms', 'diverges']);
  });

  it('shows the false condition although a constant is infinite', () => {
    const { report } = checkTrace(traceOfLines(header, [{ action: 'Withdraw', params: [11] }]), bank, [
      'run',
    ]);
    expect(divergenceText(report)).toContain('false: n <= x');
  });

  it('does not compare a constant of the header with an infinite set', () => {
    const trace = traceOfLines({ ...header, constants: { Amount: [1] } }, [{ action: 'Pay', params: [1] }]);
    expect(reportTrace(trace, bank, ['run']).warnings.join()).toContain('constants.Amount is not compared');
    expect(reportTrace(trace, bank, ['run']).verdict).toBe('could not tell');
  });
});

describe('random behaviours', () => {
  it('pass a correct implementation, and list what they leave out', async () => {
    const adapter = counter((n, x) => n === x + 1);
    await assertDriven(tickets, adapter, { seed: 1, numRuns: 10 });
    const report = await driveBehaviours(tickets, adapter, [randomBehaviour(tickets.space, 5, () => 0)]);
    expect(report).toMatchObject({ verdict: 'conforms', steps: 5 });
    expect(report.unchecked?.map(({ name }) => name)).toContain('the disabled steps outside a sample');
  });

  it('find and shrink a disabled step that is accepted', async () => {
    const adapter = counter((n, x) => n === x + 1 || (x === 2 && n === 1));
    await expect(assertDriven(tickets, adapter, { seed: 1 })).rejects.toThrow(
      /accepted Take\(1\).*false: n = x \+ 1.*: Take\(1\), Take\(2\)\n/s,
    );
  });

  it('request disabled steps whose parameters only a long behaviour reaches', async () => {
    const adapter = counter((n, x) => n === x + 1 || (x > 60 && n === x));
    const behaviours = [randomBehaviour(tickets.space, 70, () => 0)];
    const { failure } = await driveBehaviours(tickets, adapter, behaviours, { shrink: false });
    expect(failure?.message).toContain('accepted Take(61)');
  });

  it('name the action and the set from which they cannot choose', () => {
    expect(() => randomBehaviour(bank.space, 1, () => 0)).toThrow(/of Withdraw: n ranges over Nat/);
  });
});

describe('coverage', () => {
  const take = { action: 'Take', params: [1] };

  it('measures actions, including those of events without a name', () => {
    expect(toCover([[take]], tickets, { actions: 100 }).message()).toContain(
      'not definitely covered: Return',
    );
    expect(toCover([[take, { state: { x: 0 } }]], tickets, { actions: 100 }).pass).toBe(true);
  });

  it('counts a definition that calls an action as that action', () => {
    const events = [{ action: 'Pay', params: [10] }];
    expect(toCover([events], bank, { actions: 100 }).message()).toContain('actions: 1 of 2');
    expect(toCover([[...events, { action: 'Close' }]], bank, { actions: 100 }).pass).toBe(true);
  });

  it.each(['steps', 'states'])('leaves a threshold on %s undecided, even one of 0', (measure) => {
    expect(() => toCover([[take]], tickets, { [measure]: 0 })).toThrow(/undefined.*x keeps growing/);
  });

  it('leaves a threshold undecided that endless hidden steps may meet', () => {
    const lines = [{ ...header, hidden: ['Take'] }, { action: 'Return' }];
    expect(() => toCover([lines], tickets, { actions: 100 })).toThrow('could not all be examined');
  });

  it('merges reports', () => {
    const [first, second] = [coverageSuiteFor(tickets), coverageSuiteFor(tickets)];
    const { validation } = checkTrace(traceOfLines(header, [take]), tickets, ['run']);
    first.add(['run'], { type: 'judged', validation });
    second.merge(JSON.parse(JSON.stringify(first.report())));
    expect(second.report()).toMatchObject({ unbounded: 'x keeps growing', actions: { total: 2, taken: 1 } });
    expect(missedThresholds(second.report(), { states: 0 })).toHaveLength(1);
    expect(() => coverageSuiteFor(bank).merge(first.report())).toThrow('different graph');
  });
});
