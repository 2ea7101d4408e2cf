import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { value } from '../../test/arbitrary.js';
import { fixture, fixtureChunks } from '../../test/fixture.js';
import {
  type Chunks,
  InputError,
  key,
  readDot,
  readDotValues,
  stateReader,
  type TlaValue,
} from '../index.js';

type Events = readonly unknown[];

/** Records the callbacks and the result of `readDot`, parsing each state from its text. */
async function asText(chunks: Chunks): Promise<Events> {
  const events: unknown[] = [];
  let variables: readonly string[] | undefined;
  let read = stateReader();
  const nodes = new Map<string, number>();
  const node = (id: string): number => {
    if (!nodes.has(id)) nodes.set(id, nodes.size);
    return nodes.get(id) as number;
  };
  return recordResult(events, () =>
    readDot(chunks, {
      node(id, text, initial, attributes) {
        if (variables === undefined) {
          const first = stateReader();
          first(text, attributes.place);
          variables = first.variables().toSorted();
          read = stateReader(variables);
        }
        events.push([
          node(id),
          read(text, attributes.place).map(key),
          initial,
          attributes.alias,
          attributes.outside,
          attributes.place.line,
        ]);
      },
      edge: (from, to, label, kind) => events.push([node(from), node(to), label, kind]),
    }),
  );
}

async function asValues(chunks: Chunks): Promise<Events> {
  const events: unknown[] = [];
  return recordResult(events, () =>
    readDotValues(chunks, {
      node: (node, values, initial, attributes) =>
        events.push([
          node,
          values.map(key),
          initial,
          attributes.alias,
          attributes.outside,
          attributes.place.line,
        ]),
      edge: (from, to, label, kind) => events.push([from, to, label, kind]),
    }),
  );
}

async function recordResult(events: unknown[], run: () => Promise<unknown>): Promise<Events> {
  try {
    events.push(await run());
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [error.code, error.message, error.place];
  }
  return events;
}

const files = readdirSync(new URL('../../fixtures', import.meta.url)).filter((name) => name.endsWith('.dot'));

/** Builds a graph in which the values recur, so that both cache misses and cache hits are exercised. */
function dotGraph(values: readonly TlaValue[], variables: 1 | 2 = 2): string {
  const label = (i: number): string => {
    const first = key(values[i] as TlaValue);
    const second = key(values[(i * 7) % values.length] as TlaValue);
    const text = variables === 1 ? `x = ${first}` : `/\\ x = ${first}\n/\\ n = ${i}\n/\\ y = ${second}`;
    return text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
  };
  const nodes = values.map((_, i) => `${i - 3} [label="${label(i)}"${i === 0 ? ',style = filled]' : '];'}\n`);
  const edges = values.map((_, i) => `${i - 3} -> ${(i >> 1) - 3} [label="A(${i % 5})",color="black"];\n`);
  const lines = nodes.map((node, i) => node + edges[i]).join('');
  return `strict digraph DiskGraph {\nnodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n${lines}}\n}\n`;
}

describe('readDotValues agrees with readDot', () => {
  test.each(files)('%s', async (name) => {
    const expected = await asText([fixture(name)]);
    expect(await asValues([fixture(name)])).toEqual(expected);
    for (const size of [1, 13, 1000]) expect(await asValues(fixtureChunks(name, size))).toEqual(expected);
    const windows = fixture(name).replaceAll('\n', ' \r\n');
    expect(await asValues([`\ufeff${windows}`])).toEqual(expected);
    expect(await asText([windows])).toEqual(expected);
  });

  test('on arbitrary values', async () => {
    await fc.assert(
      fc.property(fc.array(value, { minLength: 1, maxLength: 12 }), async (values) => {
        expect(await asValues([dotGraph(values)])).toEqual(await asText([dotGraph(values)]));
        const distinct = [...new Map(values.map((item) => [key(item), item])).values()];
        expect(await asValues([dotGraph(distinct, 1)])).toEqual(await asText([dotGraph(distinct, 1)]));
      }),
    );
  });

  test('when values rarely recur', async () => {
    const random = await fc.sample(value, { numRuns: 1500 });
    const text = dotGraph(random);
    const events = await asValues([text]);
    expect(events).toEqual(await asText([text]));
    expect(events.length).toBe(3001);
  });

  test('on sets and functions in any order and with any line breaks', async () => {
    const elements = ['[t |-> \\"a}\\", n |-> 1]', '<<1, 2>>', '-3', 'm1', '{2, 1}', '(1 :> {} @@ 0 :> m1)'];
    const lines = Array.from({ length: 1500 }, (_, i) => {
      const chosen = elements.filter((_element, bit) => ((i * 2654435761) >>> (bit + 3)) % 2 === 1);
      const rotated = [...chosen.slice(i % 3), ...chosen.slice(0, i % 3)];
      const set = i % 2 === 0 ? `{${rotated.join(', ')}}` : `{ ${rotated.join(',\\n  ')} }`;
      const f = `(m1 :> ${set} @@ m2 :> {${i}})`;
      return `${i} [label="/\\\\ s = {${i}, ${set}}\\n/\\\\ f = ${f}"${i === 0 ? ',style = filled]' : '];'}\n`;
    });
    const head = 'strict digraph DiskGraph {\nnodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n';
    const text = `${head}${lines.join('')}}\n}\n`;
    expect(await asValues([text])).toEqual(await asText([text]));
  });

  test('on an edge line that is split after a space', async () => {
    const text = fixture('Lab-tlchead.dot').replace(' -> ', ' -> \n');
    expect(await asValues([text])).toEqual(await asText([text]));
  });

  test('on corrupted input, including the error', async () => {
    const bytes = ['"', '\\', '\n', ' ', '}', '{', '>', '1', '-', 'a', ',', '\\n', '"];', '\\"', '[', ']'];
    const chosen = fc.constantFrom(
      'ConL-tlchead.dot',
      'ConL-tlc174.dot',
      'Valdot-tlc174.dot',
      'Lab-tlchead.dot',
    );
    await fc.assert(
      fc.property(
        chosen,
        fc.nat(),
        fc.constantFrom(...bytes),
        fc.nat(3),
        async (name, offset, inserted, deleted) => {
          const text = fixture(name);
          const cut = offset % text.length;
          const corrupted = text.slice(0, cut) + inserted + text.slice(cut + deleted);
          expect(await asValues([corrupted])).toEqual(await asText([corrupted]));
        },
      ),
    );
  });

  test('on node ids of any length, which are compared as written', async () => {
    const ids = [
      '0',
      '00',
      '-0',
      '7',
      '-7',
      '123456789',
      '1234567890',
      '-123456789012345678',
      '9223372036854775807',
    ];
    const nodes = ids
      .map((id, i) => `${id} [label="n = ${i}"${i === 0 ? ',style = filled]' : '];'}\n`)
      .join('');
    const edges = ids.map((id) => `0 -> ${id} [label="A"];\n`).join('');
    const head = 'strict digraph DiskGraph {\nnodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n';
    for (const text of [
      `${head}${nodes}${edges}}\n}\n`,
      `${head}${edges}${nodes}}\n}\n`,
      `${head}${edges}}\n}\n`,
    ]) {
      expect(await asValues([text])).toEqual(await asText([text]));
    }
  });
});
