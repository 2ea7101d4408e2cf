import { describe, expect, it } from 'vitest';
import { mapping, mappingText, rejectionOf } from '../../../test/mapping-log.js';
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

  it('may start with a byte order mark', () => {
    expect(readMapping(`\ufeff${mappingText({ lines: [rule] })}`, 'm.json').rules).toHaveLength(1);
  });

  it.each([
    ['no JSON', '{"map": 1', 'This is not JSON, or it was cut'],
    ['nothing', '', 'm.json: The file is empty'],
    ['an array', '[]', 'm.json: the mapping: expected is an object with "map": 1, "spec" and "lines"'],
    ['a trace', '{"trace":1,"spec":"S"}', 'm.json: the mapping: expected is an object with "map": 1'],
    ['another version', '{"map":2,"spec":"S","lines":[{}]}', 'm.json:1: map: must be 1; it is 2.'],
    [
      'nested too deeply',
      `{"map":1,"spec":"S","lines":[{"state":${nested(100_000)}}]}`,
      'nested deeper than 200',
    ],
    ['no rules', '{"map":1,"spec":"S","lines":[]}', 'lines: must have a rule; it is an array.'],
    [
      'a mistyped field',
      '{"map":1,"spec":"S","line":[]}',
      'm.json:1: line: there is no such field (did you mean lines?)',
    ],
    ['rules that are none', '{"map":1,"spec":"S","lines":[[]]}', 'm.json:1: rule 1: '],
  ])('that is %s is rejected', async (_, text, message) => {
    expect(await rejectionOf(() => readMapping(text, 'm.json'))).toContain(message);
  });

  it.each([
    ['an unknown field', { line: [] }, 'm.json:1: line: there is no such field (did you mean lines?).'],
    [
      'an unknown field with no suggestion',
      { xyzzy: 1 },
      'm.json:1: xyzzy: there is no such field; known are map, spec, constants',
    ],
    [
      'an unknown field of a rule',
      { lines: [rule, { acton: 'A' }] },
      'rule 2: acton: there is no such field (did you mean action?)',
    ],
    [
      'an unknown field in every',
      { every: { proces: 'a' } },
      'every.proces: there is no such field (did you mean process?)',
    ],
    ['an action in every', { every: { action: 'a' } }, 'every.action: there is no such field'],
    ['a non-string spec name', { spec: 3 }, 'spec: must be a name, in quotes; it is 3.'],
    ['an empty spec name', { spec: '' }, 'spec must not be empty'],
    ['invalid constants', { constants: { N: null } }, 'constants.N: '],
    ['an invalid initial state', { init: { x: 0.5 } }, 'init.x: '],
    [
      'another order',
      { order: 'partial' },
      'order: must be "total", "clock" or "interval"; it is "partial".',
    ],
    [
      'hidden actions that are not a list',
      { hidden: 'A' },
      'hidden: must be an array of names of actions; it is "A".',
    ],
    [
      'an invalid otherLines',
      { otherLines: 'warn' },
      'otherLines: must be "count", "refuse" or "ignore"; it is "warn".',
    ],
    ['only ignore rules', { lines: [{ ignore: true }] }, 'm.json:1: lines: all rules ignore their lines'],
    ['an invalid table', { tables: { node: ['a'] } }, 'tables.node: '],
    ['a table with a null value', { tables: { node: { a: null } } }, 'tables.node.a: null'],
    ['an invalid name', { let: { 'a b': 1 } }, 'let["a b"]: '],
    [
      'a name used before its definition',
      { let: { a: '$<b>', b: 1 } },
      'let.a: $<b> is neither in "let" above it nor a group (?<b>…) of the rule: there is none.',
    ],
    ['a self-referential name', { let: { a: '$<a>' } }, 'let.a: $<a> is neither'],
  ])('with %s is rejected', async (_, fields, message) => {
    expect(await rejectionOf(() => mapping({ lines: [rule], ...fields }))).toContain(message);
  });

  it.each([
    [
      'nothing',
      {},
      'rule 2: it says nothing of a step: it needs at least one of "action", "state", "derived" and "ignore".',
    ],
    ['only a process', { process: 'a' }, 'rule 2: it says nothing of a step'],
    [
      'ignore and an action',
      { ignore: true, action: 'A' },
      'rule 2: "ignore" excludes action: such a line says nothing.',
    ],
    ['ignore that is not true', { ignore: false }, 'rule 2: ignore: must be true; it is false.'],
    [
      'null',
      { state: { x: null } },
      'rule 2: state.x: null stands for no value of TLA+: leave the field out.',
    ],
    [
      'an invalid path',
      { action: '$.a..b' },
      'rule 2: action: $.a..b does not read as a path like $.a.b[0] or $["a.b"]',
    ],
    ['an invalid field name', { state: { '$.a..b': 1 } }, 'rule 2: state: $.a..b does not read as a path'],
    [
      'an unknown tag',
      { state: { x: { '#sets': [] } } },
      'rule 2: state.x: #sets is none of #from, #constant, #set',
    ],
    [
      'a tag with an extra field',
      { state: { x: { '#set': [], y: 1 } } },
      'rule 2: state.x: an object with #set must have nothing else.',
    ],
    [
      'a #set without an array',
      { state: { x: { '#set': '$.a' } } },
      'rule 2: state.x: #set must have an array.',
    ],
    [
      'an unknown step',
      { action: { '#from': '$.a', maps: {} } },
      'rule 2: action: "maps" is not known beside #from (did you mean map?): match, each, map, as, else, optional are.',
    ],
    [
      'an unknown table',
      { action: { '#from': '$.a', map: 'nod' } },
      'rule 2: action.map: there is no "nod" in "tables" (did you mean node?).',
    ],
    [
      'an invalid table',
      { action: { '#from': '$.a', map: 1 } },
      'rule 2: action.map: a table is an object from old values to new ones, and this is 1.',
    ],
    [
      'an unknown conversion',
      { action: { '#from': '$.a', as: 'integer' } },
      'rule 2: action.as: "integer" is none of int, string',
    ],
    [
      'else and optional',
      { action: { '#from': '$.a', else: 1, optional: true } },
      'rule 2: action: "else" and "optional" exclude each other.',
    ],
    [
      'optional that is not true',
      { action: { '#from': '$.a', optional: 'yes' } },
      'rule 2: action.optional: it must be true, and is "yes".',
    ],
    [
      'an invalid regular expression',
      { action: { '#from': '$.a', match: '(' } },
      'rule 2: action.match: this regular expression does not read: ',
    ],
    [
      'no expression',
      { action: { '#from': '$.a', match: 1 } },
      'rule 2: action.match: it must be a regular expression, and is 1.',
    ],
    [
      'an unknown name',
      { action: '$<ode>' },
      'rule 2: action: $<ode> is neither in "let" above it nor a group (?<ode>…) of the rule: there are id.',
    ],
    [
      'an element outside of each',
      { action: { '#from': '@.a' }, state: { x: { '#from': '$.a', each: '@..' } } },
      'rule 2: state.x.each: @.. does not read as a path',
    ],
  ])('with a rule that has %s is rejected', async (_, second, message) => {
    const fields = {
      tables: { node: {} },
      let: { id: '$.id' },
      lines: [rule, second].map((each) => ({ when: { '$.a': 1 }, ...each })),
    };
    expect(await rejectionOf(() => mapping(fields))).toContain(message);
  });

  it.each([
    [
      'a name that is not a path',
      { 'msg.id': 1 },
      'when["msg.id"]: the name of a condition must be a path: write "$.msg.id".',
    ],
    [
      'a name with a space',
      { 'msg id': 1 },
      'when["msg id"]: the name of a condition must be a path like $.a.b[0] or $["a.b"].',
    ],
    ['an element', { '@.a': 1 }, 'when["@.a"]: the name of a condition must be a path'],
    ['no alternatives', { '$.a': [] }, 'when["$.a"]: an array here lists the values of which one is asked.'],
    ['an array', { '$.a': [[1]] }, 'when["$.a"]: an array here lists the values'],
    [
      'an invalid regular expression',
      { '$.a': { match: 'a\n(' } },
      'when["$.a"]: this regular expression does not read: ',
    ],
    ['an invalid escape', { '$.a': { match: '\\-' } }, 'this regular expression does not read: '],
    ['no expression', { '$.a': { match: 1 } }, '"match" must be a regular expression, and is 1.'],
    [
      'an invalid existence test',
      { '$.a': { exists: 'yes' } },
      '"exists" must be true or false, and is "yes".',
    ],
    [
      'something unknown',
      { '$.a': { matches: 'a' } },
      'what is asked must be a constant, an array of them, {"match": …} or {"exists": …} (did you mean match?).',
    ],
    ['two things', { '$.a': { match: 'a', exists: true } }, 'what is asked must be a constant'],
    ['nothing', { '$.a': {} }, 'what is asked must be a constant'],
  ])('with a condition that has %s is rejected', async (_, when, message) => {
    expect(await rejectionOf(() => mapping({ lines: [rule, { ...rule, when }] }))).toContain(
      `m.json:1: rule 2: `,
    );
    expect(await rejectionOf(() => mapping({ lines: [{ ...rule, when }] }))).toContain(message);
  });

  it('with a duplicate name is rejected', async () => {
    const twice = { '$.a': { match: '(?<x>a)' }, '$.b': { match: '(?<x>a)' } };
    const message = 'rule 1: the name x is given twice: by two groups, or by "let" and a group.';
    expect(await rejectionOf(() => mapping({ lines: [{ ...rule, when: twice }] }))).toContain(message);
    const once = { '$.a': { match: '(?<x>a)' } };
    expect(await rejectionOf(() => mapping({ let: { x: 1 }, lines: [{ ...rule, when: once }] }))).toContain(
      message,
    );
  });

  it('with rules after a catch-all rule is rejected', async () => {
    expect(await rejectionOf(() => mapping({ lines: [{ ignore: true }, rule] }))).toContain(
      'rule 1: it has no "when" and so fits every line, which leaves none to the rules behind it: make it the last.',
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
      /^m\.json:.* This is not JSON/,
    );
  });
});
