import { describe, expect, test } from 'vitest';
import { failure, fixture, fixtureChunks } from '../../test/fixture.js';
import { type Chunks, type DotOptions, type DotSummary, InputError, readDot, stateReader } from '../index.js';

interface Graph {
  readonly summary: DotSummary;
  readonly variables: readonly string[];
  readonly states: readonly string[];
  readonly initial: readonly string[];
  readonly steps: readonly string[];
  readonly excluded: readonly string[];
  readonly stuttering: readonly string[];
}

/** Reads a graph into a canonical form that is independent of node ids and line order. */
async function graph(chunks: Chunks, options: DotOptions = {}): Promise<Graph> {
  const read = stateReader();
  const states = new Map<string, string>();
  const [initial, outside]: [string[], Set<string>] = [[], new Set()];
  const edges: [string, string, string, string][] = [];
  const summary = await readDot(
    chunks,
    {
      node(id, text, isInitial, attributes) {
        const state = read
          .entries(text, attributes.place)
          .map((entry) => entry.key)
          .join(' & ');
        states.set(id, state);
        if (isInitial) initial.push(state);
        if (attributes.outside) outside.add(state);
      },
      edge: (from, to, label, kind) => edges.push([from, to, label ?? '', kind]),
    },
    options,
  );
  const entriesOfKind = (kind: string): string[] =>
    edges
      .filter((edge) => edge[3] === kind)
      .map(([from, to, label]) => `${states.get(from)} -${label}-> ${states.get(to)}`)
      .toSorted();
  return {
    summary,
    variables: read.variables(),
    states: [...states.values()].filter((state) => !outside.has(state)).toSorted(),
    initial,
    steps: entriesOfKind('step'),
    excluded: entriesOfKind('excluded'),
    stuttering: entriesOfKind('stuttering'),
  };
}

const read = (name: string, options?: DotOptions): Promise<Graph> => graph([fixture(name)], options);

/** Strips action arguments, which TLC 1.7.4 does not print. */
const withoutArguments = (steps: readonly string[]): string[] =>
  steps.map((step) => step.replace(/-(\w+)(?:\(.*\))?->/u, '-$1->')).toSorted();

describe('graphs written by TLC', () => {
  const files = [
    ['ConL-tlc174.dot', '1.7', 6, 13],
    ['ConL-tlchead.dot', 'head', 6, 13],
    ['ConL-colorize.dot', 'head', 6, 13],
    ['ConL-constrained.dot', 'head', 9, 13],
    ['ConL-stuttering.dot', 'head', 6, 13],
    ['ConS-tlc174.dot', '1.7', 4, 10],
    ['ConS-tlchead.dot', 'head', 4, 10],
    ['ConV-tlchead.dot', 'head', 2, 7],
    ['Lab-tlc174.dot', '1.7', 20, 112],
    ['Lab-tlchead.dot', 'head', 20, 112],
    ['Valdot-tlc174.dot', '1.7', 77, 76],
    ['Valdot-tlchead.dot', 'head', 77, 76],
    ['Bad-tlc174.dot', '1.7', 5, 5],
  ] as const;
  test.each(files)('%s', async (name, writer, nodes, edges) => {
    const { summary, initial } = await read(name);
    expect(summary).toMatchObject({ writer, nodes, edges, initial: 1 });
    expect(initial).toHaveLength(1);
  });

  test.each(['ConL', 'ConS', 'Lab', 'Valdot'])('%s is the same graph for both TLC versions', async (name) => {
    const [old, head] = [await read(`${name}-tlc174.dot`), await read(`${name}-tlchead.dot`)];
    expect(head.states).toEqual(old.states);
    expect(head.initial).toEqual(old.initial);
    expect(withoutArguments(head.steps)).toEqual(withoutArguments(old.steps));
  });

  test('dump options do not affect the states and transitions', async () => {
    const plain = await read('ConL-tlchead.dot');
    for (const option of ['colorize', 'constrained', 'stuttering']) {
      const other = await read(`ConL-${option}.dot`);
      expect(other.states).toEqual(plain.states);
      expect(other.steps).toEqual(plain.steps);
    }
  });

  test('edges have the action name, with arguments if TLC printed them', async () => {
    const { steps } = await read('ConL-tlchead.dot');
    expect(steps[0]).toBe('{p1} & 0 -Inc-> {p1} & 1');
    expect(steps).toContain('{} & 1 -Add(p2)-> {p2} & 1');
    expect((await read('Lab-tlchead.dot')).steps.join('\n')).toContain('-Sub2(p1,"b c")->');
  });

  test('stuttering edges and edges excluded by a constraint are marked', async () => {
    expect((await read('ConL-tlc174.dot')).stuttering).toHaveLength(6);
    const { summary, stuttering } = await read('ConL-stuttering.dot');
    expect(stuttering).toContain('{} & 0 --> {} & 0');
    expect(summary.stuttering).toBe(6);
    const constrained = await read('ConL-constrained.dot');
    expect(constrained.excluded).toEqual(['{p1}', '{p2}', '{}'].map((o) => `${o} & 1 -Inc-> ${o} & 2`));
    expect(constrained.summary).toMatchObject({ outside: 3, excluded: 3 });
  });

  test('the result does not depend on the chunk size', async () => {
    for (const name of ['ConL-constrained.dot', 'Valdot-tlchead.dot']) {
      const complete = await read(name);
      for (const size of [1, 2, 7, 1000]) {
        const chunked = await graph(fixtureChunks(name, size), {});
        expect(chunked.summary).toEqual(complete.summary);
        expect(chunked.steps).toHaveLength(complete.steps.length);
      }
    }
  });
});

