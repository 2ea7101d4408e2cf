import { normalizeWhitespace, withoutComments } from '../spec-text.js';

/** The checks to give to TLC. */
export interface Checks {
  readonly invariants: readonly string[];
  readonly properties: readonly string[];
}

const modelKeywords = /CONSTANTS?|SPECIFICATION|INIT|NEXT|(?:ACTION_)?CONSTRAINTS?|SYMMETRY|VIEW/;
const otherKeywords =
  /INVARIANTS?|PROPERTY|PROPERTIES|CHECK_DEADLOCK|POSTCONDITIONS?|ALIAS|_PERIODIC|_POSSIBLE/;
const keyword = new RegExp(String.raw`\b(?:(${modelKeywords.source})|${otherKeywords.source})\b`, 'g');

/**
 * A cfg file with the same model, and with the given checks instead of its own. The model's sections keep their text and
 * their line numbers, because the order of names in it determines the order of model values. The checks come first,
 * because TLC silently stops reading at some characters.
 */
export function withChecks(cfg: string, { invariants, properties }: Checks): string {
  const text = withoutComments(normalizeWhitespace(cfg));
  const starts = [...withoutComments(text, { strings: 'blank' }).matchAll(keyword)];
  const sections = starts.map(({ index, 1: modelKeyword }, i) => {
    const section = text.slice(index, starts[i + 1]?.index);
    return modelKeyword === undefined ? section.replaceAll(/[^\r\n]/g, ' ') : section;
  });
  const checks = [
    ...invariants.map((name) => `INVARIANT ${name} `),
    ...properties.map((name) => `PROPERTY ${name} `),
  ];
  return [...checks, text.slice(0, starts[0]?.index), ...sections, '\n'].join('');
}
