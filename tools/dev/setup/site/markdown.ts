// Makes TypeDoc's Markdown parser read the pages as GitHub does.
import { splitSyntax } from '@synod/page/internal';
import { JSX } from 'typedoc';

/** The languages that TypeDoc loads a grammar for. It has none for TLA+. */
export const languages: readonly string[] = [
  'console',
  'diff',
  'go',
  'js',
  'json',
  'jsonc',
  'python',
  'rust',
  'sh',
  'ts',
  'yaml',
];

const aliases: Readonly<Record<string, string>> = { ndjson: 'json', shell: 'sh' };

/** The tags that pages may use. Any other is a placeholder or a type, such as `<FILE>`, and must stay visible. */
const markup = /^<(?:!--|\/?(?:a|b|br|code|details|img|kbd|p|pre|sub|summary|sup|table|td|th|tr)[\s/>])/;

interface Token {
  type: string;
  info: string;
  readonly content: string;
  children: Pick<Token, 'type' | 'content'>[] | null;
  attrSet?(name: string, value: string): void;
}

interface InlineState {
  readonly src: string;
  pos: number;
  pending: string;
}

/** The part of markdown-it that is used here. TypeDoc does not export its types. */
interface Parser {
  readonly core: { readonly ruler: { push(name: string, rule: (state: { tokens: Token[] }) => void): void } };
  readonly inline: {
    readonly ruler: {
      before(other: string, name: string, rule: (state: InlineState, isSilent: boolean) => boolean): void;
    };
  };
}

export function configureParser(parser: Parser): void {
  parser.inline.ruler.before('autolink', 'tuple', (state, isSilent) => {
    // The second bracket of the tuple `<<a>>` would start a tag.
    if (!state.src.startsWith('<<', state.pos)) return false;
    if (!isSilent) state.pending += '<<';
    state.pos += 2;
    return true;
  });
  parser.core.ruler.push('synod', (state) => {
    state.tokens = state.tokens.flatMap(withCaption).map(highlightTla);
    labelCells(state.tokens);
    for (const token of state.tokens) {
      // TypeDoc does not escape the code of a language that it does not know.
      if (token.type === 'fence') token.info = languageOf(token.info);
      for (const child of (token.children ?? []) as Token[]) {
        if (child.type === 'html_inline' && !markup.test(child.content)) child.type = 'text';
        // TypeDoc takes the anchor and the title of a heading from its text tokens alone.
        if (child.type === 'code_inline') child.children = [{ type: 'text', content: child.content }];
      }
    }
  });
}

/** Shows the file name that follows a listing's language, because later commands refer to it. */
function withCaption(token: Token): readonly Token[] {
  const file = token.type === 'fence' ? /^\w+ ([\w./-]+\.\w+)$/.exec(token.info)?.[1] : undefined;
  if (file === undefined) return [token];
  const content = `<div class="file-name">${file}</div>`;
  return [{ type: 'html_block', info: '', content, children: null }, token];
}

/** Colours a TLA+ listing as the web UI does, in the markup of TypeDoc's listings. */
function highlightTla(token: Token): Token {
  if (token.type !== 'fence' || !/^tla\b/.test(token.info)) return token;
  const parts = splitSyntax(token.content, 'tla').map(({ kind, text }) =>
    kind === undefined ? text : JSX.createElement('span', { class: kind }, text),
  );
  const code = JSX.renderElement(JSX.createElement('code', { class: 'tla' }, parts));
  const content = `<pre>${code}<button type="button">Copy</button></pre>`;
  return { type: 'html_block', info: '', content, children: null };
}

/** Gives each cell the heading of its column, because a phone shows the cells of a row below one another. */
function labelCells(tokens: readonly Token[]): void {
  let headings: string[] = [];
  let column = 0;
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'table_open') headings = [];
    if (token.type === 'tr_open') column = 0;
    if (token.type === 'td_open') token.attrSet?.('data-label', headings[column++] ?? '');
    if (token.type !== 'th_open') continue;
    const parts = tokens[index + 1]?.children ?? [];
    headings.push(parts.map(({ content }) => content).join(''));
  }
}

function languageOf(info: string): string {
  const [name = ''] = info.trim().split(' ');
  const language = aliases[name] ?? name;
  return languages.includes(language) ? language : 'text';
}

const fencedCode = /^ *(?<fence>`{3,})[^`\n]*\n.*?^ *\k<fence>/.source;
const inlineCode = /(?<ticks>`+)(?:[^\n]|\n(?!\n))+?\k<ticks>/.source;
const relativeLink = /(?<=\]\(|<(?:a href|img src)=")(?![a-z]+:|[#/])(?<link>[^\s")]+)/.source;

/** Replaces the relative links outside code. */
export const replaceLinks = (markdown: string, replace: (link: string) => string): string =>
  markdown.replaceAll(
    new RegExp(`${fencedCode}|${inlineCode}|${relativeLink}`, 'gms'),
    (match, _fence, _ticks, link?: string) => (link === undefined ? match : replace(link)),
  );

const helpCommand = /(?<!\[)`synod ([a-z-]+)[a-z ]* --help`/.source;

/** Links each mention of `synod COMMAND --help` to that command's page in `dir`. */
export const linkHelp = (markdown: string, dir: string): string =>
  markdown.replaceAll(new RegExp(`${fencedCode}|${helpCommand}`, 'gms'), (match, _fence, name?: string) =>
    name === undefined ? match : `[${match}](${dir || '.'}/${name}.md)`,
  );

/** Returns a function that gives the successive headings of a page the anchors that GitHub gives them. */
export function createAnchors(): (heading: string) => string {
  const counts = new Map<string, number>();
  return (heading) => {
    const slug = heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_\- ]/gu, '')
      .replaceAll(' ', '-');
    const count = counts.get(slug) ?? 0;
    counts.set(slug, count + 1);
    return count === 0 ? slug : `${slug}-${count}`;
  };
}

export interface Section {
  readonly title: string;
  readonly anchor: string;
  /** The Markdown up to the next heading of any level. */
  readonly text: string;
}

export function sectionsOf(markdown: string): readonly Section[] {
  const headings = [...markdown.matchAll(new RegExp(`${fencedCode}|^#+ ([^\\n]*)`, 'gms'))].filter(
    ([, fence]) => !fence,
  );
  const anchorOf = createAnchors();
  return headings.map(({ 2: heading = '', index }, position) => {
    const title = heading.replaceAll(/\[(.*?)\]\(.*?\)/g, '$1').replaceAll('`', '');
    return { title, anchor: anchorOf(title), text: markdown.slice(index, headings[position + 1]?.index) };
  });
}
