import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { readExecutionSync } from '@synod/trace-validation/schemas/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { constants, counter } from '../../../state-space/test/counter.js';
import { type Model, openSpecification, type TraceInput } from './index.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-vitest-'));
afterAll(() => rmSync(dir, { recursive: true }));

const model = await openSpecification({ model: counter(), constants });
const add = (by: number, n?: number): { readonly [field: string]: unknown } & object => ({
  action: 'Add',
  params: { by },
  ...(n === undefined ? {} : { state: { n } }),
});
const good = [add(1, 1), add(2, 3), add(1, 4)] as const;
const bad = [add(1, 1), add(2, 4)] as const;
const header = { trace: 1, spec: 'Counter' };
const textOf = (lines: readonly unknown[]): string =>
  lines.map((line) => `${JSON.stringify(line)}\n`).join('');
const file = (name: string, content: string | Uint8Array): string => {
  writeFileSync(join(dir, name), content);
  return join(dir, name);
};

/** The message of a failed assertion. */
function failure(assertion: () => unknown): string {
  try {
    assertion();
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('the assertion passed');
}

/** The same trace in every accepted form. */
function forms(events: readonly object[], name: string): readonly (readonly [string, TraceInput])[] {
  const text = textOf([header, ...events]);
  const path = file(`${name}.ndjson`, text);
  return [
    ['its path', path],
    ['its URL', pathToFileURL(path)],
    ['the text of its URL', pathToFileURL(path).href],
    ['a gzipped file', file(`${name}.gz`, gzipSync(text))],
    ['its text', text],
    ['its events', events as TraceInput],
    ['its events with a header', [header, ...events] as TraceInput],
    ['a parsed trace', readExecutionSync(text, 'there')],
  ];
}

const cyclic: unknown[] = [];
cyclic.push(cyclic);

describe('toConformTo', () => {
  it.each(forms(good, 'good'))('passes for a conforming trace given as %s', (_, input) => {
    expect(input).toConformTo(model);
    expect(failure(() => expect(input).not.toConformTo(model))).toMatch(
      /not to conform to Counter in TypeScript, but a behaviour matches all 3 events$/,
    );
  });

  it.each(forms(bad, 'bad'))('fails for a diverging trace given as %s', (_, input) => {
    expect(input).not.toConformTo(model);
    expect(failure(() => expect(input).toConformTo(model))).toMatch(
      /Add\(2\) does not lead to the logged state \(1 of 2 events match\)/,
    );
  });

  it('gives the same message as synod validate', () => {
    const path = file('told.ndjson', textOf([header, ...bad]));
    const message = failure(() => expect(path).toConformTo(model));
    expect(message.split('\n')[0]).toBe(
      `${path}:3: Add(2) does not lead to the logged state (1 of 2 events match)`,
    );
    expect(message).toMatch(/n: the trace has 4, the specification has 3/);
    const events = failure(() => expect(bad).toConformTo(model));
    expect(events.split('\n')[0]).toMatch(/^event 2: Add\(2\) does not lead to the logged state/);
  });

  it.each<[string, unknown, RegExp]>([
    ['a missing file', join(dir, 'nowhere.ndjson'), /nowhere\.ndjson: No such file\./],
    ['a directory', dir, /got a directory/],
    ['no events', [], /has no events/],
    ['an empty string', '', /empty string/],
    ['only a header', textOf([header]), /^the trace: the trace has no events/],
    ['JSON that is not a trace', '{"a": 1}', /unrecognized format/],
    ['an invalid line', `${textOf([header])}x\n{}\n`, /^the trace:2: this line is not JSON/],
    ['an event with an invalid field', [{ action: 'Add', para: 1 }], /^the trace\[0\]: .*para/],
    ['a value that is not an event', [add(1), undefined], /^the trace\[1\]: /],
    ['a value that is not JSON', [{ action: 'Add', meta: cyclic }], /^the trace\[0\]: .*circular/],
    ['an unknown action', [{ action: 'Sub' }], /Sub/],
    ['an unknown variable', [{ state: { m: 1 } }], /m/],
    [
      'a trace of another specification',
      textOf([{ trace: 1, spec: 'Other' }, add(1)]),
      /the trace is for Other/,
    ],
    [
      'a trace with different constants',
      textOf([{ ...header, constants: { Max: 9 } }, add(1)]),
      /constants\.Max: the trace has 9, but Counter in TypeScript has 4/,
    ],
    ['a number', 7, /got number/],
    ['undefined', undefined, /got undefined/],
    ['null', null, /expected a path/],
  ])('throws, with or without .not, for %s', (_, input, message) => {
    expect(failure(() => expect(input).toConformTo(model))).toMatch(message);
    expect(failure(() => expect(input).not.toConformTo(model))).toMatch(message);
  });

  it('throws for a model that was not awaited', () => {
    const pending = Promise.resolve(model) as unknown as Model;
    expect(failure(() => expect(good).not.toConformTo(pending))).toMatch(/forget to await/);
  });

  it('is synchronous', () => {
    // An asynchronous matcher would pass in any test that forgot to await it.
    const result: unknown = expect(good).toConformTo(model);
    expect(result).not.toHaveProperty('then');
  });
});

describe('toCover', () => {
  const all = [
    [add(1, 1), add(1, 2), add(1, 3), add(1, 4)],
    [add(2, 2), add(2, 4)],
    [add(1, 1), add(2, 3)],
  ] as unknown as TraceInput[];

  it('passes if the thresholds are met', () => {
    expect(all).toCover(model, { actions: 100, steps: 100, states: 100 });
    expect([all[0] as TraceInput]).toCover(model, { states: 100, steps: 57 });
    expect([all[0] as TraceInput]).not.toCover(model, { steps: 58 });
  });

  it('reports the missing coverage', () => {
    const message = failure(() => expect([all[0] as TraceInput]).toCover(model, { steps: 95 }));
    expect(message.split('\n')).toEqual([
      'the trace does not cover enough of Counter in TypeScript',
      '  steps: 57.1% covered (4 of 7), below the threshold of 95%.',
      '',
      'actions: 1 of 1 (100%)',
      'transitions: 4 of 7 (57.1%)',
      'states: 5 of 5 (100%)',
      '',
      'shortest behaviour to an uncovered transition of each action:',
      '  Add(2)',
      '',
      expect.stringContaining('not checked: property L!Spec'),
    ]);
    expect(failure(() => expect(all).not.toCover(model, { steps: 95 }))).toMatch(
      /^the 3 traces cover Counter in TypeScript\n\nactions: 1 of 1/,
    );
  });

  it('names actions that were never taken', async () => {
    const withoutTransitions = { model: counter({ start: [4] }), constants: { ...constants, Max: 4 } };
    const stuck = await openSpecification(withoutTransitions);
    expect(
      failure(() => expect([[{ state: { n: 4 } }]]).toCover(stuck, { actions: 100, allow: ['no-steps'] })),
    ).toMatch(/actions: the graph has none/);
    expect(
      failure(() => expect([[{ state: { n: 0 } }]]).toCover(model, { actions: 1, allow: ['no-steps'] })),
    ).toMatch(/actions not definitely covered: Add\n/);
  });

  it.each<[string, unknown, object | undefined, RegExp]>([
    ['no traces', [], { steps: 0 }, /got an empty array/],
    ['one trace instead of several', 'x.ndjson', { steps: 0 }, /got string/],
    ['events instead of traces', good, { steps: 0 }, /traces\[0\]: expected a path/],
    ['empty thresholds', all, {}, /at least one threshold/],
    ['no thresholds', all, undefined, /at least one threshold/],
    ['a threshold above 100', all, { steps: 950 }, /from 0 to 100/],
    ['a diverging trace', [good, bad], { steps: 1 }, /^event 2: Add\(2\) does not lead to the logged state/],
    ['an unreadable trace', [good, join(dir, 'none')], { steps: 1 }, /No such file/],
  ])('throws, with or without .not, for %s', (_, traces, thresholds, message) => {
    expect(failure(() => expect(traces).toCover(model, thresholds as object))).toMatch(message);
    expect(failure(() => expect(traces).not.toCover(model, thresholds as object))).toMatch(message);
  });
});
