import { counterexampleLines, readTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
import { modelOfText } from '../../../trace-validation/test/text-model.js';
import type { NativeAdapter } from './adapter.js';
import { replayCounterexample } from './replay.js';

const model = await modelOfText(
  String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES n, coin
Init == n = 0 /\ coin = 0
Up == n < 2 /\ n' = n + 1 /\ UNCHANGED coin
Down == n = 1 /\ n' = 0 /\ UNCHANGED coin
Toss == n = 0 /\ n' = 1 /\ coin' \in {0, 1}
Next == Up \/ Down \/ Toss \/ (n = 0 /\ n' = 5 /\ UNCHANGED coin)
Small == n < 2
Heads == coin = 0
Rising == [][n' > n]_n
Live == <>(n = 9)
====`,
  'INIT Init NEXT Next INVARIANT Small Heads PROPERTY Rising Live',
);

type State = { n: number; coin: number };
type Step = (state: State) => boolean;

/** A program that follows the specification, except for the given actions. */
function program(changes: { readonly [action: string]: Step } = {}, shown = ['n', 'coin']): NativeAdapter {
  let state: State = { n: 0, coin: 0 };
  const actions: { readonly [action: string]: Step } = {
    Up: (s) => s.n < 2 && ++s.n > 0,
    Down: (s) => s.n === 1 && --s.n === 0,
    Toss: (s) => s.n === 0 && ++s.n === ++s.coin,
    ...changes,
  };
  return {
    reset() {
      state = { n: 0, coin: 0 };
    },
    step: (action) => actions[action]?.(state) ?? false,
    observe: () => Object.fromEntries(Object.entries(state).filter(([name]) => shown.includes(name))),
  };
}

/** @param path the steps, each as its action and the values of n and coin: `Up 1 0, Up 2 0` */
async function replay(
  violation: string,
  path: string,
  adapter: NativeAdapter,
  loop?: string,
): Promise<string> {
  const [kind = '', name] = violation.split(' ');
  const steps = ['Init 0 0', ...path.split(', ')].map((step) => {
    const [action, n, coin] = step.split(' ');
    return { action, state: { n: Number(n), coin: Number(coin) } };
  });
  const chunks = counterexampleLines({
    spec: 'M',
    violation: kind === '' ? undefined : { kind, name },
    steps,
    loop: loop === undefined ? undefined : { start: 0, action: loop },
  });
  const trace = await readTrace({ chunks, file: 'bug' });
  const { conclusion, report } = await replayCounterexample(model, adapter, trace);
  const verdicts = { reproduced: 'violated', 'not reproduced': 'passed', inconclusive: 'inconclusive' };
  expect(conclusion.verdict).toBe(verdicts[report.outcome]);
  return `${report.outcome}: ${report.message}`;
}

const twoUp = 'Up 1 0, Up 2 0';

describe('an invariant', () => {
  const fail = (): never => {
    throw new Error('disk full');
  };

  it.each<[string, NativeAdapter, RegExp]>([
    ['has the bug', program(), /^reproduced: .*violates Small/],
    ['has a guard', program({ Up: (s) => s.n < 1 && ++s.n > 0 }), /^not reproduced: .*step 2 of 2, Up/],
    ['throws', program({ Up: fail }), /^inconclusive: .*disk full/],
    ['reaches another state', program({ Up: () => true }), /^inconclusive: .*n is 0, expected 1/],
    ['rejects a step but changes', program({ Up: (s) => ++s.n < 0 }), /^inconclusive: .*state changed/],
    [
      'starts elsewhere',
      { ...program(), observe: () => ({ n: 1 }) },
      /^inconclusive: .*not in the initial state/,
    ],
    ['reports nothing', program({}, []), /^inconclusive: .*no variable/],
  ])('with a program that %s', async (_, adapter, expected) => {
    expect(await replay('invariant Small', twoUp, adapter)).toMatch(expected);
  });

  it('is not reproduced by a choice that the program does not report', async () => {
    expect(await replay('invariant Heads', 'Toss 1 1', program())).toMatch(/^reproduced/);
    expect(await replay('invariant Heads', 'Toss 1 1', program({}, ['n']))).toMatch(/^inconclusive/);
  });

  it('is evaluated, whatever the trace claims', async () => {
    expect(await replay('invariant Small', 'Up 1 0', program())).toMatch(/^inconclusive: .*now true/);
    expect(await replay('', twoUp, program())).toMatch(/^reproduced: .*violates Small/);
    expect(await replay('', 'Up 1 0', program())).toMatch(/^inconclusive: .*names no violation/);
  });
});

it('tells a guard from an action that the program does not know', async () => {
  const outcome = (Down: Step) => replay('property Rising', 'Up 1 0, Down 0 0', program({ Down }));
  expect(await outcome(() => false)).toMatch(/^inconclusive: .*never seen to perform Down/);
  expect(await outcome((s) => s.coin === 1 && --s.n === 0)).toMatch(/^not reproduced:/);
});

it('does not pass a program that rejects a step without a name', async () => {
  expect(await replay('invariant Small', 'Next 5 0', program())).toMatch(/^inconclusive: .*has no name/);
});

it('reproduces an action property only if the last step violates it', async () => {
  expect(await replay('property Rising', 'Up 1 0, Down 0 0', program())).toMatch(/^reproduced/);
  expect(await replay('property Rising', twoUp, program())).toMatch(/^inconclusive: .*now allows/);
  expect(await replay('property Gone', twoUp, program())).toMatch(/^inconclusive: .*no property Gone/);
});

it('reproduces a deadlock only if the program is stuck', async () => {
  expect(await replay('deadlock', twoUp, program())).toMatch(/^reproduced/);
  expect(await replay('deadlock', twoUp, program({ Down: () => true }))).toMatch(
    /^inconclusive: .*never seen to perform Down/,
  );
  const escapes = program({ Down: (s) => s.n-- > 0 });
  expect(await replay('deadlock', twoUp, escapes)).toMatch(/^not reproduced: .*accepted Down/);
});

it('reproduces a lasso only if the program repeats the loop', async () => {
  expect(await replay('liveness Live', 'Up 1 0', program(), 'Down')).toMatch(/^reproduced: .*all 6 steps/);
  let retries = 1;
  const givesUp = program({ Down: (s) => retries-- > 0 && --s.n === 0 });
  expect(await replay('liveness Live', 'Up 1 0', givesUp, 'Down')).toMatch(/^not reproduced: .*step 4 of 6/);
});

it('cannot show that a program stops where it could continue', async () => {
  expect(await replay('liveness Live', 'Up 1 0', program())).toMatch(/^inconclusive: .*stops forever/);
  expect(await replay('liveness Live', twoUp, program())).toMatch(/^reproduced/);
});

it('rejects a trace that is not a behaviour of the specification', async () => {
  await expect(replay('invariant Small', 'Up 2 0', program())).rejects.toThrow('not a behaviour of M.tla');
});

it('cannot show a kind of violation that it does not know', async () => {
  expect(await replay('assertion', twoUp, program())).toMatch(/^inconclusive: .*cannot show this kind/);
});
