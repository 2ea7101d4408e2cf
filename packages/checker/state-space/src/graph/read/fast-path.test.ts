import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { graphLines } from '../write.js';
import { readNdjsonGraph } from './json.js';

const header = JSON.stringify({
  graph: 1,
  variables: ['n', 'msgs'],
  states: 3,
  initial: 1,
  steps: 4,
  parameters: true,
  exact: true,
  complete: true,
  modelValues: ['a1'],
});
const file: readonly string[] = [
  header,
  '{"state":0,"initial":true,"values":{"n":1,"msgs":{"#set":[]}}}',
  '{"state":1,"values":{"n":12,"msgs":{"#set":[{"acc":"a1","bal":1},{"acc":"a1","bal":12}]}}}',
  '{"state":2,"values":{"n":1,"msgs":{"#set":[{"#set":[1,"\\"],}"]},[[1],{"acc":"a1","bal":1}]]}}}',
  '{"from":0,"action":"Send","params":["a1",{"#set":[1]}],"to":1}',
  '{"from":1,"action":"Send","params":["a1",{"#set":[1]}],"to":2}',
  '{"from":2,"action":"Send","params":["a1",{"#set":[1]}],"to":0}',
  '{"from":1,"to":1}',
];

/** Returns the graph that these lines describe, or the error with its location. */
async function outcome(lines: readonly string[]): Promise<unknown> {
  try {
    const exported = await readNdjsonGraph({ chunks: [lines.join('\n')], file: 'graph.ndjson' });
    const written = graphLines(exported);
    return [written.header, ...written.states(), ...written.steps()];
  } catch (error) {
    return { ...(error as object), message: (error as Error).message, cause: undefined };
  }
}

/** Indents the lines, which disables the fast path and forces a full parse. */
const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => ` ${line}`);

const fragments = [
  '"',
  '\\',
  ',',
  '{',
  '}',
  '[',
  ']',
  ':',
  '0',
  '1',
  '-',
  '.5',
  ' ',
  'a1',
  '"from":1,',
  '"to":2',
];
const mutation = fc.record({
  line: fc.integer({ min: 1, max: file.length - 1 }),
  at: fc.nat({ max: 110 }),
  cut: fc.nat({ max: 2 }),
  insert: fc.constantFrom(
    '',
    '',
    ...fragments,
    '"#set":',
    '"state":1,',
    '"initial":true,',
    '"\\u0061"',
    '{"#set":[',
  ),
});

describe('the fast path for graph lines', () => {
  it('agrees with the full parser', async () => {
    const result = await outcome(file);
    expect(result).toHaveLength(file.length);
    expect(await outcome(indented(file))).toEqual(result);
  });

  it('gives the same result or error as the full parser on corrupted lines', async () => {
    await fc.assert(
      fc.property(fc.array(mutation, { minLength: 1, maxLength: 2 }), async (mutations) => {
        const lines = [...file];
        for (const { line, at, cut, insert } of mutations) {
          const text = lines[line] as string;
          lines[line] = text.slice(0, at) + insert + text.slice(at + cut);
        }
        expect(await outcome(lines)).toEqual(await outcome(indented(lines)));
      }),
    );
  });

  it.each([
    ['a step with a duplicate source field', '{"from":1,"action":"Send","from":0,"to":2}'],
    ['a state with a duplicate variable', '{"state":3,"values":{"n":1,"n":2,"msgs":3}}'],
    ['a step to an unknown state', '{"from":1,"action":"Send","params":["a1",{"#set":[1]}],"to":3}'],
    ['a set with an extra field', '{"state":3,"values":{"n":1,"msgs":{"#set":[1],"x":2}}}'],
    [
      'a value that is nested too deeply',
      `{"state":3,"values":{"n":1,"msgs":${'['.repeat(1100)}${']'.repeat(1100)}}}`,
    ],
    [
      'sets that are nested deeply',
      `{"state":3,"values":{"n":1,"msgs":${'{"#set":['.repeat(30)}${']}'.repeat(30)}}}`,
    ],
  ])('defers to the full parser for %s', async (_, line) => {
    const lines = [...file, line];
    expect(await outcome(lines)).toEqual(await outcome(indented(lines)));
  });
});
