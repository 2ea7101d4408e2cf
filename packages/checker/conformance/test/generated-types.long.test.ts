import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { generateTypes, stateJson } from '@synod/model-testing/internal';
import { afterAll, expect, it } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-generated-types-'));
afterAll(() => rmSync(dir, { recursive: true }));

const model = await modelOfText(
  String.raw`---- MODULE Desk ----
EXTENDS Integers, Sequences, TLC
CONSTANT User
VARIABLES seated, visits, height, mail, last, known, queue, unused
Init == /\ seated = {} /\ visits = [u \in User |-> 0] /\ height = [i \in 0..1 |-> FALSE] /\ mail = {}
        /\ last = <<"none", 0>> /\ known = <<>> /\ queue = <<>> /\ unused = {}
Sit(u) == /\ seated = {} /\ visits[u] = 0
          /\ seated' = {u} /\ visits' = [visits EXCEPT ![u] = 1] /\ last' = <<u, 1>>
          /\ mail' = mail \cup {[type |-> "sit", user |-> u]} /\ known' = (u :> TRUE) @@ known
          /\ queue' = Append(queue, u) /\ UNCHANGED <<height, unused>>
Raise(n) == /\ seated # {} /\ seated' = {} /\ height' = [height EXCEPT ![n] = TRUE]
            /\ mail' = mail \cup {[type |-> "raise", by |-> n]} /\ UNCHANGED <<visits, last, known, queue, unused>>
Next == (\E u \in User : Sit(u)) \/ (\E n \in 0..1 : Raise(n))
====`,
  'CONSTANT User = {ann, ben} INIT Init NEXT Next',
);
const types = generateTypes(model, 'Desk');

it('infers the type of each variable from the states', () => {
  expect(types).toContain(`  readonly state: {
    readonly seated: ReadonlySet<'ann' | 'ben'>;
    readonly visits: Readonly<Record<'ann' | 'ben', 0 | 1>>;
    readonly height: ReadonlyMap<0 | 1, false | true>;
    readonly mail: ReadonlySet<{ readonly by: 0 | 1; readonly type: 'raise' } | { readonly type: 'sit'; readonly user: 'ann' | 'ben' }>;
    readonly last: readonly ['ann' | 'ben' | 'none', 0 | 1];
    readonly known: readonly [] | Readonly<Partial<Record<'ann' | 'ben', true>>>;
    readonly queue: ReadonlyArray<'ann' | 'ben'>;
    readonly unused: ReadonlySet<unknown>;
  };`);
});

const states = Array.from({ length: model.graph().size }, (_, state) => stateJson(model.space, state));

const program = `
import type { Adapter, EncodedState, Model, NativeAdapter, NativeValuesAdapter, Observed, ObservedState, SnapshotAdapter, StepCall, Vocabulary } from 'synod/conformance';
import { assertConforms, driveBehaviours } from 'synod/conformance';
import { assertDriven, driven } from 'synod/conformance/fast-check';
import type { Json } from 'synod/tla';
import type { Desk, DeskEvent, DeskState } from './desk.js';

const encoded: EncodedState<Desk>[] = ${JSON.stringify(states)};
const observed: ObservedState<Desk>[] = encoded;

const adapter: NativeAdapter<Desk> = {
  reset: (initial) => void initial.seated['#set'].includes('ann'),
  step(action, params) {
    return action === 'Sit' ? params.u === 'ann' : params.n === 0;
  },
  observe: () => ({
    seated: new Set<string>(),
    visits: new Map<string, bigint>(),
    height: new Map<number, boolean>(),
    mail: { '#contains': [{ type: 'sit' }] },
    last: ['ann', 1],
    known: {} as Record<string, boolean>,
    queue: [] as string[],
    unused: new Set<number>(),
  }),
};

const steps: Adapter<Desk>['step'][] = [
  () => {},
  (action) => action === 'Sit',
  async (action, params, expected) => action === 'Sit' && expected?.visits[params.u] === 1,
  (...[action, params]) => action === 'Sit' && params.u === 'ann',
  (...call) => adapter.step(...call),
  (...call: Parameters<Adapter<Desk>['step']>) => adapter.step(...call),
  (...call: StepCall<Desk>) => adapter.step(...call),
  // @ts-expect-error Sit has no parameter n
  (action, params) => action === 'Sit' && params.n === 0,
  // @ts-expect-error there is no such action
  (action, params) => action === 'Stand',
  // @ts-expect-error the parameters are an object
  (action: string, params: number) => true,
];
// @ts-expect-error these are the parameters of Raise
adapter.step('Sit', { n: 0 }, undefined);
const wrap = <V extends Vocabulary>(inner: Adapter<V>): Adapter<V> => ({
  reset: (initial) => inner.reset(initial),
  step: (...call) => inner.step(...call),
  observe: () => inner.observe(),
});

// @ts-expect-error a number is not a set
const wrong: NativeAdapter<Desk> = { ...adapter, observe: () => ({ seated: 42 }) };
const wrongStates: ObservedState<Desk>[] = [
${[
  "seated: ['ann']",
  'seated: new Set([1])',
  "visits: { ann: 'once' }",
  'visits: new Set<string>()',
  'height: [true, false]',
  'height: new Map<string, boolean>()',
  "last: [1, 'ann']",
  'queue: new Set<string>()',
  "queue: 'ann'",
]
  .map((field) => `  // @ts-expect-error\n  { ${field} },`)
  .join('\n')}
];

