import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { eventSchema, headerSchema } from './line-schema.js';
import { isValidEventFast, isValidHeaderFast } from './parse-line.js';

const any = { complete: z.unknown(), observed: z.unknown() };
const header = { trace: 1, spec: 'Paxos' };

/** Valid and invalid JSON values to put into a field. */
const values = ['', 'a1', 0, -1, 1, 1.5, 2 ** 53, null, true, [], [1], ['a'], [''], {}, { a: 1 }, { a: -1 }];

describe('a valid line', () => {
  it.each([
    header,
    { ...header, constants: { N: 3 }, model: 'M', init: { x: 1 }, hidden: ['A'], order: 'clock', meta: 0 },
  ])('is accepted without the schema: the header %j', (line) => {
    expect(isValidHeaderFast(line)).toBe(true);
  });

  it.each([
    { action: 'A' },
    { action: 'A', params: [1] },
    { action: 'A', params: { b: 1 }, state: {}, process: 'p', seq: 0, clock: { p: 1 }, start: 0.5, end: 1 },
    { state: { x: 1 }, meta: [] },
    { derived: { D: 1 } },
  ])('is accepted without the schema: the event %j', (line) => {
    expect(isValidEventFast(line)).toBe(true);
  });
});

describe('the schema accepts everything that the fast check accepts', () => {
  it.each([
    ['header', header, headerSchema(z, any), isValidHeaderFast],
    ['event', { action: 'A' }, eventSchema(z, any), isValidEventFast],
  ] as const)('with any value in any field of the %s', (_, line, schema, isValidFast) => {
    const fields = [
      'trace',
      'spec',
      'constants',
      'model',
      'init',
      'hidden',
      'order',
      'meta',
      'action',
      'params',
    ];
    fields.push(
      'state',
      'derived',
      'process',
      'seq',
      'clock',
      'start',
      'end',
      'other',
      '__proto__',
      'toString',
    );
    let accepted = 0;
    for (const field of fields) {
      for (const value of values) {
        for (const base of [line, {}]) {
          const json = JSON.parse(
            JSON.stringify({ ...base }).replace(
              /\}$/,
              `${base === line ? ',' : ''}"${field}":${JSON.stringify(value)}}`,
            ),
          ) as unknown;
          if (!isValidFast(json)) continue;
          accepted += 1;
          expect(schema.safeParse(json).success, JSON.stringify(json)).toBe(true);
        }
      }
    }
    expect(accepted).toBeGreaterThan(20);
  });

  it.each([null, 1, 'x', [], [1], {}, { params: [1] }, { state: {} }, { state: { x: 1 }, params: {} }])(
    '%j is neither a header nor an event',
    (json) => {
      expect([isValidHeaderFast(json), isValidEventFast(json)]).toEqual([false, false]);
    },
  );
});
