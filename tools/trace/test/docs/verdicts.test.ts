import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { doubts, type FrontEnd, raisedBy, warnings } from '@synod/checklist/internal';
import { checkPolicy, coveragePolicy, drivePolicy, validatePolicy } from '@synod/conformance/internal';
import { explorePolicy } from '@synod/explorer/internal';
import { provePolicy } from '@synod/prover/internal';
import { markdownTable } from '@synod/testing';
import { type ConfigSection, sectionKeyword } from '@synod/tla/internal';
import { expect, it } from 'vitest';
import { root } from '../synod.js';

const page = readFileSync(join(root, 'docs/reference/verdicts.md'), 'utf8');

const commands: Record<FrontEnd, string> = {
  model: 'models',
  trace: 'traces',
  drive: '`drive`, `coverage`',
  equivalence: '`assertEquivalent`',
  proof: '`prove`',
  history: 'histories',
  schedules: '`assertSchedules`',
  files: '`check`',
  conform: '`conform`, `toTranscribe`',
};

/** Each name of a table, with its comment. */
function entriesOf(file: string, table: object): readonly (readonly [string, string, string])[] {
  const source = readFileSync(join(root, 'packages/shared/checklist/src', file), 'utf8');
  const entries = Array.from(
    source.matchAll(/^ {2}\/\*\*(.*?)\*\/\n {2}'?([a-z-]+)/gms),
    ([, comment = '', name = '']) =>
      [name, `<a id="${name}"></a>\`${name}\``, comment.replaceAll(/\n +\*?/g, '').trim()] as const,
  );
  expect(entries.map(([name]) => name)).toEqual(Object.keys(table));
  return entries;
}

it('generates the page of doubts and warnings from their comments (update it with vitest -u)', async () => {
  const usersOf = (name: string): string =>
    Object.entries(raisedBy)
      .flatMap(([frontEnd, names]) =>
        names.some((other) => other === name) ? commands[frontEnd as FrontEnd] : [],
      )
      .join(', ');
  const text = [
    '# Doubts and warnings',
    '<!-- Generated from packages/shared/checklist/src by tools/trace/test/docs/verdicts.test.ts. -->',
    '## Doubts',
    'A doubt gives exit code 2, unless you [allow it](verdicts.md#allowing-a-doubt).',
    markdownTable(
      ['Doubt', 'Raised for', 'Meaning'],
      entriesOf('doubts.ts', doubts).map(([name, label, meaning]) => [label, usersOf(name), meaning]),
    ),
    '## Warnings',
    'A warning changes no exit code, unless you [deny it](verdicts.md#denying-a-warning).',
    markdownTable(
      ['Warning', 'Meaning'],
      entriesOf('warnings.ts', warnings).map(([, ...cells]) => cells),
    ),
  ];
  await expect(`${text.join('\n\n')}\n`).toMatchFileSnapshot(join(root, 'docs/reference/remarks.md'));
});

it('has the policy of each front end', () => {
  const policies = [explorePolicy, validatePolicy, coveragePolicy, drivePolicy, checkPolicy, provePolicy];
  const rows = (Object.keys(explorePolicy) as ConfigSection[]).map((section) => {
    const cells = policies.map(({ [section]: cell }) => (typeof cell === 'string' ? cell : 'scope'));
    return `| \`${sectionKeyword(section)}\` | ${cells.join(' | ')} |`;
  });
  const header = '| Section | Models | Traces | `coverage` | `drive` | Transcriptions | `prove` |';
  expect(page).toContain([header, '|---|---|---|---|---|---|---|', ...rows].join('\n'));
});
