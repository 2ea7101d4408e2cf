import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { brokenLinks } from '../site/links.js';
import { sectionsOf } from '../site/markdown.js';
import { manualNavigation } from '../site/navigation.js';
import { findContents } from '../site/pages.js';

function directoryWith(files: Readonly<Record<string, string>>): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-site-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
  return dir;
}

it.each([
  ['<a href="../b.html#there">', undefined],
  ['<a href="https://example.com/">', undefined],
  ['<a href="b.html">', 'b.html does not exist'],
  ['<a class="x" href="../b.html#gone">', '../b.html#gone has no such anchor'],
  ['<a href="#there">', '#there has no such anchor'],
  ['<a href="/b.html">', '/b.html depends on the base path'],
  ['<script defer src="//example.com/a.js">', '//example.com/a.js is loaded from another host'],
])('the link check of %s reports: %s', (html, problem) => {
  const dir = directoryWith({ 'docs/a.html': html, 'b.html': '<h2 id="there">' });
  expect(brokenLinks(dir)).toEqual(problem === undefined ? [] : [`docs/a.html: ${problem}`]);
});

it('the site has what the README leads to, and code is not searched for links', () => {
  const code = '`[a](unlinked.md)`\n```tla\nf[x](unlinked.md)\n```';
  const { pages, files } = findContents(
    directoryWith({
      'README.md': `[a](specs/A.tla#L2) <a href="src">b</a> [c](gone.md)\n${code}`,
      'specs/A.tla': 'one\ntwo\n',
      'src/b.ts': '',
      'unlinked.md': '',
    }),
  );
  expect(pages.map(({ url }) => url)).toEqual([
    'index.html',
    'specs/A.tla.html',
    'src/index.html',
    'src/b.ts.html',
  ]);
  expect(pages[0]?.markdown).toBe(
    `[a](specs/A.tla.html#L2) <a href="src/index.html">b</a> [c](gone.md)\n${code}`,
  );
  expect(pages[1]?.markdown).toContain('id="L2"');
  expect(files).toEqual(['specs/A.tla', 'src/b.ts']);
});

it("the sidebar has the headings and rows of the manual's index, and the chapters of the course", () => {
  const { pages } = findContents(
    directoryWith({
      'README.md': '[Manual](docs/README.md)',
      'docs/README.md': '# Manual\n## Learn\n| [Course](learn/README.md) | see [other](learn/1.md) |',
      'docs/learn/README.md': '| [One](1.md) | |',
      'docs/learn/1.md': '',
    }),
  );
  const course = {
    text: 'Course',
    path: 'docs/learn/index.html',
    children: [{ text: 'One', path: 'docs/learn/1.html' }],
  };
  expect(manualNavigation(pages).slice(1)).toEqual([{ text: 'Learn', children: [course] }]);
});

it('headings have the anchors that GitHub gives them', () => {
  const sections = sectionsOf('# TLA+\n## The `--json` flag\n```sh\n# a comment\n```\n## TLA+\n');
  expect(sections.map(({ anchor }) => anchor)).toEqual(['tla', 'the---json-flag', 'tla-1']);
});

it("a mention of a command's help leads to its generated page, except in a listing", () => {
  const code = '```sh\n# `synod kv --help`\n```';
  const { pages } = findContents(
    directoryWith({ 'README.md': `\`synod kv put --help\`\n${code}` }),
    new Map([['docs/reference/commands/kv.md', '# synod kv']]),
  );
  expect(pages.map(({ markdown }) => markdown)).toEqual([
    `[\`synod kv put --help\`](docs/reference/commands/kv.html)\n${code}`,
    '# synod kv',
  ]);
});
