import * as fc from 'fast-check';

// Arbitraries for valid and almost valid trace lines. They never use the key __proto__ in a value, because zod does not
// validate that key and readPattern does.

const name = fc.constantFrom('a', 'a1', 'x', '', '#set', '#contains', '#exact', 'params');
const identifier = fc.constantFrom('action', 'state', 'A', 'maxBal', 'a1');
const shortArray = { maxLength: 3 };

/** Valid and almost valid values. */
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    { weight: 20, arbitrary: fc.constantFrom<unknown>(0, -1, true, 'a1', '', '#x') },
    {
      weight: 1,
      arbitrary: fc.constantFrom<unknown>(
        null,
        0.5,
        2 ** 53,
        { '#bigint': '12345678901234567890' },
        { '#bigint': 'x' },
        { '#bag': [] },
      ),
    },
    { weight: 4, arbitrary: fc.array(tie('value'), shortArray) },
    { weight: 4, arbitrary: fc.dictionary(fc.constantFrom('a', 'b c', ''), tie('value'), { maxKeys: 3 }) },
    { weight: 1, arbitrary: fc.dictionary(name, tie('value'), { maxKeys: 2 }) },
    {
      weight: 3,
      arbitrary: fc
        .tuple(fc.constantFrom('#set', '#tup', '#contains'), fc.array(tie('value'), shortArray))
        .map(([tag, elements]) => ({ [tag]: elements })),
    },
    {
      weight: 1,
      arbitrary: fc.array(fc.tuple(fc.nat(2), tie('value')), shortArray).map((pairs) => ({ '#map': pairs })),
    },
    { weight: 1, arbitrary: fc.tuple(name, tie('value')).map(([tag, content]) => ({ [tag]: content })) },
  ),
}));

const values = fc.dictionary(identifier, value, { maxKeys: 2 });
const count = fc.oneof(
  { weight: 12, arbitrary: fc.nat(5) },
  { weight: 1, arbitrary: fc.constantFrom<unknown>(-1, 0.5, '0', null, 2 ** 53) },
);
const time = fc.oneof(
  { weight: 12, arbitrary: fc.double({ noNaN: true, noDefaultInfinity: true }) },
  { weight: 1, arbitrary: fc.constantFrom<unknown>('now', null) },
);
const text = fc.oneof(
  { weight: 20, arbitrary: identifier },
  { weight: 1, arbitrary: fc.constantFrom<unknown>('', 7, null, ['A']) },
);
const valuesByName = fc.oneof(
  { weight: 20, arbitrary: values },
  { weight: 1, arbitrary: fc.constantFrom<unknown>({}, [], 'x', null) },
);

/** Occasionally adds an unknown field, or `step`, which most lines must not have. */
const extraField = fc.oneof(
  { weight: 12, arbitrary: fc.constant({}) },
  { weight: 1, arbitrary: fc.constantFrom({ odd: 1 }, { Action: 'A' }, { step: false }, { step: true }) },
);
const withExtraField = (line: fc.Arbitrary<object>): fc.Arbitrary<object> =>
  fc.tuple(line, extraField).map(([base, extra]) => ({ ...base, ...extra }));

/** The first line of a trace. */
export const headerLines: fc.Arbitrary<object> = withExtraField(
  fc.record(
    {
      trace: fc.oneof(
        { weight: 12, arbitrary: fc.constant(1) },
        { weight: 1, arbitrary: fc.constantFrom<unknown>(2, '1') },
      ),
      spec: text,
      constants: valuesByName,
      model: text,
      init: valuesByName,
      hidden: fc.oneof(fc.array(text, shortArray), fc.constantFrom<unknown>('A', {})),
      order: fc.constantFrom<unknown>('total', 'clock', 'interval', 'none', 1),
      meta: fc.jsonValue(),
    },
    { requiredKeys: ['trace', 'spec'] },
  ),
);

/** An event: any line after the header. */
export const eventLines: fc.Arbitrary<object> = withExtraField(
  fc.record(
    {
      action: text,
      params: fc.oneof(valuesByName, fc.array(value, shortArray)),
      state: valuesByName,
      derived: valuesByName,
      process: text,
      seq: count,
      clock: fc.oneof(fc.dictionary(identifier, count, { maxKeys: 2 }), fc.constantFrom<unknown>([], 1)),
      start: time,
      end: time,
      meta: fc.jsonValue(),
    },
    { requiredKeys: [] },
  ),
);
