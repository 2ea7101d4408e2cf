import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import {
  type ExportedGraph,
  jsonText,
  ndjsonText,
  type OpenGraphOptions,
  openGraph,
  readGraph,
} from '@synod/conformance';
import { formatError, InputError } from '@synod/tla';
import { afterAll, describe, expect, it } from 'vitest';
import { root } from '../../synod.js';

const fixtures = join(root, 'packages/checker/tla/fixtures');
const outputs = join(root, 'packages/checker/tla/test/outputs');
const exportOf = (model: string): string => join(root, 'traces/tlc', model);

/** The models with a committed graph. The largest are slow and run only with `SYNOD_MODELS=all` (`npm run trials`). */
const models = readdirSync(exportOf(''))
  .filter((name) => existsSync(join(exportOf(name), 'steps.dot.gz')))
  .filter(
    (name) =>
      process.env['SYNOD_MODELS'] === 'all' ||
      !/^MC(?:VotingAll|Voting|MultiPaxos|ReplicatedLog|Raft)$/.test(name),
  );

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-graph-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Writes a temporary file and returns its path. */
function file(content: string | Uint8Array, name = 'file'): string {
  const path = join(dir, name);
  writeFileSync(path, content);
  return path;
}

const fixture = (name: string): string => readFileSync(join(fixtures, name), 'utf8');

const ndjson = (exported: ExportedGraph): string => [...ndjsonText(exported)].join('');

/** Writes TLC's console output for a run with the given statistics. */
function tlcOutput(
  statistics: string,
  { initial = '1 distinct state generated', end = 'Model checking completed. No error has been found.' } = {},
): string {
  const lines = [
    'TLC2 Version 2.18 of 20 March 2023',
    `Finished computing initial states: ${initial} at now.`,
  ];
  return file([...lines, end, statistics].join('\n'), 'log');
}

const sixStates = '14 states generated, 6 distinct states found, 0 states left on queue.';

/** Returns the error message for a graph that must be rejected. */
async function openError(path: string, options: OpenGraphOptions = {}): Promise<string> {
  const error: unknown = await openGraph(path, options).then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof InputError)) throw new Error(`expected an InputError, got ${String(error)}`);
  expect(formatError(error)).not.toContain('\n');
  return formatError(error);
}

describe('an export directory', () => {
  it.each(models)('%s: round-trips through NDJSON and JSON', async (model) => {
    const exported = await openGraph(exportOf(model));
    const manifest = JSON.parse(readFileSync(join(exportOf(model), 'manifest.json'), 'utf8')) as {
      module: string;
      variables: string[];
      counts: { distinct: number };
    };
    expect(exported.graph).toMatchObject({
      name: manifest.module,
      variables: manifest.variables,
      size: manifest.counts.distinct,
    });
    expect(exported.known).toEqual({
      initial: true,
      steps: true,
      parameters: true,
      values: true,
      complete: true,
    });
    const lines = ndjson(exported);
    expect(ndjson(await readGraph({ chunks: [lines] })) === lines).toBe(true);
    const roundTripped = await readGraph({ chunks: jsonText(exported) });
    expect(ndjson(roundTripped) === lines).toBe(true);
  });

  it('is verified against its manifest', async () => {
    const manifest = readFileSync(join(exportOf('MCPaxosOne'), 'manifest.json'), 'utf8');
    const dot = gunzipSync(readFileSync(join(exportOf('MCPaxosOne'), 'steps.dot.gz'))).toString();
    file(manifest, 'manifest.json');
    const steps = file(gzipSync(dot.replace('a1 :> 0', 'a1 :> 7')), 'steps.dot.gz');
    expect(await openError(steps)).toMatch(/steps\.dot\.gz: .*modified after TLC wrote it/);
    expect(await openError(dir)).toMatch(/steps\.dot\.gz: .*modified after TLC wrote it/);
    expect(await openError(steps, { log: 'x' })).toMatch(/--tlc-output does not apply here/);
    rmSync(join(dir, 'manifest.json'));
    rmSync(steps);
    expect(await openError(dir)).toMatch(/manifest\.json: no export found/);
  });
});