// An adapter that was written for types without a state still compiles when they are regenerated.
declare const stored: Json;
const asJson = (): Observed<Desk> => ({
  seated: { '#set': [] as string[] },
  visits: Object.fromEntries([['ann', 7]]),
  mail: stored,
});
const regenerated: Adapter<Desk>[] = [
  { reset() {}, step() {}, observe: asJson },
  { reset() {}, step() {}, observe: async () => ({ seated: stored, queue: [] as string[] }) },
  { reset: (initial) => void (initial.seated as { '#set': string[] }), step() {}, observe: () => ({}) },
];
// @ts-expect-error there is no such variable
const misspelt: Observed<Desk> = { sated: stored };
const users = (state: Required<Observed<Desk>>): readonly ('ann' | 'ben')[] => state.seated['#set'];
const typed: Adapter<Desk> = {
  reset: (initial) => void [users(initial), initial.queue.map((user) => user.length)],
  step() {},
  observe: asJson,
};
const forward = <V extends Vocabulary>(model: Model<V>, inner: Adapter<V>, state: Required<Observed<V>>) => {
  inner.reset(state);
  driveBehaviours(model, { ...inner, reset: (initial) => void (state = initial) }, []);
  return driveBehaviours(model, inner, []);
};

// Types that an earlier version generated have no state.
type Earlier = Omit<Desk, 'state'>;
declare const earlierState: Observed<Earlier>;
const fixed = <V extends Vocabulary>(state: Observed<V>, reset: (initial: Required<Observed<V>>) => void): Adapter<V> => ({
  reset,
  step() {},
  observe: () => state,
});
const earlier: Adapter<Earlier> = { reset() {}, step(action, params) {}, observe: () => earlierState };
const untyped: NativeAdapter = { reset() {}, step(action, params) {}, observe: () => ({ any: new Set([1n]) }) };

// Existing programs call observe() themselves and use the result as JSON.
declare const plain: Adapter;
const seated: Json | undefined = (await earlier.observe()).seated;
const anything: Json | undefined = (await plain.observe())['any'];
const observe = async <V extends Vocabulary>(inner: Adapter<V>): Promise<Observed<V>> => inner.observe();
// @ts-expect-error a Set is not JSON
const notJson: Adapter = untyped;

let current: DeskState;
const native: NativeValuesAdapter<DeskState, DeskEvent> = {
  nativeValues: true,
  reset: (initial) => void (current = initial),
  step: (action, params, expected) => action === 'Sit' && expected?.seated.has(params.u) && current.height[0],
  observe: () => current,
};
const nativeSteps: (typeof native)['step'][] = [
  (action) => action === 'Sit',
  (action, params) => action === 'Raise' && params.n > 0,
  // @ts-expect-error Sit has no parameter n
  (action, params) => action === 'Sit' && params.n === 0,
];
// @ts-expect-error a number is not a set
const wrongNative: typeof native = { ...native, observe: () => ({ seated: 42 }) };
// @ts-expect-error it would not get the trace format
const mixed: NativeAdapter<Desk> = { ...adapter, nativeValues: true };
assertConforms('Desk.tla', {
  nativeValues: true,
  reset: (initial) => void (initial.seated as Set<string>),
  step: (action, { chosen }) => (chosen as Set<number>).has(action.length),
  observe: () => ({ seated: new Set<string>() }),
});
assertConforms('Desk.tla', {
  reset: (initial) => void (initial.seated satisfies Json | undefined),
  step: (action, { chosen }) => action === (chosen satisfies Json),
  observe: () => ({ seated: new Set<string>() }),
});

const searched: SnapshotAdapter<Desk> = { ...adapter, snapshot: async () => current };
assertConforms<Desk>('Desk.tla', {
  reset() {},
  step: (action, params) => action === 'Sit' && params.u === 'ann',
  observe: () => ({}),
  snapshot: () => current,
});
// A class that was written before snapshots may use the name for something else.
class Compacting implements Adapter<Desk> {
  reset() {}
  step() {}
  observe() {
    return this.snapshot(0);
  }
  private snapshot(index: number) {
    return {};
  }
}

declare const model: Model<Desk>;
declare const json: Adapter<Desk>;
${['json', 'adapter', 'native', 'searched', 'new Compacting()']
  .map(
    (name) => `driveBehaviours(model, ${name}, []);
driven(model, ${name});
assertConforms('Desk.tla', ${name});
assertDriven('Desk.tla', ${name});`,
  )
  .join('\n')}
assertConforms<Desk>('Desk.tla', {
  reset() {},
  step: (action, params) => action === 'Sit' && params.u === 'ann',
  observe: () => ({ seated: new Set<string>() }),
});
`;

it('the compiler accepts idiomatic adapters and every state of the model, and rejects wrong types', () => {
  const compilerOptions = {
    strict: true,
    noEmit: true,
    module: 'nodenext',
    skipLibCheck: true,
    paths: {
      'synod/conformance': [resolve(import.meta.dirname, '../dist/index.d.ts')],
      'synod/conformance/fast-check': [resolve(import.meta.dirname, '../dist/fast-check/index.d.ts')],
      'synod/tla': [resolve(import.meta.dirname, '../../tla/dist/index.d.ts')],
    },
  };
  writeFileSync(join(dir, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  writeFileSync(join(dir, 'package.json'), '{"type":"module"}');
  writeFileSync(join(dir, 'desk.ts'), types);
  writeFileSync(join(dir, 'adapter.ts'), program);
  const tsc = resolve(import.meta.dirname, '../../../../node_modules/.bin/tsc');
  const { status, stdout } = spawnSync(tsc, ['-p', dir], { encoding: 'utf8' });
  expect(stdout).toBe('');
  expect(status).toBe(0);
});
