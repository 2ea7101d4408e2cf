import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Model } from '@synod/state-space/internal';
import { openSpecification } from '@synod/state-space/node/internal';
import { checkTrace, readTrace } from '@synod/trace-validation/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { dotFile, dotState, dotStep } from '../../state-space/test/graph-files.js';
import { rejectionOf } from '../../trace-validation/test/traces.js';
import { randomBehaviour } from '../src/behaviour/random.js';
import { driveBehaviours } from '../src/drive/drive.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-unnamed-'));
afterAll(() => rmSync(dir, { recursive: true }));

const spec = join(dir, 'Door.tla');
writeFileSync(
  spec,
  `---- MODULE Door ----
EXTENDS Naturals
VARIABLE open
Turn(by) == open' = (open + by) % 3
Shut == open # 0 /\\ open' = 0
Next == (\\E by \\in 1..2 : Turn(by)) \\/ Shut
Init == open = 0
====
`,
);

/** Writes the graph as TLC does, with the given labels for each action. */
function doorGraph(turn: (by: number) => string, shut: string): string {
  const states = [0, 1, 2];
  const steps = states.flatMap((open) => [
    ...[1, 2].map((by) => dotStep(10 + open, turn(by), 10 + ((open + by) % 3))),
    ...(open === 0 ? [] : [dotStep(10 + open, shut, 10)]),
  ]);
  const file = join(dir, `${turn(1)}-${shut}.dot`);
  writeFileSync(
    file,
    dotFile([...states.map((open) => dotState(10 + open, `open = ${open}`, open === 0)), ...steps]),
  );
  return file;
}

const nameless = doorGraph(() => '', '');
const coarse = doorGraph(() => 'Next', 'Shut');
const bare = doorGraph(() => 'Turn', 'Shut');

async function verdict(model: Model, ...events: readonly object[]): Promise<string> {
  const lines = [{ trace: 1, spec: 'Door' }, ...events].map((line) => `${JSON.stringify(line)}\n`);
  return checkTrace(await readTrace({ chunks: lines, file: 'run' }), model, ['run']).report.verdict;
}

const turn = { action: 'Turn', params: { by: 1 }, state: { open: 1 } };
const shut = { action: 'Shut', state: { open: 0 } };

describe('a graph with unlabelled transitions', () => {
  it.each([
    ['with its module', { graph: nameless, spec }],
    ['without its module', { graph: nameless }],
  ])('%s is inconclusive for a trace that names actions, valid or not', async (_, options) => {
    const model = await openSpecification(options);
    for (const events of [[turn, shut], [{ ...turn, state: { open: 0 } }]])
      expect(await rejectionOf(() => verdict(model, ...events))).toBe(
        'run:2: action: cannot determine whether Turn is enabled: the transitions of the graph have no label, so their actions are unknown. Run TLC with -dump dot,actionlabels, or use "synod export --spec MODULE.tla", which labels every transition. Alternatively, omit the actions from the trace to compare only states.',
      );
  });

  it('validates a trace that names no actions', async () => {
    const model = await openSpecification({ graph: nameless });
    expect(await verdict(model, { state: { open: 1 } }, { state: { open: 0 } })).toBe('conforms');
    expect(await verdict(model, { state: { open: 3 } })).toBe('diverges');
  });
});

describe('a graph in which TLC labelled some transitions Next', () => {
  it('is inconclusive if such a transition may be the one that the trace names', async () => {
    const model = await openSpecification({ graph: coarse, spec });
    expect(await rejectionOf(() => verdict(model, turn, shut))).toContain(
      'run:2: action: cannot determine whether Turn is enabled here: some transitions of the graph are labelled Next',
    );
  });

  it('gives a verdict if the result does not depend on the transitions labelled Next', async () => {
    const model = await openSpecification({ graph: coarse, spec });
    expect(await verdict(model, { state: { open: 2 } }, shut)).toBe('conforms');
    expect(await verdict(model, turn, { ...shut, state: { open: 3 } })).toBe('diverges');
  });
});

describe('an implementation', () => {
  const adapter = { reset() {}, step: () => true, observe: () => ({ open: 0 }) };
  const drive = async (model: Model) =>
    driveBehaviours(model, adapter, [randomBehaviour(model.space, 3, () => 0)]);

  it.each([
    [
      { graph: nameless, spec },
      'cannot drive an implementation without action labels: the transitions of the graph have no label',
    ],
    [
      { graph: coarse, spec },
      'cannot drive an implementation without action labels: some transitions of the graph',
    ],
    [{ graph: bare, spec }, 'Turn needs by, but the transitions of the graph have no parameters'],
    [{ graph: bare }, 'the request may have lacked parameters'],
  ])('is not blamed for a step that %j cannot describe', async (options, message) => {
    expect(await rejectionOf(async () => drive(await openSpecification(options)))).toContain(message);
  });
});
