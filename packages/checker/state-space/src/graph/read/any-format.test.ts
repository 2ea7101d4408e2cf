import { key, parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import {
  dotFile,
  dotState,
  dotStep,
  fixtureText,
  read,
  readFixture,
  stepTexts,
} from '../../../test/graph-files.js';
import type { ExportedGraph } from '../exported-graph.js';
import { readGraphAs, recogniseGraph } from './any-format.js';

/** Formats each transition as `x=0 A(1) x=1`. */
function steps({ graph }: ExportedGraph): string[] {
  const text = (state: number): string =>
    graph
      .values(state)
      .map((value, i) => `${graph.variables[i]}=${key(value)}`)
      .join(' ');
  return stepTexts(graph, text).map(({ from, label, to }) => `${from} ${label} ${to}`);
}

describe('the format is detected from the content', () => {
  it.each([
    ['ConL-tlc174.dot', 'dot'],
    ['ConL-colorize.dot', 'dot'],
    ['Val-tlc174.dump', 'dump'],
    ['ConST-tlc173.out', 'transitions'],
    ['BadL.json', 'json'],
  ])('%s: %s', async (name, kind) => {
    expect((await recogniseGraph([fixtureText(name)])).kind).toBe(kind);
  });

  it.each([
    ['TLC2 Version 2.18 of 20 March 2023\n', 'output'],
    ['Picked up JAVA_TOOL_OPTIONS: -Xmx1g\n@!@!@STARTMSG 2262:0 @!@!@\n', 'output'],
    ['State 1: <Initial predicate>\nx = 0\n', 'output'],
    ['State 1:\nx = 0\n', 'dump'],
    ['\ufeffstrict digraph DiskGraph {\n', 'dot'],
    ['{"graph":1,"variables":[]}\n', 'ndjson'],
    ['{"variables":[],"graph":1}\n', 'ndjson'],
    ['{"header":{"graph":1}}', 'json'],
    ['{\n  "vars": []\n}', 'json'],
  ])('%j', async (text, kind) => {
    expect((await recogniseGraph([text])).kind).toBe(kind);
  });

  it('across any chunk boundaries, without losing input', async () => {
    const bytes = new TextEncoder().encode(`Käse\nTLC2 Version 2.18\n${'x'.repeat(200_000)}`);
    const input = Array.from({ length: Math.ceil(bytes.length / 70) }, (_, i) =>
      bytes.slice(i * 70, i * 70 + 70),
    );
    const { kind, chunks } = await recogniseGraph(input);
    const seen: number[] = [];
    for await (const chunk of chunks) seen.push(...(chunk as Uint8Array));
    expect(kind).toBe('output');
    expect(Buffer.compare(Uint8Array.from(seen), bytes)).toBe(0);
  });
});

describe('a DOT graph', () => {
  it('has actions without parameters if TLC prints none', async () => {
    const exported = await readFixture('ConL-tlc174.dot');
    expect(exported.known).toEqual({
      initial: true,
      steps: true,
      parameters: false,
      values: true,
      complete: false,
    });
    expect(exported.graph.variables).toEqual(['o', 'x']);
    expect(steps(exported)).toContain('o={} x=0 Add o={p2} x=0');
    // Edges that TLC draws for liveness checking are not transitions.
    expect(steps(exported)).toHaveLength(13);
    expect(exported.graph.initial).toHaveLength(1);
  });

  it('has parameters if TLC prints them', async () => {
    const exported = await readFixture('ConL-tlchead.dot');
    expect(exported.known.parameters).toBe(true);
    expect(steps(exported)).toContain('o={} x=0 Add(p2) o={p2} x=0');
    const lab = await readFixture('Lab-tlchead.dot');
    expect(lab.graph.labels.map((label) => label.key)).toContain('R([a |-> 1, b |-> {"x", "y"}])');
    expect(lab.warnings).toEqual([]);
  });

  it('omits what a constraint excludes, with a warning', async () => {
    const exported = await readFixture('ConL-constrained.dot');
    const reference = await readFixture('ConL-tlchead.dot');
    expect(steps(exported).toSorted()).toEqual(steps(reference).toSorted());
    expect(exported.graph.size).toBe(reference.graph.size);
    expect(exported.warnings).toEqual([expect.stringMatching(/^omitted 3 states .* 3 transitions/)]);
  });

  it('may have unlabelled transitions that precede their states', async () => {
    const lines = [dotState(1, 'x = 0', true), '1 -> 2;', '1 -> 2;', dotState(2, 'x = 1')];
    const exported = await read(dotFile(lines));
    expect(steps(exported)).toEqual(['x=0  x=1']);
    expect(exported.known.parameters).toBe(false);
  });

  it('may have generated labels that map to actions and arguments', async () => {
    const labels = new Map([['A_1', { action: 'A', parameters: [parseValue('1')] }]]);
    const lines = [dotState(1, 'x = 0', true), dotStep(1, 'A_1', 1)];
    const exported = await read(dotFile(lines), {
      labels,
      module: 'M',
      counts: { distinct: 1, generated: 2 },
    });
    expect(steps(exported)).toEqual(['x=0 A(1) x=0']);
    expect(exported.known).toMatchObject({ parameters: true, complete: true });
    expect(exported.graph.name).toBe('M');
    await expect(read(dotFile(lines), { labels: new Map() })).rejects.toThrow(
      /A_1, which is not in the manifest/,
    );
  });

  it('treats an unparsable label as an action name', async () => {
    const exported = await read(dotFile([dotState(1, 'x = 0', true), dotStep(1, 'A[1', 1)]));
    expect(steps(exported)).toEqual(['x=0 A[1 x=0']);
    expect(exported.warnings).toEqual([
      'cannot parse the label A[1 as an action with parameters; treating it as an action name',
    ]);
  });

  it('has its variables in the requested order', async () => {
    const exported = await read(fixtureText('ConL-tlc174.dot'), { variables: ['x', 'o'] });
    expect(exported.graph.variables).toEqual(['x', 'o']);
    expect(steps(exported)).toContain('x=0 o={} Add x=0 o={p2}');
    await expect(read(fixtureText('ConL-tlc174.dot'), { variables: ['x', 'y'] })).rejects.toThrow(
      /with the variables x, y/,
    );
  });
});

describe('a plain dump', () => {
  it('has initial states only if their number is known', async () => {
    const plain = await readFixture('Val-tlc174.dump');
    expect(plain.known).toMatchObject({ initial: false, steps: false, complete: false });
    expect(plain.graph.size).toBe(77);
    expect(plain.warnings).toHaveLength(2);
    const counted = await read(fixtureText('Val-tlc174.dump'), { counts: { distinct: 77, initial: 2 } });
    expect(counted.graph.initial).toEqual([0, 1]);
    expect(counted.known).toMatchObject({ initial: true, steps: false, complete: true });
  });

  it("is rejected if TLC's counts differ", async () => {
    await expect(read(fixtureText('Val-tlc174.dump'), { counts: { distinct: 78 } })).rejects.toThrow(
      /77 states, but TLC counted 78/,
    );
  });
});

describe('states and transitions printed by TLC', () => {
  const text = fixtureText('ConST-tlc173.out');

  it('list every action that explains a transition', async () => {
    const exported = await read(text, {
      variables: ['x', 'o'],
      counts: { distinct: 6, generated: 14, initial: 1 },
    });
    expect(steps(exported)).toContain('x=0 o={} Add(p2) x=0 o={p2}');
    expect(exported.graph.initial).toEqual([0]);
    expect(exported.known).toMatchObject({ initial: true, parameters: true, complete: true });
    expect(exported.warnings).toEqual([]);
    const two = '<<"T", <<0>>, {<<"A", <<1>>>>, <<"B", <<>>>>}, <<1>>>>\n<<"T", <<1>>, {}, <<1>>>>\n';
    expect(steps(await read(two))).toEqual(['v1=0 A(1) v1=1', 'v1=0 B v1=1', 'v1=1  v1=1']);
  });

  it('do not identify initial states or variable names', async () => {
    const exported = await read(text);
    expect(exported.graph.variables).toEqual(['v1', 'v2']);
    expect(exported.known.initial).toBe(false);
    expect(exported.warnings).toHaveLength(2);
  });

  it.each([
    ['a different number of states', { distinct: 7 }, /6 states, but TLC counted 7/],
    [
      'a different number of steps',
      { distinct: 6, generated: 15, initial: 1 },
      /13 transitions, but TLC counted 14/,
    ],
  ])('are rejected if TLC counted %s', async (_, counts, message) => {
    await expect(read(text, { counts })).rejects.toThrow(message);
  });

  it('are rejected if the number of variable names does not match', async () => {
    await expect(read(text, { variables: ['x'] })).rejects.toThrow(/2 variables, but 1 names/);
  });
});

describe('a JSON error trace', () => {
  it('is a behaviour, with parameter names and model values where known', async () => {
    const exported = await read(fixtureText('BadL.json'), { modelValues: new Set(['p2']) });
    expect(steps(exported)).toContain('o=<<>> x=0 Add(p2) o=<<p2>> x=0');
    expect(exported.known).toMatchObject({ initial: true, steps: true, parameters: true, values: false });
    expect([...exported.formals]).toEqual([['Add', ['p']]]);
    // The lasso returns to the third state, and the second and fourth states are equal.
    expect(exported.behaviours).toEqual([{ states: [0, 1, 2, 1], loop: 2 }]);
    expect(exported.kind).toBe('error-trace');
  });

  it('may use the older format', async () => {
    const { counterexample } = JSON.parse(fixtureText('BadA.json')) as { counterexample: object };
    const older = await read(JSON.stringify(counterexample));
    expect(steps(older)).toEqual(steps(await readFixture('BadA.json')));
  });
});

it("readGraphAs rejects TLC's console output", async () => {
  await expect(readGraphAs('output', { chunks: ['TLC2 Version 2.18'] })).rejects.toThrow(/readPrintedTraces/);
});
