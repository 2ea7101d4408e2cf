// Generates docs/learn/pictures from the page's own components and styles. To update them, run this file with -u.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chapters, textOf } from '@synod/course/internal';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import type { BundledFiles } from '../src/bundled-files.js';
import { pageText } from '../src/index.js';
import { figureRowHeight, Picture } from '../src/learn/figure.js';
import type { Figure } from '../src/learn/types.js';

const directory = join(import.meta.dirname, '../../../docs/learn/pictures');
const source = (file: string) => readFileSync(join(import.meta.dirname, '../src', file), 'utf8');
const embedded = /id="files">(.*?)<\/script>/s.exec(pageText())?.[1] ?? '';
const { figures } = JSON.parse(embedded) as BundledFiles;

/** The page's rules that can apply to this markup. */
function rulesFor(markup: string): readonly string[] {
  const classes = new Set(markup.match(/(?<=class=")[^"]*/g)?.flatMap((names) => names.split(' ')));
  return source('style.css')
    .split('\n')
    .filter((rule) => /^(?:\*|\.|h1,|ul,|button|code \{).*\}$/.test(rule))
    .filter((rule) =>
      rule
        .slice(0, rule.indexOf('{'))
        .split(',')
        .some(
          (selector) =>
            !selector.includes(':') &&
            (selector.match(/(?<=\.)[\w-]+/g) ?? []).every((name) => classes.has(name)),
        ),
    );
}

/** A picture has a light background in either theme, because it cannot see the theme of the site that shows it. */
function svgOf(figure: Figure): string {
  const markup = render(h(Picture, { figure, index: figure.states.length - 1, goTo: () => undefined }))
    .replaceAll('<svg', '<svg xmlns="http://www.w3.org/2000/svg"')
    .replaceAll(/ class(?=[ >])/g, '')
    .replaceAll('><', '>\n<');
  const hasDiagram = markup.includes('ballot-diagram');
  const longestNote = Math.max(...figure.rows.map(({ notes }) => notes?.[0]?.text.length ?? 0));
  const width = Math.max(580, 190 + Math.ceil(longestNote * 7.3));
  const height =
    24 + (figure.hasList ? 21 + figure.rows.length * figureRowHeight : 0) + (hasDiagram ? 214 : 0);
  const tokens = source('tokens.css').match(/--[\w-]+: .*;/g) ?? [];
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">
<foreignObject width="100%" height="100%">
<div xmlns="http://www.w3.org/1999/xhtml" id="picture">
<style>
#picture { ${tokens.map((token) => token.replace(/light-dark\((#\w+), #\w+\)/, '$1')).join(' ')} }
#picture { height: ${height}px; padding: 12px; background: var(--background); color: var(--foreground); font: var(--body-font); white-space: nowrap; }
#picture li { height: ${figureRowHeight}px; }
${rulesFor(markup).join('\n')}
</style>
${markup}
</div>
</foreignObject>
</svg>
`;
}

it.each(Object.entries(figures))('%s.svg is what the components draw', async (name, figure) => {
  await expect(svgOf(figure)).toMatchFileSnapshot(join(directory, `${name}.svg`));
});

it('the chapters show each figure, and no other picture', () => {
  const text = chapters.map(({ page }) => textOf(`chapters/${page}`)).join('');
  const files = Object.keys(figures)
    .map((name) => `${name}.svg`)
    .toSorted();
  expect(text.match(/(?<=^!\[.{40,}\]\(pictures\/).*(?=\)$)/gm)?.toSorted()).toEqual(files);
  expect(readdirSync(directory).toSorted()).toEqual(files);
});

it.each(['fixed-rule', 'failover', 'two-view-servers', 'revote', 'phase-two-alone'])(
  '%s ends with two answers',
  (name) => {
    expect(figures[name]?.states.at(-1)?.state['answers']).toBe('{blue, red}');
  },
);
