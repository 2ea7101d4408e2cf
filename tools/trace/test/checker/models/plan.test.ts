import { basename, dirname, join, relative } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { filesOf } from '../../../src/checker/models/job.js';
import { planCheck } from '../../../src/checker/models/plan.js';
import { findFiles } from '../../../src/checker/models/survey.js';
import { exclusionTest } from '../../../src/terminal/patterns.js';

const names = ['Dock', 'DockBig', 'Crane', 'Lib'];
const logs = ['{"trace":1,"spec":"Dock"}\n', '{"trace":"1"}\n', '{"action":"Up"}\n', ''];

function randomFolder(random: () => number) {
  const pick = <T>(items: readonly T[]) => items[Math.floor(random() * items.length)] as T;
  const texts: Record<string, string> = { 'a/Dock.tla': '', 'a/Dock.cfg': 'INIT Init' };
  for (let i = 0; i < 10; i++) {
    const [name, text] = pick([
      [`${pick(names)}.tla`, `EXTENDS ${pick(names)}`],
      [
        `${pick([...names, 'small'])}.cfg`,
        pick(['INIT Init', 'INIT Init', `\\* synod: module ${pick(names)}`]),
      ],
      [`run${i}.ndjson`, pick(logs)],
    ]);
    texts[`${pick(['a', 'a', 'a/models', 'b'])}/${name}`] = text;
  }
  const some = Object.keys(texts).filter(() => random() < 0.4);
  const operands = pick([['.'], ['a'], ['a', '.'], ['a/Dock.tla'], ['a/Dock.cfg', ...some]]);
  return { texts, operands, exclude: pick([[], [], ['models'], ['DockBig.cfg', 'run1.ndjson']]) };
}

it('gives every file under the arguments one fate, which the jobs bear out', async () => {
  const random = randomNumbers(1);
  const seen = new Set<string>();
  for (let round = 0; round < 100; round++) {
    const { texts, operands, exclude } = randomFolder(random);
    const dir = writeFiles(texts);
    const short = (file: string) => relative(dir, file);
    const request = { operands: operands.map((path) => join(dir, path)), libraries: [], exclude };
    const { jobs, files, leftOut } = planCheck(request, await findFiles(request));
    const rows = jobs.flatMap(filesOf).map(short);
    const used = new Set(jobs.flatMap((job) => (job.type === 'model' ? short(job.model.module) : [])));
    for (const module of used)
      if (texts[module]) used.add(`${dirname(module)}/${texts[module].split(' ')[1]}.tla`);
    for (const file of Object.keys(texts)) {
      if (!operands.some((path) => path === '.' || file.startsWith(path))) continue;
      const fates = files.filter((entry) => short(entry.file) === file).map(({ fate }) => fate);
      const [fate] = fates;
      const isMatched = [basename(file), basename(dirname(file))].some((name) => exclude.includes(name));
      const mayFollow = exclude.length > 0 && !file.endsWith('.ndjson');
      seen.add(fate);
      expect(
        {
          fates: fates.length,
          rows: rows.filter((row) => row === file).length,
          isUsed: used.has(file),
          isListed: leftOut.some(({ name }) => short(name) === file),
          obeysExclude: isMatched ? ['excluded', 'used'].includes(fate) : fate !== 'excluded' || mayFollow,
        },
        JSON.stringify({ file, fate, texts, operands, exclude }),
      ).toEqual({
        fates: 1,
        rows: Number(fate === 'checked'),
        isUsed: fate === 'used',
        isListed: fate === 'left out',
        obeysExclude: true,
      });
    }
  }
  expect(seen.size).toBe(4);
});

it.each([
  ['*.large.cfg', 'specs/a/Dock.large.cfg', 'specs/Dock_large.cfg'],
  ['nightly/', 'specs/nightly/Dock.cfg', 'specs/nightly.cfg'],
  ['specs/*.cfg', './specs/Dock.cfg', 'specs/a/Dock.cfg'],
  ['specs/*/**', 'specs/a/Dock.cfg', 'specs/Dock.cfg'],
  ['specs/*/', 'specs/a/Dock.cfg', 'specs/Dock.cfg'],
  ['./Dock.cfg', 'Dock.cfg', 'specs/Dock.cfg'],
  ['specs/**/D?ck[0-9].cfg', 'specs/Dock1.cfg', 'a/specs/Dock1.cfg'],
  ['specs/**', join(process.cwd(), 'specs/a/Dock.cfg'), 'specs2/Dock.cfg'],
])('--exclude %s matches %s, but not %s', (pattern, ...files) => {
  expect(files.map(exclusionTest([pattern]))).toEqual([true, false]);
});
