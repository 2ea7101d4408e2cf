// Finds the site's pages by following links, so there is no list to maintain. The site has the layout of the repository.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { linkHelp, replaceLinks, sectionsOf } from './markdown.js';

export interface Page {
  /** The file or directory, relative to the repository. */
  readonly path: string;
  readonly url: string;
  readonly title: string;
  /** The content, with links to the site's pages. */
  readonly markdown: string;
}

export interface Contents {
  readonly pages: readonly Page[];
  /** The files that the site contains unchanged. */
  readonly files: readonly string[];
}

/** Pictures, and other files that a page cannot show as text. */
const isBinary = (path: string): boolean => /\.(?:png|svg|gz)$/.test(path);

function urlOf(path: string): string {
  if (isBinary(path)) return path;
  return `${path.replace(/(?<=^|\/)README\.md$/, 'index').replace(/\.md$/, '')}.html`;
}

/** The pages that can be reached from README.md. A link to a missing file is left as it is, for the link check to report. */
export function findContents(root: string, generated: ReadonlyMap<string, string> = new Map()): Contents {
  const paths = new Set(['README.md']);
  const linkTo = (from: string, link: string): string => {
    const [name = '', anchor = ''] = link.split('#');
    const target = posix.join(dirname(from), decodeURI(name));
    const path = generated.has(target) ? target : resolveLink(root, target);
    if (path === undefined) return link;
    paths.add(path);
    const url = encodeURI(posix.relative(dirname(from), urlOf(path)));
    return anchor === '' ? url : `${url}#${anchor}`;
  };
  const pages: Page[] = [];
  const files: string[] = [];
  // Iterating a set also visits the elements added meanwhile.
  for (const path of paths) {
    if (!path.endsWith('.md')) files.push(path);
    if (isBinary(path)) continue;
    const text = generated.get(path) ?? readPage(root, path);
    const markdown = path.endsWith('.md')
      ? replaceLinks(linkHelp(text, posix.relative(dirname(path), 'docs/reference/commands')), (link) =>
          linkTo(path, link),
        )
      : sourcePage(path, text);
    pages.push({ path, url: urlOf(path), title: sectionsOf(markdown)[0]?.title ?? path, markdown });
  }
  return { pages, files };
}

/** The file that a link shows. For a directory that is its README.md, even if there is none. */
function resolveLink(root: string, path: string): string | undefined {
  if (path.startsWith('../') || !existsSync(join(root, path))) return undefined;
  return statSync(join(root, path)).isDirectory() ? posix.join(path, 'README.md') : path;
}

/** A directory without a README is shown as a list of its files. */
function readPage(root: string, path: string): string {
  if (existsSync(join(root, path))) return readFileSync(join(root, path), 'utf8');
  const names = readdirSync(join(root, dirname(path))).filter(
    (name) => !/^(?:\.|node_modules$|dist$|target$|__pycache__$)|\.test\.ts$/.test(name),
  );
  return [`# ${dirname(path)}/\n`, ...names.map((name) => `- [\`${name}\`](${encodeURI(name)})`)].join('\n');
}

/** Shows a file with the line anchors that GitHub has, such as `#L17`. Only TLA+ is highlighted, because TypeDoc is slow at it. */
function sourcePage(path: string, source: string): string {
  const text = source.trimEnd();
  const numbers = text
    .split('\n')
    .map((_, index) => `<a id="L${index + 1}" href="#L${index + 1}">${index + 1}</a>`);
  const fence = '`'.repeat(Math.max(2, ...Array.from(text.matchAll(/`+/g), ([run]) => run.length)) + 1);
  return [
    `# ${path}`,
    `<a href="${encodeURI(basename(path))}" download>Download</a>`,
    `<div class="source"><div class="line-numbers">${numbers.join('')}</div>`,
    `${fence}${path.endsWith('.tla') ? 'tla' : 'text'}\n${text}\n${fence}`,
    '</div>',
  ].join('\n\n');
}
