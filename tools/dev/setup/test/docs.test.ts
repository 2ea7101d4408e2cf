import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { packageDirs } from '../packages.mjs';

const root = resolve(import.meta.dirname, '../../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

/** The anchors that GitHub generates for a page's headings, and the explicit ones. */
function anchors(file: string): ReadonlySet<string> {
  const headings = read(file).matchAll(/(?<=^#+ ).*|(?<=<a id=")[^"]+/gm);
  return new Set(
    Array.from(headings, ([text]) =>
      text
        .toLowerCase()
        .replaceAll(/[^\p{L}\p{N}_\- ]/gu, '')
        .replaceAll(' ', '-'),
    ),
  );
}

function brokenLinks(file: string): readonly string[] {
  const text = read(file)
    .replaceAll(/^```.*?^```/gms, '')
    .replaceAll(/`[^`\n]*`/g, '');
  return Array.from(text.matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]*))?\)/g)).flatMap(
    ([link, path = '', anchor]) => {
      const target = path === '' ? file : join(dirname(file), path);
      const exists = existsSync(join(root, target));
      const isInPage =
        anchor === undefined || !target.endsWith('.md') || (exists && anchors(target).has(anchor));
      return exists && isInPage ? [] : [`${file}: ${link}`];
    },
  );
}

/** The Markdown files in a directory and its subdirectories, without installed packages and build output. */
function markdownIn(dir: string): readonly string[] {
  return readdirSync(join(root, dir), { withFileTypes: true }).flatMap((entry) => {
    const path = `${dir}/${entry.name}`;
    if (entry.isDirectory()) return /^(?:node_modules|target|\..*)$/.test(entry.name) ? [] : markdownIn(path);
    return entry.name.endsWith('.md') ? [path] : [];
  });
}

const allPages = [
  ...readdirSync(root).filter((name) => name.endsWith('.md')),
  ...['docs', 'examples', 'specs', 'traces/executions'].flatMap(markdownIn),
  ...packageDirs(root).flatMap((dir) =>
    readdirSync(join(root, dir))
      .filter((name) => name.endsWith('.md') && name !== 'CHANGELOG.md')
      .map((name) => `${dir}/${name}`),
  ),
];

it('the documentation has no broken links', () => {
  expect(allPages.flatMap(brokenLinks)).toEqual([]);
});

/** The README of an internal package is only for those who work in this repository. */
const publicPages = allPages.filter((page) => !read(page).startsWith('# @synod/'));

it('examples import only the entry points of the synod package', () => {
  const { exports } = JSON.parse(read('package.json')) as { readonly exports: object };
  const entryPoints = new Set(Object.keys(exports).map((path) => `synod${path.slice(1)}`));
  const imports = publicPages.flatMap((page) =>
    Array.from(
      read(page).matchAll(/\b(?:from|import|require)[ (]['"](@?synod\b[^'" ]*)['"]/g),
      ([, name = '']) => ({ page, name }),
    ),
  );
  expect(imports.length).toBeGreaterThan(30);
  expect(imports.filter(({ name }) => !entryPoints.has(name))).toEqual([]);
});

it('pages for users name no workspace package, because only the workspace can import one', () => {
  const forUsers = publicPages.filter(
    (page) =>
      page !== 'CONTRIBUTING.md' && !/^(?:tools\/(?:dev|trace)|packages\/shared\/testing)\//.test(page),
  );
  const linking = /^## Link the packages of a clone$.*?^## /ms;
  expect(forUsers.filter((page) => /@synod\/\w/.test(read(page).replace(linking, '')))).toEqual([]);
});

it('docs/internals/replication.md refers to and quotes only code that exists', () => {
  const page = 'docs/internals/replication.md';
  const text = read(page);
  const links = [...text.matchAll(/\[`([^`]+)`\]\(([^)#]+\.(?:ts|tla))\)/g)];
  const sources = new Map(links.map(([, , path = '']) => [path, read(join(dirname(page), path))]));
  const isDefined = (name: string, path: string): boolean => {
    const source = sources.get(path) ?? '';
    if (path.endsWith(name)) return true;
    const definition = path.endsWith('.tla')
      ? `^${name}(?:\\(.*\\))? ==`
      : `\\b(?:function\\*?|const|interface|class) ${name}\\b`;
    return new RegExp(definition, 'm').test(source);
  };
  expect(links.length).toBeGreaterThan(25);
  expect(links.filter(([, name = '', path = '']) => !isDefined(name, path)).map(([link]) => link)).toEqual(
    [],
  );
  const quoted = [...text.matchAll(/^```(?:ts|tla)\n(.*?)^```/gms)].flatMap(([, code = '']) =>
    code.trimEnd().split('\n'),
  );
  const lines = new Set([...sources.values()].flatMap((source) => source.split('\n')));
  expect(quoted.length).toBeGreaterThan(4);
  expect(quoted.filter((line) => !lines.has(line))).toEqual([]);
});

it('the README quotes a whole action and its transcription', () => {
  const [, tla, typeScript] = /^```tla\n(.*?)^```.*?^```ts\n(.*?)^```/ms.exec(read('README.md')) ?? [];
  expect(read('specs/Paxos.tla')).toContain(`\n${tla}\n`);
  // The package wraps the generator in `define.action`, which a transcription does not need.
  const plain = read('packages/paxos/src/Phase2b.ts')
    .replaceAll(/ +\/\/ .*/g, '')
    .replace(/const (\w+) = define\.action\('.*?', function\* (.*^\})\);/ms, 'function* $1$2');
  expect(plain).toContain(`\n${typeScript}`);
});

it('CONTRIBUTING.md points at definitions that exist', () => {
  const pointers = [...read('CONTRIBUTING.md').matchAll(/\[`(\w+)`\]\(([^)]+\.ts)\)(?: in `([^`]+)`)?/g)];
  expect(pointers.length).toBeGreaterThanOrEqual(6);
  for (const [, name, path = '', shownPath = path] of pointers) {
    expect(shownPath).toBe(path);
    expect(read(path)).toMatch(new RegExp(`^export (?:async )?(?:function|class) ${name}\\b`, 'm'));
  }
});

it.each([
  ['docs', ['start', 'check', 'store', 'reference']],
  ['docs/internals', ['.']],
])('the index of %s lists every page', (dir, parts) => {
  const index = read(`${dir}/README.md`);
  const pages = parts
    .flatMap((part) => readdirSync(join(root, dir, part)).map((name) => join(part, name)))
    .filter((page) => page.endsWith('.md') && page !== 'README.md');
  expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([]);
});

/** The median of a column of tools/dev/bench/results.md, over the rows whose first cell matches, to two digits. */
function measured(row: RegExp, column: string): string {
  const tables = read('tools/dev/bench/results.md').match(/(?:^\|.*\n)+/gm) ?? [];
  const cells = tables.flatMap((table) => {
    const [header = [], ...rows] = table.split('\n').map((line) => line.split(/ *\| */).slice(1));
    return rows
      .filter(([name = '']) => row.test(name))
      .flatMap((values) => values[header.indexOf(column)] ?? []);
  });
  expect(cells, `${row.source}: ${column}`).not.toEqual([]);
  const numbers = cells.map((cell) => Number.parseFloat(cell.replaceAll(',', ''))).sort((a, b) => a - b);
  const median = (numbers[(numbers.length - 1) >> 1] + numbers[numbers.length >> 1]) / 2;
  return median.toLocaleString('en', { maximumSignificantDigits: 2 });
}

const speedup = (kind: string) =>
  measured(new RegExp(`^Geometric mean of \\d+ ${kind}models$`), 'Speedup over TLC');

it('the headlines of the README are those of the benchmarks (update them with vitest -u)', async () => {
  const figures = [
    speedup(''),
    speedup('consensus '),
    ...['With `--duration`', 'TLC 2.18'].map((search) => measured(/^All three$/, search)),
    measured(/^check, /, 'Time (s)'),
    ...[/^(?:etcd|kvs|ewd998|lock): /, /^etcd: /].map((rows) => measured(rows, 'Throughput per second')),
    measured(/^\d+, put, etcd v3 API$/, 'Ratio'),
  ];
  const text = read('README.md').replaceAll(/\*\*[\d.,]+\*\*/g, () => `**${figures.shift()}**`);
  expect(figures).toEqual([]);
  await expect(text).toMatchFileSnapshot(join(root, 'README.md'));
});

describe('a count stands on one page, and elsewhere only in the output of a command', () => {
  const { models } = JSON.parse(read('specs/models.json')) as {
    readonly models: readonly { readonly name: string; readonly distinct: number }[];
  };
  const states = (model: string): string =>
    `${models.find(({ name }) => name === model)?.distinct.toLocaleString('en')}`;
  // Other tests compare each of these sources with the product.
  const found = (file: string, pattern: RegExp): string => `${pattern.exec(read(file))?.[1]}`;
  const seededBugs = 'tools/selfcheck/mutants/seeded-bugs.md';

  it.each([
    ['states of MCPaxosTiny', states('MCPaxosTiny'), 'docs/reference/verification.md'],
    ['states of MCPaxosSmall', states('MCPaxosSmall'), 'tools/dev/bench/results.md'],
    [
      'transitions of MCPaxosTiny',
      found('docs/reference/verification.md', /^MCPaxosTiny +\S+ +(\S+)/m),
      'docs/reference/verification.md',
    ],
    [
      'disabled steps of MCPaxosTiny',
      found('tools/trace/test/checker/drive-roles.long.test.ts', /rejected +(\S+) disabled/),
      'docs/reference/verification.md',
    ],
    ['seeded bugs', found(seededBugs, /^## (\d+) detected bugs/m), seededBugs],
  ])('%s: %s', (_, count, home) => {
    const figure = new RegExp(`(?<![\\w,.:#])${count}(?![,.]?\\d)(?! ?(?:[kMG]i?B|[µm]?s|\\|)(?!\\w))`);
    const withoutOutput = (page: string): string => read(page).replaceAll(/^```console\n.*?^```/gms, '');
    expect(read(home)).toMatch(figure);
    expect(allPages.filter((page) => page !== home && figure.test(withoutOutput(page)))).toEqual([]);
  });
});
