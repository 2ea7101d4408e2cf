import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type OpenModelOptions, openSpecification } from '@synod/state-space/node/internal';
import { readTrace, type Trace } from '@synod/trace-validation/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { fileOf, rejectionOf } from '../../trace-validation/test/traces.js';
import { generateTypes } from '../src/types/generate-types.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-model-'));
afterAll(() => rmSync(dir, { recursive: true }));

const example = new URL('../../../../examples/two-phase-commit/', import.meta.url);
const inExample = (name: string): URL => new URL(name, example);
const graph = inExample('export');
const spec = inExample('MCTwoPhase.tla');
const cfg = inExample('MCTwoPhase.cfg');

/** Copies the example, so that a test can modify it. Returns a function that resolves paths in the copy. */
function copy(name: string): (file: string) => string {
  const root = join(dir, name);
  cpSync(fileURLToPath(example), root, {
    recursive: true,
    filter: (file) => !file.includes('node_modules'),
  });
  return (file) => join(root, file);
}

describe('openSpecification', () => {
  it('opens an export with its module: names, operators and guards', async () => {
    const model = await openSpecification({ graph, spec, cfg });
    expect(model.spec).toBe('MCTwoPhase');
    expect(model.name).toMatch(/export$/);
    expect(model.name).not.toMatch(/^file:/);
    expect(model.space.actions.get('CountYes')).toEqual({ formals: ['p'], arity: 1 });
    expect(model.space.operators).toContain('TypeOK');
    expect(model.graph().size).toBe(model.graph().offsets.length - 1);
    expect(model.guards?.('AskAll', [], model.space.initial[0] as number)).toMatchObject({ holds: true });
    expect(model.warnings).toEqual([]);
  });

  it('opens an export without its module, and accepts paths and URL strings', async () => {
    const graphOnly = await openSpecification({ graph: fileURLToPath(graph) });
    expect(graphOnly.guards).toBeUndefined();
    expect(graphOnly.space.operators).toBeUndefined();
    const texts = await openSpecification({ graph: graph.href, spec: spec.href });
    expect(texts.space.actions.get('Finish')?.formals).toEqual(['p', 'd']);
    expect(graphOnly.graph().size).toBe(texts.graph().size);
  });

  it('provides the actions and parameter values for type generation', async () => {
    const text = generateTypes(await openSpecification({ graph, spec }), 'TwoPhase');
    expect(text).toContain(
      "readonly Finish: { readonly p: 'p1' | 'p2' | 'p3'; readonly d: 'abort' | 'commit' };",
    );
    expect(text).not.toMatch(/\bNext\b/);
  });

  it('defaults to the cfg file that the export was made with', async () => {
    const model = await openSpecification({ graph, spec });
    expect(Object.keys(model.constants ?? {})).toEqual(['Participant']);
    expect(model.space.operators).toContain('TypeOK');
    const trace = (participants: string): Promise<Trace> => {
      const header = `{"trace":1,"spec":"TwoPhase","constants":{"Participant":${participants}}}`;
      return readTrace({ file: 'run.ndjson', chunks: [fileOf(header, '{"action":"AskAll"}')] });
    };
    expect(model.checkHeader?.(await trace('["p1","p2","p3"]'))).toEqual([]);
    // For compatibility, mismatched constants cause only a warning unless the cfg file is passed explicitly.
    const other = await trace('["p1"]');
    expect(model.checkHeader?.(other)).toEqual([
      expect.stringMatching(/the trace has \{p1\}, but .*export has/),
    ]);
    const named = await openSpecification({ graph, spec, cfg });
    expect(() => named.checkHeader?.(other)).toThrow(/the trace has \{p1\}/);

    const parent = await openSpecification({ graph, spec: inExample('TwoPhase.tla') });
    expect(parent.spec).toBe('TwoPhase');
    expect(parent.warnings).toEqual([]);
  });

  it('checks an export against the cfg file that its manifest names, in any directory', async () => {
    const pathIn = copy('cfg');
    const manifest = readFileSync(pathIn('export/manifest.json'), 'utf8');
    mkdirSync(pathIn('small'));
    renameSync(pathIn('MCTwoPhase.cfg'), pathIn('small/two phases.cfg'));
    writeFileSync(
      pathIn('export/manifest.json'),
      manifest.replace('"MCTwoPhase.cfg"', '"small/two phases.cfg"'),
    );
    const options = { graph: pathIn('export'), spec: pathIn('MCTwoPhase.tla') };
    const originalCfg = pathIn('small/two phases.cfg');
    expect((await openSpecification({ ...options, cfg: originalCfg })).constants).toBeDefined();

    writeFileSync(pathIn('MCTwoPhase.cfg'), readFileSync(originalCfg, 'utf8').replace(/, p3\b/, ''));
    expect(await rejectionOf(() => openSpecification({ ...options, cfg: pathIn('MCTwoPhase.cfg') }))).toMatch(
      /MCTwoPhase\.cfg: \w+ is \{p1, p2\} here, but \{p1, p2, p3\} in the graph, .* exported with \S+small\/two phases\.cfg/,
    );
    appendFileSync(originalCfg, '\n');
    expect(await rejectionOf(() => openSpecification(options))).toMatch(
      /two phases\.cfg: has changed .* --spec \S+MCTwoPhase\.tla --cfg \S+small\/two phases\.cfg --out/,
    );
  });

  it('rejects an export whose source files have changed', async () => {
    const pathIn = copy('changed');
    const options = { graph: pathIn('export'), spec: pathIn('MCTwoPhase.tla') };
    await openSpecification(options);
    appendFileSync(pathIn('TwoPhase.tla'), '\n\\* A remark.\n');
    expect(await rejectionOf(() => openSpecification(options))).toMatch(
      /TwoPhase\.tla: has changed since MCTwoPhase was exported: run "synod export --spec \S+MCTwoPhase\.tla --out \S+export", or undo the change$/,
    );
    await openSpecification({ graph: pathIn('export') });
  });

  it.each<[string, (pathIn: (file: string) => string) => OpenModelOptions, RegExp]>([
    ['does not exist', (pathIn) => ({ graph: pathIn('nowhere') }), /nowhere: No such file/],
    ['is a directory without a manifest', (pathIn) => ({ graph: pathIn('src') }), /no export found/],
    [
      'has different variables than the module',
      (pathIn) => {
        writeFileSync(
          pathIn('Other.tla'),
          "---- MODULE Other ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\n====\n",
        );
        return { graph: pathIn('export'), spec: pathIn('Other.tla') };
      },
      /this graph is for a different specification/,
    ],
    [
      'has an invalid module path',
      (pathIn) => ({ graph: pathIn('export'), spec: pathIn('MCTwoPhase.cfg') }),
      /ending in \.tla/,
    ],
    [
      'has a missing module file',
      (pathIn) => ({ graph: pathIn('export'), spec: pathIn('No.tla') }),
      /cannot read the module/,
    ],
    ['has a missing cfg file', (pathIn) => ({ graph: pathIn('export'), cfg: pathIn('No.cfg') }), /No\.cfg/],
  ])('rejects a graph that %s', async (name, options, message) => {
    expect(await rejectionOf(() => openSpecification(options(copy(name))))).toMatch(message);
  });
});
