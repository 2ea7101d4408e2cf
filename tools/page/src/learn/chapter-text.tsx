import { Marked } from 'marked';
import { type JSX, render } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { BundledFiles } from '../bundled-files.js';
import { type Language, splitSyntax } from '../syntax.js';
import { LiveFigure } from './figure.js';

/** The views that show the bundled specifications that chapters link to. */
const specifications: { readonly [file: string]: string } = {
  'Consensus.tla': 'MCConsensus',
  'Voting.tla': 'MCVoting',
  'Paxos.tla': 'MCPaxosTiny',
};

/** The route for a link of a chapter, or undefined if its target is not part of this page. */
function routeOf(href: string, text: string): string | undefined {
  const [path = ''] = href.split('#');
  if (/^[\w-]+\.md$/.test(path)) return `#learn/${path.replace(/\.md$/, '')}`;
  if (text === 'example run') return '#refinement/MCPaxosTiny';
  const model = specifications[path.replace('../../specs/', '')];
  return model && `#specification/${model}`;
}

const languages: { readonly [name: string]: Language } = { tla: 'tla', ts: 'typeScript' };

const escapeHtml = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** A line that is too long continues below its own start, so that the columns of the other lines keep their meaning. */
function codeLine(line: string, lang: string | undefined): string {
  const language = languages[lang?.split(' ')[0] ?? ''];
  const parts = language === undefined ? [{ text: line }] : splitSyntax(line, language);
  const html = parts.map(({ text, kind }) =>
    kind ? `<span class="${kind}">${escapeHtml(text)}</span>` : escapeHtml(text),
  );
  return `<span class="line" style="--indent: ${line.search(/\S|$/)}ch">${html.join('')}\n</span>`;
}

const markdown = new Marked({
  renderer: {
    code: ({ text, lang }) =>
      `<pre><code>${text
        .split('\n')
        .map((line) => codeLine(line, lang))
        .join('')}</code></pre>`,
    paragraph({ tokens: [first] }) {
      const name = first?.type === 'image' && /([\w-]+)\.svg$/.exec(String(first.href))?.[1];
      return name ? `<figure data-name="${name}"></figure>` : false;
    },
    link({ href, text, tokens }) {
      const [route, label] = [routeOf(href, text), this.parser.parseInline(tokens)];
      return route === undefined ? label : `<a href="${route}">${label}</a>`;
    },
  },
});

interface ChapterProps {
  readonly text: string;
  readonly figures: BundledFiles['figures'];
  /** The selected state of each picture, separated by dots. The last state may be left empty. */
  readonly positions: string;
  readonly setPositions: (positions: string) => void;
}

/** A page of docs/learn, with a live figure in place of each picture. Its HTML is trusted, because it comes only from the course's own text. */
export function ChapterText({ text, figures, positions, setPositions }: ChapterProps): JSX.Element {
  const html = useMemo(() => markdown.parse(text, { async: false }), [text]);
  const article = useRef<HTMLElement>(null);
  const places = (): readonly HTMLElement[] => [...(article.current?.querySelectorAll('figure') ?? [])];
  useLayoutEffect(() => {
    const shown = places();
    return () => {
      for (const place of shown) render(null, place);
    };
  }, [html]);
  useLayoutEffect(() => {
    const indexes = places().map((_, number) => /^\d+$/.exec(positions.split('.')[number] ?? '')?.[0] ?? '');
    for (const [number, place] of places().entries()) {
      const figure = figures[place.dataset['name'] ?? ''];
      const goTo = (index: number): void => setPositions(indexes.with(number, String(index)).join('.'));
      if (figure !== undefined)
        render(<LiveFigure {...{ figure, goTo }} index={Number(indexes[number] || Infinity)} />, place);
    }
  });
  return <article ref={article} class="chapter" dangerouslySetInnerHTML={{ __html: html }} />;
}
