import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { waivers } from '@synod/checklist/internal';
import { checkPolicy, coveragePolicy, drivePolicy, validatePolicy } from '@synod/conformance/internal';
import { explorePolicy } from '@synod/explorer/internal';
import { provePolicy } from '@synod/prover/internal';
import { type ConfigSection, sectionKeyword } from '@synod/tla/internal';
import { expect, it } from 'vitest';
import { root } from '../synod.js';

const page = readFileSync(join(root, 'docs/reference/verdicts.md'), 'utf8');

it('lists exactly the waivers', () => {
  const table = page.slice(page.indexOf('## Waivers'), page.indexOf('## Sections'));
  const listed = table.match(/^\| `[^|]*/gm)?.flatMap((cell) => cell.match(/[a-z-]+/g));
  expect(listed?.toSorted()).toEqual(Object.keys(waivers).toSorted());
});

it('has the policy of each front end', () => {
  const policies = [explorePolicy, validatePolicy, coveragePolicy, drivePolicy, checkPolicy, provePolicy];
  const rows = (Object.keys(explorePolicy) as ConfigSection[]).map((section) => {
    const cells = policies.map(({ [section]: cell }) =>
      typeof cell === 'string' ? cell : `\`${cell.waive}\``,
    );
    return `| \`${sectionKeyword(section)}\` | ${cells.join(' | ')} |`;
  });
  const header = '| Section | `explore` | `validate` | `coverage` | `drive` | `check` | `prove` |';
  expect(page).toContain([header, '|---|---|---|---|---|---|---|', ...rows].join('\n'));
});