const head = 'strict digraph DiskGraph {\nnodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n';
const footer = '{rank = same; 1;}\n}\n}';
const one = '1 [label="x = 1",style = filled]\n';
const two = '2 [label="x = 2"];\n';
const step = (from: number, to: number, label = 'A'): string =>
  `${from} -> ${to} [label="${label}",color="black",fontcolor="black"];\n`;

const count = (text: string, options?: DotOptions): Promise<DotSummary> =>
  readDot([text], { node: () => undefined, edge: () => undefined }, options);

describe('readDot accepts', () => {
  test('an edge before its target node', async () => {
    expect(await count(head + one + step(1, 2) + step(2, 1) + two + footer)).toMatchObject({
      nodes: 2,
      edges: 2,
      terminal: 0,
    });
  });

  test('an identical duplicate node, which is reported once', async () => {
    expect(await count(head + one + step(1, 2) + two + two + footer)).toMatchObject({ nodes: 2 });
  });

  test('parallel edges, and empty or missing labels', async () => {
    const labels: (string | undefined)[] = [];
    const handler = {
      node: () => undefined,
      edge: (_f: string, _t: string, label?: string) => labels.push(label),
    };
    await readDot(
      [`${head + one + step(1, 1) + step(1, 1, 'B') + step(1, 1, '')}1 -> 1;\n${footer}`],
      handler,
    );
    expect(labels).toEqual(['A', 'B', undefined, undefined]);
  });

  test('an aliased label with the state in the tooltip, if the alias option is set', async () => {
    const aliased = `${head + one + step(1, 2)}2 [label="odd = TRUE",tooltip="x = 2"];\n${footer}`;
    expect(await failure(() => count(aliased))).toMatchObject({ code: 'dot-alias' });
    const seen: unknown[] = [];
    const handler = {
      node: (id: string, text: string, _: boolean, attributes: { alias: string | undefined }) =>
        seen.push([id, text, attributes.alias]),
      edge: () => undefined,
    };
    await readDot([aliased], handler, { alias: true });
    expect(seen).toEqual([
      ['1', 'x = 1', undefined],
      ['2', 'x = 2', 'odd = TRUE'],
    ]);
  });

  test('escapes in labels, which are decoded in a single pass', async () => {
    const texts: string[] = [];
    const handler = { node: (_: string, text: string) => texts.push(text), edge: () => undefined };
    await readDot(
      [`${head}1 [label="/\\\\ x = \\"a\\\\n\\"\\n/\\\\ y = \\"\\\\\\\\\\"",style = filled]\n${footer}`],
      handler,
    );
    expect(texts).toEqual(['/\\ x = "a\\n"\n/\\ y = "\\\\"']);
  });
});

