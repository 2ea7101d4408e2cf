export type Language = 'tla' | 'typeScript';

/**
 * The tokens to colour, with one named group per CSS class. The action panel shows single lines out of context, which a
 * parser would reject.
 */
const tokenPatterns: { readonly [language in Language]: RegExp } = {
  tla: /(?<comment>\\\*.*|\(\*[\s\S]*?\*\))|(?<literal>"(?:[^"\\\n]|\\.)*"|\b(?:\d+|TRUE|FALSE)\b)|(?<keyword>\b(?:LET|IN|EXCEPT|UNCHANGED|IF|THEN|ELSE|CHOOSE|CASE|OTHER|ENABLED|SUBSET|UNION|DOMAIN|LAMBDA|MODULE|EXTENDS|CONSTANTS?|VARIABLES?|ASSUME|THEOREM|LEMMA|INSTANCE|WITH|LOCAL|RECURSIVE)\b|\/\\|\\\/|\\[A-Za-z]+|={2,})/g,
  typeScript:
    /(?<comment>\/\/.*|\/\*.*?\*\/)|(?<literal>'[^'\n]*'|\b(?:\d+|true|false|undefined)\b)|(?<keyword>\b(?:export|function|const|let|if|else|for|of|return|continue|yield|new)\b)/g,
};

export interface SyntaxPart {
  readonly text: string;
  /** The CSS class, unless the text is plain. */
  readonly kind?: string | undefined;
}

/** Splits source code into the tokens to colour and the text between them. */
export function splitSyntax(text: string, language: Language): readonly SyntaxPart[] {
  const parts: SyntaxPart[] = [];
  let end = 0;
  for (const { 0: token, index, groups = {} } of text.matchAll(tokenPatterns[language])) {
    const kind = Object.keys(groups).find((name) => groups[name] !== undefined);
    parts.push({ text: text.slice(end, index) }, { text: token, kind });
    end = index + token.length;
  }
  return [...parts, { text: text.slice(end) }];
}
