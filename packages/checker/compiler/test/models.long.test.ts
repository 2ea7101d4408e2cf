import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { createGunzip } from 'node:zlib';
import { key, readDot, stateReader } from '@synod/tla';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Engine, exploreEngine } from '../src/index.js';
import { compiledSpec } from './support.js';

const root = new URL('../../../../', import.meta.url);

interface Model {
  readonly name: string;
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  readonly committed: boolean;
  readonly folder?: string;
}

const { models } = JSON.parse(await readFile(new URL('specs/models.json', root), 'utf8')) as {
  models: Model[];
};
/** The larger models are slow, so only `npm run trials` runs them, with `SYNOD_MODELS=all`. */
const maxStates = process.env['SYNOD_MODELS'] === 'all' ? Number.POSITIVE_INFINITY : 3000;
/** `synod study` checks the models in subdirectories against TLC's counts, with the same engine. */
const committed = models.filter(
  ({ committed: isCommitted, folder, distinct }) =>
    isCommitted && folder === undefined && distinct <= maxStates,
);

describe.each(committed)('$name, compiled', ({ name, distinct, generated, depth }) => {
  it('has the same counts as in TLC, and no violation', async () => {
    const result = await exploreEngine((await compiledSpec(name)).engine);
    expect(result).toMatchObject({ ending: { type: 'complete' }, distinct, generated, depth });
  });
});

/** A multiset of labelled steps and initial states, each formatted as a line. */
type Lines = Map<string, number>;

function count(lines: Lines, line: string): void {
  lines.set(line, (lines.get(line) ?? 0) + 1);
}

/** Reads TLC's export. Its labels encode an action with its parameters: `Phase2a_0_v1`. */
async function exported(model: string, variables: readonly string[]): Promise<Lines> {
  const file = fileURLToPath(new URL(`traces/tlc/${model}/steps.dot.gz`, root));
  const reader = stateReader(variables);
  const states = new Map<string, string>();
  const lines: Lines = new Map();
  const edges: (readonly [string, string, string])[] = [];
  await readDot(createReadStream(file).pipe(createGunzip()), {
    node: (id, text, initial, { place }) => {
      states.set(id, key(reader(text, place)));
      if (initial) count(lines, states.get(id) as string);
    },
    edge: (from, to, label) => edges.push([from, label ?? '', to]),
  });
  for (const [from, label, to] of edges) lines.set(`${states.get(from)} ${label} ${states.get(to)}`, 1);
  return lines;
}

function explored(engine: Engine): Lines {
  const lines: Lines = new Map();
  const queue: number[][] = [];
  const distinctStates = new Map<string, string>();
  const textOf = (state: readonly number[]): string => key(engine.decode(Int32Array.from(state), 0));
  const visit = (): string => {
    const state = [...engine.successor];
    const id = state.join(' ');
    const seen = distinctStates.get(id);
    if (seen !== undefined) return seen;
    const text = textOf(state);
    distinctStates.set(id, text);
    queue.push(state);
    return text;
  };
  engine.init(() => count(lines, visit()));
  for (const state of queue) {
    const from = textOf(state);
    engine.next(Int32Array.from(state), 0, (number) => {
      const { action, parameters } = engine.label(number);
      lines.set(`${from} ${action}_${parameters.map(key).join('_')} ${visit()}`, 1);
    });
  }
  return lines;
}

describe.each(committed.filter(({ name }) => /^MC(?:Consensus|Voting|Paxos)/.test(name)))(
  'the labelled steps of $name',
  ({ name: model }) => {
    let engine: Engine;
    beforeAll(async () => {
      ({ engine } = await compiledSpec(model));
    });

    it("equal those of TLC's export", async () => {
      const [expected, actual] = [await exported(model, engine.variables), explored(engine)];
      expect([...expected.keys()].filter((line) => !actual.has(line)).slice(0, 3)).toEqual([]);
      expect([...actual.keys()].filter((line) => !expected.has(line)).slice(0, 3)).toEqual([]);
      expect(actual.size).toBe(expected.size);
    });
  },
);
