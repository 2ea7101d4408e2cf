import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  assertConforms,
  driveBehaviours,
  generateBehaviours,
  type NativeAdapter,
} from '@synod/model-testing/internal';
import type { Specification } from '@synod/spec';
import { type Model, modelOf } from '@synod/state-space/internal';
import { openSpecification } from '@synod/state-space/node/internal';
import { set } from '@synod/tla';
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { dotFile, dotState, dotStep } from '../../state-space/test/graph-files.js';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertDriven } from '../src/fast-check/assert-driven.js';

const text = String.raw`---- MODULE Docs ----
EXTENDS Naturals
CONSTANTS User, Admin
VARIABLE n
Init == n = 0
Create(u) == n % 2 = 0 /\ n' = n + 1
Remove(u) == n % 2 = 1 /\ n' = n - 1
Delete(u) == u \in Admin /\ n % 2 = 1 /\ n' = n - 1
Edit(u) == Create(u) \/ Delete(u)
Next == \E u \in User : Edit(u)
====`;
const config = 'CONSTANTS User = {admin, guest} Admin = {admin} INIT Init NEXT Next CHECK_DEADLOCK FALSE';
const compiled = await modelOfText(text, config);

const dir = mkdtempSync(join(tmpdir(), 'synod-parameters-'));
afterAll(() => rmSync(dir, { recursive: true }));
beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

function write(name: string, content: string): string {
  writeFileSync(join(dir, name), content);
  return join(dir, name);
}

const graph = write(
  'Docs.dot',
  dotFile([
    dotState(1, 'n = 0', true),
    dotState(2, 'n = 1', false),
    dotStep(1, 'Create(admin)', 2),
    dotStep(1, 'Create(guest)', 2),
    dotStep(2, 'Delete(admin)', 1),
  ]),
);
const withModule = (source: string): Promise<Model> =>
  openSpecification({ graph, spec: write('Docs.tla', source), cfg: write('Docs.cfg', config) });

const transcription: Specification<unknown, { readonly n: number }> = {
  name: 'Docs',
  constantNames: ['User'],
  variables: ['n'],
  constants: (constants) => constants,
  Init: () => [{ n: 0 }],
  Next: (_, { n }) =>
    n === 0
      ? ['admin', 'guest'].map((u) => ({ action: 'Create', parameters: [u], state: { n: 1 } }))
      : [{ action: 'Delete', parameters: ['admin'], state: { n: 0 } }],
  actions: {
    Create: { formals: { u: 'User' }, next: (_, { n }) => (n === 0 ? [{ n: 1 }] : []) },
    Delete: { formals: { u: 'User' }, next: (_, { n }, u) => (n === 1 && u === 'admin' ? [{ n: 0 }] : []) },
  },
  operators: {},
  invariants: [],
  refinements: [],
};

const isAdmin = (user: unknown): boolean => user === 'admin';
const anyone = (): boolean => true;

/** It takes every action but Create for a deletion, which adds `change` to n. */
function docs(mayDelete: (user: unknown) => boolean, change = -1): NativeAdapter {
  let n = 0;
  return {
    reset() {
      n = 0;
    },
    step(action, params) {
      const isAllowed =
        action === 'Create' ? n % 2 === 0 : mayDelete(Object.values(params)[0]) && n % 2 === 1;
      if (isAllowed) n += action === 'Create' ? 1 : change;
      return isAllowed;
    },
    observe: () => ({ n }),
  };
}

async function untestedSteps(model: Model, adapter = docs(isAdmin)): Promise<readonly string[]> {
  const { behaviours } = generateBehaviours(model.graph(), { cover: 'steps' });
  const { failure, unchecked = [] } = await driveBehaviours(model, adapter, behaviours);
  expect(failure).toBeUndefined();
  return unchecked
    .filter(({ kind }) => kind === 'transitions')
    .map(({ name, reason }) => `${name}: ${reason}`);
}

describe.each([
  ['a module', compiled],
  ['a graph and its module', await withModule(text)],
  ['a TypeScript specification', modelOf(transcription, { User: set(['admin', 'guest']) })],
])('with %s', (_, model) => {
  it('requests a step that is forbidden in every state', async () => {
    await expect(assertConforms(model, docs(anyone))).rejects.toThrow(/accepted Delete\("?guest/);
    await expect(assertDriven(model, docs(anyone), { seed: 1 })).rejects.toThrow(/accepted Delete\("?guest/);
  });

  it('passes a correct program, and lists no grouping definition', async () => {
    expect(await untestedSteps(model)).toEqual([]);
  });
});

it('requests a forbidden step of an unbounded model', async () => {
  const model = await modelOfText(text.replaceAll('n - 1', 'n + 1'), config);
  const options = { seed: 1, numRuns: 5 };
  await expect(assertDriven(model, docs(anyone, 1), options)).rejects.toThrow('accepted Delete(guest)');
  await assertDriven(model, docs(isAdmin, 1), options);
});

it('does not request a step that only a constraint excludes', async () => {
  const bounded = text.replace('====', "Grows == n' > n\n====");
  const model = await modelOfText(bounded, `${config} ACTION_CONSTRAINT Grows`);
  await assertConforms(model, docs(isAdmin));
  await expect(assertConforms(model, docs(anyone))).rejects.toThrow('accepted Delete(guest)');
});

it('says that a graph alone lacks the forbidden steps', async () => {
  expect(await untestedSteps(await openSpecification({ graph }))).toEqual([
    expect.stringMatching(/no state enables.*--spec/),
  ]);
});

it('does not take a step that TLC names differently for a forbidden one', async () => {
  const model = await withModule(text.replace(/(?<=\\in Admin ...).*/, 'Remove(u)'));
  expect(await untestedSteps(model)).toContainEqual(expect.stringMatching(/of Delete .*differently/));
});

it('lists a range that cannot be enumerated', async () => {
  const model = await modelOfText(
    text.replace('Next ==', 'Next == (n = 9 /\\ \\E i \\in Nat : Remove(i)) \\/'),
    config,
  );
  expect(await untestedSteps(model)).toEqual([expect.stringMatching(/of Remove .*`Nat` is infinite/)]);
});

it('fails on an error for a never-enabled step', async () => {
  const adapter = docs((user) => {
    if (isAdmin(user)) return true;
    throw new Error('unknown user');
  });
  await expect(assertConforms(compiled, adapter)).rejects.toThrow('unknown user');
});

const withoutPurge = await modelOfText(
  text.replace(/Next ==.*/, "Purge(u) == n = 9 /\\ n' = 0\n$& \\/ Purge(u)"),
  config,
);

it('does not blame the generated types for a missing guard', async () => {
  await expect(assertConforms(withoutPurge, docs(anyone))).rejects.toThrow(
    'accepted Delete(guest), which the specification does not allow here\n',
  );
});

it('requires a rejection of an action that the generated types omit', async () => {
  await expect(assertConforms(withoutPurge, docs(isAdmin))).rejects.toThrow(
    /accepted Purge.*must return false/,
  );
  const inner = docs(isAdmin);
  const guarded: NativeAdapter = { ...inner, step: (...call) => call[0] !== 'Purge' && inner.step(...call) };
  expect(await untestedSteps(withoutPurge, guarded)).toEqual(['the effect of Purge: no state enables it']);
});
