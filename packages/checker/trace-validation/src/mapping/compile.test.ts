import { describe, expect, it } from 'vitest';
import { mapping, mappingText, rejectionOf } from '../../test/mapping-log.js';
import { readMapping } from './compile.js';

const rule = { action: 'A' };
const nested = (levels: number): string => `${'['.repeat(levels)}${']'.repeat(levels)}`;

describe('a mapping file', () => {
  it('has the fields of a trace header', () => {
    const fields = {
      $schema: 'mapping.schema.json',
      comment: ['for people'],
      constants: { N: 3 },
      model: 'MCSpec',
      init: { x: 0 },
      hidden: ['H'],
      order: 'clock',
    };
    const { header, headerLine } = mapping({ ...fields, lines: [rule] });
    expect(headerLine).toEqual({
      trace: 1,
      spec: 'Spec',
      constants: { N: 3 },
      model: 'MCSpec',
      init: { x: 0 },
      hidden: ['H'],
      order: 'clock',
    });
    expect(header).toMatchObject({
      format: 'synod',
      spec: 'Spec',
      order: 'clock',
      place: { file: 'm.json' },
    });
  });

  it('may start with a byte-order mark', () => {
    expect(readMapping(`\ufeff${mappingText({ lines: [rule] })}`, 'm.json').rules).toHaveLength(1);
  });

  it.each([
    ['invalid JSON', '{"map": 1', 'Invalid or truncated JSON'],
    ['empty', '', 'm.json: The file is empty'],
    ['an array', '[]', 'm.json: the mapping: expected an object with "map": 1, "spec" and "lines"'],
    ['a trace', '{"trace":1,"spec":"S"}', 'm.json: the mapping: expected an object with "map": 1'],
    ['in an unsupported version', '{"map":2,"spec":"S","lines":[{}]}', 'm.json:1: map: must be 1, but is 2.'],
    [
      'nested too deeply',
      `{"map":1,"spec":"S","lines":[{"state":${nested(100_000)}}]}`,
      'nested more than 200',
    ],
    [
      'without rules',
      '{"map":1,"spec":"S","lines":[]}',
      'lines: must have at least one rule, but is an array.',
    ],
    [
      'using a misspelled field',
      '{"map":1,"spec":"S","line":[]}',
      'm.json:1: line: unknown field (did you mean lines?)',
    ],
    ['using an array as a rule', '{"map":1,"spec":"S","lines":[[]]}', 'm.json:1: rule 1: '],
  ])('that is %s is rejected', async (_, text, message) => {
    expect(await rejectionOf(() => readMapping(text, 'm.json'))).toContain(message);
  });

  it.each([
    ['an unknown field', { line: [] }, 'm.json:1: line: unknown field (did you mean lines?).'],
    [
      'an unknown field with no suggestion',
      { xyzzy: 1 },
      'm.json:1: xyzzy: unknown field; expected one of map, spec, constants',
    ],
    [
      'an unknown field of a rule',
      { lines: [rule, { acton: 'A' }] },
      'rule 2: acton: unknown field (did you mean action?)',
    ],
    [
      'an unknown field in "every"',
      { every: { proces: 'a' } },
      'every.proces: unknown field (did you mean process?)',
    ],
    ['an action in "every"', { every: { action: 'a' } }, 'every.action: unknown field'],
    ['a non-string spec name', { spec: 3 }, 'spec: must be a string, but is 3.'],
    ['an empty spec name', { spec: '' }, 'spec must not be empty'],
    ['invalid constants', { constants: { N: null } }, 'constants.N: '],
    ['an invalid initial state', { init: { x: 0.5 } }, 'init.x: '],
    [
      'an unknown order',
      { order: 'partial' },
      'order: must be "total", "clock", "causal" or "interval", but is "partial".',
    ],
    [
      'hidden actions that are not a list',
      { hidden: 'A' },
      'hidden: must be an array of action names, but is "A".',
    ],
    [
      'an invalid otherLines',
      { otherLines: 'warn' },
      'otherLines: must be "count", "refuse" or "ignore", but is "warn".',
    ],
    ['only ignore rules', { lines: [{ ignore: true }] }, 'm.json:1: lines: every rule has "ignore"'],
    ['an invalid table', { tables: { node: ['a'] } }, 'tables.node: '],
    ['a table with a null value', { tables: { node: { a: null } } }, 'tables.node.a: null'],
    ['an invalid name', { let: { 'a b': 1 } }, 'let["a b"]: '],
    [
      'a name used before its definition',
      { let: { a: '$<b>', b: 1 } },
      'let.a: $<b> is not defined earlier in "let" or by a capture group (?<b>…) of the rule; no names are defined.',
    ],
    ['a self-referential name', { let: { a: '$<a>' } }, 'let.a: $<a> is not defined'],
  ])('with %s is rejected', async (_, fields, message) => {
    expect(await rejectionOf(() => mapping({ lines: [rule], ...fields }))).toContain(message);
  });

  it.each([
    ['no output fields', {}, 'rule 2: needs at least one of "action", "state", "derived" and "ignore".'],
    ['only a process', { process: 'a' }, 'rule 2: needs at least one of'],
    [
      'both "ignore" and an action',
      { ignore: true, action: 'A' },
      'rule 2: "ignore" cannot be combined with action: an ignored line produces no event.',
    ],
    ['an "ignore" value other than true', { ignore: false }, 'rule 2: ignore: must be true, but is false.'],
    ['a null value', { state: { x: null } }, 'rule 2: state.x: null is not a TLA+ value; omit the field.'],
    [
      'an invalid path',
      { action: '$.a..b' },
      'rule 2: action: $.a..b is not a valid path like $.a.b[0] or $["a.b"]',
    ],
    ['an invalid field name', { state: { '$.a..b': 1 } }, 'rule 2: state: $.a..b is not a valid path'],
    [
      'an unknown tag',
      { state: { x: { '#sets': [] } } },
      'rule 2: state.x: unknown tag #sets; expected one of #from, #constant, #set',
    ],
    [
      'a tag with an extra field',
      { state: { x: { '#set': [], y: 1 } } },
      'rule 2: state.x: an object with #set must have no other fields.',
    ],
    [
      'a #set without an array',
      { state: { x: { '#set': '$.a' } } },
      'rule 2: state.x: #set must be an array.',
    ],
    [
      'an unknown field next to #from',
      { action: { '#from': '$.a', maps: {} } },
      'rule 2: action: unknown field "maps" next to #from (did you mean map?); expected one of match, each, map, as, else, optional.',
    ],
    [
      'an unknown table',
      { action: { '#from': '$.a', map: 'nod' } },
      'rule 2: action.map: "nod" is not defined in "tables" (did you mean node?).',
    ],
    [
      'an invalid table',
      { action: { '#from': '$.a', map: 1 } },
      'rule 2: action.map: a table must be an object that maps values to their replacements, but is 1.',
    ],
    [
      'an unknown conversion',
      { action: { '#from': '$.a', as: 'integer' } },
      'rule 2: action.as: expected one of int, string',
    ],
    [
      'both "else" and "optional"',
      { action: { '#from': '$.a', else: 1, optional: true } },
      'rule 2: action: "else" and "optional" are mutually exclusive.',
    ],
    [
      'an "optional" value other than true',
      { action: { '#from': '$.a', optional: 'yes' } },
      'rule 2: action.optional: must be true, but is "yes".',
    ],
    [
      'an invalid regular expression',
      { action: { '#from': '$.a', match: '(' } },
      'rule 2: action.match: invalid regular expression: ',
    ],
    [
      'a non-string "match"',
      { action: { '#from': '$.a', match: 1 } },
      'rule 2: action.match: must be a regular expression, but is 1.',
    ],
    [
      'an unknown name',
      { action: '$<ode>' },
      'rule 2: action: $<ode> is not defined earlier in "let" or by a capture group (?<ode>…) of the rule; the defined names are id.',
    ],
    [
      'an invalid element path in "each"',
      { action: { '#from': '@.a' }, state: { x: { '#from': '$.a', each: '@..' } } },
      'rule 2: state.x.each: @.. is not a valid path',
    ],
  ])('with a rule that has %s is rejected', async (_, second, message) => {
    const fields = {
      tables: { node: {} },
      let: { id: '$.id' },
      lines: [rule, second].map((ruleFields) => ({ when: { '$.a': 1 }, ...ruleFields })),
    };
    expect(await rejectionOf(() => mapping(fields))).toContain(message);
  });

  it.each([
    [
      'a key that is not a path',
      { 'msg.id': 1 },
      'when["msg.id"]: the key of a condition must be a path: write "$.msg.id".',
    ],
    [
      'a key with a space',
      { 'msg id': 1 },
      'when["msg id"]: the key of a condition must be a path like $.a.b[0] or $["a.b"].',
    ],
    ['an element path (@) as its key', { '@.a': 1 }, 'when["@.a"]: the key of a condition must be a path'],
    [
      'no alternatives',
      { '$.a': [] },
      'when["$.a"]: an array of alternatives must be non-empty and contain only scalars.',
    ],
    ['a nested array', { '$.a': [[1]] }, 'when["$.a"]: an array of alternatives must'],
    [
      'an invalid regular expression',
      { '$.a': { match: 'a\n(' } },
      'when["$.a"]: invalid regular expression: ',
    ],
    ['an invalid escape', { '$.a': { match: '\\-' } }, 'invalid regular expression: '],
    ['a non-string "match"', { '$.a': { match: 1 } }, '"match" must be a regular expression, but is 1.'],
    [
      'an invalid existence test',
      { '$.a': { exists: 'yes' } },
      '"exists" must be true or false, but is "yes".',
    ],
    [
      'an unknown operator',
      { '$.a': { matches: 'a' } },
      'a condition must be a constant, an array of constants, {"match": …} or {"exists": …} (did you mean match?).',
    ],
    ['two operators', { '$.a': { match: 'a', exists: true } }, 'a condition must be a constant'],
    ['no operator', { '$.a': {} }, 'a condition must be a constant'],
  ])('with a condition that has %s is rejected', async (_, when, message) => {
    expect(await rejectionOf(() => mapping({ lines: [rule, { ...rule, when }] }))).toContain(
      `m.json:1: rule 2: `,
    );
    expect(await rejectionOf(() => mapping({ lines: [{ ...rule, when }] }))).toContain(message);
  });

  it('with a duplicate name is rejected', async () => {
    const twice = { '$.a': { match: '(?<x>a)' }, '$.b': { match: '(?<x>a)' } };
    const message = 'rule 1: the name x is defined twice, by two capture groups or by "let" and a group.';
    expect(await rejectionOf(() => mapping({ lines: [{ ...rule, when: twice }] }))).toContain(message);
    const once = { '$.a': { match: '(?<x>a)' } };
    expect(await rejectionOf(() => mapping({ let: { x: 1 }, lines: [{ ...rule, when: once }] }))).toContain(
      message,
    );
  });

  it('with rules after a catch-all rule is rejected', async () => {
    expect(await rejectionOf(() => mapping({ lines: [{ ignore: true }, rule] }))).toContain(
      'rule 1: has no "when", so it matches every line and the rules after it are unreachable. Move it to the end.',
    );
  });

  it('is rejected with the line on which the error starts', async () => {
    const text = [
      '{ "map": 1, "spec": "S", "let": {',
      '  "a": "$..a" },',
      '  "lines": [',
      '    { "action": "A", "when": { "$.a": "{[" } },',
      '    {',
      '      "action": "$<b>" } ] }',
    ].join('\n');
    expect(await rejectionOf(() => readMapping(text, 'm.json'))).toMatch(/^m\.json:1: let\.a: /);
    expect(await rejectionOf(() => readMapping(text.replace('..', '.'), 'm.json'))).toMatch(
      /^m\.json:5: rule 2: action: /,
    );
    const unknown = text.replace('"action": "$<b>"', '"act": "B"');
    expect(await rejectionOf(() => readMapping(unknown, 'm.json'))).toMatch(/^m\.json:5: rule 2: act: /);
    expect(await rejectionOf(() => readMapping(text.slice(0, -1), 'm.json'))).toMatch(
      /^m\.json:.* Invalid or truncated JSON/,
    );
  });
});

it.each([
  [{ let: { '1st': '$.a' } }, 'must not start with a digit'],
  [{ format: { pattern: '(' } }, 'invalid regular expression'],
  [{ format: 'otlp', split: '$.resourceLogs[*]' }, 'already splits batches'],
  [{ decode: { log: 'json' } }, 'the key must be a path'],
  [{ split: 'events' }, 'split: expected a path'],
])('a mapping with %j is rejected', async (fields, message) => {
  expect(await rejectionOf(() => mapping({ ...fields, lines: [rule] }))).toContain(message);
});
