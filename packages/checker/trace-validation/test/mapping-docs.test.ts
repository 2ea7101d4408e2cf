import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readMapping } from '../src/mapping/compile.js';
import { conversions } from '../src/mapping/convert.js';
import { transformNames } from '../src/mapping/template.js';
import { mapped, mappingText, rejectionOf } from './mapping-log.js';
import { fullMappingSchema, mappingSchemaFile, mappingSchemaText } from './mapping-schema.js';

const root = resolve(import.meta.dirname, '../../../..');
const page = readFileSync(join(root, 'docs/reference/mapping.md'), 'utf8');
const examples = ['etcd.map.json', 'ccf.map.json'];
const file = (name: string): string => readFileSync(join(root, 'examples/logs', name), 'utf8');

/** A page's code blocks in one language. */
const blocks = (language: string, source = page): readonly string[] =>
  Array.from(source.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, 'gs')), ([, text]) => text ?? '');

/** The code spans in the first column of a section's table. */
const rows = (heading: string): readonly string[] => {
  const section = page.slice(page.indexOf(`\n## ${heading}\n`) + 1).split(/\n## /)[0] ?? '';
  const cells = Array.from(section.matchAll(/^\| (`[$\w]+`(?:, `[$\w]+`)*) \|/gm), ([, cell = '']) => cell);
  return cells.flatMap((cell) => cell.replaceAll('`', '').split(', '));
};

describe('the README of the example logs', () => {
  it('shows the example files', () => {
    const jsons = blocks('json', file('README.md'));
    for (const name of examples) expect(jsons).toContain(file(name));
  });

  it('shows lines from the example logs', () => {
    const lines = blocks('ndjson', file('README.md')).flatMap((block) => block.trim().split('\n'));
    const logs = ['etcd', 'ccf'].flatMap((name) => [file(`${name}.ndjson`), file(`${name}-wrong.ndjson`)]);
    expect(lines.length).toBeGreaterThan(3);
    for (const line of lines) expect(logs.some((log) => log.includes(`${line}\n`))).toBe(true);
  });
});

describe('the mapping reference', () => {
  it('lists every field of a mapping and of a rule', () => {
    const { properties, $defs } = JSON.parse(mappingSchemaText()) as {
      properties: object;
      $defs: { rule: { properties: object } };
    };
    expect(rows('Mapping file fields').toSorted()).toEqual(Object.keys(properties).toSorted());
    expect(rows('Rules').toSorted()).toEqual(Object.keys($defs.rule.properties).toSorted());
    expect(rows('Templates')).toEqual(transformNames);
    for (const as of conversions) expect(page).toContain(`\`${as}\``);
  });

  it('shows the actual result of each template', async () => {
    const [line = '', ...templates] = blocks('jsonc')[0]?.split('\n') ?? [];
    const shown = templates.filter((text) => text.includes('→'));
    expect(shown.length).toBeGreaterThan(12);
    for (const text of shown) {
      const [template = '', value = ''] = text.split('→');
      const lines = [
        { when: { '$.text': { match: 'term (?<t>\\d+)' } }, state: { x: JSON.parse(template) as unknown } },
      ];
      const tables = { node: { '1': 'n1', '2': 'n2' } };
      const [event] = await mapped({ tables, lines }, line.replace(/^\/\/ /, ''));
      expect(event, text).toEqual({
        state: value.trim() === 'left out' ? {} : { x: JSON.parse(value) as unknown },
      });
    }
  });
});

describe('the mapping schema', () => {
  it('matches the published JSON file', () => {
    expect(JSON.parse(readFileSync(mappingSchemaFile, 'utf8'))).toEqual(JSON.parse(mappingSchemaText()));
  });

  it.each(examples)('accepts %s', (name) => {
    expect(fullMappingSchema.safeParse(JSON.parse(file(name))).error).toBeUndefined();
  });

  const catchAllRule = { action: 'A' };
  it.each([
    ['an unknown field', { lines: [catchAllRule], line: 1 }],
    ['no rules', { lines: [] }],
    ['a rule with an unknown field', { lines: [{ ...catchAllRule, acton: 1 }] }],
    ['null for a value', { lines: [{ ...catchAllRule, state: { x: null } }] }],
    ['an unknown tag', { lines: [{ ...catchAllRule, state: { x: { '#sets': [] } } }] }],
    ['an unknown transform', { lines: [{ action: { '#from': '$.a', maps: {} } }] }],
    ['an unknown conversion', { lines: [{ action: { '#from': '$.a', as: 'integer' } }] }],
    ['an invalid set', { lines: [{ ...catchAllRule, state: { x: { '#set': 1 } } }] }],
    ['an invalid condition', { lines: [{ ...catchAllRule, when: { '$.a': { matches: 'x' } } }] }],
    ['an empty list of alternatives', { lines: [{ ...catchAllRule, when: { '$.a': [] } }] }],
    ['a table with a null value', { tables: { t: { a: null } }, lines: [catchAllRule] }],
    ['an unknown order', { order: 'partial', lines: [catchAllRule] }],
    ['an invalid otherLines', { otherLines: 'warn', lines: [catchAllRule] }],
    ['an invalid name', { let: { 'a b': 1 }, lines: [catchAllRule] }],
  ])('rejects a mapping with %s, as the reader does', async (_, fields) => {
    expect(fullMappingSchema.safeParse(JSON.parse(mappingText(fields))).success).toBe(false);
    expect(await rejectionOf(() => readMapping(mappingText(fields), 'm.json'))).toMatch(/^m\.json:1: /);
  });
});
