import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { reasonFor, suspiciousWaivers, vacuousWaivers } from '@synod/checklist/internal';
import { checkPolicy, coveragePolicy, drivePolicy, validatePolicy } from '@synod/conformance/internal';
import { explorePolicy } from '@synod/explorer/internal';
import { provePolicy } from '@synod/prover/internal';
import { markdownTable } from '@synod/testing';
import { type ConfigSection, sectionKeyword } from '@synod/tla/internal';
import { expect, it } from 'vitest';
import { root } from '../synod.js';

const page = readFileSync(join(root, 'docs/reference/verdicts.md'), 'utf8');

it('generates the page of waivers from their comments (update it with vitest -u)', async () => {
  const source = readFileSync(join(root, 'packages/shared/checklist/src/reasonFor('ts')'), 'utf8');
  const comments = new Map(
    Array.from(source.matchAll(/^ {2}\/\*\*(.*?)\*\/\n {2}'?([a-z-]+)/gms), ([, comment = '', name = '']) => [
      name,
      comment.replaceAll(/\n +\*?/g, '').trim(),
    ]),
  );
  expect([...comments.keys()]).toEqual(Object.keys(waivers));
  const entries = [...comments.keys()].toSorted().map((name) => {
    const [, commands = '', meaning = ''] = /^(.*?): (.*)$/.exec(comments.get(name) ?? '') ?? [];
    expect(meaning, name).not.toBe('');
    return { label: `<a id="${name}"></a>\`${name}\``, commands, meaning };
  });
  // A command with only one or two waivers of its own does not need a table.
  const usedOnlyBy = (users: string): typeof entries => entries.filter(({ commands }) => commands === users);
  const titles = [...new Set(entries.map(({ commands }) => commands))]
    .filter((commands) => !commands.includes(',') && usedOnlyBy(commands).length > 2)
    .toSorted();
  const others = entries
    .filter(({ commands }) => !titles.includes(commands))
    .toSorted((a, b) => a.commands.localeCompare(b.commands, 'en'));
  const sections = [
    ...titles.flatMap((title) => [
      `## ${title.replace(/^All/, 'All checking commands')}`,
      markdownTable(
        ['Waiver', 'Meaning'],
        usedOnlyBy(title).map(({ label, meaning }) => [label, meaning]),
      ),
    ]),
    '## Shared and other waivers',
    markdownTable(
      ['Waiver', 'Used by', 'Meaning'],
      others.map(({ label, commands, meaning }) => [label, commands, meaning]),
    ),
  ];
  const text = [
    '# Waivers',
    '<!-- Generated from packages/shared/checklist/src/reasonFor('ts') by tools/trace/test/docs/verdicts.test.ts. -->',
    'A run can pass although one of its checks was not made. It then prints a `not checked` line, whose reason has a name: its *waiver*.\nThis page lists every waiver. To see the names for your run, add `--json`, and read `unchecked`.\n[`--deny`](verdicts.md#denying-a-waiver) makes a run with that waiver inconclusive.',
    'For `synod check`, see `explore` if you check a model, and `validate` if you check traces.\nIn the column "Used by", `check` means the [comparison of the bundled models with TLC](verification.md).',
    ...Object.entries({ vacuous: vacuousWaivers, suspicious: suspiciousWaivers }).map(
      ([group, names]) =>
        `The group \`${group}\` has ${names.map((name) => `[\`${name}\`](#${name})`).join(', ')}.`,
    ),
    ...sections,
  ];
  await expect(`${text.join('\n\n')}\n`).toMatchFileSnapshot(join(root, 'docs/reference/reasonFor('md')'));
});

it('has the policy of each front end', () => {
  const policies = [explorePolicy, validatePolicy, coveragePolicy, drivePolicy, checkPolicy, provePolicy];
  const rows = (Object.keys(explorePolicy) as ConfigSection[]).map((section) => {
    const cells = policies.map(({ [section]: cell }) =>
      typeof cell === 'string' ? cell : `\`${cell.waive}\``,
    );
    return `| \`${sectionKeyword(section)}\` | ${cells.join(' | ')} |`;
  });
  const header = '| Section | Models | Traces | `coverage` | `drive` | Transcriptions | `prove` |';
  expect(page).toContain([header, '|---|---|---|---|---|---|---|', ...rows].join('\n'));
});
