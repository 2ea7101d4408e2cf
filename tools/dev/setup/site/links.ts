import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';

/**
 * The references in a site's pages that would fail offline or under another base path: a missing file or anchor, a path
 * from the server's root, or a resource on another host.
 *
 * @param copies HTML files that the site only offers, such as examples. Their own links are not checked
 */
export function brokenLinks(dir: string, copies: readonly string[] = []): readonly string[] {
  const files = new Set(
    readdirSync(dir, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(dir, join(entry.parentPath, entry.name)).replaceAll('\\', '/')),
  );
  const pages = new Map(
    [...files]
      .filter((file) => file.endsWith('.html') && !copies.includes(file))
      .map((file) => [file, readPage(join(dir, file))]),
  );
  const problemOf = (page: string, { tag, url }: Reference): string | undefined => {
    if (url.startsWith('data:')) return undefined;
    if (/^(?:[a-z]+:|\/\/)/i.test(url)) return tag === 'a' ? undefined : 'is loaded from another host';
    if (url.startsWith('/')) return 'depends on the base path';
    const [path = '', anchor = ''] = url
      .replace(/\?[^#]*/, '')
      .split('#')
      .map(decodeURIComponent);
    const target = path === '' ? page : posix.join(dirname(page), path);
    if (!files.has(target)) return 'does not exist';
    return anchor === '' || pages.get(target)?.anchors.has(anchor) !== false
      ? undefined
      : 'has no such anchor';
  };
  const problems = [...pages].flatMap(([page, { references }]) =>
    references.flatMap((reference) => {
      const problem = problemOf(page, reference);
      return problem === undefined ? [] : [`${page}: ${reference.url} ${problem}`];
    }),
  );
  return [...new Set(problems)];
}

interface Reference {
  readonly tag: string;
  readonly url: string;
}

function readPage(file: string): { anchors: ReadonlySet<string>; references: readonly Reference[] } {
  const html = readFileSync(file, 'utf8');
  const attributes = (names: string): readonly Reference[] =>
    Array.from(
      html.matchAll(new RegExp(`<(\\w+)\\s(?:[^<>]*?\\s)?(?:${names})=(["'])(.*?)\\2`, 'g')),
      ([, tag = '', , url = '']) => ({ tag, url }),
    );
  return {
    anchors: new Set(attributes('id|name').map(({ url }) => url)),
    // A script adds the icons that `use` refers to.
    references: attributes('href|src').filter(({ tag }) => tag !== 'use'),
  };
}