describe('readDot rejects', () => {
  const newerHead = head.replace('nodesep', 'node [shape=box,style=rounded]\nnodesep');
  const table: readonly (readonly [what: string, text: string, code: string, line: number | undefined])[] = [
    ['an empty file', '', 'empty', undefined],
    ['another kind of file', '<<1>>\n', 'dot-foreign', 1],
    ['another graph', 'digraph G {\n  a -> b\n}\n', 'dot-foreign', 1],
    ['a file truncated in its header', head.slice(0, 50), 'dot-syntax', 3],
    ['a file truncated after its header', head, 'dot-incomplete', 4],
    ['a file truncated in a node label', `${head}${one}${step(1, 2)}2 [label="x =`, 'dot-cut', 7],
    ['a file truncated in an edge attribute', `${head}${one}1 -> 2 [lab`, 'dot-syntax', 6],
    ['a file truncated in an action name', `${head}${one}1 -> 2 [label="A`, 'dot-cut', 6],
    ['a file truncated after a label', `${head}${one}1 -> 2 [label="A",col`, 'dot-syntax', 6],
    ['a file truncated before a node id', `${head}${one}1 -> `, 'dot-syntax', 6],
    ['a file truncated between lines', head + one + step(1, 2) + two, 'dot-incomplete', 7],
    ['a file without the last brace', (head + one + footer).slice(0, -1), 'dot-incomplete', 7],
    ['an edge to an undeclared node', head + one + step(1, 2) + footer, 'dot-missing-node', 6],
    ['an edge from an undeclared node', head + one + step(3, 1) + footer, 'dot-missing-node', 6],
    [
      'two different states with the same node id',
      `${head + one + two}2 [label="x = 3"];\n${footer}`,
      'dot-conflict',
      7,
    ],
    ['a graph without states', head + footer, 'dot-empty', undefined],
    ['text after the end', `${head + one + footer}\n}`, 'dot-syntax', 9],
    ['an unknown escape', `${head}1 [label="x = \\t",style = filled]\n${footer}`, 'dot-syntax', 5],
    [
      'a dropped edge (strict)',
      newerHead + one + step(1, 1) + step(1, 2) + two + footer,
      'dot-strict',
      undefined,
    ],
  ];
  test.each(table)('%s', async (_, text, code, line) => {
    const error = await failure(() => count(text, { file: 'x.dot' }));
    expect(error).toBeInstanceOf(InputError);
    expect(error).toMatchObject({
      code,
      place: line === undefined ? { file: 'x.dot' } : { file: 'x.dot', line },
    });
  });

  test('an edge to an undeclared node, and names that node', async () => {
    const error = await failure(() => count(head + one + step(1, -77) + footer));
    expect((error as InputError).message).toMatch(
      /^A transition refers to state -77, which is not in the graph/u,
    );
  });

  test('a dump made with "strict", and the dump of a run that stopped at a violation', async () => {
    expect(await failure(() => read('ConL-strict.dot'))).toMatchObject({ code: 'dot-strict' });
    expect(await failure(() => read('Bad-tlchead.dot'))).toMatchObject({ code: 'dot-strict' });
  });

  test("a graph whose counts differ from TLC's", async () => {
    const distinct = await failure(() => read('ConL-strict.dot', { counts: { distinct: 6 } }));
    expect((distinct as InputError).message).toMatch(/^The graph has 4 states, but TLC counted 6/u);
    expect(
      await failure(() => read('Bad-tlc174.dot', { counts: { distinct: 5, generated: 9 } })),
    ).toMatchObject({ code: 'dot-counts' });
    await read('Valdot-tlchead.dot', { counts: { distinct: 77, generated: 77 } });
    await read('ConL-constrained.dot', { counts: { distinct: 6 } });
  });

  test('every truncation of a graph', async () => {
    const complete = fixture('ConL-tlchead.dot');
    for (let length = 0; length < complete.length; length++) {
      expect(await failure(() => count(complete.slice(0, length))), `${length}`).toBeInstanceOf(InputError);
    }
  });
});
