import { dirname, posix } from 'node:path';
import type { NavigationElement } from 'typedoc';
import { sectionsOf } from './markdown.js';
import type { Page } from './pages.js';

const contentsUrl = 'docs/index.html';

/**
 * The manual's part of the sidebar: the `##` headings of docs/README.md, and the rows of their tables. A row that
 * names a directory of the manual, as that of the course does, has the rows of the directory's README below it.
 */
export function manualNavigation(pages: readonly Page[]): NavigationElement[] {
  const markdownOf = (url: string): string => pages.find((page) => page.url === url)?.markdown ?? '';
  const withChapters = (row: Row): NavigationElement =>
    /^docs\/.+\/index\.html$/.test(row.path)
      ? { ...row, children: rowsOf(row.path, markdownOf(row.path)) }
      : row;
  const parts = sectionsOf(markdownOf(contentsUrl))
    .map(({ title, text }) => ({ text: title, children: rowsOf(contentsUrl, text).map(withChapters) }))
    .filter(({ children }) => children.length > 0);
  if (parts.length === 0) throw new Error('docs/README.md has no table of pages');
  return [{ text: 'Contents', path: contentsUrl }, ...parts];
}

interface Row {
  readonly text: string;
  readonly path: string;
}

/** The links with which table rows start. */
function rowsOf(url: string, markdown: string): Row[] {
  return Array.from(markdown.matchAll(/^\| *\[(.+?)\]\(([^):]+)\)/gm), ([, text = '', link = '']) => ({
    text: text.replaceAll('`', ''),
    path: posix.join(dirname(url), link),
  }));
}
