import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { packageDirs } from '../packages.mjs';

const root = resolve(import.meta.dirname, '../../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const pages = readdirSync(join(root, 'docs')).filter((name) => name.endsWith('.md') && name !== 'README.md');

/** The anchors that GitHub generates for a page's headings. */
function anchors(file: string): ReadonlySet<string> {
  const headings = read(file).matchAll(/^#+ (.*)$/gm);
  return new Set(
    Array.from(headings, ([, text = '']) =>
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
  ...['README.md', 'CONTRIBUTING.md', 'ARCHITECTURE.md'],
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

it('examples import only the entry points of the synod package', () => {
  const { exports } = JSON.parse(read('package.json')) as { readonly exports: object };
  const entryPoints = new Set(Object.keys(exports).map((path) => `synod${path.slice(1)}`));
  const imports = allPages.flatMap((page) =>
    Array.from(
      read(page).matchAll(/\b(?:from|import|require)[ (]['"](@?synod\b[^'" ]*)['"]/g),
      ([, name = '']) => ({ page, name }),
    ),
  );
  expect(imports.length).toBeGreaterThan(30);
  expect(imports.filter(({ name }) => !entryPoints.has(name))).toEqual([]);
});

it('pages for users name no workspace package, because only the workspace can import one', () => {
  const forUsers = allPages.filter((page) => !/^tools\/(?:dev|trace)\//.test(page));
  expect(forUsers.filter((page) => /@synod\/\w/.test(read(page)))).toEqual([]);
});

it('docs/replication.md refers to and quotes only code that exists', () => {
  const page = 'docs/replication.md';
  const text = read(page);
  const links = [...text.matchAll(/\[`([^`]+)`\]\(([^)#]+\.(?:ts|tla))\)/g)];
  const sources = new Map(links.map(([, , path = '']) => [path, read(join('docs', path))]));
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
  expect(read('packages/paxos/src/Phase2b.ts').replaceAll(/ +\/\/ .*/g, '')).toContain(`\n${typeScript}`);
});

it('CONTRIBUTING.md points at definitions that exist', () => {
  const pointers = [...read('CONTRIBUTING.md').matchAll(/\[`(\w+)`\]\(([^)]+\.ts)\)(?: in `([^`]+)`)?/g)];
  expect(pointers.length).toBeGreaterThanOrEqual(6);
  for (const [, name, path = '', shownPath = path] of pointers) {
    expect(shownPath).toBe(path);
    expect(read(path)).toMatch(new RegExp(`^export (?:async )?(?:function|class) ${name}\\b`, 'm'));
  }
});

it('the index lists every page', () => {
  const index = read('docs/README.md');
  expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([]);
});

/** For each row of the README's performance table, the first cells of its source row in docs/performance.md. */
const sourceRows: Readonly<Record<string, string>> = {
  'Explore large public models': 'Geometric mean of 21 models',
  'Explore Paxos with three ballots': '3 ballots, no properties | synod',
  'Explore Paxos, checking the invariant and the refinement': '3 ballots, Inv and refinement of Voting',
  'Validate a trace of 5,000 events': '5,000 events, fully observed | spec engine',
  'Validate a trace of 1,000,000 events': '1,000,000 events, fully observed',
  'Key-value puts per second, 256 clients': '256, put',
  'Key-value puts per second, one client': '1, put',
};

/** The numbers in a passage, without the ranges and percentiles in parentheses. */
const numbersIn = (text: string): readonly string[] =>
  text.replaceAll(/\(.*?\)/g, '').match(/\d+(?:[,.]\d+)*/g) ?? [];

it("every figure in the README's performance table is in its row of docs/performance.md", () => {
  const [, section = ''] = /^## Performance\n(.*?)^## /ms.exec(read('README.md')) ?? [];
  const rows = [...section.matchAll(/^\| (.*?) \|(.*)$/gm)].slice(1);
  expect(rows.map(([, task]) => task)).toEqual(Object.keys(sourceRows));
  const lines = read('docs/performance.md').split('\n');
  for (const [, task = '', cells = ''] of rows) {
    const start = `| ${sourceRows[task]} |`;
    const sources = lines.filter((line) => line.startsWith(start));
    expect(sources, task).toHaveLength(1);
    const claimed = numbersIn(cells);
    expect(claimed, task).not.toEqual([]);
    // Comparing in order also detects swapped columns.
    const measured = numbersIn(sources.join().slice(start.length)).filter((number) =>
      claimed.includes(number),
    );
    expect([...new Set(measured)], task).toEqual([...new Set(claimed)]);
  }
});
