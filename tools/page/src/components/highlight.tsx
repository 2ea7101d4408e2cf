import type { JSX } from 'preact';

export type Language = 'tla' | 'typeScript';

/**
 * The tokens to colour, with one named group per CSS class. The code view shows single lines out of context, which a
 * parser would reject.
 */
const tokenPatterns: { readonly [language in Language]: RegExp } = {
  tla: /(?<comment>\\\*.*|\(\*.*?\*\))|(?<literal>"[^"]*"|\b\d+\b)|(?<keyword>\b(?:LET|IN|EXCEPT|UNCHANGED|IF|THEN|ELSE|CHOOSE)\b|\/\\|\\\/|\\[A-Za-z]+|==)/g,
  typeScript:
    /(?<comment>\/\/.*|\/\*.*?\*\/)|(?<literal>'[^']*'|\b(?:\d+|true|false|undefined)\b)|(?<keyword>\b(?:export|function|const|let|if|else|for|of|return|continue|yield|new)\b)/g,
};

/** Shows a line of source code with syntax highlighting. */
export function Highlighted({ text, language }: { text: string; language: Language }): JSX.Element {
  const parts: (string | JSX.Element)[] = [];
  let end = 0;
  for (const { 0: token, index, groups = {} } of text.matchAll(tokenPatterns[language])) {
    const kind = Object.keys(groups).find((name) => groups[name] !== undefined);
    parts.push(text.slice(end, index), <span class={kind}>{token}</span>);
    end = index + token.length;
  }
  return <>{[...parts, text.slice(end)]}</>;
}