describe("TLC's console output", () => {
  it.each(['Inv', 'Dead', 'Act', 'Asrt', 'Lasso', 'Live'])(
    'for %s has the same error trace with and without -tool',
    async (name) => {
      const plain = await openGraph(join(outputs, `${name}.txt`));
      expect(ndjson(await openGraph(join(outputs, `${name}.tool`)))).toBe(ndjson(plain));
      expect(plain.behaviours).toHaveLength(1);
      expect(plain.graph.size).toBeGreaterThan(1);
    },
  );

  it('can contain lassos', async () => {
    const lasso = await openGraph(join(outputs, 'Lasso.tool'));
    expect(lasso.behaviours).toEqual([{ states: [0, 1, 2], loop: 0 }]);
    expect(ndjson(lasso)).toContain('{"from":2,"action":"Next","to":0}');
    expect((await openGraph(join(outputs, 'Live.txt'))).behaviours).toEqual([
      { states: [0, 1, 2, 3], loop: 3 },
    ]);
  });

  it.each([
    ['Dup', /without an error trace, because TLC found no error/],
    ['Assume', /without an error trace \(Assumption line 14/],
    ['Parse', /without an error trace \(\*\*\*Parse Error\*\*\*\)/],
  ])('for %s has no error trace', async (name, message) => {
    expect(await openError(join(outputs, `${name}.txt`))).toMatch(message);
  });
});

describe('the TLC output given with --tlc-output', () => {
  const graph = (): string => file(fixture('ConL-tlchead.dot'), 'graph.dot');

  it('confirms that a graph is complete', async () => {
    const exported = await openGraph(graph(), { log: tlcOutput(sixStates) });
    expect(exported.known.complete).toBe(true);
    // Duplicate initial states count as generated twice, but appear in the graph once.
    const twice = { initial: '3 states generated, with 1 of them distinct' };
    await openGraph(graph(), { log: tlcOutput(sixStates.replace('14', '16'), twice) });
  });

  it('identifies the initial states of a dump', async () => {
    const dump = join(fixtures, 'Val-tlc174.dump');
    const exported = await openGraph(dump, {
      log: tlcOutput('77 states generated, 77 distinct states found, 0 states left on queue.'),
    });
    expect(exported.graph.initial).toEqual([0]);
    const printed = await openGraph(join(fixtures, 'ConST-tlc173.out'), {
      log: tlcOutput(sixStates),
      variables: ['x', 'o'],
    });
    expect(printed.graph.initial).toEqual([0]);
    expect(printed.known.complete).toBe(true);
    // The transitions were printed by an action constraint.
    const cfg = file('INIT Init\nNEXT Next\nACTION_CONSTRAINT EmitT\n', 'T.cfg');
    const options = { log: tlcOutput(sixStates), variables: ['x', 'o'], cfg };
    expect((await openGraph(join(fixtures, 'ConST-tlc173.out'), options)).known.complete).toBe(true);
  });

  it.each([
    ['a different state count', () => tlcOutput(sixStates.replace('6', '7')), /6 states, but TLC counted 7/],
    [
      'a different transition count',
      () => tlcOutput(sixStates.replace('14', '15')),
      /TLC counted 15.*If the model has constraints, pass its cfg/,
    ],
    [
      'an error',
      () => join(outputs, 'Inv.txt'),
      /Inv\.txt: TLC failed with an error \(Invariant .* is violated\)/,
    ],
    [
      'states left on the queue',
      () => tlcOutput(sixStates.replace('0 states', '3 states')),
      /TLC stopped with 3 states left/,
    ],
    ['an unfinished run', () => tlcOutput(sixStates, { end: '' }), /TLC did not report that it finished/],
    ['not TLC output', () => file('hello\n', 'hello'), /hello: This is not the output of a TLC run/],
    ['no file', () => join(dir, 'nowhere'), /nowhere: No such file/],
  ])('does not confirm completeness: %s', async (_, createFile, message) => {
    expect(await openError(graph(), { log: createFile() })).toMatch(message);
  });

  it('is rejected for inputs that do not need it', async () => {
    expect(await openError(join(fixtures, 'BadL.json'), { log: tlcOutput(sixStates) })).toMatch(
      /--tlc-output does not apply/,
    );
    expect(await openError(join(outputs, 'Inv.txt'), { log: tlcOutput(sixStates) })).toMatch(
      /--tlc-output does not apply/,
    );
    const synodGraph = file(ndjson(await openGraph(graph())), 'own.ndjson');
    expect(await openError(synodGraph, { log: tlcOutput(sixStates) })).toMatch(/--tlc-output does not apply/);
    expect(await openError(synodGraph, { cfg: join(fixtures, 'ConL.cfg') })).toMatch(/--cfg does not apply/);
    expect(await openError(synodGraph, { variables: ['x', 'o'] })).toMatch(/--variables does not apply/);
  });
});

describe('the cfg file', () => {
  it.each([
    ['ConS-tlc174.dot', 'ConS.cfg', /ConS\.cfg:\d+:\d+: SYMMETRY Sym merges/],
    ['ConV-tlchead.dot', 'ConV.cfg', /ConV\.cfg:\d+:\d+: VIEW Vw merges/],
    ['Val-tlc174.dump', 'ConV.cfg', /VIEW Vw merges/],
    ['ConST-tlc173.out', 'ConS.cfg', /SYMMETRY Sym merges/],
  ])('reveals that SYMMETRY or VIEW merged states in %s', async (name, cfg, message) => {
    expect(await openError(join(fixtures, name), { cfg: join(fixtures, cfg) })).toMatch(message);
  });

  it('reveals that a constraint omits transitions that TLC counts', async () => {
    const cfg = file('INIT Init\nNEXT Next\nCONSTRAINT StateC\n', 'C.cfg');
    const exported = await openGraph(join(fixtures, 'ConL-tlchead.dot'), {
      log: tlcOutput(sixStates.replace('14', '15')),
      cfg,
    });
    expect(exported.known.complete).toBe(false);
  });

  it('identifies the model values in an error trace', async () => {
    const exported = await openGraph(join(fixtures, 'BadL.json'), { cfg: join(fixtures, 'ConL.cfg') });
    expect(ndjson(exported)).toContain('"modelValues":["p2"]');
  });

  it('reveals that an error trace shows an ALIAS instead of the variables', async () => {
    const cfg = file('INIT Init\nNEXT Next\nALIAS A1\n', 'A.cfg');
    expect(await openError(join(fixtures, 'BadA.json'), { cfg })).toMatch(/A\.cfg:3:7: ALIAS A1 replaces/);
    expect(await openError(join(outputs, 'Inv.tool'), { cfg })).toMatch(/ALIAS A1 replaces/);
  });

  it('is rejected if it cannot be parsed', async () => {
    const cfg = file('INTI Init\n', 'B.cfg');
    expect(await openError(join(fixtures, 'BadA.json'), { cfg })).toMatch(
      /B\.cfg:1:1: Expected a cfg keyword/,
    );
  });
});

describe('an unreadable file', () => {
  it.each([
    ['an empty file', () => file(''), /file: The file is empty/],
    ['an empty gzip', () => file(gzipSync('')), /file: The file is empty/],
    ['a truncated gzip', () => file(gzipSync(fixture('ConL-tlc174.dot')).subarray(0, 300)), /is truncated/],
    [
      'invalid UTF-8',
      () => file(Buffer.concat([Buffer.from('State 1:\nx = "'), Buffer.from([0xe9]), Buffer.from('"\n\n')])),
      /Invalid UTF-8/,
    ],
    ['a missing file', () => join(dir, 'nowhere'), /nowhere: No such file/],
  ])('%s', async (_, createFile, message) => {
    expect(await openError(createFile())).toMatch(message);
  });
});
