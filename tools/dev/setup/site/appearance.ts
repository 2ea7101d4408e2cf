// Gives TypeDoc's pages the mark and the colours of the web UI.
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { markPath } from '@synod/page/internal';
import { type Application, JSX, PageEvent } from 'typedoc';

const mark = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16" fill="gray" aria-hidden="true"><path d="${markPath}"/></svg>`;

/** Adds the mark to the toolbar and the tab, and moves the choice of theme, the only setting, to the toolbar. */
export function addToolbar({ renderer }: Application): void {
  const href = `data:image/svg+xml,${encodeURIComponent(mark)}`;
  renderer.hooks.on('head.end', () => JSX.createElement('link', { rel: 'icon', href }));
  renderer.on(PageEvent.END, (page) => {
    const html = page.contents ?? '';
    const options = /<select id="tsd-theme">(.*?)<\/select>/s.exec(html)?.[1]?.replace('>OS<', '>System<');
    page.contents = html
      .replace(/<div class="tsd-navigation settings">.*?<\/details><\/div>/s, '')
      .replace('class="title">', `$&${mark}`)
      .replace(
        '<button id="tsd-search-trigger"',
        `<select id="tsd-theme" aria-label="Theme">${options}</select>$&`,
      );
  });
}

/** What the colours of TypeDoc's light theme stand for. The web UI colours nothing else. */
const syntaxKinds: Readonly<Record<string, string>> = {
  '#0000FF': 'keyword',
  '#AF00DB': 'keyword',
  '#A31515': 'literal',
  '#098658': 'literal',
  '#008000': 'comment',
};

/** Runs after the pages are written, because TypeDoc numbers its syntax classes as it meets them. */
export function addSharedStyles(root: string, output: string): void {
  const highlights = readFileSync(join(output, 'assets/highlight.css'), 'utf8');
  const rules = Array.from(
    highlights.matchAll(/--light-(hl-\d+): (#\w+)/g),
    ([, name, colour = '']) =>
      `code:not(.diff) .${name} { color: var(--${syntaxKinds[colour] ?? 'foreground'}); }\n`,
  );
  const tokens = readFileSync(join(root, 'tools/page/src/tokens.css'), 'utf8');
  appendFileSync(join(output, 'assets/custom.css'), tokens + rules.join(''));
}
