// @module-tag python
import { execFileSync, spawnSync } from 'node:child_process';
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
import { Graphviz } from '@hpcc-js/wasm-graphviz';
import { dotText, type ExportedGraph, jsonText, ndjsonText, openGraph } from '@synod/conformance';
import { describe, expect, it } from 'vitest';
import { root } from '../../synod.js';
import { document, header, schemaFile, schemaText, state, step } from './schema.js';

const page = readFileSync(join(root, 'docs/reference/state-graph-format.md'), 'utf8');
const blocks = (language: string): readonly string[] =>
  Array.from(page.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, 'gs')), (match) => match[1] ?? '');

/** Runs a command from the page in a shell. */
function output(command: string): string {
  const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-docs-'));
  try {
    writeFileSync(join(dir, 'terminal.py'), blocks('python')[0] ?? '');
    const script = command
      .replace('./synod', `"${process.execPath}" tools/trace/dist/bundle/main.js`)
      .replace('terminal.py', join(dir, 'terminal.py'));
    return execFileSync('sh', ['-c', script], { cwd: root, encoding: 'utf8' });
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

describe('docs/reference/state-graph-format.md', () => {
  const commands = blocks('console').map((block) => [
    block.slice(2, block.indexOf('\n')),
    block.slice(block.indexOf('\n') + 1),
  ]);
  const hasPython = spawnSync('python3', ['--version']).status === 0;

  it.for(commands)('shows what `%s` prints', ([command = '', shown = ''], { skip }) => {
    skip(command.includes('python3') && !hasPython, 'needs Python');
    expect(output(command)).toBe(shown);
  });

  it('shows three commands', () => {
    expect(commands).toHaveLength(3);
    expect(page.match(/^\$ /gm)).toHaveLength(3);
  });

  it('documents every header field', () => {
    const rows = Array.from(page.matchAll(/^\| `(\w+)` \| /gm), (match) => match[1]);
    expect(rows).toEqual(Object.keys(header.shape));
  });
});

describe('the schema', () => {
  const exports = readdirSync(join(root, 'traces/tlc'))
    .map((name) => `traces/tlc/${name}`)
    .filter((name) => existsSync(join(root, name, 'steps.dot.gz')) && !name.endsWith('MCVotingAll'))
    // The largest are slow and add no new kinds of values. `npm run trials` sets `SYNOD_MODELS=all` to include them.
    .filter(
      (name) =>
        process.env['SYNOD_MODELS'] === 'all' ||
        !/MC(?:Voting|PaxosTiny|MultiPaxos|ReplicatedLog|Reads|Store|Raft)$/.test(name),
    );
  const files = [
    ...exports,
    ...['Lab-tlchead.dot', 'Val-tlc174.dump', 'ConST-tlc173.out', 'BadL.json', 'Lz-tlc174.dump'].map(
      (name) => `packages/checker/tla/fixtures/${name}`,
    ),
    'packages/checker/tla/test/outputs/Lasso.tool',
  ];

  it('is the same in the docs and in the tests', () => {
    expect(JSON.parse(readFileSync(schemaFile, 'utf8'))).toEqual(JSON.parse(schemaText()));
  });

  it.each(files)('accepts %s', async (file) => {
    const exported = await openGraph(join(root, file));
    const [first = '', ...rest] = [...ndjsonText(exported)];
    expect(header.safeParse(JSON.parse(first)).error).toBeUndefined();
    for (const line of rest) {
      const schema = line.startsWith('{"state"') ? state : step;
      const { error } = schema.safeParse(JSON.parse(line));
      if (error !== undefined) throw new Error(`${line}: ${error.message}`);
    }
    expect(document.safeParse(JSON.parse([...jsonText(exported)].join(''))).error).toBeUndefined();
  });

  it.each([
    ['a state without values', state, { state: 0 }],
    ['a state with a negative ID', state, { state: -1, values: {} }],
    ['a value with an unknown tag', state, { state: 0, values: { x: { '#bag': [] } } }],
    ['a value that is not an integer', state, { state: 0, values: { x: 0.5 } }],
    ['a step without a target', step, { from: 0 }],
    ['an extra field', step, { from: 0, to: 0, label: 'A' }],
  ])('rejects %s', (_, schema, json) => {
    expect(schema.safeParse(json).success).toBe(false);
  });
});

describe('Graphviz', () => {
  it.each([
    'packages/checker/tla/fixtures/Lab-tlchead.dot',
    'packages/checker/tla/fixtures/Val-tlc174.dump',
    'traces/tlc/MCPaxosOne',
  ])('draws %s with one node per state and one edge per transition', async (file) => {
    const exported: ExportedGraph = await openGraph(join(root, file));
    const graphviz = await Graphviz.load();
    const drawn = graphviz.layout([...dotText(exported)].join(''), 'dot_json', 'dot');
    const { objects, edges = [] } = JSON.parse(drawn) as { objects: unknown[]; edges?: unknown[] };
    expect(objects).toHaveLength(exported.graph.size);
    expect(edges).toHaveLength(exported.graph.targets.length);
  });
});
