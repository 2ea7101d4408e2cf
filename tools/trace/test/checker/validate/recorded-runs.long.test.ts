import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Run, root } from '../../synod.js';
import { recorded, rows, slow, validate } from './fixtures.js';

const dir = join(root, 'traces/executions');
const readme = readFileSync(join(dir, 'README.md'), 'utf8');

/** The rows of the README's table: `files | options | verdict | shows`. */
const claims = Array.from(
  readme.matchAll(/^\| (\S+\.ndjson[^|]*) \|([^|]*)\| ([^|]+) \| ([^|]+) \|$/gm),
  ([, files = '', options = '', verdict = '', shows = '']) => ({
    files: files.split(' '),
    options: options.replaceAll('`', '').trim(),
    verdict,
    shows,
  }),
);

describe('the README of the recorded runs', () => {
  it('describes every file', () => {
    const documented = new Set(claims.flatMap(({ files }) => files));
    const existing = readdirSync(dir, { recursive: true, encoding: 'utf8' })
      .map((name) => name.replaceAll('\\', '/'))
      .filter((name) => name.endsWith('.ndjson'));
    expect([...documented].toSorted()).toEqual(existing.toSorted());
    expect(readme.length).toBeGreaterThan(500);
  });
});

describe('recorded runs without options', () => {
  const withoutOptions = claims.filter(({ options }) => options === '');
  let run: Run;
  beforeAll(async () => {
    run = await validate(withoutOptions.flatMap(({ files }) => files.map(recorded)));
  }, slow.timeout);

  it('are validated separately, and a divergence (exit code 1) takes precedence over inconclusive results', () => {
    expect(run.status).toBe(1);
    const inconclusive = withoutOptions.filter(({ verdict }) => verdict === 'could not tell');
    const lines = run.stderr.split('\n').slice(0, -1);
    expect(lines.map((text) => /^synod: (\S+):/.exec(text)?.[1])).toEqual(
      inconclusive.flatMap(({ files }) => files.map(recorded)),
    );
    expect(rows(run.stdout)).toHaveLength(withoutOptions.length);
  });

  it.each(withoutOptions)('$files: $verdict', ({ files: [file = ''], verdict }) => {
    // The table shortens long paths.
    const row = rows(run.stdout).find((line) => line.startsWith(`${recorded(file)} `.slice(0, 45)));
    const shown = verdict === 'could not tell' ? 'inconclusive' : verdict.replace(/ at line \d+$/, '');
    const [cells = '', rule = ''] = row?.split(/, (?=\w+ at )/) ?? [];
    expect(cells).toMatch(new RegExp(` ${file.startsWith('observed-') ? 'window' : 'spec'} ${shown}$`));
    const line = / at line (\d+)$/.exec(verdict)?.[1];
    // A run that breaks a named rule may have only its row.
    const places = [...run.stdout.split('\n'), rule.replace(/^\w+ at /, '')]
      .filter((text) => text.startsWith(`${recorded(file)}:`))
      .map((text) => /^\S+?:(\d+)/.exec(text)?.[1]);
    expect([...new Set(places)]).toEqual(line === undefined ? [] : [line]);
  });
});

describe('recorded runs with options', () => {
  it.each(claims.filter(({ options }) => options !== ''))(
    '$files $options: $verdict',
    slow,
    async ({ files, options, verdict }) => {
      const { status, stdout } = await validate([...files.map(recorded), ...options.split(' ')]);
      const [, kind = '', line, file = ''] = /^(.*?)(?: at line (\d+) of (\S+))?$/.exec(verdict) ?? [];
      expect(status).toBe(['conforms', 'diverges', 'could not tell'].indexOf(kind));
      const location = line === undefined ? '' : `${recorded(file)}:${line}: `;
      expect(stdout.startsWith(location)).toBe(true);
    },
  );
});
