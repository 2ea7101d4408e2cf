import { Marked } from 'marked';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';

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
  if (text === 'refinement view') return '#refinement/MCPaxosTiny';
  const model = specifications[path.replace('../../specs/', '')];
  return model && `#specification/${model}`;
}

const markdown = new Marked({
  renderer: {
    link({ href, text, tokens }) {
      const [route, label] = [routeOf(href, text), this.parser.parseInline(tokens)];
      return route === undefined ? label : `<a href="${route}">${label}</a>`;
    },
  },
});

/** A page of docs/learn. Its HTML is trusted, because it comes only from the course's own text. */
export function ChapterText({ text }: { text: string }): JSX.Element {
  const html = useMemo(
    () => markdown.parse(text, { async: false }).replaceAll('<pre>', '<pre tabindex="0">'),
    [text],
  );
  return <article class="chapter" dangerouslySetInnerHTML={{ __html: html }} />;
}
